package io.tocsin.config.reload;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.rules.RuleProblem;
import java.time.Duration;
import java.util.List;

/**
 * Loaded and checked rules, before any lane gets them.
 *
 * @param rules the rules, ready for use; null if they cannot be put in force
 * @param problems errors and warnings
 * @param failure what prevented the check although the rules may be correct, such as an unavailable store; null if nothing
 * @param forceable whether a forced reload would accept them, since they compile and only fail checks or scenarios
 * @param scenarios the scenario results
 * @param duration how long the preparation took
 * @param objection why rules without errors are held back; null if they are not
 */
record PreparedRuleSet(
        RuleSet rules,
        List<RuleProblem> problems,
        String failure,
        boolean forceable,
        RuleSetCheck.Result scenarios,
        Duration duration,
        ReloadDecision.Objection objection) {
    /** Rules that have not been held back. */
    PreparedRuleSet(
            RuleSet rules,
            List<RuleProblem> problems,
            String failure,
            boolean forceable,
            RuleSetCheck.Result scenarios,
            Duration duration) {
        this(rules, problems, failure, forceable, scenarios, duration, null);
    }

    /** Rules with errors, which were not checked further. */
    static PreparedRuleSet refused(List<RuleProblem> errors) {
        return new PreparedRuleSet(null, errors, null, false, RuleSetCheck.Result.NONE, Duration.ZERO);
    }

    /** Frees the rules, and returns the result of holding them back. */
    PreparedRuleSet heldBack(ReloadDecision.Objection why) {
        discard();
        return new PreparedRuleSet(null, problems, null, false, scenarios, duration, why);
    }

    /** Frees the rules, and returns the result of a failure that is not theirs. */
    PreparedRuleSet failed(String why) {
        discard();
        return new PreparedRuleSet(null, List.of(), why, false, scenarios, duration);
    }

    /** Frees the rules, which no lane gets. */
    void discard() {
        if (rules != null) {
            rules.close();
        }
    }

    /** Whether they wait for the other half of an edit. */
    boolean waits() {
        return objection != null && objection.waits();
    }

    List<RuleProblem> errors() {
        return problems.stream().filter(one -> !one.warning()).toList();
    }

    List<RuleProblem> warnings() {
        return problems.stream().filter(RuleProblem::warning).toList();
    }
}
