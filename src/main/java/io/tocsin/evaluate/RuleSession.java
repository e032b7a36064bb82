package io.tocsin.evaluate;

import io.tocsin.evaluate.engine.RunningRules;
import io.tocsin.evaluate.exceptions.MarkedLimits;
import io.tocsin.evaluate.routes.RowSettings;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.model.Rules;
import io.tocsin.model.SeenSource;
import io.tocsin.model.Severity;
import io.tocsin.model.Standing;
import io.tocsin.model.Topology;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.kie.api.runtime.KieSession;
import org.kie.api.time.SessionPseudoClock;

/**
 * Evaluates the rules over one monitored cluster. The newest reading of each series, sources, trends and open alerts go in;
 * findings, escalations and routes come out. Time is given by the caller. Belongs to one thread.
 *
 * <p>One step: {@link #put(Reading) put} readings until one returns {@link PutResult#AGAIN}, or {@link #expire}; then
 * {@link #fire}. Evaluate the {@linkplain Conclusions#drainKeys changed keys} and {@linkplain Conclusions#drainAlerts alerts}, put what
 * became of the alerts, and fire again, until nothing changes.
 */
public final class RuleSession implements AutoCloseable {
    /** Firings after which the session checks for a rule that fires without end. */
    static final int FIRINGS_PER_SLICE = 10_000;

    /** A rule may fire so many times in one {@link #fire}, or so many times for each fact, whichever is more. */
    private static final int MIN_FIRING_LIMIT = 10_000;

    private static final int MAX_FIRINGS_PER_FACT = 20;

    private final SessionSettings settings;
    private final Conclusions conclusions;
    private final AwaitedEvidence evidence;
    private final SessionFacts facts;
    private final FactLookup lookup;
    private final CountedEvidence counted;
    private final AlertFacts alerts = new AlertFacts();
    private final RouteRows routeRows;
    /** The alerts whose nodes, or the labels of these, have changed since {@link #drainRelabelled}. */
    private final Set<String> relabelled = new TreeSet<>();

    private Set<String> quarantined = Set.of();
    private RuleSet rules;
    private KieSession session;
    private SessionPseudoClock clock;
    private volatile long round = 1;

    /** Visits alerts that fired. */
    @FunctionalInterface
    public interface FiringVisitor {
        /**
         * An alert fired.
         *
         * @param key its key
         * @param node the node it is about; null for the cluster
         * @param at when it was first announced
         */
        void visit(AlertKey key, String node, Instant at);
    }

    /** A session that begins at an instant with nothing but the topology, and without the excluded rules. */
    public RuleSession(RuleSet rules, SessionSettings settings, Set<String> excluded, Instant now) {
        this.rules = rules;
        this.settings = settings;
        this.conclusions = new Conclusions(
                rules, settings.cluster(), new CountedSeriesNames(key -> lookup().reading(key), settings.defaultTtl()));
        this.evidence = new AwaitedEvidence(conclusions::mark);
        this.facts = new SessionFacts(settings, conclusions, evidence);
        this.lookup = new FactLookup(facts, conclusions, new WindowEvidence(facts.windows(), this::rules));
        this.counted = new CountedEvidence(facts, lookup.windows(), this::rules, now);
        this.routeRows = new RouteRows(
                rules.routes(), conclusions, node -> sources().labels().of(node), settings.zone());
        quarantined = rules.graph().withDependents(excluded);
        open(now);
        facts.sources().labels().use(rules.routes());
        facts.use(rules, now);
        facts.begin(now);
    }

    private void open(Instant now) {
        session = rules.sessionWithoutReceiver(quarantined);
        conclusions.attach(session);
        clock = session.getSessionClock();
        clock.advanceTime(now.toEpochMilli() - clock.getCurrentTime(), TimeUnit.MILLISECONDS);
        facts.attach(session, rules.alphaFilter(session));
        alerts.attach(session, rules);
    }

    /** The time of its clock. */
    public Instant now() {
        return Instant.ofEpochMilli(clock.getCurrentTime());
    }

    /** Moves the clock forward; an earlier instant has no effect. */
    public void advance(Instant now) {
        long step = now.toEpochMilli() - clock.getCurrentTime();
        if (step > 0) {
            clock.advanceTime(step, TimeUnit.MILLISECONDS);
            facts.state().advance(now);
        }
    }

    /**
     * Makes a reading the newest of its series. If it is older than this session and no longer fresh, it is taken as stale. An
     * alert of another system that has ended removes its series instead; until {@link #endForgetting}, no alert waits for it.
     */
    public PutResult put(Reading received) {
        Reading reading = facts.varyingLabels().without(received);
        if (facts.forgotten(reading.key()) || facts.renamed(reading.key())) {
            return PutResult.AGAIN;
        }
        PutResult ofPacked = reading instanceof Metric metric ? facts.series().renewPacked(metric, round) : null;
        if (ofPacked != null) {
            return ofPacked == PutResult.TAKEN ? taken(reading) : ofPacked;
        }
        Series series = facts.series().ofNextReading(reading.key());
        if (reading instanceof ExternalAlert alert && alert.ended()) {
            return end(series, alert);
        }
        if (series == null) {
            if (!settings.limit().acquire()) {
                facts.refused(reading);
                return PutResult.FULL;
            }
            facts.continueFormer(reading);
            if (facts.isHistory(reading, clock.getCurrentTime())) {
                facts.restore(reading, now());
                return PutResult.TAKEN;
            }
            series = facts.add(reading);
        } else {
            if (series.round == round) {
                return PutResult.AGAIN;
            }
            if (series.isNewerThan(reading)) {
                return PutResult.OLDER;
            }
            if (series.hasReturned && facts.takeCopy(series, reading)) {
                return PutResult.TAKEN;
            }
            if (!series.fresh && facts.isHistory(reading, clock.getCurrentTime())) {
                facts.renewStale(series, reading);
                return PutResult.TAKEN;
            }
            facts.renew(series, reading);
        }
        series.round = round;
        if (series.unread) {
            facts.series().pack(series);
        } else {
            addToWindowsAndTrend(series);
        }
        return taken(reading);
    }

    private PutResult taken(Reading reading) {
        if (!evidence.isEmpty()) {
            evidence.reported(reading);
        }
        return PutResult.TAKEN;
    }

    private void addToWindowsAndTrend(Series series) {
        facts.windows().add(series);
        addToTrend(series);
    }

    private void addToTrend(Series series) {
        if (rules.wantsTrends()
                && rules.wantsTrend(series.reading.metric())
                && facts.trends().add(series, series.reading)) {
            evidence.trendUpdated(series.key);
        }
    }

    private PutResult end(Series series, ExternalAlert alert) {
        // an end that names no failed node is about all of them
        List<Series> failed = facts.failedNodes().stream()
                .filter(one -> !one.isNewerThan(alert)
                        && ((ExternalAlert) one.reading).aboutCluster().key().equals(alert.key()))
                .toList();
        if (failed.stream().anyMatch(one -> one.round == round)) {
            return PutResult.AGAIN;
        }
        facts.forget(failed);
        if (series == null) {
            facts.endUnknown(alert);
            return PutResult.TAKEN;
        }
        if (series.round == round) {
            return PutResult.AGAIN;
        }
        if (series.isNewerThan(alert)) {
            return PutResult.OLDER;
        }
        if (alert.node() != null && Rules.saysDown(alert.alertType())) {
            facts.sources().heardElsewhere(alert.node(), clock.getCurrentTime());
        }
        facts.forget(List.of(series));
        return PutResult.TAKEN;
    }

    /** Restores a stored reading as stale, unless its series is known. */
    public void restore(Reading reading, Instant now) {
        if (!lookup.contains(reading.key()) && settings.limit().acquire()) {
            facts.restore(reading, now);
        }
    }

    /**
     * Restores one of the {@link #lasting} readings with its own age, after {@link #restoreState}; returns whether it is a fact again.
     *
     * @param isEvidence whether it is behind an open alert
     */
    public boolean restoreLasting(Reading reading, boolean isEvidence) {
        Series series = facts.restoreLasting(reading, isEvidence, now());
        if (series != null && series.fresh) {
            facts.windows().addReturned(series);
            addToTrend(series);
        }
        return series != null;
    }

    /** The readings that outlast a restart. */
    public LastingReadings lasting() {
        return facts.series().lasting();
    }

    /** Continues the trends, windows and totals that {@link #state} has saved. Call it before the first reading. */
    public void restoreState(Map<Integer, byte[]> blocks) {
        facts.restore(blocks, rules);
    }

    /**
     * What {@link #resume} needs.
     *
     * @param withReadings false to leave them out, as there are too many
     */
    public ResumePoint resumePoint(Instant startedAt, boolean expiryEnabled, boolean withReadings) {
        return new ResumePoint(
                startedAt,
                expiryEnabled,
                withReadings ? readings() : List.of(),
                withReadings ? facts.sources().times() : List.of(),
                withReadings ? alerts.all() : List.of());
    }

    /** Goes on where another session stood. Call it after its state and its sources are restored, and before any reading. */
    public void resume(ResumePoint point) {
        long now = clock.getCurrentTime();
        facts.state().continueSince(point.startedAt());
        facts.sources().kept().listenSince(point.startedAt());
        for (Reading reading : point.readings()) {
            Duration ttl = Objects.requireNonNullElse(reading.head().ttl(), settings.defaultTtl());
            boolean expires = point.expiryEnabled() && reading.receivedAt().toEpochMilli() + ttl.toMillis() <= now;
            if (!reading.fresh() && !expires) {
                restore(reading, now());
            } else if (!lookup.contains(reading.key()) && settings.limit().acquire()) {
                // a stale one goes the way that it went before, which leaves its trend and windows as stale facts
                Series series = facts.resume(reading);
                facts.windows().add(series);
                if (rules.wantsTrend(reading.metric())) {
                    facts.trends().add(series, series.reading);
                }
            }
        }
        if (point.expiryEnabled()) {
            facts.expire(now);
        }
        updateLabels();
        point.sources().forEach(source -> facts.sources().resume(source, now));
    }

    /** Ends {@link #resume} once the open alerts are put. */
    public void resumeAlerts(ResumePoint point) {
        point.alerts().forEach(alerts::show);
    }

    /** The trends, windows and totals, to be saved. */
    public StateBlocks state() {
        return facts.state();
    }

    /** Has the state behind a fact saved before all other; whether there is anything to save. */
    public boolean saveFirst(Object fact) {
        return facts.saveFirst(fact);
    }

    /** Has an alert about silent nodes continue that was open before a restart, though not all labels are known yet. */
    public void restoreSilentNodes(String subject) {
        facts.sources().silentNodes().restore(subject);
    }

    /**
     * Removes a node with its checks, its readings and the count of its recurring alerts. Until {@link #endForgetting}, no
     * alert waits for its readings.
     */
    public void forget(String node) {
        facts.forget(node);
    }

    /**
     * Removes the series that a varying label distinguishes, as {@link #forget(String)} does.
     *
     * @param byKind where the label varies, by the kind of series
     * @return the newest reading of each series that they are without the label, to be put after {@link #endForgetting}
     */
    public Collection<Reading> forget(String label, Map<String, VaryingLabel> byKind) {
        Stream<Reading> packed = facts.series()
                .packed()
                .filter(row -> row.page().labels(row.row()).containsKey(label))
                .map(UnreadSeries.Row::newest);
        List<Series> distinguished = Stream.concat(
                        facts.series().unpacked().stream().map(Series::newest), packed)
                .filter(one -> one.labels().containsKey(label)
                        && !one.head().infoLabels().contains(label)
                        && byKind.containsKey(one.kind())
                        && byKind.get(one.kind()).covers(one.node()))
                .map(one -> facts.series().get(one.key()))
                .sorted(Comparator.comparingLong(Series::number))
                .toList();
        facts.forget(distinguished);
        Map<String, Reading> newest = new LinkedHashMap<>();
        for (Series one : distinguished) {
            Reading reading = varyingLabels().without(one.newest());
            newest.merge(reading.key(), reading, (a, b) -> a.receivedAt().isAfter(b.receivedAt()) ? a : b);
        }
        return newest.values();
    }

    /** Removes the series of a node whose newest reading passes a test, as {@link #forget(String)} does. */
    public void forget(String node, Predicate<Reading> gone) {
        facts.sources().labels().restoredGone(node, gone);
        facts.windows().forgetRestored(node, gone);
        facts.forget(facts.sources().seriesOf(node).stream()
                .filter(one -> gone.test(one.newest()))
                .toList());
    }

    /** Removes the groups of totals by node whose last series are gone for good. Their past would keep the alerts of a removed target open. */
    public void forgetEmptiedTotals(String node) {
        facts.windows().forgetGroups(node, group -> group.ended);
    }

    /** Whether a finding is on a series, or an alert waits for its next reading. */
    public boolean isEvidence(String series) {
        return conclusions.hasFindings(series) || evidence.awaits(series);
    }

    /** Removes the series with these keys, as {@link #forget(String)} does. */
    public void forget(Set<String> keys) {
        facts.forget(
                keys.stream().map(facts.series()::get).filter(Objects::nonNull).toList());
    }

    /** Ends a series that a healthy source no longer reports; see {@link Reading#ended}. A later reading begins it again. */
    public void end(String series) {
        facts.end(series, clock.getCurrentTime());
    }

    /** Ends {@link #forget}, and what an ended alert has removed, after the alerts were assessed. */
    public void endForgetting() {
        facts.endForgetting();
    }

    /** Whether a node of this name has reported or is configured. */
    public boolean knowsNode(String name) {
        return facts.sources().get(name, null) != null;
    }

    /** Whether nothing is heard from the node of a reading, and the reading would count as heard. */
    public boolean wouldEndSilence(Reading reading) {
        SourceState node = facts.sources().get(reading.node(), null);
        return node != null && node.reported && !node.heard && Series.Evidence.of(reading) == Series.Evidence.HEARD;
    }

    /** Whether a row of a limit table, or an entry of the transient nodes, applies to the node of a reading and not to another. */
    public boolean distinguishes(Reading reading, String other) {
        return rules.limitsDistinguish(reading.node(), other)
                || settings.transientNodes().stream()
                        .anyMatch(one ->
                                one.matches(reading.node(), reading.labels()) && !one.matches(other, reading.labels()));
    }

    /** When to {@link #expire} next; null for never. */
    public Instant nextExpiry() {
        long next = facts.nextExpiry();
        return next == Long.MAX_VALUE ? null : Instant.ofEpochMilli(next);
    }

    /** Does what is due at an instant: readings turn stale, sources fall silent, and both are removed when they are too old. */
    public void expire(Instant at) {
        facts.expire(at.toEpochMilli());
    }

    /** The time zone of the hours in rules and routing tables. */
    public ZoneId zone() {
        return routeRows.settings().zone();
    }

    /** How the rows of routing tables are read. */
    public RowSettings rowSettings() {
        return routeRows.settings();
    }

    /** Reads routing tables in another way from now on, for the open alerts too. The zone is also that of the hours in rules. */
    public void useRowSettings(RowSettings other) {
        RowSettings before = rowSettings();
        if (!other.equals(before)) {
            routeRows.use(other);
            routeRows.reapply(alerts, clock.getCurrentTime());
        }
        if (!other.zone().equals(before.zone())) {
            facts.timeOfDay().use(other.zone(), clock.getCurrentTime());
        }
    }

    /** When to {@link #applyRouteHours} next; null for never. */
    public Instant nextRouteHours() {
        long next = routeRows.nextChange();
        return next == Long.MAX_VALUE ? null : Instant.ofEpochMilli(next);
    }

    /** Routes the open alerts anew if hours of their rows of routes have begun or ended by an instant. */
    public void applyRouteHours(Instant at) {
        if (routeRows.nextChange() <= at.toEpochMilli()) {
            routeRows.reapply(alerts, Math.max(at.toEpochMilli(), clock.getCurrentTime()));
        }
    }

    /** Counts an alert that fired, for the rules on recurring alerts. Alerts of one key come in the order in which they fired. */
    public void countFiring(AlertKey key, String node, Instant at) {
        facts.recurrences().add(key, node, at, now());
    }

    /** Gives the rules the latest revision of an alert; a resolved one is removed. */
    public void put(Alert alert) {
        if (alert.firedAt() != null) {
            countFiring(alert.key(), alert.node(), alert.firedAt());
        }
        conclusions.changes().put(alert);
        routeRows.apply(alert, clock.getCurrentTime());
        if (alert.node() == null) {
            facts.sources().silentNodes().put(alert);
        }
        alerts.put(alert);
        conclusions.mark(alert.id());
    }

    /** Removes the stale readings and silent sources under a finding, so that it does not hold any more. */
    public void removeStaleFacts(Standing standing) {
        facts.removeStale(standing.facts());
    }

    /**
     * Fires rules until none matches any more.
     *
     * @throws RuleFault if a rule throws or fires without end; then call {@link #quarantine} before anything else
     */
    public void fire() throws RuleFault {
        fireAll();
        round++;
    }

    private void updateLabels() {
        List<String> nodes = facts.sources().updateLabels();
        if (!nodes.isEmpty()) {
            nodes.forEach(node -> relabelled.addAll(alerts.about(node)));
            relabelled.addAll(alerts.about(null));
            facts.reapplyExceptions(nodes);
        }
    }

    /** Brings the labels of one node up to date without the usual wait; false if they were already. */
    public boolean updateLabelsOf(String node) {
        boolean mayBeOutdated = sources().labels().hurry(node);
        if (mayBeOutdated) {
            updateLabels();
        }
        return mayBeOutdated;
    }

    /** The ids of the open alerts whose nodes, or the labels of these, may have changed since the last call. */
    public List<String> drainRelabelled() {
        if (relabelled.isEmpty()) {
            return List.of();
        }
        List<String> ids = List.copyOf(relabelled);
        relabelled.clear();
        return ids;
    }

    /** The nodes that an alert is about: its own, those that its context lists, or the silent ones that its subject names. */
    public List<String> nodesOf(Alert alert) {
        List<String> nodes = alert.node() == null ? alert.namedNodes() : List.of(alert.node());
        return nodes.isEmpty() ? facts.sources().silentNodes().nodesOf(alert) : nodes;
    }

    /** The ids of the open alerts about a node; the set changes with them. */
    public Set<String> alertsAbout(String node) {
        return alerts.about(node);
    }

    /** The outages that the rules see. */
    public OutageFacts outages() {
        return facts.outages();
    }

    /**
     * Sets which nodes do not count as silent together with others.
     *
     * @param silencedUntil until when a silence covers a node at an instant; null if none does
     */
    public void useSilencedNodes(BiFunction<String, Instant, Instant> silencedUntil) {
        facts.sources().silentNodes().useSilences(silencedUntil);
    }

    /** When to call {@link #useSilencedNodes} again, as the silence of such a node ends; null for never. */
    public Instant nextEndOfSilencedNode() {
        return facts.sources().silentNodes().nextEndOfSilence();
    }

    /** The engine tests constraints only while it fires, however early their facts have gone in. */
    private int fireSlice() {
        return MarkedLimits.under(exceptions(), () -> session.fireAllRules(FIRINGS_PER_SLICE));
    }

    private void fireAll() throws RuleFault {
        try {
            updateLabels();
            facts.sources().countSilentNodes(relabelled);
            facts.noteReturnedNodes();
            facts.windows().publish();
            if (fireSlice() < FIRINGS_PER_SLICE) {
                return;
            }
            Map<String, Long> before = new HashMap<>();
            conclusions.firingCounts().forEach((rule, count) -> before.put(rule, count[0]));
            long limit = Math.max(
                    MIN_FIRING_LIMIT,
                    (long) MAX_FIRINGS_PER_FACT * (facts.series().size() + alerts.size()));
            while (fireSlice() >= FIRINGS_PER_SLICE) {
                for (Map.Entry<String, long[]> count :
                        conclusions.firingCounts().entrySet()) {
                    long times = count.getValue()[0] - before.getOrDefault(count.getKey(), 0L);
                    if (times > limit) {
                        throw new RuleFault(count.getKey(), "fired " + times + " times without settling", null);
                    }
                }
            }
        } catch (RuntimeException | StackOverflowError thrown) {
            throw RuleFault.of(thrown);
        } finally {
            conclusions.fired();
            counted.reset();
        }
    }

    /**
     * Goes on without the rules that failed: in a new session with all facts, to be fired.
     *
     * @param fault if it does not name exactly one rule, the rules are found by trying
     * @return the rules that have failed in addition; empty if none fails when tried
     */
    public Set<String> quarantine(RuleFault fault) {
        Instant now = now();
        Set<String> culprits = fault.rule() != null
                ? Set.of(fault.rule())
                : new FaultIsolation(rules, facts, alerts).culprits(fault.suspects(), quarantined);
        Set<String> all = new HashSet<>(quarantined);
        all.addAll(culprits);
        quarantined = rules.graph().withDependents(all);
        reopen(now);
        return culprits;
    }

    /** Goes on under other rules, none of them excluded: in a new session with all facts, to be fired. */
    public void reload(RuleSet other) {
        Instant now = now();
        rules = other;
        quarantined = Set.of();
        conclusions.use(other);
        routeRows.use(other.routes());
        facts.sources().labels().use(other.routes());
        facts.use(other, now);
        reopen(now);
    }

    private void reopen(Instant now) {
        session.dispose();
        conclusions.restart();
        routeRows.reapply(alerts, now.toEpochMilli());
        open(now);
        facts.refill();
        alerts.refill();
    }

    /**
     * The rule that is evaluated or fired now; null while facts go in. Any thread may ask; the answer may be out of date.
     *
     * @param stack of the thread that the session belongs to
     */
    public String runningRule(StackTraceElement[] stack) {
        return RunningRules.of(session, conclusions.firing(), stack);
    }

    /** The number of the present round; each {@link #fire} ends one. Any thread may ask. */
    public long round() {
        return round;
    }

    /** The rules, with those that are quarantined. */
    public RuleSet rules() {
        return rules;
    }

    /** The rules that this session runs without: those that have failed, and those that build on their facts. */
    public Set<String> quarantined() {
        return quarantined;
    }

    /** The findings for a key, as exceptions change them. */
    public List<Standing> findings(AlertKey key) {
        return findings(key, null);
    }

    /** The same for an alert that has fired with a severity, up to which no exception makes a hold longer; null if it has not. */
    public List<Standing> findings(AlertKey key, Severity reached) {
        return exceptions().apply(conclusions.findings(key), false, reached);
    }

    /** Applies the tables of exceptions. */
    public SessionExceptions exceptions() {
        return facts.exceptions();
    }

    /** What rules conclude about alerts. Do not keep it: {@link #quarantine} and {@link #reload} begin another one. */
    public AlertConclusions concluded() {
        return conclusions.alerts();
    }

    /**
     * The health of the cluster as people and programs see it: the worse of the derived and the received one; null if there is
     * neither. Beside a derived health, a report past its ttl counts only while it {@linkplain #isEvidence is evidence} for an alert.
     */
    public ClusterHealth health() {
        ClusterHealth derived = withUnknownFailedNodes(conclusions.health());
        ClusterHealth report = facts.receivedHealth();
        if (derived == null) {
            return report;
        }
        if (report == null || !report.fresh() && !isEvidence(report.key())) {
            return derived;
        }
        Topology topology = settings.topology();
        return CombinedHealth.of(
                derived, report, topology, topology == null ? this::knowsNode : topology.nodes()::contains);
    }

    /** Without a topology the rules count the nodes that have reported; a failed node that never did is one more. */
    private ClusterHealth withUnknownFailedNodes(ClusterHealth derived) {
        if (derived == null || derived.totalNodes() == null || settings.topology() != null || !hasFailedNodes()) {
            return derived;
        }
        long unknown = facts.failedNodes().stream()
                .map(one -> ((ExternalAlert) one.reading).failedNode())
                .filter(node -> !knowsNode(node) && derived.unhealthyNodes().contains(node))
                .distinct()
                .count();
        return unknown == 0
                ? derived
                : Rules.clusterHealth(
                        derived.totalNodes() + unknown, derived.unhealthyNodes(), derived.degradedNodes());
    }

    /** Whether any alert of another system names a {@linkplain ExternalAlert#failedNode failed node}. */
    public boolean hasFailedNodes() {
        return !facts.failedNodes().isEmpty();
    }

    /** The present state of series and sources. */
    public FactLookup lookup() {
        return lookup;
    }

    /** Says what an alert on a sum or a count still waits for. */
    public CountedEvidence counted() {
        return counted;
    }

    /** The newest reading of every series, in the order of their first appearance. */
    public List<Reading> readings() {
        return facts.series().readings(0, null, null).toList();
    }

    /** The names of the nodes that have reported. */
    public List<String> nodes() {
        return facts.sources().all().stream()
                .filter(source -> source.check() == null)
                .map(SeenSource::node)
                .toList();
    }

    /** The same, followed by the nodes that only results of queries name. Looks at every series. */
    public List<String> nodesWithReadings() {
        Set<String> nodes = new LinkedHashSet<>(nodes());
        facts.series().unpacked().stream().map(one -> one.reading).forEach(reading -> {
            if (reading.head().isQueried() && reading.node() != null) {
                nodes.add(reading.node());
            }
        });
        return List.copyOf(nodes);
    }

    /** The nodes and checks. */
    public SourceTable sources() {
        return facts.sources();
    }

    /** What continues the series of a scrape target under other labels. */
    public RelabelledSeries relabelledSeries() {
        return new RelabelledSeries(facts);
    }

    /** The series, and which of them have changed. */
    public SeriesMap series() {
        return facts.series();
    }

    /** Whether it keeps any window or total. Those over a long period outlast their series. */
    public boolean hasWindows() {
        return facts.windows().named().stream().anyMatch(tallies -> !tallies.byId.isEmpty());
    }

    /** Says which windows and totals leave series out, as a limit is reached. */
    public WindowLimits windowLimits() {
        return facts.windows().limits();
    }

    /** The labels that take a new value in each reading. */
    public VaryingLabels varyingLabels() {
        return facts.varyingLabels();
    }

    /** The alerts that wait for missing readings. */
    public AwaitedEvidence awaited() {
        return evidence;
    }

    /** What the rules conclude, and which keys and alerts are to be evaluated because of it. */
    public Conclusions conclusions() {
        return conclusions;
    }

    /** Visits the alerts that fired within the last hour; those of one key in their order. */
    public void eachFiring(FiringVisitor visitor) {
        facts.recurrences().each(visitor);
    }

    /** How many series there are. */
    public int size() {
        return facts.series().size();
    }

    @Override
    public void close() {
        settings.limit().release(facts.series().size());
        facts.windows().limits().releaseAll();
        session.dispose();
    }
}
