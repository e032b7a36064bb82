package io.tocsin.config.reload;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblem;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/**
 * The scenarios that cannot refuse an edit, as it changes only numbers, or tables that they do not use. They run when it is in force,
 * and name the cases that still expect the old numbers.
 *
 * @param order puts the scenarios of changed files first
 */
record DeferredScenarios(RuleSetCheck check, ThresholdOnlyChange change, UnaryOperator<List<String>> order) {
    /**
     * Runs them, and reports every problem as a warning. Blocks.
     *
     * @param giveWay asked before and during each case; the result is incomplete once it has been true
     */
    RuleSetCheck.Result run(RuleSet inForce, Path folder, BooleanSupplier giveWay) {
        RuleSetCheck.Result result = check.run(inForce, folder, order, giveWay);
        List<RuleProblem> warnings = change.classify(result, files -> result).stream()
                .map(RuleProblem::asWarning)
                .toList();
        return new RuleSetCheck.Result(warnings, result.cases(), result.leftOut());
    }
}
