package io.tocsin.report;

import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.store.AlertSummary;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Selects the problems of which the cause or one consequence meets all conditions. Null and an empty set match anything.
 *
 * @param search words that must each be a part of type, subject, node, message or a label's value, in any case. {@code team=db} matches
 *     all of a label and {@code team:db} a part of it; {@code type}, {@code node}, {@code cluster} and {@code severity} can stand for its name
 */
public record ProblemFilter(
        Set<AlertState> states,
        Set<Severity> severities,
        String cluster,
        String node,
        String alertType,
        String search) {
    /** Whether it needs the {@link AlertSummary#wording} of alerts. */
    boolean readsWording() {
        return search != null;
    }

    List<Problem> select(List<Problem> problems) {
        Predicate<AlertSummary> matches = this::hasFields;
        for (String word : search == null ? new String[0] : search.strip().split("\\s+")) {
            matches = matches.and(word(word));
        }
        Predicate<AlertSummary> all = matches;
        return problems.stream()
                .filter(one ->
                        all.test(one.alert()) || one.consequences().stream().anyMatch(all))
                .toList();
    }

    private boolean hasFields(AlertSummary alert) {
        return (states.isEmpty() || states.contains(alert.handling().state()))
                && (severities.isEmpty() || severities.contains(alert.severity()))
                && (cluster == null || cluster.equals(alert.key().cluster()))
                && (node == null || node.equals(alert.node()))
                && (alertType == null || alertType.equals(alert.key().alertType()));
    }

    private static Predicate<AlertSummary> word(String word) {
        String lower = word.toLowerCase(Locale.ROOT);
        Predicate<String> has =
                text -> text != null && text.toLowerCase(Locale.ROOT).contains(lower);
        Predicate<AlertSummary> inText = alert -> Stream.of(
                                alert.key().alertType(),
                                alert.key().subject(),
                                alert.node(),
                                alert.wording().message())
                        .anyMatch(has)
                || alert.wording().labels().values().stream().anyMatch(has);
        String[] pair = word.split("[=:]", 2);
        if (pair.length < 2 || pair[0].isEmpty()) {
            return inText;
        }
        // without such a label, the word may be an address such as web-1:9100
        boolean whole = word.charAt(pair[0].length()) == '=';
        String part = pair[1].toLowerCase(Locale.ROOT);
        return alert -> {
            String value = field(alert, pair[0]);
            if (value == null) {
                return inText.test(alert);
            }
            return whole
                    ? value.equalsIgnoreCase(pair[1])
                    : value.toLowerCase(Locale.ROOT).contains(part);
        };
    }

    private static String field(AlertSummary alert, String name) {
        return switch (name) {
            case "type", "alert_type" -> alert.key().alertType();
            case "node" -> alert.node();
            case "cluster" -> alert.key().cluster();
            case "severity" -> alert.severity().wire();
            default -> alert.wording().labels().get(name);
        };
    }
}
