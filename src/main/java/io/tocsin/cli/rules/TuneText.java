package io.tocsin.cli.rules;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.command.Reply;
import io.tocsin.cli.output.AnsiStyle;
import io.tocsin.cli.output.Json;
import io.tocsin.model.Text;
import io.tocsin.platform.time.ZonedFormat;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Prints the report of {@code tune} for people. */
final class TuneText {
    private static final ZonedFormat TIME = new ZonedFormat("EEE d MMM HH:mm z");

    /** Lost and delayed pages are all listed; only the list of what could not be replayed is cut. */
    private static final int MAX_NOT_REPLAYED = 20;

    private final Reply reply;
    private final JsonNode report;
    private final ZoneId zone;
    private final boolean diffOnly;
    private final PrintStream out;

    /** The change whose edit is shown; null if there is none. */
    private final JsonNode chosen;

    /**
     * For one report.
     *
     * @param requested whether the user has named the one change to try, whose edit is shown even without advice
     * @param diffOnly whether stdout gets nothing but the diff
     */
    TuneText(Reply reply, JsonNode report, ZoneId zone, boolean requested, boolean diffOnly) {
        this.zone = zone;
        this.reply = reply;
        this.report = report;
        this.diffOnly = diffOnly;
        this.out = diffOnly ? reply.terminal().err() : reply.terminal().out();
        List<JsonNode> changes = new ArrayList<>();
        report.path("changes").forEach(changes::add);
        this.chosen = changes.stream()
                .filter(change -> requested || change.path("advised").asBoolean())
                .findFirst()
                .orElse(null);
    }

    boolean hasEdit() {
        return chosen != null;
    }

    void print(String since, Path folder, String patchCommand) {
        basis(since);
        for (JsonNode change : report.path("changes")) {
            line("");
            line(Json.text(change, "summary"));
            change.path("lost").forEach(one -> alert("lost", one, Json.text(one, "reason")));
            change.path("may_be_lost").forEach(one -> alert("unknown", one, Json.text(one, "reason")));
            change.path("delayed")
                    .forEach(one -> alert(
                            "later",
                            one,
                            Text.duration(Duration.ofSeconds(
                                            one.path("delay_seconds").asLong())) + " later"));
            change.path("new").forEach(one -> alert("new", one, "would be notified"));
        }
        line("");
        report.path("notes").forEach(note -> line("Note: " + note.asText() + "."));
        line(
                report.hasNonNull("no_advice")
                        ? "No advice: " + Json.text(report, "no_advice") + "."
                        : "Advice: " + Json.text(chosen, "summary") + ".");
        if (chosen != null) {
            chosen.path("diff").forEach(one -> diffLine(one.asText()));
        }
        if (chosen != null && !diffOnly) {
            line("");
            line("No file was changed. To save this edit, repeat the command with: --diff | " + patchCommand);
        }
        if (!report.path("rules_in_drl").isEmpty()
                && !report.path("limit_is_marked").asBoolean()
                && !diffOnly) {
            line("");
            line("The limit is in DRL (" + String.join(", ", Json.texts(report.path("rules_in_drl")))
                    + "). Mark it as in limit(85) to have it tuned, or try another one yourself:");
            line("  cp -r " + folder + " rules.new    # then change the limit in rules.new");
            line("  ./tocsin replay --rules rules.new --against " + folder + " data/recordings");
        }
    }

    private void basis(String since) {
        int falsePages = report.path("false_pages").asInt();
        int realPages = report.path("real_pages").asInt();
        int unmarked = report.path("unmarked").asInt();
        int gone = report.path("already_gone").asInt();
        JsonNode notReplayed = report.path("not_replayed");
        line(Json.text(report, "alert_type") + ": "
                + Text.counted(falsePages + realPages + gone + notReplayed.size(), "alert") + " in the last " + since
                + ".");
        if (falsePages + realPages > 0) {
            line("Replayed: " + falsePages + " marked as noise, " + (realPages - unmarked) + " as real, and " + unmarked
                    + " unmarked and so counted as real, with "
                    + Text.counted(report.path("readings").asLong(), "reading") + ".");
        }
        if (gone > 0) {
            line("Already gone: " + Text.counted(gone, "false page") + " that the present rules do not raise.");
        }
        if (!notReplayed.isEmpty()) {
            line("Not replayed, so it is not certain what a change does to "
                    + (notReplayed.size() == 1 ? "it:" : "them:"));
        }
        for (int i = 0; i < Math.min(MAX_NOT_REPLAYED, notReplayed.size()); i++) {
            alert("", notReplayed.get(i), Json.text(notReplayed.get(i), "reason"));
        }
        if (notReplayed.size() > MAX_NOT_REPLAYED) {
            line("  and " + (notReplayed.size() - MAX_NOT_REPLAYED) + " more, which -o json lists");
        }
    }

    private void alert(String effect, JsonNode alert, String how) {
        String at = TIME.format(Instant.parse(Json.text(alert, "fired_at")).atZone(zone));
        String name = alert.hasNonNull("id") ? Json.text(alert, "id") : Json.text(alert, "alert_type");
        String verdict = alert.hasNonNull("verdict") ? Json.text(alert, "verdict") : "unmarked";
        line("  " + (effect.isEmpty() ? "" : String.format("%-9s", effect)) + name + "  " + at + "  "
                + Json.text(alert, "subject") + " (" + verdict + "): " + how);
    }

    /** Tabs and the ends of lines stay as they are in the file, or {@code patch} would not find them. */
    private void diffLine(String line) {
        boolean carriageReturn = line.endsWith("\r");
        String clean = Arrays.stream(line.substring(0, line.length() - (carriageReturn ? 1 : 0))
                        .split("\t", -1))
                .map(Text::clean)
                .collect(Collectors.joining("\t"));
        AnsiStyle ansi = reply.ansi();
        if (diffOnly && !reply.terminal().outIsTerminal()) {
            reply.styled(line);
        } else {
            reply.styled((line.startsWith("+") ? ansi.green(clean) : line.startsWith("-") ? ansi.red(clean) : clean)
                    + (carriageReturn ? "\r" : ""));
        }
    }

    private void line(String text) {
        if (!reply.output().quiet()) {
            out.println(Text.clean(text));
        }
    }
}
