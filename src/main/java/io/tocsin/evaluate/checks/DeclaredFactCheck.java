package io.tocsin.evaluate.checks;

import io.tocsin.evaluate.parse.DeclaredTypes;
import io.tocsin.evaluate.parse.FactDeclaration;
import io.tocsin.evaluate.parse.FactGraph;
import io.tocsin.evaluate.parse.FactPattern;
import io.tocsin.evaluate.parse.RuleAttributes;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.parse.RuleOutline;
import io.tocsin.evaluate.parse.RuleProblem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Checks how the rules of all files conclude and match declared facts. */
public final class DeclaredFactCheck {
    private static final String UNMATCHED = "no rule matches the fact ";

    private final FactGraph graph;
    private final DeclaredTypes declared;
    private final List<RuleProblem> problems = new ArrayList<>();

    private DeclaredFactCheck(FactGraph graph, DeclaredTypes declared) {

        this.graph = graph;
        this.declared = declared;
    }

    /** The errors and warnings; empty if there are none. */
    public static List<RuleProblem> problems(List<RuleOutline> rules, FactGraph graph, DeclaredTypes declared) {
        DeclaredFactCheck check = new DeclaredFactCheck(graph, declared);
        declared.names().forEach(check::checkConcluded);
        declared.names().forEach(fact -> check.checkMatched(fact, rules));
        rules.forEach(check::checkCircle);
        rules.forEach(check::checkDrafts);
        rules.forEach(check::checkJoins);
        rules.forEach(rule -> check.problems.addAll(ChoiceCheck.warnings(rule)));
        rules.forEach(rule -> check.problems.addAll(FactSubjectCheck.warnings(rule, rules, graph)));
        check.problems.addAll(AlertCircleCheck.problems(rules));
        return check.problems;
    }

    private void checkConcluded(String fact) {
        FactDeclaration declaration = declared.declaration(fact);
        if (declaration != null
                && graph.concluding(fact).stream().allMatch(rule -> RuleAttributes.isDisabled(rule.info()))) {
            problems.add(declaration
                    .text()
                    .problem(
                            declaration.section().start(),
                            "no rule concludes " + fact + ", so there never is such a fact",
                            "write or enable a rule with insertLogical(new " + fact + "(…));")
                    .asWarning());
        }
    }

    /** Whether a problem is the warning that a rule concludes a fact in vain. */
    public static boolean isAboutUnmatchedFact(RuleProblem problem) {
        return problem.what().startsWith(UNMATCHED);
    }

    /** Warns once in each file that concludes the fact. */
    private void checkMatched(String fact, List<RuleOutline> rules) {
        if (rules.stream()
                .anyMatch(rule -> rule.matchedFacts().contains(fact) && !RuleAttributes.isDisabled(rule.info()))) {
            return;
        }
        Set<String> files = new HashSet<>();
        for (RuleOutline rule : rules) {
            if (rule.concludedFacts().contains(fact)
                    && !RuleAttributes.isDisabled(rule.info())
                    && files.add(rule.text().file())) {
                problems.add(rule.problem(
                                rule.section().start(),
                                UNMATCHED + fact + ", so concluding it has no effect",
                                "write or enable a rule with " + fact
                                        + "(…) among its conditions; for a fact of the defaults, run \"tocsin rules update\"")
                        .asWarning());
            }
        }
    }

    /** A fact that supports itself would outlast its readings, and one that excludes itself would never settle. */
    private void checkCircle(RuleOutline rule) {
        for (FactPattern pattern : rule.concludedFacts().isEmpty() ? List.<FactPattern>of() : rule.patterns()) {
            if (graph.leadingTo(List.of(pattern.name())).stream().anyMatch(other -> other == rule)) {
                problems.add(
                        rule.problem(
                                pattern.at(),
                                pattern.name() + " depends on itself: " + rule.name() + " matches it and concludes "
                                        + (rule.concludedFacts().contains(pattern.name())
                                                ? "it"
                                                : String.join(", ", rule.concludedFacts()) + ", from which it follows"),
                                "conclude a fact only from readings, alerts and other facts; declare a second one for the next step"));
            }
        }
    }

    private void checkJoins(RuleOutline rule) {
        RuleProblem unjoined = rule.matchedFacts().isEmpty() ? null : CrossProductCheck.problem(rule, graph);
        if (unjoined != null && PatternCheck.problems(rule).stream().allMatch(RuleProblem::warning)) {
            problems.add(unjoined);
        }
    }

    private void checkDrafts(RuleOutline rule) {
        Stream.concat(rule.matchedFacts().stream(), rule.concludedFacts().stream())
                .map(declared::declaration)
                .filter(fact -> RuleFolder.isDraft(fact.text().text())
                        && !RuleFolder.isDraft(rule.text().text()))
                .forEach(fact -> problems.add(rule.problem(
                        rule.section().start(),
                        fact.name() + " is declared in the draft " + fact.text().file()
                                + ", which running members ignore",
                        "move the declaration to another file, or delete the first line of the draft")));
    }
}
