package io.tocsin.evaluate;

import io.tocsin.evaluate.engine.FailedRule;
import io.tocsin.evaluate.parse.RuleProblem;
import java.util.List;

/**
 * A rule failed. If {@link RuleSession#fire} throws it, or if it is made of an exception that another method of the session
 * threw, the session must not fire again before {@link RuleSession#quarantine}.
 */
public final class RuleFault extends Exception {
    private static final long serialVersionUID = 1;

    private final List<String> suspects;

    RuleFault(String rule, String message, Throwable cause) {
        this(List.of(rule), message, cause);
    }

    private RuleFault(List<String> suspects, String message, Throwable cause) {
        super(message, cause);
        this.suspects = suspects;
    }

    /** A constraint or a right side that threw, or that overflowed the stack, as some patterns do on long text. */
    public static RuleFault of(Throwable thrown) {
        Throwable root = thrown;
        while (root.getCause() != null && root.getCause() != root) {
            root = root.getCause();
        }
        String type = root.getClass().getSimpleName();
        String message = root.getMessage() == null ? type : type + ": " + RuleProblem.firstLine(root.getMessage());
        return new RuleFault(FailedRule.of(thrown), message, thrown);
    }

    /** A rule whose conclusions change without end. */
    public static RuleFault unsettled(String rule, String message) {
        return new RuleFault(rule, message, null);
    }

    /** The rule that failed; null if the engine names none, or several. */
    public String rule() {
        return suspects.size() == 1 ? suspects.get(0) : null;
    }

    /** The rules that the engine names: several if they have the same constraint. */
    List<String> suspects() {
        return suspects;
    }
}
