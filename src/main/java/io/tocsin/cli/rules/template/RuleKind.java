package io.tocsin.cli.rules.template;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The kinds of rules that have a template: the patterns of the cookbook, escalation and routing. The templates are resources
 * beside this class, named after the kind.
 */
public enum RuleKind {
    THRESHOLD("threshold", "a reading is beyond a limit"),
    HYSTERESIS("threshold", "the alert starts at one limit and ends at another"),
    HOLD("threshold", "the condition must hold for a while before the alert fires"),
    QUIET("threshold", "the condition must be gone for a while before the alert resolves"),
    RATE("trend", "a value grows too fast"),
    TREND("trend", "a value will reach a limit if it goes on growing"),
    BASELINE("trend", "a value deviates from its baseline, the last hour"),
    PERCENTILE("threshold", "the slowest 5 % are too slow"),
    N_OF_M("quorum", "several nodes have the same problem at the same time"),
    ABSENCE("absence", "something that should report does not"),
    FLAPPING("trend", "an alert fires again and again"),
    COMPOSITE("threshold", "two values of a node together"),
    DEPENDENCY("threshold", "no alert while a dependency is down"),
    TIME_OF_DAY("threshold", "only at certain hours or days"),
    WATCHDOG("absence", "an alert that is always open, so that its absence shows a failure"),
    RECOVERY("recovery", "which action is tried when an alert fires"),
    ESCALATION("escalation", "who is notified when an alert is not acknowledged"),
    ROUTING("routing", "which receiver is notified of an alert");

    private final String family;
    private final String says;

    RuleKind(String family, String says) {
        this.family = family;
        this.says = says;
    }

    /** The name on the command line, such as {@code n-of-m}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The folder for its files. */
    public String family() {
        return family;
    }

    /** What a rule of this kind alerts on, in a few words. */
    public String says() {
        return says;
    }

    /** The names of all kinds on the command line. */
    public static List<String> words() {
        return Arrays.stream(values()).map(RuleKind::word).toList();
    }

    /** The kind with a name of the command line; null if there is none. */
    public static RuleKind of(String word) {
        return Arrays.stream(values())
                .filter(kind -> kind.word().equals(word))
                .findFirst()
                .orElse(null);
    }

    /** The text of a rule file for an alert type such as {@code queue_length}. */
    public String rule(String alertType) {
        return filled(".drl", alertType);
    }

    /** The text of its scenario file. */
    public String scenario(String alertType) {
        return filled(".scenario.yaml", alertType);
    }

    private String filled(String ending, String alertType) {
        String words = alertType.replace('_', ' ');
        try (InputStream template = RuleKind.class.getResourceAsStream(word() + ending)) {
            return new String(template.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("@name@", alertType)
                    .replace("@words@", words)
                    .replace("@Words@", words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1));
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }
}
