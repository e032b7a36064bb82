package io.tocsin.report;

import io.tocsin.model.Text;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Words the weekly report for a chat or a mail: a few lines that can be read on a phone. */
final class ReportMessage {
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("EEE d MMM", Locale.ENGLISH);
    private static final int MOST_PEOPLE = 8;
    private static final int LONGEST_NAME = 60;

    private ReportMessage() {}

    static String of(Report report) {
        Period period = report.period();
        List<String> lines = new ArrayList<>();
        lines.add(DAY.format(period.from().atZone(period.zone())) + " to "
                + DAY.format(period.until().minusMillis(1).atZone(period.zone())) + ": " + problems(report));
        if (report.past().cutShort() != null) {
            lines.add(report.past().cutShort());
        }
        lines.addAll(people(report));
        report.fixFirst().ifPresent(type -> {
            lines.add("Fix first: " + name(type.alertType) + ". " + Report.evidence(type));
            String command = report.tuneCommand(type);
            lines.add(
                    command == null
                            ? "No threshold of Tocsin decides on it, so change it where it is raised."
                            : "To find a better threshold: " + Text.clean(command));
        });
        lines.add("More under History in the web UI, or with ./tocsin report");
        return String.join("\n", lines);
    }

    private static String problems(Report report) {
        int problems = report.past().problems().size();
        if (problems == 0) {
            return "no alert fired.";
        }
        return Text.counted(problems, "problem") + " with " + Text.counted(report.alerts(), "alert")
                + (report.silencedProblems() == 0
                        ? ""
                        : ", " + Text.counted(report.silencedProblems(), "problem") + " silenced")
                + ".";
    }

    private static List<String> people(Report report) {
        List<String> lines = new ArrayList<>();
        if (report.recordedSince() == null
                || report.recordedSince().isAfter(report.period().from())) {
            lines.add("Pages and hours on call were not recorded for the whole week.");
        } else if (report.interruptions().isEmpty()) {
            lines.add("Nobody was paged. Messages to a channel or webhook that belongs to no person do not count.");
        }
        List<PersonLoad> people = report.people().stream()
                .filter(load -> load.interruptions > 0 || !load.onCall.isZero())
                .toList();
        people.stream().limit(MOST_PEOPLE).forEach(load -> lines.add(person(load)));
        if (people.size() > MOST_PEOPLE) {
            lines.add("And " + (people.size() - MOST_PEOPLE) + " more.");
        }
        return lines;
    }

    private static String person(PersonLoad load) {
        List<String> when = new ArrayList<>();
        if (load.atNight > 0) {
            when.add(load.atNight + " at night");
        }
        if (load.atWeekend > 0) {
            when.add(load.atWeekend + " at the weekend");
        }
        return name(load.name) + ": "
                + (load.interruptions == 0 ? "not paged" : "interrupted " + Report.times(load.interruptions))
                + (when.isEmpty() ? "" : " (" + String.join(", ", when) + ")")
                + (load.onCall.isZero() ? "" : ", " + Text.number(load.hoursOnCall()) + " h on call") + ".";
    }

    private static String name(String text) {
        return Text.cut(Text.clean(text), LONGEST_NAME);
    }
}
