package io.tocsin.evaluate.checks;

import io.tocsin.evaluate.parse.FactGraph;
import io.tocsin.evaluate.parse.RuleAttributes;
import io.tocsin.evaluate.parse.RuleOutline;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.RuleSymbols;
import io.tocsin.model.EffectOnWork;
import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** Finds the errors of one rule that the compiler reports without a line, or not at all. */
public final class RuleLint {
    private final RuleOutline rule;
    private final List<RuleProblem> problems = new ArrayList<>();

    private RuleLint(RuleOutline rule) {
        this.rule = rule;
    }

    /** The errors and warnings of one rule; empty if it has none. */
    public static List<RuleProblem> problems(RuleOutline rule) {
        RuleLint lint = new RuleLint(rule);
        lint.problems.addAll(RuleAttributes.problems(rule));
        int start = rule.section().start();
        lint.add(FunctionCheck.draft(rule.text(), start, start, rule.section().end(), rule.functions()));
        List<RuleProblem> inPatterns = PatternCheck.problems(rule);
        lint.problems.addAll(inPatterns);
        // whether declared facts need a join depends on other files, so DeclaredFactCheck asks that
        if (inPatterns.stream().allMatch(RuleProblem::warning)
                && rule.matchedFacts().isEmpty()) {
            lint.add(CrossProductCheck.problem(rule, new FactGraph(List.of())));
        }
        lint.problems.addAll(TerminationCheck.problems(rule));
        lint.add(RuleSymbols.unboundVariable(rule));
        lint.checkTexts(Text::duration, ".holdFor", ".quietFor", ".after", ".every");
        lint.problems.addAll(EscalationCheck.warnings(rule));
        lint.checkTexts(EffectOnWork::of, ".work");
        return lint.problems;
    }

    private void add(RuleProblem problem) {
        if (problem != null) {
            problems.add(problem);
        }
    }

    /** @param parser throws {@link IllegalArgumentException} for a text that these calls do not take */
    private void checkTexts(Consumer<String> parser, String... calls) {
        rule.right().calls(calls).stream()
                .map(call -> call.argument(0))
                .filter(text -> Objects.nonNull(text.literal()))
                .forEach(text -> {
                    try {
                        parser.accept(text.literal());
                    } catch (IllegalArgumentException invalid) {
                        problems.add(rule.problem(text.at() + 1, invalid.getMessage(), ""));
                    }
                });
    }
}
