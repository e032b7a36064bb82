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
    private final Map<String, Claims> leftSides = new HashMap<>();
    private final List<RuleProblem> problems = new ArrayList<>();
    private final List<RuleProblem> twoMeanings = new ArrayList<>();

    /**
     * What is compared of a rule.
     *
     * @param start where it begins
     * @param left its left side without spaces and comments; empty if it has no findings
     * @param findings those whose type is written as text
     * @param matched the types of the alerts that its patterns name
     */
    public record Claims(RuleRef rule, Mention start, String left, List<Concluded> findings, List<Mention> matched) {
        /** Reads a rule. */
        public static Claims of(RuleOutline rule) {
            List<Concluded> findings = rule.right().findings().stream()
                    .filter(conclusion -> conclusion.finding().argument(0).literal() != null)
                    .map(conclusion -> Concluded.of(rule, conclusion))
                    .toList();
            String left = findings.isEmpty()
                    ? ""
                    : rule.text()
                            .uncommented()
                            .subSequence(rule.when(), rule.then())
                            .toString();
            List<Mention> matched = rule.patterns().stream()
                    .filter(pattern -> pattern.type() == Alert.class || EventPattern.is(pattern))
                    .flatMap(pattern -> pattern.comparisons("alertType"))
                    .filter(one -> one.operator().matches("[!=]=") && one.literal() != null)
                    .map(one -> Mention.of(rule, one.literal(), one.valueAt() + 1))
                    .toList();
            Mention start = Mention.of(rule, rule.name(), rule.section().start());
            return new Claims(rule.info().ref(), start, left.replaceAll("\\s+", ""), findings, matched);
        }
    }

    /**
     * A finding.
     *
     * @param runbook null unless one is written as text
     * @param continues whether its rule matches only while such an alert is open
     */
    public record Concluded(Mention type, Mention runbook, boolean continues) {
        private static Concluded of(RuleOutline rule, RightSide conclusion) {
            Mention type = Mention.of(rule, conclusion.finding());
            RightSide.Call runbook = conclusion.first(".runbook");
            boolean literal = runbook != null && runbook.argument(0).literal() != null;
            return new Concluded(type, literal ? Mention.of(rule, runbook) : null, rule.continuesAlert(type.text));
        }
    }

    /** A text with its place in a file. */
    public record Mention(String text, String file, int line, int column) {
        private static Mention of(RuleOutline rule, RightSide.Call call) {
            return of(rule, call.argument(0).literal(), call.argument(0).at() + 1);
        }

        private static Mention of(RuleOutline rule, String text, int at) {
            RuleProblem place = rule.problem(at, "", "");
            return new Mention(text, place.file(), place.line(), place.column());
        }

        private RuleProblem problem(String what, String hint) {
            return RuleProblem.error(file, line, column, what, hint);
        }
    }

    /** Compares all rules and limit tables of a folder with each other. */
    public ConflictCheck(List<Claims> rules, List<LimitTable> tables) {
        for (LimitTable table : tables) {
            table.alertTypes().forEach(alertTypes::putIfAbsent);
            tables.stream().filter(other -> other != table).forEach(other -> problems.addAll(table.repeatedIn(other)));
        }
        for (Claims rule : rules) {
            for (Concluded finding : rule.findings) {
                if (checkFile(rule.rule, finding)) {
                    checkRunbook(finding);
                    checkDuplicate(rule, finding.type.text);
                }
            }
        }
        Set<String> known = new TreeSet<>(alertTypes.keySet());
        known.add(Change.REPORTED);
        rules.forEach(rule -> rule.matched.forEach(type -> checkMatchedType(type, known)));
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
    private boolean checkFile(RuleRef here, Concluded finding) {
        String alertType = finding.type.text;
        if (finding.continues) {
            // it opens no alert, so it may be in any file, as the rule for a failing disk that has vanished is
            return alertTypes.getOrDefault(alertType, here).file().equals(here.file());
        }
        RuleRef first = alertTypes.putIfAbsent(alertType, here);
        if (first == null || first.file().equals(here.file())) {
            return true;
        }
        RuleProblem conflict = finding.type.problem(
                "findings of type " + alertType + " are concluded in " + first.file() + " too",
                "they would be one alert with two meanings: give this one a type of its own, or join " + first.place());
        problems.add(conflict);
        twoMeanings.add(conflict);
        return false;
    }

    private void checkRunbook(Concluded finding) {
        Mention runbook = finding.runbook;
        String other = runbook == null ? null : runbooks.putIfAbsent(finding.type.text, runbook.text);
        if (other != null && !other.equals(runbook.text)) {
            problems.add(runbook.problem(
                    "findings of type " + finding.type.text + " have another runbook too, " + other,
                    "one alert has one"));
        }
    }

    private void checkDuplicate(Claims rule, String alertType) {
        Claims duplicate = leftSides.putIfAbsent(alertType + rule.left, rule);
        if (duplicate != null && duplicate != rule) {
            problems.add(rule.start.problem(
                    rule.start.text + " has the same left side and the same finding as " + duplicate.start.text,
                    "the other is in line " + duplicate.rule.line() + "; leave one out"));
        }
    }

    /**
     * A pattern over a type of alert that no rule raises is an error only if the type is nearly that of a rule: external
     * alerts may have any type.
     */
    private void checkMatchedType(Mention type, Set<String> known) {
        if (!known.contains(type.text)) {
            FactTypes.nearest(type.text, known)
                    .map(near ->
                            type.problem("no rule raises alerts of type " + type.text, "did you mean " + near + "?"))
                    .ifPresent(problem -> problems.add(problem.asWarning()));
        }
    }
}
