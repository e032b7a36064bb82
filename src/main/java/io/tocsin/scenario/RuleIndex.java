package io.tocsin.scenario;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RightSide;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.routes.RowTarget;
import io.tocsin.evaluate.tables.LimitGroup;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds rules by what their text concludes: alert types, receivers, escalations. A name that is computed is not found. Rows of
 * limit tables are rules too, and their text is the DRL that they stand for.
 */
final class RuleIndex {
    /** The most rows of a table that are parsed of those that conclude the same about different nodes. */
    private static final int MAX_ROWS = 50;

    private final RuleSet set;

    /** Parsed on the first call, as only failed cases need it. */
    private Map<RuleInfo, RightSide> rightSides;

    RuleIndex(RuleSet set) {
        this.set = set;
    }

    private synchronized Map<RuleInfo, RightSide> rightSides() {
        if (rightSides == null) {
            rightSides = new LinkedHashMap<>();
            Map<LimitGroup, Integer> rows = new HashMap<>();
            for (RuleInfo rule : set.rules()) {
                if (set.isRouteRow(rule)
                        || RuleFolder.isTable(rule.ref().file())
                                && rows.merge(set.limitGroup(rule.ref().name()), 1, Integer::sum) > MAX_ROWS) {
                    continue;
                }
                String drl = set.drl(rule.ref().name());
                rightSides.put(rule.withText(drl), RightSide.of(drl));
            }
        }
        return rightSides;
    }

    /** Rules that raise an alert type. */
    List<RuleInfo> raising(String alertType) {
        return rules(right -> right.raises(alertType));
    }

    /** Rules that route to a receiver. */
    List<RuleInfo> routing(String receiver) {
        return withRows(
                rules(right -> right.receivers().contains(receiver)
                        || right.stepNames().contains(receiver)),
                row -> row.receivers().contains(receiver));
    }

    /** Rules that escalate. */
    List<RuleInfo> escalating() {
        return withRows(
                rules(RightSide::escalates),
                row -> row.escalation() != null && !row.escalation().isEmpty());
    }

    private List<RuleInfo> withRows(List<RuleInfo> rules, Predicate<RowTarget> concludes) {
        Stream<RuleInfo> rows = set.routes().rows().stream()
                .filter(row -> concludes.test(row.target()))
                .map(row -> set.rule(row.rule().name()));
        return Stream.concat(rows, rules.stream()).toList();
    }

    Set<String> alertTypes() {
        return names(RightSide::alertTypes);
    }

    Set<String> receivers() {
        return set.routedReceivers();
    }

    private List<RuleInfo> rules(Predicate<RightSide> concludes) {
        return rightSides().entrySet().stream()
                .filter(rule -> concludes.test(rule.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private Set<String> names(Function<RightSide, Set<String>> named) {
        Set<String> names = new TreeSet<>();
        rightSides().values().forEach(right -> names.addAll(named.apply(right)));
        return names;
    }

    /** {@code rule "memory is high" (threshold/memory.drl:12)}. */
    String title(String rule) {
        return "rule \"" + rule + "\" (" + set.ref(rule).place() + ")";
    }
}
