package io.tocsin.config.reload;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblem;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** Checks compiled rules and runs their scenarios. */
@FunctionalInterface
interface RuleSetCheck {
    /**
     * Checks rules. Blocks.
     *
     * @param rules the compiled rules
     * @param folder the folder of the rules and their scenarios
     * @param selection selects and orders the scenario files to run, from the names of all
     * @param giveWay asked before and during each case, on any thread; once it is true, the rest is skipped
     */
    Result run(RuleSet rules, Path folder, UnaryOperator<List<String>> selection, BooleanSupplier giveWay);

    /**
     * The result of a check.
     *
     * @param problems errors and warnings
     * @param cases the scenario cases that ran
     * @param leftOut the number of scenario files that did not run, since the time was up
     * @param deferred the scenarios that are to run once the rules are in force; null if there are none
     */
    record Result(List<RuleProblem> problems, List<Case> cases, int leftOut, DeferredScenarios deferred) {
        /** No check took place. */
        public static final Result NONE = new Result(List.of(), List.of(), 0);

        public Result {
            problems = List.copyOf(problems);
            cases = List.copyOf(cases);
        }

        Result(List<RuleProblem> problems, List<Case> cases, int leftOut) {
            this(problems, cases, leftOut, null);
        }

        Result followedBy(DeferredScenarios rest) {
            return new Result(problems, cases, leftOut, rest);
        }

        /** The number of scenario cases that ran. */
        public int caseCount() {
            return cases.size();
        }

        /** Whether a problem is a failed case, rather than an invalid scenario. */
        boolean isFailedCase(RuleProblem problem) {
            return cases.stream()
                    .anyMatch(
                            one -> !one.passed() && one.file().equals(problem.file()) && one.line() == problem.line());
        }
    }

    /**
     * A scenario case that ran.
     *
     * @param file its file, relative to the rule folder
     * @param line its first line
     */
    record Case(String file, String name, int line, boolean passed) {}
}
