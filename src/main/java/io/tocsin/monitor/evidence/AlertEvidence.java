package io.tocsin.monitor.evidence;

import io.tocsin.evaluate.CountedEvidence;
import io.tocsin.evaluate.FactLookup;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SessionSettings;
import io.tocsin.evaluate.SessionView;
import io.tocsin.evaluate.VaryingLabel;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.FactScope;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.PageAlert;
import io.tocsin.model.Posting;
import io.tocsin.model.Reading;
import io.tocsin.model.SentLabels;
import io.tocsin.model.Severity;
import io.tocsin.model.Source;
import io.tocsin.model.Suppression;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Trend;
import io.tocsin.model.Window;
import io.tocsin.monitor.alert.Deadlines;
import io.tocsin.monitor.alert.Lifecycle;
import io.tocsin.monitor.alert.Signal;
import io.tocsin.sources.WebhookAlert;
import io.tocsin.tracking.ActiveFinding;
import io.tocsin.tracking.StateHistory;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.StoredFinding;
import io.tocsin.tracking.TransitionCause;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The evidence for and against the open alerts of one cluster: the findings of the rules, Tocsin's own findings about
 * its rules, and whether the readings behind them are fresh, contradicted or missing ({@link LostEvidence}).
 */
public final class AlertEvidence {
    /** Members repeat their reports three times as often. */
    private static final Duration REPEATED_WITHIN = Duration.ofMinutes(1);

    private final SessionView session;
    private final ProbePasses passes;
    private final SessionSettings settings;
    private final Instant startedAt;

    /** When the cluster was restored, or the last pause ended that outlasted readings. */
    private Instant restoredAt;

    /** The end of the last time in which no reading could arrive; later than now while telemetry is refused. */
    private Instant pausedUntil = Instant.MIN;

    private final Map<AlertKey, ActiveFinding> internal = new HashMap<>();

    /** The internal findings that an earlier monitor was told of, and until when a member has to repeat them. */
    private final Map<AlertKey, Instant> toBeRepeated = new HashMap<>();

    private Set<AlertKey> changedInternalKeys = new LinkedHashSet<>();
    private RuleSet rules;

    /** Names of the rules that the last reload edited or removed; null before the first reload. */
    private Set<String> changedRules;

    public AlertEvidence(RuleSet rules, SessionView session, SessionSettings settings, Instant restoredAt) {
        this.rules = rules;
        this.session = session;
        this.passes = new ProbePasses(session.lookup());
        this.settings = settings;
        this.startedAt = session.now();
        this.restoredAt = restoredAt;
    }

    /** Adds the finding that a rule failed and is quarantined. */
    public void ruleQuarantined(String rule, String reason) {
        List<String> dependents = rules.graph().withDependents(Set.of(rule)).stream()
                .filter(other -> !other.equals(rule))
                .sorted()
                .toList();
        report(InternalFindings.QUARANTINED, rule, InternalFindings.quarantined(rules.ref(rule), reason, dependents));
    }

    /** Sets an internal finding; null removes it. */
    public void report(String alertType, String subject, ActiveFinding finding) {
        setInternal(new AlertKey(settings.cluster(), alertType, subject), finding);
    }

    /** Adds a finding that no rule has drawn. */
    public void assume(ActiveFinding finding) {
        setInternal(key(finding), finding);
    }

    /** Keeps the finding under a restored alert that {@linkplain InternalFindings#isReported a member reports}. */
    public void restoreReported(Alert alert, Instant now) {
        internal.put(alert.key(), InternalFindings.reported(alert));
        toBeRepeated.put(alert.key(), now.plus(REPEATED_WITHIN));
    }

    /** Removes the finding of {@link InternalFindings#recoveryOff}, whose alert ends. */
    public void endRecoveryOff(String node) {
        internal.remove(InternalFindings.recoveryOffKey(settings.cluster(), node));
    }

    private void setInternal(AlertKey key, ActiveFinding finding) {
        toBeRepeated.remove(key);
        if (finding == null) {
            internal.remove(key);
        } else {
            internal.put(key, finding);
        }
        changedInternalKeys.add(key);
    }

    /** Adds the finding that a label takes a new value in each reading, or removes it. */
    public void labelVaries(VaryingLabel label, boolean varies) {
        ActiveFinding finding = InternalFindings.varies(label);
        setInternal(key(finding), varies ? finding : null);
    }

    /** Replaces all internal findings of some alert types. */
    public void replace(Set<String> types, List<ActiveFinding> findings) {
        List.copyOf(internal.keySet()).stream()
                .filter(key -> types.contains(key.alertType()))
                .forEach(key -> setInternal(key, null));
        findings.forEach(this::assume);
    }

    private AlertKey key(ActiveFinding standing) {
        return new AlertKey(
                settings.cluster(),
                standing.finding().alertType(),
                standing.finding().subject());
    }

    /** Sets the rules in force; none of them is quarantined. */
    public void useRules(RuleSet other) {
        changedRules = rules.rules().stream()
                .filter(rule -> other.rule(rule.ref().name()) == null
                        || !other.rule(rule.ref().name()).text().equals(rule.text()))
                .map(rule -> rule.ref().name())
                .collect(Collectors.toSet());
        if (!rules.exceptions().rows().isEmpty() || !other.exceptions().rows().isEmpty()) {
            changedInternalKeys.addAll(internal.keySet());
        }
        rules = other;
        replace(Set.of(InternalFindings.QUARANTINED), List.of());
    }

    /** Returns the keys whose internal findings changed since the last call. */
    public Set<AlertKey> drainChangedKeys() {
        Set<AlertKey> keys = changedInternalKeys;
        changedInternalKeys = keys.isEmpty() ? keys : new LinkedHashSet<>();
        return keys;
    }

    /** The findings of a key. */
    public List<ActiveFinding> standing(AlertKey key) {
        return withTimeToReport(standing(key, null), null);
    }

    /** The findings of an alert, with the holds that count in its present state. */
    private List<ActiveFinding> standing(StoredAlert life) {
        Alert alert = life.alert();
        boolean hasFired = alert.state() != AlertState.PENDING
                && !life.tracking().history().flapsAndIsClear();
        List<ActiveFinding> found = hasFired
                ? standing(alert.key(), alert.severity())
                : standing(alert.key(), null).stream()
                        .map(one -> withTimeToArrive(one, life))
                        .toList();
        return withTimeToReport(found, life);
    }

    /**
     * Lengthens the holds of the findings that {@linkplain FactLookup#inDoubtUntil a restart alone may have caused}.
     *
     * @param life null if their key has no alert yet
     */
    private List<ActiveFinding> withTimeToReport(List<ActiveFinding> found, StoredAlert life) {
        return session.lookup().anyReturned()
                ? found.stream().map(one -> withTimeToReport(one, life)).toList()
                : found;
    }

    private ActiveFinding withTimeToReport(ActiveFinding one, StoredAlert life) {
        Instant until = life == null || raises(life.alert(), one)
                ? session.lookup()
                        .inDoubtUntil(one, rules.asksForStaleReadings(one.rule().name()))
                : null;
        if (until == null) {
            return one;
        }
        Duration hold = one.finding().holdFor();
        Instant since = life == null ? session.now() : holdBegin(one, life);
        // a finding from before the stop is not in doubt, unless it was already after an earlier restart
        boolean isCertain = since.isBefore(startedAt)
                && life != null
                && life.because().stream()
                        .noneMatch(because ->
                                because.rule().name().equals(one.rule().name())
                                        && because.holdFor().compareTo(hold) > 0);
        return isCertain || !since.plus(hold).isBefore(until) ? one : withHold(one, Duration.between(since, until));
    }

    private Instant holdBegin(ActiveFinding one, StoredAlert life) {
        return life.tracking().holds().stream()
                .filter(running -> running.rule().equals(one.rule().name())
                        && running.severity() == one.finding().severity())
                .map(running -> running.since())
                .findFirst()
                .orElseGet(session::now);
    }

    private static ActiveFinding withHold(ActiveFinding one, Duration hold) {
        return new ActiveFinding(one.finding().holdFor(hold), one.rule(), one.facts(), one.omitted(), one.counted());
    }

    /**
     * A metric is not missing because Tocsin could not receive it. So the hold of an {@code absent} row begins again if it has run
     * out during a restart or pause, or before sources had one time to live to report.
     */
    private ActiveFinding withTimeToArrive(ActiveFinding one, StoredAlert life) {
        if (restoredAt == null || !rules.isAbsentRow(one.rule().name())) {
            return one;
        }
        Duration hold = one.finding().holdFor();
        Instant heardBy = restoredAt.plus(settings.defaultTtl());
        return life.tracking().holds().stream()
                .filter(running -> running.rule().equals(one.rule().name()))
                .map(running -> running.since())
                .filter(since -> since.isBefore(restoredAt) && since.plus(hold).isBefore(heardBy))
                .findFirst()
                .map(since -> withHold(one, Duration.between(since, restoredAt).plus(hold)))
                .orElse(one);
    }

    private List<ActiveFinding> standing(AlertKey key, Severity reached) {
        ActiveFinding own = internal.get(key);
        if (own != null && own.rule().equals(PageAlert.RULE)) {
            // no exception applies to the page of a colleague
            return List.of(own);
        }
        return own == null
                ? session.findings(key, reached)
                : session.exceptions().apply(List.of(own), !own.rule().equals(WebhookAlert.RULE), reached);
    }

    /** The findings of an alert, less those that a reload, or an edit while Tocsin was stopped, has brought within their limit. */
    private List<ActiveFinding> withoutLoosened(List<ActiveFinding> found, StoredAlert life, TransitionCause cause) {
        boolean edited = changedRules == null
                ? cause == TransitionCause.RESTORE
                        && !rules.hash().equals(life.alert().ruleHash())
                        && reproducible(life)
                : cause == TransitionCause.RULES;
        return edited
                ? found.stream()
                        .filter(one -> !session.exceptions().isWithinLoosenedLimit(one, life.because()))
                        .toList()
                : found;
    }

    /** Whether exceptions switch off all reasons of an alert, so that it ends without waiting for a reading. */
    private boolean isOff(StoredAlert life) {
        return !life.because().isEmpty() && life.because().stream().allMatch(reason -> isOff(life, reason));
    }

    private boolean isOff(StoredAlert life, StoredFinding reason) {
        return session.exceptions().isOff(life.alert(), reason, InternalFindings.isInternal(life.alert()));
    }

    /** Everything that {@link Lifecycle} needs to know of an alert's findings. */
    public Signal.Findings findings(StoredAlert life, TransitionCause cause, Instant now) {
        Instant repeatedBy = toBeRepeated.get(life.alert().key());
        if (repeatedBy != null && !repeatedBy.isAfter(now)) {
            setInternal(life.alert().key(), null);
        }
        List<ActiveFinding> found = standing(life);
        List<ActiveFinding> standing = withoutLoosened(found, life, cause);
        Instant noReadingsUntil = now.isBefore(pausedUntil) ? pausedUntil : restoredAt;
        TransitionCause effective = standing.isEmpty() && (!found.isEmpty() || isOff(life))
                ? TransitionCause.RULES
                : effectiveCause(life, cause);
        LostEvidence evidence = new LostEvidence(
                rules,
                changedRules,
                session.quarantined(),
                session.lookup(),
                session.counted(),
                settings.defaultTtl(),
                since -> session.sources().kept().expiry(life, since));
        List<StoredFinding> lost = evidence.find(life, standing, effective, now);
        if (!lost.isEmpty()) {
            lost = lost.stream().filter(reason -> !isOff(life, reason)).toList();
        }
        Boolean fresh = standing.isEmpty() && onlyLackCoverage(lost) ? Boolean.TRUE : fresh(standing);
        Instant limit = staleDeadline(life, standing);
        boolean expired = limit != null && !limit.isAfter(now)
                || standing.isEmpty() && lost.isEmpty() && evidence.expired(life, now)
                || standing.isEmpty() && endsForWantOfNodes(life, cause);
        Signal.Outcome outcome = standing.isEmpty() && lost.isEmpty()
                ? new Signal.Outcome(presentValue(life), endedReasons(life))
                : null;
        return new Signal.Findings(
                standing, lost, effective, fresh, expired, noReadingsUntil, this::validUntil, outcome);
    }

    /** Whether an alert about several lost nodes is without findings as {@code stale_after} has removed them, which is no recovery. */
    private boolean endsForWantOfNodes(StoredAlert life, TransitionCause cause) {
        return (cause == TransitionCause.EXPIRY || cause == TransitionCause.DEADLINE)
                && life.alert().node() == null
                && life.tracking().clearSince() == null
                && session.sources().hasJustGivenUpANode()
                && !session.nodesOf(life.alert()).isEmpty();
    }

    /** See {@link Signal.Outcome#ended}. */
    private List<StoredFinding> endedReasons(StoredAlert life) {
        FactLookup lookup = session.lookup();
        boolean any = life.because().stream()
                .filter(because -> !rules.asksForStaleReadings(because.rule().name()))
                .anyMatch(
                        because -> because.facts().stream().anyMatch(lookup::ended) || lookup.allCountedEnded(because));
        return any ? life.because().stream().map(this::withEndsMarked).toList() : List.of();
    }

    private StoredFinding withEndsMarked(StoredFinding because) {
        List<Object> facts = because.facts().stream()
                .map(fact -> fact instanceof Reading last && session.lookup().ended(last)
                        ? last.with(last.head().asEnded())
                        : fact)
                .toList();
        return because.lost(because.lostAt(), facts);
    }

    /** Whether there are lost reasons, and all of them have fresh readings that cover too little of their periods. */
    private boolean onlyLackCoverage(List<StoredFinding> lost) {
        return !lost.isEmpty()
                && lost.stream().allMatch(one -> session.lookup().windows().freshWithoutCoverageUntil(one) != null);
    }

    /** The findings of a key that has no alert yet. */
    public Signal.Findings findings(List<ActiveFinding> standing, TransitionCause cause) {
        return new Signal.Findings(standing, List.of(), cause, fresh(standing), false, null, this::validUntil, null);
    }

    /** Until when the readings under a finding are valid; null if silence is its evidence or no reading is under it. */
    private Instant validUntil(ActiveFinding one) {
        return rules.asksForStaleReadings(one.rule().name()) || needsNoReading(one)
                ? null
                : session.lookup().validUntil(one);
    }

    /**
     * A rule from Prometheus fires on a range whether or not its samples go on, as for the errors of a process that has died of them. Its
     * sums of the present have only fresh series anyway.
     */
    private static boolean needsNoReading(ActiveFinding one) {
        return SentLabels.countsAsSent(one.finding()) && one.facts().stream().noneMatch(Reading.class::isInstance);
    }

    /**
     * The reasons of an alert whose missing readings may change it: the lost ones, a finding that needs a reading to end its
     * hold but does not say of which series, or all while the alert waits for a reading after the end of its cause.
     */
    public List<StoredFinding> awaited(StoredAlert life, Instant now) {
        if (awaitsReading(life)
                || life.tracking().group().repair() != null && life.tracking().clearSince() == null) {
            return life.because();
        }
        List<StoredFinding> lost = LostEvidence.of(life);
        return !lost.isEmpty()
                ? lost
                : standing(life.alert().key()).stream()
                        .filter(one ->
                                !FactLookup.namesAllSeries(one) && raises(life.alert(), one) && isSilent(one, now))
                        .map(one -> one.because().lost(now, List.of()))
                        .toList();
    }

    /** Whether the cause of an alert has ended, and its next reading decides whether receivers are notified of it. */
    public static boolean awaitsReading(StoredAlert life) {
        Suppression suppression = life.alert().suppression();
        return suppression != null
                && suppression.awaitsReading()
                && life.tracking().clearSince() == null;
    }

    /**
     * Whether an alert is known to stand at an instant or later: by a fresh reading since, or as it needs none. A silence is
     * confirmed by a failed check that began since.
     *
     * @param together how much earlier a reading may have been received
     */
    public boolean confirmedSince(StoredAlert life, Instant since, Duration together) {
        List<Reading> failed = failedChecks(life);
        if (!failed.isEmpty()) {
            return failed.stream().anyMatch(check -> !began(check).isBefore(since));
        }
        return !life.alert().stale()
                && standing(life.alert().key()).stream()
                        .anyMatch(one -> validUntil(one) == null
                                || !FactLookup.namesAllSeries(one)
                                || one.facts().stream()
                                        .anyMatch(fact -> FactScope.seriesOf(fact) != null
                                                && session.lookup().reportedSince(fact, since.minus(together))
                                                && !isInDoubt(fact)));
    }

    /**
     * Whether a sender has ended a posted alert, and no other has repeated it since. {@link AlertSenders} then makes a new reading of
     * it, which confirms nothing.
     */
    private boolean isInDoubt(Object fact) {
        List<Posting.Sender> senders = Posting.sendersOf(session.lookup().reading(FactScope.seriesOf(fact)));
        return !senders.isEmpty() && senders.stream().allMatch(Posting.Sender::doubted);
    }

    private static Instant began(Reading reading) {
        return reading instanceof HealthCheck check && check.durationMs() != null
                ? check.receivedAt().minusMillis(check.durationMs().intValue())
                : reading.receivedAt();
    }

    /** For an alert that nothing is heard from a node, the checks that hear nothing: only they confirm it. */
    private List<Reading> failedChecks(StoredAlert life) {
        return facts(life).stream()
                .flatMap(fact -> fact instanceof Source source && source.check() == null && !source.heard()
                        ? session.lookup().hearingNothing(source.node()).stream()
                        : Stream.empty())
                .toList();
    }

    /** When the validity of the readings under an alert passes. It counts anew from a start, a failover or a long pause. */
    public Instant expiry(StoredAlert life) {
        Instant expiry = (restoredAt == null ? life.alert().since() : restoredAt).plus(ttl(life));
        for (ActiveFinding one : standing(life.alert().key())) {
            Instant until = validUntil(one);
            expiry = until != null && until.isAfter(expiry) ? until : expiry;
        }
        return expiry;
    }

    /** The longest time to live of the readings under an alert; zero if there are none. */
    public Duration ttl(StoredAlert life) {
        return Stream.concat(facts(life).stream(), failedChecks(life).stream())
                .map(fact -> fact instanceof Trend || fact instanceof Window
                        ? session.lookup().reading(FactScope.seriesOf(fact))
                        : fact)
                .filter(Reading.class::isInstance)
                .map(reading -> ((Reading) reading).head().ttl())
                .map(ttl -> ttl == null ? settings.defaultTtl() : ttl)
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }

    private static boolean raises(Alert alert, ActiveFinding one) {
        return alert.state() == AlertState.PENDING || one.finding().severity().compareTo(alert.severity()) > 0;
    }

    private boolean isSilent(ActiveFinding one, Instant now) {
        Instant until = validUntil(one);
        return until != null && !until.isAfter(now);
    }

    /** The value now of the series that the alert's value came from; null if that is not one fresh series. */
    private Double presentValue(StoredAlert life) {
        Double told = life.alert().symptom().value();
        Set<Double> values = new HashSet<>();
        for (Object fact : told == null ? List.of() : facts(life)) {
            double then = fact instanceof Reading reading
                    ? reading.figure()
                    : fact instanceof Trend trend ? trend.value() : Double.NaN;
            String series = FactScope.seriesOf(fact);
            if (then == told && session.lookup().fresh(series)) {
                values.add(session.lookup().reading(series).figure());
            }
        }
        return values.size() == 1 ? values.iterator().next() : null;
    }

    /**
     * A finding of the key that a fresh reading supports, as a phrase for people; null if there is none. A posted alert that no
     * one repeats is no such reading.
     */
    public String support(AlertKey key) {
        for (ActiveFinding one : standing(key)) {
            List<Object> present =
                    one.facts().stream().filter(fact -> !Posting.isSingle(fact)).toList();
            if (Boolean.TRUE.equals(session.lookup().fresh(present))) {
                return "a fresh reading supports it: " + one.finding().message() + " (rule \""
                        + one.rule().name() + "\")";
            }
        }
        return null;
    }

    /** Whether any reading behind the findings is fresh; null if there is no reading behind them. */
    Boolean fresh(List<ActiveFinding> standing) {
        Boolean any = null;
        for (ActiveFinding one : standing) {
            Boolean fresh = session.lookup().fresh(one);
            if (Boolean.TRUE.equals(fresh)) {
                return true;
            }
            any = fresh == null ? any : Boolean.FALSE;
        }
        return any;
    }

    /**
     * Postpones holds that end while no reading can arrive, as the process is suspended or refuses telemetry, to the end of that
     * time. If it is at least the default time to live, they also need fresh readings.
     */
    public void pause(Duration length, Instant until) {
        pausedUntil = until;
        if (length.compareTo(settings.defaultTtl()) >= 0) {
            restoredAt = until;
        }
    }

    /**
     * Whether the last reload ends an alert that has no findings: a rule behind it changed and was given the same facts
     * again, or all its rules were removed. The alert about a quarantined rule always ends, as every rule gets a new
     * chance.
     */
    public boolean endedByRuleChange(StoredAlert life) {
        if (!standing(life.alert().key()).isEmpty()) {
            return false;
        }
        return life.alert().alertType().equals(InternalFindings.QUARANTINED)
                || isOff(life)
                || anyRuleChanged(life) && (reproducible(life) || allRulesRemoved(life));
    }

    private boolean anyRuleChanged(StoredAlert life) {
        return changedRules != null && anyRuleIn(changedRules, life);
    }

    private static boolean anyRuleIn(Set<String> names, StoredAlert life) {
        return !names.isEmpty()
                && life.because().stream()
                        .anyMatch(because -> names.contains(because.rule().name()));
    }

    private boolean allRulesRemoved(StoredAlert life) {
        return !life.because().isEmpty()
                && life.because().stream()
                        .allMatch(because -> rules.rule(because.rule().name()) == null);
    }

    /**
     * The cause as the alert sees it. While rules are quarantined, a reload counts as a restore, which resolves
     * nothing; except for alerts whose own rules were changed and work.
     */
    private TransitionCause effectiveCause(StoredAlert life, TransitionCause cause) {
        Set<String> quarantined = session.quarantined();
        if (cause != TransitionCause.RULES || quarantined.isEmpty() || InternalFindings.isInternal(life.alert())) {
            return cause;
        }
        return anyRuleIn(quarantined, life) || changedRules != null && !anyRuleChanged(life)
                ? TransitionCause.RESTORE
                : cause;
    }

    /** Whether an alert only waits for a node that is not known any more, and for no series that is. */
    public boolean waitsInVain(StoredAlert life, String node) {
        return life.alert().stale()
                && node.equals(life.alert().node())
                && !session.knowsNode(node)
                && session.sources().kept().contains(life.alert().key())
                && facts(life).stream()
                        .map(FactScope::seriesOf)
                        .noneMatch(series -> series != null && session.lookup().contains(series));
    }

    /** When an alert without fresh evidence resolves by {@code stale_after}; null while it has any. */
    private Instant staleDeadline(StoredAlert life, List<ActiveFinding> standing) {
        if (!life.alert().stale() && !standing.isEmpty()
                || internal.containsKey(life.alert().key())
                || PageAlert.is(life.alert())
                || WebhookAlert.is(life.alert())) {
            return null;
        }
        Instant last = session.lookup().lastReport(facts(life));
        return session.sources().kept().expiry(life, last == null ? life.alert().updatedAt() : last);
    }

    /**
     * The instant if it is yet to come, else null: the end of a suppression can pass while readings are missing or a quiet
     * time runs, and the alert then changes with the next reading or with the end of the quiet time.
     */
    private static Instant ifLater(Instant at, Instant now) {
        return at != null && at.isAfter(now) ? at : null;
    }

    /** When an alert may change without new telemetry; null if never. */
    public Instant nextDeadline(StoredAlert life, Instant now) {
        Alert alert = life.alert();
        List<ActiveFinding> standing = standing(life);
        Instant next = Lifecycle.nextHoldEnd(life, standing, now);
        if (now.isBefore(pausedUntil)) {
            next = Deadlines.earliest(next, pausedUntil);
        }
        Instant clear = life.tracking().clearSince();
        StateHistory history = life.tracking().history();
        if (history.flapsAndIsClear()) {
            next = Deadlines.earliest(next, ifLater(history.calmAt(), now));
            next = clear == null
                    ? next
                    : Deadlines.earliest(
                            next, ifLater(clear.plus(alert.symptom().quietFor()), now));
        } else if (clear != null) {
            next = Deadlines.earliest(next, clear.plus(alert.symptom().quietFor()));
        } else if (history.flaps() && !alert.stale() && life.phase().flaps()) {
            // at a restore it may be past: the alert is released at once
            next = Deadlines.earliest(next, history.endsAt());
        }
        if (alert.ack() != null && !life.tracking().isNormal()) {
            next = Deadlines.earliest(next, alert.ack().expiresAt());
        }
        for (StoredFinding lost : LostEvidence.of(life)) {
            Instant expiry = session.sources().kept().expiry(life, lost.lostAt());
            next = expiry.isAfter(now) ? Deadlines.earliest(next, expiry) : next;
            next = lost.counted() == null ? next : Deadlines.earliest(next, CountedEvidence.nextCheck(now));
            if (!alert.stale()) {
                next = Deadlines.earliest(
                        next, ifLater(session.lookup().windows().freshWithoutCoverageUntil(lost), now));
            }
        }
        next = Deadlines.earliest(next, toBeRepeated.get(alert.key()));
        next = Deadlines.earliest(next, alert.nextEscalationAt());
        if (!life.tracking().isNormal()) {
            next = Deadlines.earliest(next, life.tracking().schedule().delayEnd());
        }
        if (alert.suppression() != null) {
            next = Deadlines.earliest(next, ifLater(alert.suppression().until(), now));
        }
        return Deadlines.earliest(next, staleDeadline(life, standing));
    }

    /**
     * Whether a new session is given all facts behind an alert again, so that missing findings are due to changed
     * rules. Trends, sources and facts left out for their number are not restored.
     */
    public static boolean reproducible(StoredAlert life) {
        return !life.because().isEmpty() && life.because().stream().allMatch(AlertEvidence::reproducible);
    }

    public static boolean reproducible(StoredFinding because) {
        return because.omitted() == 0
                && !because.facts().isEmpty()
                && because.facts().stream().allMatch(fact -> fact instanceof Reading || fact instanceof Alert);
    }

    /**
     * The newest stored reading of each series behind the alerts, except alerts in their quiet time: theirs are
     * outdated.
     */
    public static List<Reading> latestReadings(List<StoredAlert> lives) {
        Map<String, Reading> newest = new TreeMap<>();
        for (StoredAlert life : lives) {
            for (Object fact : life.tracking().clearSince() == null ? facts(life) : List.of()) {
                if (fact instanceof Reading reading) {
                    newest.merge(
                            reading.key(), reading, (a, b) -> a.receivedAt().isBefore(b.receivedAt()) ? b : a);
                }
            }
        }
        return List.copyOf(newest.values());
    }

    /**
     * Filters the replicated readings of the previous owner, which may lag behind the store by a second: drops those
     * older than the evidence that cleared an alert on their series.
     *
     * @param lives open alerts and those that resolved lately
     */
    public static List<Telemetry> withoutCleared(List<Telemetry> replicated, List<StoredAlert> lives) {
        Map<String, Instant> cleared = new HashMap<>();
        for (StoredAlert life : lives) {
            for (Object fact : life.tracking().clearSince() == null ? List.of() : facts(life)) {
                if (fact instanceof Reading reading) {
                    // several alerts may have cleared on one series: the last time counts
                    cleared.merge(reading.key(), life.tracking().clearSince(), (a, b) -> a.isAfter(b) ? a : b);
                }
            }
        }
        return replicated.stream()
                .filter(one -> !(one instanceof Reading reading)
                        || !reading.receivedAt().isBefore(cleared.getOrDefault(reading.key(), Instant.MIN)))
                .toList();
    }

    /** Every fact behind an alert. */
    public static List<Object> facts(StoredAlert life) {
        List<Object> facts = new ArrayList<>();
        life.because().forEach(because -> facts.addAll(because.facts()));
        return facts;
    }

    /** When the probes last passed. */
    public ProbePasses passes() {
        return passes;
    }
}
