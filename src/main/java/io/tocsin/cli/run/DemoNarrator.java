package io.tocsin.cli.run;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.command.Reply;
import io.tocsin.cli.output.AlertTable;
import io.tocsin.cli.output.AnsiStyle;
import io.tocsin.cli.output.Columns;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.run.demo.DemoScene;
import io.tocsin.cli.run.demo.DemoStory;
import io.tocsin.model.Text;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;

/** Prints a demo: a line for each scene, and below it a line for each alert that changes. */
final class DemoNarrator {
    private static final String INDENT = "         ";
    private static final int CHANGE_WIDTH = 15;
    private static final int TYPE_WIDTH = 20;
    private static final int SUBJECT_WIDTH = 22;

    private final Reply reply;
    private final AnsiStyle ansi;

    DemoNarrator(Reply reply) {
        this.reply = reply;
        this.ansi = reply.ansi();
    }

    void begin(String cluster, String url, Duration length) {
        if (isText()) {
            reply.styled("Simulating an hour of a five-node store in " + Text.duration(length) + " as cluster "
                    + ansi.bold(cluster) + " at " + Text.clean(url) + ". Press Ctrl-C to stop.");
            reply.styled(ansi.faint(
                    "To follow it, open this address in a browser or run ./tocsin watch --cluster " + cluster + "."));
            reply.styled("");
        }
    }

    void scene(DemoScene scene) {
        String time = DemoStory.time(scene.step()).toString();
        JsonNode document = Json.object()
                .put("time", time)
                .put("mood", scene.mood().name().toLowerCase(Locale.ROOT))
                .put("text", scene.text());
        String text = coloured(scene.mood(), symbol(scene.mood()) + " " + scene.text());
        reply.event(document, List.of(), () -> ansi.faint(time) + "  " + text);
    }

    /** Prints a change: {@code fired}, {@code raised}, {@code acknowledged} or {@code resolved}. */
    void alert(String change, JsonNode alert) {
        List<String> ids = change.equals("fired") ? List.of(Json.text(alert, "id")) : List.of();
        reply.event(alert, ids, () -> line(change, alert));
    }

    private String line(String change, JsonNode alert) {
        String head = switch (change) {
            case "acknowledged", "resolved" -> "✅ " + change;
            default -> AlertTable.severity(Json.text(alert, "severity"));
        };
        String shown = INDENT + Columns.pad(head, CHANGE_WIDTH) + "  "
                + Columns.pad(Json.text(alert, "alert_type"), TYPE_WIDTH) + "  ";
        String subject = Columns.pad(Json.text(alert, "subject"), SUBJECT_WIDTH);
        String text = Columns.cut(
                shown + subject + "  " + rest(change, alert),
                Math.max(60, reply.terminal().width()));
        return switch (change) {
            case "resolved" -> ansi.green(text);
            case "acknowledged" -> ansi.cyan(text);
            default -> ansi.by(Json.text(alert, "severity"), text);
        };
    }

    private static String rest(String change, JsonNode alert) {
        return switch (change) {
            case "acknowledged" ->
                "by " + Json.text(alert, "acknowledged_by") + ackMessage(Json.text(alert, "ack_message"));
            case "resolved" -> "after " + openFor(alert);
            case "raised" -> "worse: " + Json.text(alert, "message");
            default -> Json.text(alert, "message");
        };
    }

    private static String ackMessage(String message) {
        return message.isEmpty() ? "" : ": " + message;
    }

    private static String openFor(JsonNode alert) {
        try {
            return AlertTable.span(Duration.between(
                    Instant.parse(Json.text(alert, "fired_at")), Instant.parse(Json.text(alert, "resolved_at"))));
        } catch (DateTimeParseException unknown) {
            return "a while";
        }
    }

    void warn(String reason) {
        reply.warn("tocsin: " + reason);
    }

    void summary(int fired, String cluster) {
        if (isText()) {
            reply.styled("");
            reply.styled(Text.counted(fired, "alert") + " fired and resolved. "
                    + ansi.faint("./tocsin alerts --state resolved --cluster " + cluster
                            + " lists them, ./tocsin why ID explains one."));
        }
    }

    void cleanedUp(String cluster, int open) {
        if (isText()) {
            reply.styled(
                    ansi.green("✅ " + (open == 0 ? "No alerts were open" : Text.counted(open, "alert") + " resolved")
                            + " in cluster " + cluster + "."));
        }
    }

    void stopped(String cleanUp) {
        reply.warn("");
        reply.warn("tocsin: demo stopped; its alerts stay open. To resolve them, run " + cleanUp);
        reply.terminal().err().flush();
    }

    private boolean isText() {
        return !reply.output().json() && !reply.output().quiet();
    }

    private static String symbol(DemoScene.Mood mood) {
        return switch (mood) {
            case WELL -> "★";
            case TROUBLE -> "▼";
            case ACTION -> "▶";
        };
    }

    private String coloured(DemoScene.Mood mood, String text) {
        return switch (mood) {
            case WELL -> ansi.green(text);
            case TROUBLE -> ansi.amber(text);
            case ACTION -> ansi.cyan(text);
        };
    }
}
