package io.tocsin.config.reload;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblem;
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
 * @param unshared why sharing keeps rules without errors out of force; null if it does not
 */
record PreparedRuleSet(
        RuleSet rules,
        List<RuleProblem> problems,
        String failure,
        boolean forceable,
        RuleSetCheck.Result scenarios,
        Duration duration,
        ReloadDecision.Objection objection,
        Unshared unshared) {
    /** @param waits whether the other members are still to check them; otherwise they conflict with an edit made elsewhere */
    record Unshared(String reason, boolean waits) {}

    /** Rules that have not been held back. */
    PreparedRuleSet(
            RuleSet rules,
            List<RuleProblem> problems,
            String failure,
            boolean forceable,
            RuleSetCheck.Result scenarios,
            Duration duration) {
        this(rules, problems, failure, forceable, scenarios, duration, null, null);
    }

    /** Rules with errors, which were not checked further. */
    static PreparedRuleSet refused(List<RuleProblem> errors) {
        return new PreparedRuleSet(null, errors, null, false, RuleSetCheck.Result.NONE, Duration.ZERO);
    }

    /** Frees the rules, and returns the result of holding them back. */
    PreparedRuleSet heldBack(ReloadDecision.Objection why) {
        discard();
        return new PreparedRuleSet(null, problems, null, false, scenarios, duration, why, null);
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
        return objection != null && objection.waits() || unshared != null && unshared.waits();
    }

    List<RuleProblem> errors() {
        return problems.stream().filter(one -> !one.warning()).toList();
    }

    List<RuleProblem> warnings() {
        return problems.stream().filter(RuleProblem::warning).toList();
    }

    /** The result of rules that sharing keeps out of force. The caller frees them. */
    PreparedRuleSet unshared(Unshared why) {
        return new PreparedRuleSet(null, problems, null, !why.waits(), scenarios, duration, null, why);
    }
}
