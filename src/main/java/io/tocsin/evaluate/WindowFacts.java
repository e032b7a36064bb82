package io.tocsin.evaluate;

import io.tocsin.evaluate.Contributors.Share;
import io.tocsin.evaluate.Tally.About;
import io.tocsin.evaluate.engine.AlphaFilter;
import io.tocsin.evaluate.parse.WindowNeeds;
import io.tocsin.evaluate.parse.WindowSpec;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.model.Statistics;
import io.tocsin.sources.CounterRate;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.kie.api.runtime.KieSession;

/**
 * The windows and totals of a session as facts. A reading goes through the {@link Course} of its series into the tallies that the
 * series belongs to, and timers let readings leave their periods. Facts are computed once before the rules fire, however many
 * readings a total has got. Instants are milliseconds since 1970.
 */
final class WindowFacts {
    /**
     * Timers run this much late. A reading that is due when an older one leaves then replaces it, and a rule such as "five failures
     * in five minutes" does not resolve in between.
     */
    private static final long TIMER_DELAY = 1000;

    private final SessionSettings settings;
    private final Conclusions conclusions;
    private final AwaitedEvidence evidence;
    private final Consumer<String> forgotten;
    private final WindowLimits limits;
    private final StateBlocks states;

    private final Map<WindowSpec, Tallies> bySpec = new LinkedHashMap<>();
    private final Map<String, NamedMetric> byMetric = new LinkedHashMap<>();

    /** The same by the name that their readings have if they are counters, which {@code x} and {@code x_total} share. */
    private final Map<String, List<NamedMetric>> byRate = new HashMap<>();

    /** The groups of all totals by the keys of their facts. */
    private final Map<String, Tally> groups = new HashMap<>();

    /** By node, the restored windows whose series have not reported yet. */
    private final SmallMultimap<String, Tally> restored = new SmallMultimap<>();

    private final ExpiryWheel windowTimers = new ExpiryWheel();

    /** All totals move on together, so that a ratio of two never compares different periods. */
    private final ExpiryWheel totalTimers = new ExpiryWheel();

    private final Deque<Tally> changed = new ArrayDeque<>();
    private KieSession session;
    private AlphaFilter.InSession engine;

    /** When a reading last moved totals on ahead of their timers. */
    private long totalsMovedAt = Long.MIN_VALUE;

    /** What rules name of one metric, and the courses of its series by their keys. */
    private record NamedMetric(String name, List<Tallies> named, Map<String, Course> courses) {}

    /** @param forgotten gets the key of a fact whose series are all gone for good */
    WindowFacts(
            SessionSettings settings,
            Conclusions conclusions,
            AwaitedEvidence evidence,
            StateBlocks states,
            Consumer<String> forgotten) {
        this.states = states;
        this.settings = settings;
        this.conclusions = conclusions;
        this.evidence = evidence;
        this.forgotten = forgotten;
        this.limits = new WindowLimits(settings.limit());
    }

    void attach(KieSession session, AlphaFilter.InSession engine) {
        this.session = session;
        this.engine = engine;
    }

    long now() {
        return session.getSessionClock().getCurrentTime();
    }

    /** Whether the period of a tally began before this session, so that a kill may have cost it readings. */
    boolean spansRestore(Tally tally) {
        return now() < states.restoredAt() + tally.owner.period;
    }

    /** Keeps what the rules of a set name. A new period begins with what other periods know of the same series. */
    void use(RuleSet rules, SeriesMap series) {
        Map<WindowSpec, Tallies> former = new LinkedHashMap<>(bySpec);
        bySpec.clear();
        former.values().forEach(tallies -> tallies.namesCounter = false);
        for (WindowNeeds needs : rules.windowNeeds()) {
            Tallies tallies = bySpec.computeIfAbsent(
                    needs.spec(), spec -> former.containsKey(spec) ? former.get(spec) : new Tallies(spec));
            tallies.ranksByEvents |= tallies.countsFailures || needs.countsEvents();
            tallies.namesCounter |= needs.namesCounter();
        }
        // the session is about to be replaced, so its facts need no deleting
        former.values().stream()
                .flatMap(tallies -> tallies.byId.values().stream())
                .forEach(Tally::detach);
        List<PeriodTally> pasts = former.values().stream()
                .flatMap(tallies -> tallies.byId.values().stream())
                .filter(PeriodTally.class::isInstance)
                .map(PeriodTally.class::cast)
                .toList();
        former.values().stream()
                .filter(tallies -> !bySpec.containsKey(tallies.spec))
                .forEach(tallies -> List.copyOf(tallies.byId.values()).forEach(this::remove));
        for (Tallies tallies : bySpec.values()) {
            if (!former.containsKey(tallies.spec)) {
                pasts.stream()
                        .filter(past -> continues(tallies, past, series))
                        .forEach(past -> adopt(tallies, past, 0));
            }
        }
        nameMetrics();
        if (!byMetric.isEmpty()) {
            // rates come last, so that they find the gauges of their names
            for (boolean rates : new boolean[] {false, true}) {
                series.unpacked().forEach(one -> {
                    if (byRate.containsKey(one.reading.metric()) == rates) {
                        eachMetric(one, metric -> rebind(metric, one));
                    }
                });
            }
        }
    }

    private static boolean continues(Tallies tallies, PeriodTally past, SeriesMap series) {
        WindowSpec before = past.owner.spec;
        if (tallies.spec.total() || before.total() || !before.metric().equals(tallies.spec.metric())) {
            return tallies.family.equals(past.owner.family);
        }
        Series one = series.get(past.about.id());
        return one == null ? tallies.family.equals(past.owner.family) : tallies.selects(one.reading);
    }

    private void nameMetrics() {
        byMetric.values().forEach(metric -> metric.named().clear());
        for (Tallies tallies : bySpec.values()) {
            byMetric.computeIfAbsent(
                            tallies.spec.metric(), name -> new NamedMetric(name, new ArrayList<>(), new HashMap<>()))
                    .named()
                    .add(tallies);
        }
        byMetric.values().stream()
                .filter(metric -> metric.named().isEmpty())
                .forEach(metric -> metric.courses().values().forEach(states::remove));
        byMetric.values().removeIf(metric -> metric.named().isEmpty());
        byRate.clear();
        byMetric.forEach((name, metric) -> byRate.computeIfAbsent(CounterRate.nameOf(name), rate -> new ArrayList<>())
                .add(metric));
    }

    /** Has a series join what the new rules name. Totals of the present get its newest reading at once. */
    private void rebind(NamedMetric metric, Series series) {
        Course course = metric.courses().get(series.key);
        if (series.fresh) {
            add(metric, series, true);
        } else if (course != null && course.labels != null) {
            bind(metric, course, series);
        }
    }

    /** Gives a tally of some windows or of a total the past of another one; returns it, or null if a limit is reached. */
    PeriodTally adopt(Tallies tallies, PeriodTally past, long shift) {
        if (tallies.period == 0
                || !(tally(tallies, past.about, now() + settings.defaultTtl().toMillis())
                        instanceof PeriodTally tally)) {
            return null;
        }
        tally.adopt(past, shift, now());
        if (!tallies.spec.total() && tally.about.node() != null) {
            restored.add(tally.about.node(), tally);
        }
        markChanged(tally);
        return tally;
    }

    /** Takes a restored course until its series reports, or has been silent for too long; false if no rule names its metric. */
    boolean adopt(Course course) {
        NamedMetric metric = byMetric.get(course.metric);
        if (metric == null || metric.courses().putIfAbsent(course.key, course) != null) {
            return false;
        }
        windowTimers.push(
                Math.max(now(), course.lastAt() + settings.staleAfter().toMillis()), course);
        return true;
    }

    private void eachMetric(Series series, Consumer<NamedMetric> action) {
        NamedMetric metric = byMetric.get(series.reading.metric());
        if (metric != null) {
            action.accept(metric);
        }
        List<NamedMetric> counters = series.reading instanceof Metric rate ? byRate.get(rate.name()) : null;
        if (counters != null) {
            counters.forEach(action);
        }
        metric = series.reading instanceof HealthCheck ? byMetric.get(Statistics.HEALTH_CHECK) : null;
        if (metric != null) {
            action.accept(metric);
        }
    }

    /** Takes the newest reading of a series, which is fresh. */
    void add(Series series) {
        if (!byMetric.isEmpty()) {
            eachMetric(series, metric -> add(metric, series, false));
        }
    }

    /** Takes a fresh reading that has returned from the store. Totals of the present get it, and no period counts it again. */
    void addReturned(Series series) {
        eachMetric(series, metric -> add(metric, series, true));
    }

    /** @param reloaded whether the reading is no news, as the rules have changed or it has returned from the store */
    private void add(NamedMetric metric, Series series, boolean reloaded) {
        Course course = metric.courses().computeIfAbsent(series.key, key -> new Course(metric.name(), key));
        Reading reading = series.reading;
        setEnded(course, false);
        if (!Double.isFinite(course.valueOf(reading))) {
            stale(course);
            return;
        }
        boolean relabelled = course.labels != null && !course.labels.equals(reading.labels());
        if (reloaded || relabelled || course.labels == null || course.refused || course.hasLostNamesake()) {
            bind(metric, course, series);
        }
        long now = now();
        if (!reloaded && totalTimers.next() <= now) {
            totalsMovedAt = now;
            runTimers(totalTimers, now);
        }
        Sample sample = course.take(series, relabelled, reloaded, now);
        for (int i = 0; i < course.tallies.length; i++) {
            Tally tally = course.tallies[i];
            if (!course.fresh) {
                countFresh(tally, sample.times().receivedAt());
            }
            tally.add(sample, course.shares[i], now);
            markChanged(tally);
            if (course.shares[i] != null && !evidence.isEmpty()) {
                evidence.totalUpdated(tally.key());
            }
        }
        course.fresh = true;
    }

    private static void countFresh(Tally tally, long at) {
        tally.freshSince = tally.freshMembers++ == 0 ? at : tally.freshSince;
    }

    /** Finds the tallies that a series belongs to by its labels, and leaves the others. */
    private void bind(NamedMetric metric, Course course, Series series) {
        List<Tally> tallies = new ArrayList<>();
        List<Share> shares = new ArrayList<>();
        About ofSeries = null;
        course.refused = false;
        boolean renamed = course.isRenamed(series.reading);
        course.namesake = renamed ? namesake(metric, series.reading.head()) : null;
        for (Tallies named : metric.named()) {
            if (!named.selects(series.reading) || renamed && (!named.namesCounter || course.namesake != null)) {
                continue;
            }
            About about = named.spec.total() || ofSeries == null ? named.about(series.reading) : ofSeries;
            ofSeries = named.spec.total() ? ofSeries : about;
            Tally tally = tally(named, about, series.expiresAt);
            course.refused |= tally == null;
            if (tally != null) {
                int index = course.indexOf(tally);
                tally.about = about;
                tallies.add(tally);
                shares.add(index >= 0 ? course.shares[index] : join(tally, course, series));
            }
        }
        for (int i = 0; i < course.tallies.length; i++) {
            if (!tallies.contains(course.tallies[i])) {
                leave(course, i, true);
            }
        }
        course.tallies = tallies.toArray(Tally[]::new);
        course.shares = shares.toArray(Share[]::new);
        course.labels = series.reading.labels();
        if (course.isWorthSaving()) {
            states.add(course);
        } else {
            states.remove(course);
        }
    }

    /** Where an exporter has both a gauge {@code x} and a counter {@code x_total}, a rule on {@code x} means only the gauge. */
    private static Course namesake(NamedMetric metric, Head rate) {
        Head head =
                new Head(rate.cluster(), rate.node(), null, null, rate.labels(), null, true, null, rate.infoLabels());
        Course gauge = metric.courses().get(new Metric(head, metric.name(), 0).key());
        return gauge != null && gauge.fresh ? gauge : null;
    }

    private Share join(Tally tally, Course course, Series series) {
        tally.members++;
        tally.endedMembers += course.ended ? 1 : 0;
        if (course.fresh) {
            countFresh(tally, series.freshSince);
        }
        forgetRestored(tally);
        markChanged(tally);
        if (tally instanceof PresentTally) {
            return new Share();
        }
        return tally.contributors == null ? null : tally.contributors.shareOf(series.reading);
    }

    private void forgetRestored(Tally tally) {
        if (!tally.owner.spec.total() && tally.about.node() != null) {
            restored.remove(tally.about.node(), tally);
        }
    }

    /** The tally of a window or group, which begins if need be; null if a limit is reached. */
    private Tally tally(Tallies tallies, About about, long reportUntil) {
        Tally tally = tallies.byId.get(about.id());
        if (tally == null && limits.acquire(tallies, reportUntil)) {
            tally = tallies.period == 0 ? new PresentTally(tallies, about) : new PeriodTally(tallies, about);
            tallies.byId.put(about.id(), tally);
            if (tallies.spec.total()) {
                groups.put(tally.key(), tally);
            }
        }
        return tally;
    }

    /** Notes that the newest reading of a series is no longer fresh. */
    void stale(Series series) {
        if (!byMetric.isEmpty()) {
            eachMetric(series, metric -> stale(metric.courses().get(series.key)));
        }
    }

    /** Notes that a series has ended. Its past still counts, and no reading of it is missing. */
    void end(Series series) {
        eachMetric(series, metric -> {
            Course course = metric.courses().get(series.key);
            if (course != null) {
                setEnded(course, true);
                stale(course);
            }
        });
    }

    private void setEnded(Course course, boolean ended) {
        if (course.ended == ended) {
            return;
        }
        course.ended = ended;
        for (Tally tally : course.tallies) {
            tally.endedMembers += ended ? 1 : -1;
            if (tally.allSeriesEnded()) {
                tally.markUnsaved();
                evidence.totalUpdated(tally.key());
            }
        }
    }

    private void stale(Course course) {
        for (int i = 0; course != null && course.fresh && i < course.tallies.length; i++) {
            course.tallies[i].freshMembers--;
            course.tallies[i].withdraw(course.shares[i], course.ended);
            markChanged(course.tallies[i]);
        }
        if (course != null) {
            course.fresh = false;
        }
    }

    /**
     * Takes a series out of its tallies. Its past still counts in totals.
     *
     * @param gone whether it has ended for good, and its windows with it; otherwise it was silent for too long
     */
    void remove(Series series, boolean gone) {
        if (byMetric.isEmpty()) {
            return;
        }
        eachMetric(series, metric -> {
            Course course = metric.courses().remove(series.key);
            if (course != null) {
                states.remove(course);
                for (int i = 0; i < course.tallies.length; i++) {
                    leave(course, i, gone);
                }
            }
        });
    }

    private void leave(Course course, int index, boolean gone) {
        Tally tally = course.tallies[index];
        if (tally.removed) {
            return;
        }
        tally.members--;
        tally.endedMembers -= course.ended ? 1 : 0;
        tally.freshMembers -= course.fresh ? 1 : 0;
        tally.withdraw(course.shares[index], gone);
        tally.ended = gone && tally.members == 0;
        if (tally.ended) {
            tally.markUnsaved();
        }
        markChanged(tally);
        if (tally.ended && !tally.owner.spec.total()) {
            remove(tally);
        } else if (tally.ended && tally.isEmpty()) {
            forgotten.accept(tally.key());
        }
    }

    /** Ends the windows of a node whose series were removed, and its groups of totals by node: no alert is about it any more. */
    void forgetNode(String node) {
        forgetRestored(node, any -> true);
        forgetGroups(node, any -> true);
    }

    /** Ends some of the groups that a node has in totals by node, if they have no series. */
    void forgetGroups(String node, Predicate<Tally> which) {
        for (Tallies tallies : bySpec.values()) {
            if (tallies.groupsByNode()) {
                for (Tally tally : List.copyOf(tallies.byId.values())) {
                    if (tally.members == 0 && node.equals(tally.about.node()) && which.test(tally)) {
                        forgotten.accept(tally.key());
                        remove(tally);
                    }
                }
            }
        }
    }

    /** Ends those restored windows of a node whose series are gone before they have reported again. */
    void forgetRestored(String node, Predicate<Reading> gone) {
        for (Tally tally : List.copyOf(restored.get(node))) {
            About about = tally.about;
            Instant at = Instant.ofEpochMilli(tally.lastReport);
            Head head = new Head(settings.cluster(), node, at, at, about.labels(), null, false, about.id());
            if (gone.test(new Metric(head, tally.owner.spec.metric(), Double.NaN))) {
                remove(tally);
                forgotten.accept(about.id());
            }
        }
    }

    /** Stand-ins for those series of a node that have restored windows, and have not reported again. */
    List<Reading> restoredSeries(String node) {
        return restored.get(node).stream()
                .map(tally -> LabelChange.standIn(tally.about.id(), tally.about.labels()))
                .filter(Objects::nonNull)
                .toList();
    }

    /**
     * Continues the windows of a series with the key and labels of a reading. The key may be the same, as a label such as {@code team}
     * only describes a computed metric. The series stays in its totals until its next reading.
     */
    void relabel(String key, Reading renamed) {
        boolean sameKey = key.equals(renamed.key());
        for (NamedMetric metric : byMetric.values()) {
            Course course = metric.courses().get(key);
            if (course != null && metric.courses().putIfAbsent(renamed.key(), course) == null) {
                metric.courses().remove(key);
                course.key = renamed.key();
                course.markUnsaved();
            }
        }
        for (Tallies tallies : bySpec.values()) {
            Tally tally = tallies.spec.total() ? null : tallies.byId.get(key);
            if (tally != null && (sameKey || !tallies.byId.containsKey(renamed.key()))) {
                tallies.byId.put(renamed.key(), tallies.byId.remove(key));
                tally.about = tallies.about(renamed);
                engine.delete(tally);
                tally.fact = null;
                tally.markUnsaved();
                markChanged(tally);
            }
        }
    }

    /** Takes a fact out of the session until its next reading, unless it is fresh. */
    void hideIfStale(Statistics fact) {
        Tally tally = tally(fact);
        if (tally != null && tally.freshMembers == 0) {
            tally.hidden = true;
            tally.markUnsaved();
            markChanged(tally);
        }
    }

    private void remove(Tally tally) {
        tally.removed = true;
        tally.owner.byId.remove(tally.about.id());
        if (tally.owner.spec.total()) {
            groups.remove(tally.key());
        }
        forgetRestored(tally);
        if (tally instanceof PeriodTally period && period.timer != null) {
            timersOf(period).cancel(period.timer);
            period.timer = null;
        }
        limits.release();
        if (tally instanceof PeriodTally period) {
            states.remove(period.state);
        }
        markChanged(tally);
    }

    private ExpiryWheel timersOf(Tally tally) {
        return tally.owner.spec.total() ? totalTimers : windowTimers;
    }

    private void markChanged(Tally tally) {
        if (!tally.changed) {
            tally.changed = true;
            changed.add(tally);
        }
    }

    /** When to call {@link #expire} next; {@link Long#MAX_VALUE} for never. */
    long nextExpiry() {
        long timer = Math.min(windowTimers.next(), totalTimers.next());
        return Math.min(limits.nextExpiry(), timer == Long.MAX_VALUE ? timer : timer + TIMER_DELAY);
    }

    /** Lets the readings leave their periods that are due at an instant. */
    void expire(long at) {
        runTimers(windowTimers, at - TIMER_DELAY);
        runTimers(totalTimers, at - TIMER_DELAY);
        limits.expire(at);
    }

    private void runTimers(ExpiryWheel timers, long until) {
        for (ExpiryWheel.Target due = timers.poll(until); due != null; due = timers.poll(until)) {
            if (due instanceof PeriodTally tally) {
                tally.timer = null;
                tally.slide(until, now());
                markChanged(tally);
            } else if (due instanceof Course course && course.labels == null) {
                NamedMetric metric = byMetric.get(course.metric);
                if (metric != null && metric.courses().remove(course.key, course)) {
                    states.remove(course);
                }
            }
        }
    }

    /** Brings the facts of the session up to date, before rules fire. */
    void publish() {
        while (!changed.isEmpty()) {
            Tally tally = changed.poll();
            if (!tally.removed) {
                keepUp(tally);
            }
            tally.changed = false;
            Statistics before = tally.fact;
            tally.fact = tally.removed || tally.hidden || tally.isEmpty() ? null : tally.compute();
            if (before != null && tally.fact != null && before.fresh() != tally.fact.fresh()) {
                conclusions.markKeysOf(before.key());
            }
            engine.update(tally);
        }
    }

    /** Removes a tally that has neither series nor readings, and sets the timer of one over a period. */
    private void keepUp(Tally tally) {
        if (tally.members == 0 && tally.isEmpty()) {
            if (tally.ended) {
                forgotten.accept(tally.key());
            }
            remove(tally);
        } else if (tally instanceof PeriodTally period) {
            long silentTooLong = tally.lastReport + settings.staleAfter().toMillis() - TIMER_DELAY;
            tally.hidden |= tally.freshMembers == 0 && !tally.ended && now() >= silentTooLong;
            long due = period.nextLeave();
            if (due == Long.MAX_VALUE) {
                period.clear();
                states.remove(period.state);
                return;
            }
            states.add(period.state);
            due = now() < silentTooLong ? Math.min(due, silentTooLong) : due;
            if (period.timer == null || due < period.timer.at()) {
                if (period.timer != null) {
                    timersOf(period).cancel(period.timer);
                }
                period.timer = timersOf(period).push(due, period);
            }
        }
    }

    /** Inserts the facts into the session that was attached last. */
    void refill() {
        changed.forEach(Tally::detach);
        eachTally(engine::insert);
    }

    void copyInto(KieSession other) {
        eachTally(tally -> {
            if (tally.fact != null) {
                other.insert(tally.fact);
            }
        });
    }

    void eachTally(Consumer<Tally> action) {
        bySpec.values().forEach(tallies -> tallies.byId.values().forEach(action));
    }

    /** The tallies of everything that rules name. */
    Collection<Tallies> named() {
        return bySpec.values();
    }

    /** Null if no rule in force names it. */
    Tallies named(WindowSpec spec) {
        return bySpec.get(spec);
    }

    /** The tally behind a fact, which may be an earlier one; null if there is none any more. */
    Tally tally(Statistics fact) {
        Tallies tallies = bySpec.get(WindowSpec.of(fact));
        return tallies == null ? null : tallies.of(fact);
    }

    /** Whether a reading has just made older ones leave the periods of totals, also of those that it does not belong to. */
    boolean totalsHaveJustMoved() {
        return totalsMovedAt == now();
    }

    /** Whether a fact without a tally needs none: no rule names it, or the labels of its series no longer satisfy its matchers. */
    boolean isUnwanted(Statistics fact) {
        if (named(WindowSpec.of(fact)) == null) {
            return true;
        }
        Course course = byMetric.get(fact.metric()).courses().get(fact.key());
        return course != null && course.labels != null && !course.refused;
    }

    /** The tally behind the key of a total; null if there is none. */
    Tally group(String key) {
        return groups.get(key);
    }

    WindowLimits limits() {
        return limits;
    }
}
