package io.tocsin.evaluate.parse;

import io.tocsin.model.Text;
import java.time.Duration;
import java.util.Map;

/**
 * What the annotations of a rule mean to Tocsin. All of them are plain annotations, which a member of an earlier release loads
 * without complaint when it shares the rules.
 *
 * @param fallback whether the rows of tables of routes replace the rule's routes and escalations
 * @param optional whether a site need not have the names to which the rule routes
 * @param link the meaning of the consequences that the rule concludes
 * @param outageSize how many servers have to be lost together for an outage; null if the rule does not say
 */
public record RuleMarks(boolean fallback, boolean optional, CauseLink link, Integer outageSize) {
    public static final String FALLBACK = "fallback";
    public static final String OPTIONAL = "optional";
    public static final String NOTIFY_AFFECTED = "notify_affected";
    public static final String INHIBITION = "inhibition";
    public static final String NOT_WITHIN_PROMETHEUS = "not_within_prometheus";
    public static final String SILENCE_NEEDS_SUBJECT = "silence_needs_subject";
    public static final String WAIT_AFTER_CAUSE = "wait_after_cause";
    public static final String LIKELY = "likely";
    public static final String OUTAGE_SIZE = "outage_size";

    /** Those of a rule without annotations. */
    public static final RuleMarks NONE = of(Map.of());

    /** No reading ends this wait, so a long one would hide a real fault. */
    private static final Duration LONGEST_WAIT = Duration.ofHours(1);

    /**
     * The marks that annotations set.
     *
     * @param annotations as {@link RuleAttributes#annotations} returns them
     * @throws IllegalArgumentException if the value of {@code @wait_after_cause} or {@code @outage_size} is not allowed
     */
    public static RuleMarks of(Map<String, String> annotations) {
        String wait = annotations.get(WAIT_AFTER_CAUSE);
        String size = annotations.get(OUTAGE_SIZE);
        boolean likely = isSet(annotations, LIKELY);
        return new RuleMarks(
                isSet(annotations, FALLBACK),
                isSet(annotations, OPTIONAL),
                new CauseLink(
                        likely || isSet(annotations, NOTIFY_AFFECTED),
                        !likely && isSet(annotations, INHIBITION),
                        isSet(annotations, NOT_WITHIN_PROMETHEUS),
                        isSet(annotations, SILENCE_NEEDS_SUBJECT),
                        wait == null ? null : waitOf(wait),
                        likely),
                size == null ? null : outageSizeOf(size));
    }

    /** Whether an annotation is there, and is not switched off as in {@code @fallback(false)}. */
    public static boolean isSet(Map<String, String> annotations, String name) {
        return !annotations.getOrDefault(name, "false").equals("false");
    }

    /** The value of {@code @outage_size}; throws as {@link #waitOf} does. */
    private static int outageSizeOf(String value) {
        if (!value.matches("\\d{1,4}") || Integer.parseInt(value) < 2) {
            throw new IllegalArgumentException(
                    "found " + Text.quoted(value, 40) + "; write a whole number of servers from 2 to 9999");
        }
        return Integer.parseInt(value);
    }

    /** The value of {@code @wait_after_cause}; throws {@link IllegalArgumentException} with what was found and what is allowed. */
    private static Duration waitOf(String value) {
        Duration wait = Text.duration(value);
        if (wait.isZero() || wait.compareTo(LONGEST_WAIT) > 0) {
            throw new IllegalArgumentException(Text.quoted(value, 40)
                    + " is out of range; write more than 0s and at most " + Text.duration(LONGEST_WAIT));
        }
        return wait;
    }
}
