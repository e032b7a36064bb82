package io.tocsin.cli.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.Table;
import io.tocsin.model.Text;
import io.tocsin.model.TimeText;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code report}. */
@Command(
        name = "report",
        description = {
            "Report what happened, who was woken and which alerts are noise.",
            "Reports on last week, from Monday to Sunday, unless --since is given."
        },
        footer = {
            "",
            "Examples:",
            "  ./tocsin report --since weekend",
            "  ./tocsin report --since last-month --csv statistics > statistics.csv"
        })
public final class ReportCommand extends RemoteCommand {
    private static final List<String> TABLES =
            List.of("noise", "people", "messages", "alerts", "statistics", "notifications");
    private static final int MOST_ROWS = 10;

    @Mixin
    private PeriodOptions period;

    @Option(
            names = "--csv",
            paramLabel = "TABLE",
            arity = "0..1",
            fallbackValue = "noise",
            description =
                    "Print one table as CSV: noise (the default), people, messages, alerts, statistics or notifications.")
    private String csv;

    @Override
    protected int run() {
        String query = period.query("last-week");
        if (csv != null) {
            printCsv(query);
            return 0;
        }
        String path = "/api/v1/report?" + query;
        JsonNode report = api().document(path, PeriodOptions.get(api(), path));
        reply.print(() -> report, () -> print(report));
        if (report.hasNonNull("cut_short")) {
            reply.warn(Json.text(report, "cut_short"));
        }
        return 0;
    }

    private void printCsv(String query) {
        if (!TABLES.contains(csv)) {
            throw Exit.failure("--csv " + csv + ": allowed: " + String.join(", ", TABLES));
        }
        if (output.json()) {
            throw Exit.failure("--csv and -o json exclude each other");
        }
        String path = csv.equals("alerts") ? "/api/v1/problems?csv=true&" : "/api/v1/report?csv=" + csv + "&";
        terminal.out().print(PeriodOptions.get(api(), path + query).body());
    }

    private void print(JsonNode report) {
        JsonNode totals = report.path("totals");
        reply.styled(reply.ansi().bold(Text.clean(PeriodOptions.text(report))));
        long silenced = totals.path("silenced").asLong();
        reply.line(counted(totals, "problems", "problem") + (silenced == 0 ? "" : " (" + silenced + " silenced)") + ", "
                + counted(totals, "alerts", "alert") + ", " + counted(totals, "messages", "message") + " sent");
        people(report);
        offHours(report);
        noise(report);
        if (!period.isSet() && totals.path("problems").asLong() == 0) {
            reply.note("That was last week; for the last seven days, run ./tocsin report --since 7d");
        }
    }

    private static String counted(JsonNode totals, String field, String thing) {
        return Text.counted(totals.path(field).asLong(), thing);
    }

    private void heading(String text) {
        reply.line("");
        reply.styled(reply.ansi().bold(text));
    }

    private void people(JsonNode report) {
        heading("Who was woken");
        boolean partly = report.hasNonNull("recorded_since")
                && Instant.parse(Json.text(report, "recorded_since"))
                        .isAfter(Instant.parse(Json.text(report, "since")));
        if (partly) {
            reply.line("Messages and hours on call are recorded since "
                    + PeriodOptions.time(report, "recorded_since", report) + ".");
        }
        Table table = new Table("PERSON", "ON CALL", "INTERRUPTED", "AT NIGHT", "AT WEEKEND", "MESSAGES");
        for (JsonNode person : report.path("people")) {
            List<String> methods = new ArrayList<>();
            person.path("by_method")
                    .properties()
                    .forEach(one -> methods.add(one.getValue().asInt() + " " + one.getKey()));
            table.row(
                    Json.text(person, "name"),
                    person.path("is_person").asBoolean()
                            ? Text.number(person.path("hours_on_call").asDouble()) + " h"
                            : "-",
                    Json.text(person, "interruptions"),
                    Json.text(person, "at_night"),
                    Json.text(person, "at_weekend"),
                    methods.isEmpty() ? "none" : String.join(", ", methods));
        }
        if (!table.isEmpty()) {
            reply.table(table);
        } else if (!partly) {
            reply.line("Nobody was paged or on call.");
            reply.line("Messages to a channel or webhook that belongs to no person do not count.");
        }
    }

    private void offHours(JsonNode report) {
        List<JsonNode> all = new ArrayList<>();
        report.path("interruptions").forEach(all::add);
        all.removeIf(
                one -> !one.path("night").asBoolean() && !one.path("weekend").asBoolean());
        if (all.isEmpty()) {
            return;
        }
        heading("At night and at the weekend"
                + (all.size() > MOST_ROWS ? " (the latest " + MOST_ROWS + "; --csv messages has all)" : ""));
        Table table = new Table("TIME", "PERSON", "WHEN", "BY", "ALERT");
        for (JsonNode one : all.subList(0, Math.min(MOST_ROWS, all.size()))) {
            boolean night = one.path("night").asBoolean();
            int more = one.path("alert_count").asInt() - 1;
            String title = TimeText.in(
                    Json.text(one.path("alerts").path(0), "title"),
                    ZoneId.of(Json.text(report, "time_zone")),
                    Instant.parse(Json.text(one, "at")));
            table.row(
                    PeriodOptions.time(one, "at", report),
                    Json.text(one, "name"),
                    !night ? "weekend" : one.path("weekend").asBoolean() ? "weekend night" : "night",
                    String.join(
                            ", ",
                            Json.texts(one.path("pages"), "method").stream()
                                    .distinct()
                                    .toList()),
                    title + (more > 0 ? " and " + more + " more" : ""));
        }
        reply.table(table);
    }

    private void noise(JsonNode report) {
        List<JsonNode> types = new ArrayList<>();
        report.path("noise").forEach(types::add);
        types.removeIf(type -> type.path("problems").asInt() == 0);
        if (types.isEmpty()) {
            return;
        }
        heading("What is noise" + (types.size() > MOST_ROWS ? " (the first " + MOST_ROWS + "; --csv has all)" : ""));
        Table table = new Table("TYPE", "PROBLEMS", "PAGED", "AT NIGHT", "ENDED ALONE", "NOBODY ACTED", "MARKED");
        for (JsonNode type : types.subList(0, Math.min(MOST_ROWS, types.size()))) {
            table.row(
                    Text.cut(Json.text(type, "alert_type"), 40),
                    Json.text(type, "problems"),
                    Json.text(type, "paged"),
                    Json.text(type, "paged_at_night"),
                    Json.text(type, "ended_by_itself"),
                    Json.text(type, "nobody_acted"),
                    verdicts(type));
        }
        reply.table(table);
        if (report.hasNonNull("fix_first")) {
            heading("Fix first: " + Text.clean(Json.text(report.path("fix_first"), "alert_type")));
            reply.line(Json.text(report.path("fix_first"), "because"));
            JsonNode first = report.path("noise").path(0);
            reply.line(
                    first.hasNonNull("tune")
                            ? "To find a better threshold, run " + Json.text(first, "tune")
                            : "No threshold of Tocsin decides on it, so change it where it is raised, such as in its Prometheus rule.");
        }
    }

    private static String verdicts(JsonNode type) {
        List<String> verdicts = new ArrayList<>();
        for (String verdict : List.of("noise", "real")) {
            if (type.path("marked_" + verdict).asInt() > 0) {
                verdicts.add(Json.text(type, "marked_" + verdict) + " " + verdict);
            }
        }
        return verdicts.isEmpty() ? "-" : String.join(", ", verdicts);
    }
}
