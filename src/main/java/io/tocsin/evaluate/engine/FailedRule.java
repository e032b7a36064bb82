package io.tocsin.evaluate.engine;

import java.util.List;
import java.util.regex.Pattern;
import org.kie.api.runtime.rule.ConsequenceException;

/** Names the rules that an exception of the engine is about. */
public final class FailedRule {
    /** How the engine names the rules of a constraint that threw: it has no field for them. */
    private static final Pattern NAME = Pattern.compile("(?:Rule:? |\\G(?<=\"), )\"([^\"]+)\"");

    private FailedRule() {}

    /**
     * The names; empty if neither the exception nor its causes tell any. For a constraint, the engine names up to ten rules that
     * have it, as in {@code [Rule "a", "b" in x.drl] [Rule "c" in y.drl]}. They need not all fail: "a" may be quarantined already,
     * or test for null first.
     */
    public static List<String> of(Throwable thrown) {
        if (thrown instanceof ConsequenceException consequence && consequence.getRule() != null) {
            return List.of(consequence.getRule().getName());
        }
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            List<String> names = NAME.matcher(String.valueOf(cause.getMessage()))
                    .results()
                    .map(name -> name.group(1))
                    .distinct()
                    .toList();
            if (!names.isEmpty()) {
                return names;
            }
        }
        return List.of();
    }
}
