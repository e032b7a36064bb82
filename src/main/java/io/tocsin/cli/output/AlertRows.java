package io.tocsin.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Formats alerts for a terminal that is too narrow for a table of all their fields. The place and the message get most of the
 * width, and further lines if they need them.
 */
public final class AlertRows {
    /** A table is used as long as its messages have this many columns. */
    public static final int MIN_MESSAGE_WIDTH = 40;

    private static final int ID_LENGTH = 6;
    private static final String CELLS = "%-4s %-" + ID_LENGTH + "s %-6s %-8s ";

    /** Below this width, the text begins on a line of its own. */
    private static final int NARROW = 64;

    private static final int MAX_TEXT_LINES = 2;

    private final AlertTable table;
    private final int width;

    /** Rows as of {@code now}, of at most a width in columns. */
    public AlertRows(Instant now, int width) {
        this.table = new AlertTable(new AnsiStyle(false), now, 0);
        this.width = width;
    }

    /** The line of headings, cut to the width. */
    public String header() {
        return Columns.cut(CELLS.formatted("SEV", "ID", "AGE", "STATE") + "PROBLEM", width);
    }

    /** The one to three lines of an alert. */
    public List<String> lines(JsonNode alert) {
        String cells =
                CELLS.formatted(severity(alert), shortId(alert), table.age(Json.text(alert, "since")), state(alert));
        List<String> lines = new ArrayList<>();
        String indent = width < NARROW ? "  " : " ".repeat(cells.length());
        if (width < NARROW) {
            lines.add(Columns.cut(cells.stripTrailing(), width));
        }
        for (String part : Columns.wrap(problem(alert), width - indent.length(), MAX_TEXT_LINES)) {
            lines.add((lines.isEmpty() ? cells : indent) + part);
        }
        return lines;
    }

    /** A further line that begins where the text of an alert does. */
    String below(String text) {
        return Columns.cut((width < NARROW ? "  " : CELLS.formatted("", "", "", "")) + text, width);
    }

    /** Where and what: {@code n1: memory at 96 %}. */
    static String problem(JsonNode alert) {
        String place = AlertTable.subject(alert);
        String message = Json.text(alert, "message");
        return place.isEmpty() || message.replaceFirst("^\\(\\+\\d+\\) ", "").startsWith(place + " ")
                ? message
                : place + ": " + message;
    }

    /** The beginning of the id, which commands accept. */
    public static String shortId(JsonNode alert) {
        String id = Json.text(alert, "id");
        return id.substring(0, Math.min(ID_LENGTH, id.length()));
    }

    /** Firing alerts in the colour of their severity; others are less prominent. */
    public static String coloured(AnsiStyle ansi, JsonNode alert, String line) {
        return switch (Json.text(alert, "state")) {
            case "resolved" -> ansi.green(line);
            case "acknowledged" -> ansi.cyan(line);
            case "pending" -> ansi.faint(line);
            default -> AlertTable.isSuppressed(alert) ? line : ansi.by(Json.text(alert, "severity"), line);
        };
    }

    private static String severity(JsonNode alert) {
        return switch (Json.text(alert, "severity")) {
            case "critical" -> "CRIT";
            case "warning" -> "WARN";
            default -> "INFO";
        };
    }

    /** The one word of {@link AlertTable#state} that says most. */
    private static String state(JsonNode alert) {
        String[] words = AlertTable.state(alert).split("[ ()]+");
        String word =
                words[0].equals("firing") && words.length > 1 && !words[1].equals("degraded") ? words[1] : words[0];
        return switch (word) {
            case "acknowledged" -> "acked";
            case "consequence" -> "conseq.";
            default -> word;
        };
    }
}
