package io.tocsin.evaluate.engine;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.kie.api.runtime.rule.ConsequenceException;

/** Names the rule that an exception of the engine is about. */
public final class FailedRule {
    /** How the engine names the rule of a constraint that threw: it has no field for it. */
    private static final Pattern NAME = Pattern.compile("\\[Rule \"([^\"]+)\"|Rule:? \"([^\"]+)\"");

    private FailedRule() {}

    /** The rule's name; null if neither the exception nor its causes tell it. */
    public static String of(Throwable thrown) {
        if (thrown instanceof ConsequenceException consequence && consequence.getRule() != null) {
            return consequence.getRule().getName();
        }
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            Matcher name = NAME.matcher(String.valueOf(cause.getMessage()));
            if (name.find()) {
                return name.group(1) != null ? name.group(1) : name.group(2);
            }
        }
        return null;
    }
}
