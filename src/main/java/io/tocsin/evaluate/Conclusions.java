package io.tocsin.evaluate;

import io.tocsin.evaluate.declared.ConcludedFact;
import io.tocsin.evaluate.declared.ConcludedFacts;
import io.tocsin.evaluate.earlier.OlderRules;
import io.tocsin.evaluate.engine.AccumulatedFacts;
import io.tocsin.evaluate.engine.MatchConclusions;
import io.tocsin.evaluate.engine.MatchedFacts;
import io.tocsin.evaluate.engine.StaleMatchCleaner;
import io.tocsin.evaluate.exceptions.ExceptionTable;
import io.tocsin.model.AlertKey;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.Finding;
import io.tocsin.model.Head;
import io.tocsin.model.Origin;
import io.tocsin.tracking.ActiveFinding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kie.api.event.rule.AfterMatchFiredEvent;
import org.kie.api.event.rule.AgendaEventListener;
import org.kie.api.event.rule.BeforeMatchFiredEvent;
import org.kie.api.event.rule.DefaultAgendaEventListener;
import org.kie.api.event.rule.ObjectDeletedEvent;
import org.kie.api.event.rule.ObjectInsertedEvent;
import org.kie.api.event.rule.ObjectUpdatedEvent;
import org.kie.api.event.rule.RuleRuntimeEventListener;
import org.kie.api.runtime.KieSession;
import org.kie.api.runtime.rule.Match;

/**
 * What rules conclude at present, and the keys and alerts to evaluate because of it. Derived cluster health is a fact of the
 * engine, everything else only where a rule matches it.
 */
public final class Conclusions extends DefaultAgendaEventListener implements RuleRuntimeEventListener {
    private static final Set<Class<?>> TYPES = Stream.concat(
                    Stream.of(Finding.class), AlertConclusions.TYPES.keySet().stream())
            .collect(Collectors.toUnmodifiableSet());

    private final String cluster;
    private final CountedSeriesNames countedNames;

    private RuleSet rules;
    private StandingFindings findings;
    private AlertConclusions alerts;
    private ConcludedFacts declared;
    private Predicate<String> reaches = name -> true;
    private Predicate<Collection<String>> deserted = names -> false;
    private Function<String, List<String>> defaultReceivers = List::of;
    private AlertConclusions.StandIns standIns = AlertConclusions.StandIns.NONE;
    private final LinkedHashSet<ClusterHealth> healths = new LinkedHashSet<>();
    private final Map<String, long[]> firingCounts = new HashMap<>();
    private Set<AlertKey> markedKeys = new LinkedHashSet<>();
    private Set<String> markedAlerts = new LinkedHashSet<>();

    /** Set after a change of rules, until the conclusions of both rule sets are compared; nothing is marked meanwhile. */
    private PreviousConclusions previous;

    private final StaleMatchCleaner staleMatches = new StaleMatchCleaner();

    /** The match whose right side runs; null if none does. Read by other threads. */
    private volatile Match match;

    private final OpenChanges changes = new OpenChanges(name -> this.rules.rule(name));
    private final OpenPages pages = new OpenPages();

    Conclusions(RuleSet rules, String cluster, CountedSeriesNames countedNames) {
        this.countedNames = countedNames;
        this.rules = rules;
        this.cluster = cluster;
        this.findings = new StandingFindings(rules, cluster, this::mark, countedNames);
        this.alerts = new AlertConclusions(
                changes,
                pages,
                rules::marks,
                this::mark,
                this::reaches,
                this::isDeserted,
                this::ofDefaultRule,
                this::inPlaceOf);
    }

    /** The open alerts that are pages of colleagues. */
    OpenPages pages() {
        return pages;
    }

    /** The open alerts that are changes. */
    OpenChanges changes() {
        return changes;
    }

    /** Collects the conclusions of a new session from now on. */
    void attach(KieSession session) {
        declared = new ConcludedFacts(session, MatchedFacts::footing);
        session.addEventListener((AgendaEventListener) this);
        session.addEventListener((RuleRuntimeEventListener) this);
        MatchConclusions.receive(session, TYPES, this::conclude);
    }

    @Override
    public void beforeMatchFired(BeforeMatchFiredEvent event) {
        match = event.getMatch();
    }

    @Override
    public void afterMatchFired(AfterMatchFiredEvent event) {
        countFiring(rule(), event.getKieRuntime().getSessionClock().getCurrentTime());
        staleMatches.fired(match);
        match = null;
    }

    /** Counts that a rule fired at an instant, milliseconds since 1970. */
    void countFiring(String rule, long at) {
        long[] count = firingCounts.computeIfAbsent(rule, name -> new long[2]);
        count[0]++;
        count[1] = at;
    }

    /**
     * Sets what decides if rows leave a critical alert alone.
     *
     * @param other whether a name leads to a receiver at present
     * @param onlyUnreachable whether names lead to people who cannot be reached, and to no one who can
     */
    public void useReceivers(Predicate<String> other, Predicate<Collection<String>> onlyUnreachable) {
        reaches = other;
        deserted = onlyUnreachable;
    }

    /** Sets the names to which a default rule routes when it says a name. Without this, it is that name alone. */
    public void useDefaultReceivers(Function<String, List<String>> names) {
        defaultReceivers = names;
    }

    /** Sets who is routed to in place of people who are away. Without this, nobody is away. */
    public void useStandIns(AlertConclusions.StandIns other) {
        standIns = other;
    }

    private String inPlaceOf(String name, Supplier<Stream<String>> others) {
        return standIns.inPlaceOf(name, others);
    }

    private List<String> ofDefaultRule(String name) {
        return defaultReceivers.apply(name);
    }

    private boolean isDeserted(Collection<String> names) {
        return deserted.test(names);
    }

    private boolean reaches(String name) {
        return reaches.test(name);
    }

    /** Returns what withdraws the conclusion of a match, see {@link MatchConclusions.Receiver}. */
    private Runnable conclude(Match by, Object conclusion, Runnable before) {
        if (conclusion instanceof ConcludedFact fact) {
            return declared.conclude(fact, by, before);
        }
        return conclusion instanceof Finding finding
                ? findings.add(
                        OlderRules.withMount(
                                inThisCluster(finding, by),
                                () -> MatchedFacts.of(by).facts()),
                        by,
                        before)
                : alerts.add(conclusion, rule(), before);
    }

    /**
     * Without a topology, the derived health does not know the name of its cluster. A finding about it gets that name as its
     * subject here, and so is the same alert as one about the received health.
     */
    private Finding inThisCluster(Finding finding, Match by) {
        boolean unnamed = finding.subject().equals(Head.DEFAULT_CLUSTER)
                && MatchedFacts.of(by).facts().stream()
                        .anyMatch(fact -> fact instanceof ClusterHealth health
                                && !health.cluster().equals(cluster));
        return unnamed ? finding.subject(cluster) : finding;
    }

    @Override
    public void objectInserted(ObjectInsertedEvent event) {
        if (event.getObject() instanceof ClusterHealth health && health.origin() == Origin.DERIVED) {
            healths.add(health);
        }
    }

    @Override
    public void objectUpdated(ObjectUpdatedEvent event) {
        // rules update no conclusion
    }

    @Override
    public void objectDeleted(ObjectDeletedEvent event) {
        if (event.getOldObject() instanceof ClusterHealth health && health.origin() == Origin.DERIVED) {
            healths.remove(health);
        }
    }

    private String rule() {
        return match == null ? "-" : rules.ref(match).name();
    }

    /** Call it when the session has stopped firing. */
    void fired() {
        staleMatches.clean();
    }

    /** For a test: how long a list of ended matches the engine holds. */
    int longestMatchList() {
        return staleMatches.longestList();
    }

    /** How many keys have findings. */
    public int keyCount() {
        return findings.size();
    }

    List<ActiveFinding> findings(AlertKey key) {
        return findings.get(key);
    }

    /** The facts that were counted or otherwise accumulated for a finding, at present. */
    List<AccumulatedFacts> accumulated(ActiveFinding standing) {
        return findings.accumulated(standing);
    }

    /** The declared facts that the findings of a rule for a key rest on at present, each before those that it follows from. */
    public List<ConcludedFact> declaredUnder(AlertKey key, String rule) {
        return findings.declaredUnder(key, rule);
    }

    /** Marks the keys whose findings are on a series. */
    void markKeysOf(String series) {
        findings.keysOf(series).forEach(this::mark);
    }

    /** Marks the keys with findings that exceptions may change, among those about some nodes. The node of a finding may be null. */
    void markSelected(ExceptionTable exceptions, Predicate<String> nodes) {
        for (AlertKey key : exceptions.rows().isEmpty() ? Set.<AlertKey>of() : findings.keys()) {
            for (ActiveFinding one : findings.get(key)) {
                if (nodes.test(one.finding().node())
                        && exceptions.selects(key.alertType(), one.finding().severity())) {
                    markedKeys.add(key);
                }
            }
        }
    }

    /** Whether a finding is on a series. */
    boolean hasFindings(String series) {
        return !findings.keysOf(series).isEmpty();
    }

    /** Whether a rule that asks for stale readings has a finding on a series. */
    boolean misses(String series) {
        return findings.misses(series);
    }

    /**
     * Whether a finding is on the absence of a series, and its rule matches the open, critical alert of that finding too. The severity
     * of the alert counts, as an exception may have changed that of the finding.
     */
    boolean keepsCriticalAlertOpen(String series) {
        return findings.keepsCriticalAlertOpen(series);
    }

    /** The rule whose right side runs, as the engine names it; null if none does. Any thread may ask. */
    String firing() {
        Match now = match;
        return now == null ? null : now.getRule().getName();
    }

    /** Another one after each {@link #restart}. */
    AlertConclusions alerts() {
        return alerts;
    }

    /** The cluster health that rules derived last; null if there is none. */
    public ClusterHealth health() {
        ClusterHealth last = null;
        for (ClusterHealth health : healths) {
            last = health;
        }
        return last;
    }

    /** Marks a key for evaluation. */
    void mark(AlertKey key) {
        if (previous == null) {
            markedKeys.add(key);
        }
    }

    /** Marks an alert whose escalations or receivers may have changed. */
    void mark(String alertId) {
        if (previous == null) {
            markedAlerts.add(alertId);
        }
    }

    /** The keys marked since the last call, sorted. */
    public List<AlertKey> drainKeys() {
        if (previous != null) {
            markedKeys.addAll(previous.changedKeys(findings));
        }
        if (markedKeys.isEmpty()) {
            return List.of();
        }
        List<AlertKey> keys = new ArrayList<>(markedKeys);
        keys.sort(Comparator.comparing(AlertKey::alertType).thenComparing(AlertKey::subject));
        markedKeys = new LinkedHashSet<>();
        return keys;
    }

    /** The alerts marked since the last call, sorted. Call {@link #drainKeys} before. */
    public List<String> drainAlerts() {
        if (previous != null) {
            alerts.changedSince(previous.alerts).forEach(markedAlerts::add);
            previous = null;
        }
        if (markedAlerts.isEmpty()) {
            return List.of();
        }
        List<String> ids = new ArrayList<>(markedAlerts);
        ids.sort(null);
        markedAlerts = new LinkedHashSet<>();
        return ids;
    }

    /** Other rules conclude from the next {@link #restart} on. */
    void use(RuleSet other) {
        markSelected(rules.exceptions(), node -> true);
        markSelected(other.exceptions(), node -> true);
        rules = other;
        firingCounts.clear();
        previous = new PreviousConclusions(findings.copy(), alerts);
    }

    /** By rule, how often it has fired, and when it last did, milliseconds since 1970. */
    public Map<String, long[]> firingCounts() {
        return firingCounts;
    }

    /** Forgets all conclusions, as their session is gone, and marks what they were about. */
    void restart() {
        if (previous == null) {
            markedKeys.addAll(findings.keys());
            markedAlerts.addAll(alerts.alerts());
        }
        findings = new StandingFindings(rules, cluster, this::mark, countedNames);
        alerts = new AlertConclusions(
                changes,
                pages,
                rules::marks,
                this::mark,
                this::reaches,
                this::isDeserted,
                this::ofDefaultRule,
                this::inPlaceOf);
        healths.clear();
        staleMatches.reset();
        match = null;
    }

    /** The conclusions of the rule set before. What is concluded again needs no evaluation: nearly everything after an edit. */
    private record PreviousConclusions(Map<AlertKey, List<ActiveFinding>> findings, AlertConclusions alerts) {
        /** The keys that have other findings now. */
        Set<AlertKey> changedKeys(StandingFindings now) {
            Set<AlertKey> keys = new LinkedHashSet<>();
            for (AlertKey key : now.keys()) {
                if (!same(now.get(key), findings.getOrDefault(key, List.of()))) {
                    keys.add(key);
                }
            }
            // if there are as many keys as before and all have the same findings, none is missing
            if (!keys.isEmpty() || now.size() != findings.size()) {
                findings.keySet().stream()
                        .filter(key -> !now.keys().contains(key))
                        .forEach(keys::add);
            }
            return keys;
        }

        private static boolean same(List<ActiveFinding> now, List<ActiveFinding> before) {
            if (before.size() != now.size()) {
                return false;
            }
            for (ActiveFinding one : now) {
                if (!contains(before, one)) {
                    return false;
                }
            }
            return true;
        }

        private static boolean contains(List<ActiveFinding> all, ActiveFinding one) {
            for (ActiveFinding other : all) {
                if (one.rule().name().equals(other.rule().name())
                        && one.finding().equals(other.finding())) {
                    return true;
                }
            }
            return false;
        }
    }
}
