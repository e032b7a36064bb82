package io.tocsin.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.model.Text;
import io.tocsin.sources.WebhookAlert;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Formats alerts as a table. */
public final class AlertTable {
    private static final int SEVERITY = 1;
    private static final int STATE = 2;
    private static final int LONGEST_KEY = 32;

    private final AnsiStyle ansi;
    private final Instant now;
    private final int width;

    /** A table as of {@code now}, cut to a width in columns; 0 for no limit. */
    public AlertTable(AnsiStyle ansi, Instant now, int width) {
        this.ansi = ansi;
        this.now = now;
        this.width = width;
    }

    /** The table; {@link AlertRows} if it would leave too little of the messages. */
    public List<String> lines(List<OpenProblem> problems, ServerTimes times) {
        List<JsonNode> alerts = withoutCommonLabels(
                problems.stream().map(OpenProblem::alert).map(times::inMessages).toList());
        Table table = new Table("ID", "SEVERITY", "STATE", "TYPE", "SUBJECT", "SINCE", "LEVEL", "MESSAGE");
        for (int i = 0; i < alerts.size(); i++) {
            JsonNode alert = alerts.get(i);
            table.row(
                    Json.text(alert, "id"),
                    severity(Json.text(alert, "severity")),
                    state(alert),
                    Json.text(alert, "alert_type"),
                    subject(alert),
                    age(Json.text(alert, "since")),
                    Json.text(alert, "escalation_level"),
                    message(alert, times));
            problems.get(i).foldedLines().forEach(line -> table.row("", "", "", "", "", "", "", line));
        }
        if (width == 0 || table.lastWidth(width) >= AlertRows.MIN_MESSAGE_WIDTH) {
            return table.lines(width, ansi, this::coloured);
        }
        AlertRows rows = new AlertRows(now, width);
        List<String> lines = new ArrayList<>(List.of(ansi.bold(rows.header())));
        for (int i = 0; i < alerts.size(); i++) {
            JsonNode alert = alerts.get(i);
            rows.lines(alert).forEach(line -> lines.add(AlertRows.coloured(ansi, alert, line)));
            problems.get(i).foldedLines().forEach(line -> lines.add(ansi.faint(rows.below(line))));
        }
        return lines;
    }

    /** Copies whose subjects keep only the labels that tell apart alerts of the same type and place: {@code db-1{job=redis}}. */
    public static List<JsonNode> withoutCommonLabels(List<JsonNode> alerts) {
        Map<String, Set<String>> common = new HashMap<>();
        alerts.forEach(one -> common.computeIfAbsent(typeAndPlace(one), any -> new HashSet<>(labels(one)))
                .retainAll(labels(one)));
        List<JsonNode> copies = new ArrayList<>();
        for (JsonNode alert : alerts) {
            Set<String> shared = common.get(typeAndPlace(alert));
            String own = labels(alert).stream()
                    .filter(label -> !shared.contains(label))
                    .collect(Collectors.joining(", "));
            copies.add(alert.<ObjectNode>deepCopy()
                    .put("subject", subjectParts(alert)[0] + (own.isEmpty() ? "" : "{" + own + "}")));
        }
        return copies;
    }

    private static String typeAndPlace(JsonNode alert) {
        return Json.text(alert, "cluster") + " " + Json.text(alert, "alert_type") + " " + subjectParts(alert)[0];
    }

    private static List<String> labels(JsonNode alert) {
        String[] parts = subjectParts(alert);
        return parts.length == 1
                ? List.of()
                : List.of(parts[1].replaceFirst("}$", "").split(", "));
    }

    /** The place, and the labels behind it if there are any. */
    private static String[] subjectParts(JsonNode alert) {
        return Json.text(alert, "subject").split("\\{(?=[^={]++=)", 2);
    }

    /** What the alert says now and, if that differs, when it fired. */
    private static String message(JsonNode alert, ServerTimes times) {
        String now = Json.text(alert, "message");
        String then = Json.text(alert, "fired_message");
        return (then.isEmpty() || then.equals(now) ? now : now + " (when it fired: " + then + ")")
                + suppression(alert, times);
    }

    /** {@code " (silenced by ann until 2026-03-01 16:00 CET)"}; empty if receivers are notified of the alert. */
    private static String suppression(JsonNode alert, ServerTimes times) {
        JsonNode cause = alert.path("suppression");
        if (!isSuppressed(alert)) {
            return "";
        }
        String until = times.minute(Json.text(cause, "until"));
        return " ("
                + switch (Json.text(cause, "kind")) {
                    case "silence" -> "silenced by " + Json.text(cause, "by");
                    case "consequence" -> "consequence of " + Json.text(cause, "comment");
                    case "possible_consequence" -> "waits for " + Json.text(cause, "comment") + ", which is pending";
                    case "flapping" -> "flapping, " + Json.text(cause, "comment");
                    default -> Json.text(cause, "kind") + " " + Json.text(cause, "id");
                }
                + (until.isEmpty() ? "" : " until " + until) + ")";
    }

    /** Whether receivers are not notified of an open alert. */
    public static boolean isSuppressed(JsonNode alert) {
        return alert.path("suppression").isObject()
                && !Json.text(alert, "state").equals("resolved");
    }

    /** Why receivers are not notified, in a word. */
    static String suppressed(JsonNode alert) {
        return switch (Json.text(alert.path("suppression"), "kind")) {
            case "consequence" -> "consequence";
            case "possible_consequence" -> "waiting";
            case "flapping" -> "flapping";
            default -> "silenced";
        };
    }

    /** Symbol and name: {@code 🚨 critical}. */
    public static String severity(String word) {
        return switch (word) {
            case "critical" -> "🚨 critical";
            case "warning" -> "⚠️ warning";
            case "info" -> "ℹ️ info";
            default -> word;
        };
    }

    /** Id, type and subject of an alert. */
    public static String title(JsonNode alert) {
        return Json.text(alert, "id") + "  " + Json.text(alert, "alert_type") + "  " + subject(alert);
    }

    /** The node and, if it differs, the subject: {@code n1 disk}. */
    public static String subject(JsonNode alert) {
        String node = Json.text(alert, "node");
        String whole = Json.text(alert, "subject");
        // the key of an alert of Azure has 130 characters, which would leave no room for the message
        boolean isKey = Json.text(alert, "alert_type")
                .equals(WebhookAlert.type(Json.text(alert.path("labels"), WebhookAlert.LABEL)));
        String subject = isKey ? Text.end(whole, LONGEST_KEY) : whole;
        String both =
                node.isEmpty() || subject.contains(node) ? subject : subject.isEmpty() ? node : node + " " + subject;
        String cluster = Json.text(alert, "cluster");
        return cluster.isEmpty() || cluster.equals("default") ? both : cluster + "/" + both;
    }

    /** The time since an instant, in its two largest units; the text itself if it is not an instant. */
    public String age(String instant) {
        if (instant.isEmpty()) {
            return "";
        }
        try {
            return span(Duration.between(Instant.parse(instant), now));
        } catch (DateTimeParseException e) {
            return instant;
        }
    }

    /** A duration rounded down to what matters at its size: {@code 3d4h}, {@code 12m}, {@code 40s}. */
    public static String span(Duration duration) {
        long seconds = Math.max(0, duration.toSeconds());
        long unit = seconds >= 86_400 ? 3600 : seconds >= 600 ? 60 : 1;
        return Text.duration(Duration.ofSeconds(seconds / unit * unit));
    }

    /** The state; {@code lapsed} for an alert that ended before it fired. */
    public static String state(JsonNode alert) {
        boolean lapsed = Json.text(alert, "state").equals("resolved")
                && alert.path("fired_at").isNull();
        return (lapsed ? "lapsed" : Json.text(alert, "state"))
                + (isSuppressed(alert) ? " (" + suppressed(alert) + ")" : "")
                + (OpenProblem.isGrouped(alert) && Json.text(alert, "state").equals("firing") ? " (grouped)" : "")
                + (isTakenByTeams(alert) ? " (acked by teams)" : "")
                + (alert.path("stale").asBoolean() ? " (stale)" : "")
                + (alert.path("degraded").asBoolean() ? " (degraded)" : "");
    }

    /** Whether a cause still fires, but all teams that it has paged have acknowledged it. */
    private static boolean isTakenByTeams(JsonNode alert) {
        return Json.text(alert, "state").equals("firing")
                && alert.path("incident").path("escalation_paused").asBoolean();
    }

    private String coloured(int column, String cell) {
        String[] words = cell.strip().split(" ");
        return switch (column) {
            case SEVERITY -> ansi.by(words[words.length - 1], cell);
            case STATE -> ansi.by(words[0], cell);
            default -> cell;
        };
    }
}
