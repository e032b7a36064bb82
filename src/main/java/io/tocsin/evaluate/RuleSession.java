package io.tocsin.evaluate;

import io.tocsin.evaluate.engine.RunningRules;
import io.tocsin.evaluate.exceptions.MarkedLimits;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.model.Rules;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.kie.api.runtime.KieSession;
import org.kie.api.time.SessionPseudoClock;

/**
 * Evaluates the rules over one monitored cluster. The newest reading of each series, sources, trends and open alerts go in;
 * findings, escalations and routes come out. Time is given by the caller. Belongs to one thread.
 *
 * <p>One step: {@link #put(Reading) put} readings until one returns {@link PutResult#AGAIN}, or {@link #expire}; then
 * {@link #fire}. Evaluate the {@linkplain Conclusions#drainKeys changed keys} and {@linkplain Conclusions#drainAlerts alerts}, put what
 * became of the alerts, and fire again, until nothing changes.
 *
 * <p>Only a class that takes part in a step needs the session. All others take its {@link #view}.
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
    private final CountedEvidence counted;
    private final AlertFacts alerts = new AlertFacts();
    private final RouteRows routeRows;
    private final SessionView view;
    private final SavedSession saved;
    private final SessionRemoval removal;
    private final SessionRouting routing;
    private final NodeUpdates nodeUpdates;
    private final RowSpellings spellings;

    private Set<String> quarantined = Set.of();
    private RuleSet rules;
    private KieSession session;
    private SessionPseudoClock clock;
    private volatile long round = 1;

    /** A session that begins at an instant with nothing but the topology, and without the excluded rules. */
    public RuleSession(RuleSet rules, SessionSettings settings, Set<String> excluded, Instant now) {
        this.rules = rules;
        this.settings = settings;
        this.conclusions = new Conclusions(
                rules,
                settings.cluster(),
                new CountedSeriesNames(key -> view().lookup().reading(key), settings.defaultTtl()));
        this.evidence = new AwaitedEvidence(conclusions::mark);
        this.facts = new SessionFacts(settings, conclusions, evidence);
        FactLookup lookup = new FactLookup(facts, conclusions, new WindowEvidence(facts.windows(), this::rules));
        this.counted = new CountedEvidence(facts, lookup.windows(), this::rules, now);
        this.routeRows = new RouteRows(
                rules.routes(), conclusions, node -> facts.sources().labels().of(node), settings.zone());
        this.view = new SessionView(this, settings, facts, conclusions, alerts, routeRows, lookup, counted);
        this.saved = new SavedSession(this, settings, facts, alerts);
        this.removal = new SessionRemoval(this, facts);
        this.routing = new SessionRouting(this, facts, alerts, routeRows);
        this.nodeUpdates = new NodeUpdates(facts, alerts);
        this.spellings = new RowSpellings(view, alerts);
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
        facts.attach(session, rules);
        alerts.attach(session, rules);
    }

    /** What there is to read: conclusions, series, nodes and alerts. */
    public SessionView view() {
        return view;
    }

    /** What outlasts a restart. */
    public SavedSession saved() {
        return saved;
    }

    /** What removes nodes and series. */
    public SessionRemoval removal() {
        return removal;
    }

    /** What routes the open alerts anew. */
    public SessionRouting routing() {
        return routing;
    }

    /** What keeps the labels and silences of nodes up to date. */
    public NodeUpdates nodeUpdates() {
        return nodeUpdates;
    }

    /** What finds the rows and rules whose names are misspelled. */
    public RowSpellings spellings() {
        return spellings;
    }

    Instant now() {
        return Instant.ofEpochMilli(nowMs());
    }

    long nowMs() {
        return clock.getCurrentTime();
    }

    /** Moves the clock forward; an earlier instant has no effect. */
    public void advance(Instant now) {
        long step = now.toEpochMilli() - clock.getCurrentTime();
        if (step > 0) {
            clock.advanceTime(step, TimeUnit.MILLISECONDS);
            facts.state().advance(now);
        }
    }

    /** Takes note of the timestamp that its sender gave a reading, before the corrected one is {@linkplain #put put}. */
    public void noteCorrection(Reading corrected, Instant stamped) {
        if (!facts.forgotten(corrected.key()) && !facts.renamed(corrected.key())) {
            facts.events().add(corrected, stamped);
        }
    }

    /**
     * Makes a reading the newest of its series. If it is older than this session and no longer fresh, it is taken as stale. An
     * alert of another system that has ended removes its series instead; until {@link SessionRemoval#endForgetting}, no alert waits for it.
     */
    public PutResult put(Reading received) {
        Reading reading = facts.varyingLabels().without(received);
        if (facts.forgotten(reading.key()) || facts.renamed(reading.key())) {
            return PutResult.AGAIN;
        }
        facts.events().add(reading, reading.timestamp());
        PutResult ofPacked = reading instanceof Metric metric ? facts.series().renewPacked(metric, round) : null;
        if (ofPacked != null) {
            return ofPacked == PutResult.TAKEN ? taken(reading) : ofPacked;
        }
        Series series = facts.series().ofNextReading(reading.key());
        if (reading instanceof ExternalAlert alert && alert.ended()) {
            return end(series, alert);
        }
        HeartbeatEnd end = HeartbeatEnd.of(reading);
        if (end != null) {
            if (end.isSupersededBy(series)) {
                return PutResult.TAKEN;
            }
            facts.forget(facts.sources().alsoEndedBy(end));
        }
        if (series == null) {
            if (!facts.series().room().begin(reading)) {
                facts.refused(reading);
                return PutResult.FULL;
            }
            spellings.see(reading);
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
            if (!facts.series().room().admits(series.reading, reading)) {
                return PutResult.FULL;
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

    void addToTrend(Series series) {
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

    /** When to {@link #expire} next; null for never. */
    public Instant nextExpiry() {
        long next = facts.nextExpiry();
        return next == Long.MAX_VALUE ? null : Instant.ofEpochMilli(next);
    }

    /** Does what is due at an instant: readings turn stale, sources fall silent, and both are removed when they are too old. */
    public void expire(Instant at) {
        facts.expire(at.toEpochMilli());
    }

    /** Counts an alert that fired, for the rules on recurring alerts. Alerts of one key come in the order in which they fired. */
    public void countFiring(AlertKey key, String node, Instant at) {
        facts.events().addFiring(key, node, at);
    }

    /** Gives the rules the latest revision of an alert; a resolved one is removed. */
    public void put(Alert alert) {
        if (alert.firedAt() != null) {
            countFiring(alert.key(), alert.node(), alert.firedAt());
        }
        spellings.see(alert);
        conclusions.changes().put(alert);
        conclusions.pages().put(alert);
        routeRows.apply(alert, clock.getCurrentTime());
        if (alert.node() == null) {
            facts.sources().silentNodes().put(alert);
        }
        alerts.put(alert);
        conclusions.mark(alert.id());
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

    /** The outages that the rules see. */
    public OutageFacts outages() {
        return facts.outages();
    }

    /** The engine tests constraints only while it fires, however early their facts have gone in. */
    private int fireSlice() {
        return MarkedLimits.under(facts.exceptions(), () -> session.fireAllRules(FIRINGS_PER_SLICE));
    }

    private void fireAll() throws RuleFault {
        try {
            nodeUpdates.publish();
            facts.noteReturnedNodes();
            facts.publishListedNodes();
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

    String runningRule(StackTraceElement[] stack) {
        return RunningRules.of(session, conclusions.firing(), stack);
    }

    long round() {
        return round;
    }

    RuleSet rules() {
        return rules;
    }

    Set<String> quarantined() {
        return quarantined;
    }

    /** What continues the series of a scrape target under other labels. */
    public RelabelledSeries relabelledSeries() {
        return new RelabelledSeries(facts);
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

    @Override
    public void close() {
        settings.limit().release(facts.series().size());
        facts.series().room().close();
        facts.windows().limits().releaseAll();
        session.dispose();
    }
}
