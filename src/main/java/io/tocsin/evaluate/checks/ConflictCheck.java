package io.tocsin.evaluate.checks;

import io.tocsin.evaluate.parse.EventPattern;
import io.tocsin.evaluate.parse.FactTypes;
import io.tocsin.evaluate.parse.RightSide;
import io.tocsin.evaluate.parse.RuleOutline;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.tables.LimitTable;
import io.tocsin.model.Alert;
import io.tocsin.model.Change;
import io.tocsin.model.RuleRef;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds contradictions between rules. Findings of one type and subject are one alert with one meaning and one runbook, so all
 * rules that conclude a type stand in one file.
 */
public final class ConflictCheck {
    private final Map<String, RuleRef> alertTypes = new TreeMap<>();
    private final Map<String, String> runbooks = new HashMap<>();
    private final Map<String, RuleOutline> leftSides = new HashMap<>();
    private final List<RuleProblem> problems = new ArrayList<>();
    private final List<RuleProblem> twoMeanings = new ArrayList<>();

    /** Compares all rules and limit tables of a folder with each other. */
    public ConflictCheck(List<RuleOutline> rules, List<LimitTable> tables) {
        for (LimitTable table : tables) {
            table.alertTypes().forEach(alertTypes::putIfAbsent);
            tables.stream().filter(other -> other != table).forEach(other -> problems.addAll(table.repeatedIn(other)));
        }
        for (RuleOutline rule : rules) {
            for (RightSide conclusion : rule.right().findings()) {
                String alertType = conclusion.finding().argument(0).literal();
                if (alertType != null && checkFile(rule, alertType, conclusion.finding())) {
                    checkRunbook(rule, conclusion, alertType);
                    checkDuplicate(rule, alertType);
                }
            }
        }
        rules.forEach(this::checkMatchedTypes);
    }

    /** All conflicts. */
    public List<RuleProblem> problems() {
        return problems;
    }

    /** The conflicts by which one alert would have two meanings; these also keep rules from running. */
    public List<RuleProblem> twoMeanings() {
        return twoMeanings;
    }

    /** Returns whether the rule is in the file of its type, and so is compared with the other rules there. */
    private boolean checkFile(RuleOutline rule, String alertType, RightSide.Call finding) {
        RuleRef here = rule.info().ref();
        if (rule.continuesAlert(alertType)) {
            // it opens no alert, so it may be in any file, as the rule for a failing disk that has vanished is
            return alertTypes.getOrDefault(alertType, here).file().equals(here.file());
        }
        RuleRef first = alertTypes.putIfAbsent(alertType, here);
        if (first == null || first.file().equals(here.file())) {
            return true;
        }
        RuleProblem conflict = rule.problem(
                finding.argument(0).at() + 1,
                "findings of type " + alertType + " are concluded in " + first.file() + " too",
                "they would be one alert with two meanings: give this one a type of its own, or join " + first.place());
        problems.add(conflict);
        twoMeanings.add(conflict);
        return false;
    }

    private void checkRunbook(RuleOutline rule, RightSide conclusion, String alertType) {
        RightSide.Call call = conclusion.first(".runbook");
        String runbook = call == null ? null : call.argument(0).literal();
        String other = runbook == null ? null : runbooks.putIfAbsent(alertType, runbook);
        if (other != null && !other.equals(runbook)) {
            problems.add(rule.problem(
                    call.argument(0).at() + 1,
                    "findings of type " + alertType + " have another runbook too, " + other,
                    "one alert has one"));
        }
    }

    private void checkDuplicate(RuleOutline rule, String alertType) {
        String left =
                rule.text().uncommented().subSequence(rule.when(), rule.then()).toString();
        RuleOutline duplicate = leftSides.putIfAbsent(alertType + left.replaceAll("\\s+", ""), rule);
        if (duplicate != null && duplicate != rule) {
            problems.add(rule.problem(
                    rule.section().start(),
                    rule.name() + " has the same left side and the same finding as " + duplicate.name(),
                    "the other is in line " + duplicate.info().ref().line() + "; leave one out"));
        }
    }

    /**
     * A pattern over a type of alert that no rule raises is an error only if the type is nearly that of a rule: external
     * alerts may have any type.
     */
    private void checkMatchedTypes(RuleOutline rule) {
        Set<String> known = new TreeSet<>(alertTypes.keySet());
        known.add(Change.REPORTED);
        rule.patterns().stream()
                .filter(pattern -> pattern.type() == Alert.class || EventPattern.is(pattern))
                .flatMap(pattern -> pattern.comparisons("alertType"))
                .filter(one -> one.operator().matches("[!=]=") && one.literal() != null)
                .filter(one -> !known.contains(one.literal()))
                .forEach(one -> FactTypes.nearest(one.literal(), known)
                        .ifPresent(near -> problems.add(rule.problem(
                                        one.valueAt() + 1,
                                        "no rule raises alerts of type " + one.literal(),
                                        "did you mean " + near + "?")
                                .asWarning())));
    }
}
