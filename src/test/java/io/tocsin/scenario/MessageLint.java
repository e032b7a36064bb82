package io.tocsin.scenario;

import io.tocsin.model.AlertBuilder;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.Headline;
import io.tocsin.model.Severity;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds what reads badly in the message of a default alert. */
final class MessageLint {
    private static final Pattern FIRED =
            Pattern.compile("(?:critical|warning) ([a-z0-9_]+) .*?: (.*?)(?: \\(back after .*)?");
    private static final Pattern IDENTIFIER = Pattern.compile("\\b[a-z][a-z0-9]*+_\\w++");

    /** Settings and folders that operators know by these names, and what the scenarios call their own things. */
    private static final Set<String> NO_METRICS = Set.of(
            "worker_connections",
            "max_client_conn",
            "max_children",
            "request_slowlog_timeout",
            "pg_wal",
            "slave_status",
            "replication_slot",
            "most_records",
            "my_store",
            "khepri_store",
            "store_worker",
            "persistence_check",
            "persistence_worker");

    /** Their words are those of a sender. */
    private static final Set<String> PASSED_ON = Set.of("metric_alert.scenario.yaml", "external.scenario.yaml");

    private static final Pattern WITHOUT_UNIT = Pattern.compile(
            "\\b(?:at|is|limit|takes|has|for|by|wait) -?[\\d.]++(?:$|,| \\(| (?:left|behind|ago|old|full|for)\\b)");
    private static final Pattern AWKWARD =
            Pattern.compile("at least 100 %|(?<!\\S)1 (?!is\\b|has\\b)[a-z]{2,}s\\b|\\bnull\\b|NaN|[{}]");

    private MessageLint() {}

    /** The faults in the messages with which the alerts of a case have fired. */
    static Stream<String> faults(CaseResult played) {
        return PASSED_ON.stream().anyMatch(played.file()::endsWith)
                ? Stream.empty()
                : played.events().stream()
                        .filter(event -> event.what().equals("fired"))
                        .map(event -> FIRED.matcher(event.text()))
                        .filter(Matcher::matches)
                        .filter(fired -> !wasSent(fired.group(1), fired.group(2), played))
                        .flatMap(fired -> faults(fired.group(1), fired.group(2)));
    }

    /** Whether the case has sent the alert itself, with that message or without any. */
    private static boolean wasSent(String type, String message, CaseResult played) {
        return message.equals(type)
                || played.events().stream()
                        .anyMatch(event ->
                                event.what().equals("telemetry") && event.text().contains("message=" + message));
    }

    static Stream<String> faults(String type, String message) {
        AlertBuilder alert = AlertBuilder.of(new AlertKey("default", type, "n1"), Instant.EPOCH)
                .says(Severity.CRITICAL, message);
        String said = Headline.retold(alert.state(AlertState.FIRING).alert(), message);
        return Map.of(
                        "a raw name",
                                IDENTIFIER.matcher(said).results().anyMatch(name -> !NO_METRICS.contains(name.group())),
                        "a figure without its unit", WITHOUT_UNIT.matcher(said).find(),
                        "an awkward figure", AWKWARD.matcher(said).find())
                .entrySet()
                .stream()
                .filter(Map.Entry::getValue)
                .map(fault -> type + " has " + fault.getKey() + ": " + said);
    }
}
