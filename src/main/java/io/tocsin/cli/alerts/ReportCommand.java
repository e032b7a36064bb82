package io.tocsin.cli.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.Table;
import io.tocsin.model.Text;
import io.tocsin.platform.time.TimeText;
import io.tocsin.report.ReportResponse;
import io.tocsin.report.ReportResponse.InterruptionEntry;
import io.tocsin.report.ReportResponse.Noise;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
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
        JsonNode sent = api().document(path, PeriodOptions.get(api(), path));
        ReportResponse report = Json.bind(sent, ReportResponse.class);
        reply.print(() -> sent, () -> print(report));
        if (report.period().cutShort() != null) {
            reply.warn(report.period().cutShort());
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

    private void print(ReportResponse report) {
        ReportResponse.Totals totals = report.totals();
        reply.styled(reply.ansi().bold(Text.clean(PeriodOptions.text(report.period()))));
        long silenced = totals.silenced();
        reply.line(Text.counted(totals.problems(), "problem") + (silenced == 0 ? "" : " (" + silenced + " silenced)")
                + ", " + Text.counted(totals.alerts(), "alert") + ", " + Text.counted(totals.messages(), "message")
                + " sent");
        people(report);
        offHours(report);
        noise(report);
        if (!period.isSet() && totals.problems() == 0) {
            reply.note("That was last week; for the last seven days, run ./tocsin report --since 7d");
        }
    }

    private void heading(String text) {
        reply.line("");
        reply.styled(reply.ansi().bold(text));
    }

    private void people(ReportResponse report) {
        heading("Who was woken");
        boolean partly = report.recordedSince() != null
                && report.recordedSince().isAfter(report.period().since());
        if (partly) {
            reply.line("Messages and hours on call are recorded since "
                    + PeriodOptions.time(report.recordedSince(), report.period()) + ".");
        }
        Table table = new Table("PERSON", "ON CALL", "INTERRUPTED", "AT NIGHT", "AT WEEKEND", "MESSAGES");
        for (ReportResponse.Person person : report.people()) {
            List<String> methods = new ArrayList<>();
            person.byMethod().forEach((method, count) -> methods.add(count + " " + method));
            table.rowOf(
                    person.name(),
                    person.isPerson() ? Text.number(person.hoursOnCall()) + " h" : "-",
                    person.interruptions(),
                    person.atNight(),
                    person.atWeekend(),
                    methods.isEmpty() ? "none" : String.join(", ", methods));
        }
        if (!table.isEmpty()) {
            reply.table(table);
        } else if (!partly) {
            reply.line("Nobody was paged or on call.");
            reply.line("Messages to a channel or webhook that belongs to no person do not count.");
        }
    }

    private void offHours(ReportResponse report) {
        List<InterruptionEntry> all = report.interruptions().stream()
                .filter(one -> one.night() || one.weekend())
                .toList();
        if (all.isEmpty()) {
            return;
        }
        heading("At night and at the weekend"
                + (all.size() > MOST_ROWS ? " (the latest " + MOST_ROWS + "; --csv messages has all)" : ""));
        Table table = new Table("TIME", "PERSON", "WHEN", "BY", "ALERT");
        for (InterruptionEntry one : all.subList(0, Math.min(MOST_ROWS, all.size()))) {
            boolean night = one.night();
            int more = one.alertCount() - 1;
            String title = one.alerts().isEmpty()
                    ? ""
                    : TimeText.in(
                            one.alerts().getFirst().title(), report.period().timeZone(), one.at());
            table.rowOf(
                    PeriodOptions.time(one.at(), report.period()),
                    one.name(),
                    !night ? "weekend" : one.weekend() ? "weekend night" : "night",
                    one.pages().stream()
                            .map(ReportResponse.PageEntry::method)
                            .distinct()
                            .collect(Collectors.joining(", ")),
                    title + (more > 0 ? " and " + more + " more" : ""));
        }
        reply.table(table);
    }

    private void noise(ReportResponse report) {
        List<Noise> types =
                report.noise().stream().filter(type -> type.problems() > 0).toList();
        if (types.isEmpty()) {
            return;
        }
        heading("What is noise" + (types.size() > MOST_ROWS ? " (the first " + MOST_ROWS + "; --csv has all)" : ""));
        Table table = new Table("TYPE", "PROBLEMS", "PAGED", "AT NIGHT", "ENDED ALONE", "NOBODY ACTED", "MARKED");
        for (Noise type : types.subList(0, Math.min(MOST_ROWS, types.size()))) {
            table.rowOf(
                    Text.cut(Text.clean(type.alertType()), 40),
                    type.problems(),
                    type.paged(),
                    type.pagedAtNight(),
                    type.endedByItself(),
                    type.nobodyActed(),
                    verdicts(type));
        }
        reply.table(table);
        if (report.fixFirst() != null) {
            heading("Fix first: " + Text.clean(report.fixFirst().alertType()));
            reply.line(report.fixFirst().because());
            Noise first = report.noise().getFirst();
            reply.line(
                    first.tune() != null
                            ? "To find a better threshold, run " + first.tune()
                            : "No threshold of Tocsin decides on it, so change it where it is raised, such as in its Prometheus rule.");
        }
    }

    private static String verdicts(Noise type) {
        StringJoiner verdicts = new StringJoiner(", ").setEmptyValue("-");
        if (type.markedNoise() > 0) {
            verdicts.add(type.markedNoise() + " noise");
        }
        if (type.markedReal() > 0) {
            verdicts.add(type.markedReal() + " real");
        }
        return verdicts.toString();
    }
}
