package io.tocsin.evaluate;

import io.tocsin.evaluate.declared.ConcludedFact;
import io.tocsin.evaluate.engine.AccumulatedFacts;
import io.tocsin.evaluate.engine.MatchedFacts;
import io.tocsin.evaluate.parse.KeepingText;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.FactScope;
import io.tocsin.model.Finding;
import io.tocsin.model.Reading;
import io.tocsin.model.Recurrence;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Severity;
import io.tocsin.model.Source;
import io.tocsin.model.Statistics;
import io.tocsin.model.TimeOfDay;
import io.tocsin.model.TimedEvent;
import io.tocsin.model.Topology;
import io.tocsin.model.Trend;
import io.tocsin.tracking.ActiveFinding;
import io.tocsin.tracking.CountedSeries;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.kie.api.runtime.rule.Match;

/**
 * The findings that hold, with the facts under them. Equal findings of several matches are one finding on the facts of all of
 * them, which ends with the last match.
 */
final class StandingFindings {
    /** Facts kept under a finding; more are only counted. */
    private static final int MAX_FACTS = 16;

    private final RuleSet rules;
    private final String cluster;
    private final Consumer<AlertKey> mark;
    private final CountedSeriesNames countedNames;

    /** By key, what each match finds, in the order in which they began. */
    private final Map<AlertKey, List<MatchFinding>> findings = new HashMap<>();

    /** The keys of the findings under which a series is. */
    private final SmallMultimap<String, AlertKey> keysBySeries = new SmallMultimap<>();

    /**
     * Nothing holds yet.
     *
     * @param mark marks a key whose findings have changed
     */
    StandingFindings(RuleSet rules, String cluster, Consumer<AlertKey> mark, CountedSeriesNames countedNames) {
        this.countedNames = countedNames;
        this.rules = rules;
        this.cluster = cluster;
        this.mark = mark;
    }

    /** What one match finds, until it ends. */
    private final class MatchFinding implements Runnable {
        private final AlertKey key;
        private final Match match;
        private Finding finding;
        private RuleRef rule;
        private List<Object> facts = List.of();
        private int omitted;
        private CountedSeries counted;
        private boolean countsOnlyStale;

        MatchFinding(AlertKey key, Match match) {
            this.key = key;
            this.match = match;
        }

        boolean isAbout(Finding other) {
            return key.alertType().equals(other.alertType()) && key.subject().equals(other.subject());
        }

        /** Takes the finding of the match and its present facts; marks the key unless only values of the facts differ. */
        void update(Finding present) {
            boolean added = finding == null;
            boolean sameFinding = present.equals(finding);
            RuleRef ruleBefore = rule;
            List<Object> factsBefore = facts;
            boolean incomplete = omitted > 0;
            ActiveFinding now = onAllFacts(present, List.of(this));
            boolean onlyStale = now.counted() != null
                    && MatchedFacts.of(match).accumulated().stream().anyMatch(AccumulatedFacts::isStale);
            boolean sameCounted = CountedSeries.alike(counted, now.counted()) && onlyStale == countsOnlyStale;
            counted = now.counted();
            countsOnlyStale = onlyStale;
            finding = sameFinding ? finding : present;
            rule = now.rule();
            facts = now.facts();
            omitted = now.omitted();
            boolean sameSeries = areOn(facts, factsBefore) && areOn(factsBefore, facts);
            if (!sameSeries) {
                link(this);
                unlink(key, factsBefore);
            }
            boolean same = added ? isCovered(this) : sameFinding && rule.equals(ruleBefore);
            if (!same || !sameCounted || !added && !sameSeries && !(incomplete && omitted > 0)) {
                mark.accept(key);
            }
        }

        ActiveFinding standing() {
            return new ActiveFinding(finding, rule, facts, omitted, counted);
        }

        boolean isOn(String series) {
            return StandingFindings.isOn(facts, series);
        }

        /** The match has ended or concludes something else. */
        @Override
        public void run() {
            List<MatchFinding> left = findings.get(key);
            if (left.size() == 1) {
                findings.remove(key);
            } else {
                left.remove(this);
            }
            unlink(key, facts);
            if (counted != null || !isCovered(this) || left.stream().anyMatch(this::handsOverTo)) {
                mark.accept(key);
            }
        }

        /** A {@code staysWhile} may find just what its rule does, but the alert has to know which of them holds it. */
        private boolean handsOverTo(MatchFinding other) {
            return !other.rule.equals(rule)
                    && (KeepingText.titleIn(rule.name()) != null || KeepingText.titleIn(other.rule.name()) != null);
        }
    }

    int size() {
        return findings.size();
    }

    Set<AlertKey> keys() {
        return findings.keySet();
    }

    /** A copy by key, which keeps no match in memory. */
    Map<AlertKey, List<ActiveFinding>> copy() {
        Map<AlertKey, List<ActiveFinding>> copy = new HashMap<>();
        findings.keySet().forEach(key -> copy.put(key, get(key)));
        return copy;
    }

    List<ActiveFinding> get(AlertKey key) {
        List<MatchFinding> all = findings.get(key);
        if (all == null) {
            return List.of();
        }
        if (all.size() == 1) {
            return List.of(all.get(0).standing());
        }
        Map<Finding, List<MatchFinding>> equal = new LinkedHashMap<>();
        all.forEach(one ->
                equal.computeIfAbsent(one.finding, any -> new ArrayList<>(1)).add(one));
        return equal.entrySet().stream()
                .map(one -> one.getValue().size() == 1
                        ? one.getValue().get(0).standing()
                        : onAllFacts(one.getKey(), one.getValue()))
                .toList();
    }

    /** The facts that were counted or otherwise accumulated for a finding, at present. */
    List<AccumulatedFacts> accumulated(ActiveFinding standing) {
        Finding finding = standing.finding();
        // an exception changes a finding, but neither its rule nor its message
        return findings.getOrDefault(new AlertKey(cluster, finding.alertType(), finding.subject()), List.of()).stream()
                .filter(one -> one.finding.equals(finding)
                        || one.rule.equals(standing.rule()) && Objects.equals(one.finding.message(), finding.message()))
                .flatMap(one -> MatchedFacts.of(one.match).accumulated().stream())
                .toList();
    }

    /** See {@link Conclusions#declaredUnder}. */
    List<ConcludedFact> declaredUnder(AlertKey key, String rule) {
        return findings.getOrDefault(key, List.of()).stream()
                .filter(one -> one.rule.name().equals(rule))
                .flatMap(one -> MatchedFacts.declaredUnder(one.match).stream())
                .distinct()
                .toList();
    }

    Set<AlertKey> keysOf(String series) {
        return keysBySeries.get(series);
    }

    /** See {@link Conclusions#misses}. */
    boolean misses(String series) {
        return keysOf(series).stream()
                .flatMap(key -> findings.get(key).stream())
                .anyMatch(one -> one.isOn(series) && rules.asksForStaleReadings(one.rule.name()));
    }

    /** See {@link Conclusions#keepsCriticalAlertOpen}. */
    boolean keepsCriticalAlertOpen(String series) {
        return keysOf(series).stream()
                .flatMap(key -> findings.get(key).stream())
                .filter(one -> one.isOn(series) && rules.asksForStaleReadings(one.rule.name()))
                .anyMatch(one -> MatchedFacts.of(one.match).facts().stream()
                        .anyMatch(fact -> fact instanceof Alert alert
                                && alert.key().equals(one.key)
                                && alert.severity() == Severity.CRITICAL));
    }

    /**
     * A match has fired.
     *
     * @param before what this returned when it fired before; null or another conclusion if it did not find anything then
     * @return withdraws the finding
     */
    Runnable add(Finding finding, Match match, Runnable before) {
        if (before instanceof MatchFinding known && known.isAbout(finding)) {
            known.update(finding);
            return known;
        }
        MatchFinding added = new MatchFinding(new AlertKey(cluster, finding.alertType(), finding.subject()), match);
        List<MatchFinding> others = findings.putIfAbsent(added.key, List.of(added));
        if (others != null && others.size() == 1) {
            List<MatchFinding> both = new ArrayList<>(2);
            both.add(others.get(0));
            both.add(added);
            findings.put(added.key, both);
        } else if (others != null) {
            others.add(added);
        }
        added.update(finding);
        return added;
    }

    /** Whether all series of some facts are among those of others. */
    private static boolean areOn(List<Object> some, List<Object> others) {
        for (Object fact : some) {
            String series = FactScope.seriesOf(fact);
            if (series != null && !isOn(others, series)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isOn(List<Object> facts, String series) {
        for (Object fact : facts) {
            if (series.equals(FactScope.seriesOf(fact))) {
                return true;
            }
        }
        return false;
    }

    /** Whether other matches find the same on the series of this one, so that it makes no difference. */
    private boolean isCovered(MatchFinding one) {
        List<MatchFinding> all = findings.get(one.key);
        if (all == null || all.size() == 1 && all.get(0) == one) {
            return false;
        }
        List<MatchFinding> equal = all.stream()
                .filter(other -> other != one && one.finding.equals(other.finding))
                .toList();
        return !equal.isEmpty()
                && one.facts.stream()
                        .map(FactScope::seriesOf)
                        .allMatch(series -> series == null || equal.stream().anyMatch(other -> other.isOn(series)));
    }

    private void link(MatchFinding added) {
        for (Object fact : added.facts) {
            String series = FactScope.seriesOf(fact);
            if (series != null) {
                keysBySeries.add(series, added.key);
            }
        }
    }

    /** Removes the links of facts to a key under which they are not any more. */
    private void unlink(AlertKey key, List<Object> facts) {
        List<MatchFinding> left = findings.getOrDefault(key, List.of());
        for (Object fact : facts) {
            String series = FactScope.seriesOf(fact);
            if (series != null && left.stream().noneMatch(one -> one.isOn(series))) {
                keysBySeries.remove(series, key);
            }
        }
    }

    private ActiveFinding onAllFacts(Finding finding, List<MatchFinding> matches) {
        Match first = matches.get(0).match;
        MatchedFacts matched = MatchedFacts.of(first);
        if (matches.size() == 1
                && matched.facts().size() == 1
                && explains(matched.facts().get(0))
                && matched.accumulated().isEmpty()
                && matched.omitted() == 0) {
            return new ActiveFinding(
                    finding, rules.ref(first), List.of(matched.facts().get(0)), 0);
        }
        Set<Object> seen = new LinkedHashSet<>();
        List<AccumulatedFacts> accumulated = new ArrayList<>(0);
        int omitted = 0;
        for (MatchFinding one : matches) {
            MatchedFacts own = one.match == first ? matched : MatchedFacts.of(one.match);
            own.facts().stream().filter(StandingFindings::explains).forEach(seen::add);
            accumulated.addAll(own.accumulated());
            omitted = Math.max(omitted, own.omitted());
        }
        for (AccumulatedFacts one : accumulated) {
            // A total without fresh readings vanishes after its period, which lowers a count but is no recovery. Only
            // for a fact that it names does an alert know what it has to wait for.
            if (!one.isCollected()
                    && one.hasFading()
                    && rules.asksForStaleReadings(rules.ref(first).name())) {
                omitted += one.addSeriesTo(seen, MAX_FACTS);
            }
        }
        Stream<Object> kept = seen.stream();
        if (seen.size() > MAX_FACTS && matched.hasDeclared()) {
            // the rules behind a fact may match much else, and a restart needs the readings, above all those of the
            // alert's node. A hold needs a fresh one
            kept = kept.sorted(Comparator.comparing(fact ->
                            FactScope.seriesOf(fact) == null && !(fact instanceof Source source && source.silent()))
                    .thenComparing(fact ->
                            !(fact instanceof Reading reading && Objects.equals(reading.node(), finding.node())))
                    .thenComparing(fact -> !MatchedFacts.isFresh(fact)));
        }
        List<Object> facts = kept.limit(MAX_FACTS).toList();
        return new ActiveFinding(
                finding,
                rules.ref(first),
                facts,
                omitted + seen.size() - facts.size(),
                countedNames.of(facts, accumulated));
    }

    private static boolean explains(Object fact) {
        return fact instanceof Reading
                || fact instanceof Source
                || fact instanceof Topology
                || fact instanceof Trend
                || fact instanceof Statistics
                || fact instanceof TimeOfDay
                || fact instanceof Recurrence
                || fact instanceof TimedEvent
                || fact instanceof Number
                || fact instanceof String;
    }
}
