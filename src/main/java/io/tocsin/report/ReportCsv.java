package io.tocsin.report;

import io.tocsin.model.Limit;
import io.tocsin.model.Wire;
import io.tocsin.store.AlertStatistics;
import io.tocsin.store.AlertSummary;
import io.tocsin.store.History;
import io.tocsin.store.MessageLog;
import io.tocsin.store.kept.SentMessage;
import io.tocsin.tracking.NotificationState;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Writes reports as CSV (RFC 4180, UTF-8) for spreadsheets. Times are in the zone of the period, with their offset. A text that a
 * spreadsheet would run as a formula gets an apostrophe in front. If the period is cut short, the last row says so.
 */
public final class ReportCsv {
    @Limit("labels with a column in the CSV of alerts")
    private static final int MOST_LABELS = 30;

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ssxxx");

    /** The tables of a report. */
    public enum Table implements Wire {
        /** A row for each type of alert. */
        NOISE,
        /** A row for each person. */
        PEOPLE,
        /** A row for each message to a person, and for each page to a service. */
        MESSAGES,
        /** The alerts and their mean times in all, then a row for each severity, rule and node. */
        STATISTICS,
        /** A row for each receiver. */
        NOTIFICATIONS
    }

    private final ZoneId zone;
    private final Buffer csv = Buffer.buffer();

    private ReportCsv(Period period, Object... names) {
        this.zone = period.zone();
        row(names);
    }

    private static ReportCsv table(Period period, String names) {
        return new ReportCsv(period, (Object[]) names.split(","));
    }

    static Buffer statistics(Period period, History.Stats stats) {
        ReportCsv writer = table(period, "by,name,fired,resolved,mtta_seconds,mttr_seconds");
        writer.statistics("all", null, stats.all());
        writer.statistics("severity", stats.severities());
        writer.statistics("rule", stats.rules());
        writer.statistics("node", stats.nodes());
        return writer.csv;
    }

    private void statistics(String by, Map<String, AlertStatistics> byName) {
        AlertStatistics.mostFiredFirst(byName).forEach(name -> statistics(by, name, byName.get(name)));
    }

    private void statistics(String by, String name, AlertStatistics one) {
        row(by, name, one.fired(), one.resolved(), whole(one.meanAckSeconds()), whole(one.meanResolveSeconds()));
    }

    /** Spreadsheets of some countries read a decimal point as a date or as thousands. */
    private static Long whole(Double seconds) {
        return seconds == null ? null : Long.valueOf(Math.round(seconds));
    }

    static Buffer notifications(Period period, History.Stats stats, Map<String, MessageLog.Count> sent) {
        ReportCsv writer = table(period, "receiver,messages,delivered,pending,skipped,failed");
        Set<String> receivers = new TreeSet<>(stats.byReceiver().keySet());
        receivers.addAll(sent.keySet());
        for (String receiver : receivers) {
            Map<String, Long> states = stats.byReceiver().getOrDefault(receiver, Map.of());
            writer.row(
                    receiver,
                    sent.containsKey(receiver) ? sent.get(receiver).messages() : 0,
                    states.getOrDefault(NotificationState.SENT.wire(), 0L),
                    states.getOrDefault(NotificationState.PENDING.wire(), 0L),
                    states.getOrDefault(NotificationState.SKIPPED.wire(), 0L),
                    states.getOrDefault(NotificationState.FAILED.wire(), 0L));
        }
        return writer.csv;
    }

    static Buffer noise(Report report) {
        ReportCsv writer = table(
                report.period(),
                "alert_type,fired,consequences,silenced,problems,paged,paged_at_night,ended_by_itself,nobody_acted,"
                        + "marked_noise,marked_real,needless,needless_paged,tune");
        for (TypeNoise type : report.noise()) {
            writer.row(
                    type.alertType,
                    type.fired,
                    type.consequences,
                    type.silenced,
                    type.problems,
                    type.paged,
                    type.pagedAtNight,
                    type.brief,
                    type.nobodyActed,
                    type.markedNoise,
                    type.markedReal,
                    type.needless,
                    type.needlessPaged,
                    report.tuneCommand(type));
        }
        return writer.end(report.past());
    }

    static Buffer people(Report report) {
        ReportCsv writer = table(
                report.period(), "name,hours_on_call,interruptions,at_night,at_weekend,pages,messages,push,sms,call");
        for (PersonLoad load : report.people()) {
            writer.row(
                    load.name,
                    load.hoursOnCall(),
                    load.interruptions,
                    load.atNight,
                    load.atWeekend,
                    load.pages,
                    load.allMessages(),
                    load.messages.getOrDefault("push", 0),
                    load.messages.getOrDefault("sms", 0),
                    load.messages.getOrDefault("call", 0));
        }
        return writer.end(report.past());
    }

    static Buffer messages(Reports.Past past) {
        ReportCsv writer = table(past.period(), "at,person,method,kind,outcome,night,weekend,first_alert_id");
        for (Page one : past.messages()) {
            SentMessage message = one.message();
            writer.row(
                    message.at(),
                    message.person(),
                    one.method(),
                    message.kind(),
                    message.outcome(),
                    one.atNight(),
                    one.atWeekend(),
                    message.alertIds().stream().findFirst().orElse(null));
        }
        return writer.end(past);
    }

    /** A row for each alert; those of one problem follow one another, the cause first. */
    static Buffer alerts(Reports.Past past, List<Problem> problems) {
        List<String> labels = commonLabels(problems);
        List<Object> names =
                new ArrayList<>(List.of(("problem_id,alert_id,fired_at,resolved_at,seconds,severity,cluster,"
                                + "alert_type,node,subject,message,silenced,acted_by,verdict")
                        .split(",")));
        labels.forEach(label -> names.add("label_" + label));
        // after the labels, as sheets refer to a column by its place
        names.addAll(List.of("acknowledged_at", "seconds_to_acknowledge"));
        ReportCsv writer = new ReportCsv(past.period(), names.toArray());
        for (Problem problem : problems) {
            problem.alerts().forEach(one -> {
                List<Object> cells = new ArrayList<>(Arrays.asList(
                        problem.alert().id(),
                        one.id(),
                        one.firedAt(),
                        one.resolvedAt(),
                        seconds(one, one.resolvedAt()),
                        one.severity(),
                        one.key().cluster(),
                        one.key().alertType(),
                        one.node(),
                        one.key().subject(),
                        one.wording().message(),
                        one.isSilenced(),
                        one.handling().actedBy(),
                        past.verdicts().get(one.id())));
                labels.forEach(label -> cells.add(one.wording().labels().get(label)));
                cells.addAll(Arrays.asList(one.acknowledgedAt(), seconds(one, one.acknowledgedAt())));
                writer.row(cells.toArray());
            });
        }
        return writer.end(past);
    }

    /** The time from firing until an instant, which may be null. */
    private static Long seconds(AlertSummary alert, Instant until) {
        return until == null
                ? null
                : Long.valueOf(Duration.between(alert.firedAt(), until).toSeconds());
    }

    private static List<String> commonLabels(List<Problem> problems) {
        Map<String, Integer> uses = new HashMap<>();
        problems.stream()
                .flatMap(Problem::alerts)
                .forEach(one -> one.wording().labels().keySet().forEach(name -> uses.merge(name, 1, Integer::sum)));
        return uses.entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue()
                        .reversed()
                        .thenComparing(Map.Entry.comparingByKey()))
                .limit(MOST_LABELS)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    private void row(Object... cells) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < cells.length; i++) {
            line.append(i == 0 ? "" : ",").append(cell(cells[i]));
        }
        csv.appendString(line.append("\r\n").toString());
    }

    private String cell(Object value) {
        if (value instanceof String text) {
            return quoted(text);
        }
        if (value instanceof Instant at) {
            return TIME.format(at.atZone(zone));
        }
        return value == null ? "" : value instanceof Wire constant ? constant.wire() : value.toString();
    }

    private static String quoted(String text) {
        boolean plain = !text.isEmpty() && Character.isLetterOrDigit(text.charAt(0));
        for (int i = 0; plain && i < text.length(); i++) {
            char c = text.charAt(i);
            plain = c >= ' ' && c != '"' && c != ',' && c != ';';
        }
        if (plain) {
            return text;
        }
        // the other control characters would reach a terminal
        String printable = text.replaceAll("[\\p{Cc}&&[^\\t\\r\\n]]", "\ufffd");
        return '"' + withoutFormulas(printable).replace("\"", "\"\"") + '"';
    }

    /**
     * Puts an apostrophe before a formula. It does so also after a semicolon, a tab or a line break, at which spreadsheets of some
     * countries begin another cell despite the quotes.
     */
    private static String withoutFormulas(String text) {
        StringBuilder reversed = new StringBuilder();
        boolean formulaFollows = false;
        for (int i = text.length() - 1; i >= 0; i--) {
            char c = text.charAt(i);
            if (formulaFollows && ";\t\r\n".indexOf(c) >= 0) {
                reversed.append('\'');
            }
            reversed.append(c);
            if (c != '"' && !Character.isWhitespace(c)) {
                formulaFollows = "=+-@".indexOf(c) >= 0;
            }
        }
        return (formulaFollows ? "'" : "") + reversed.reverse();
    }

    private Buffer end(Reports.Past past) {
        if (past.cutShort() != null) {
            row(past.cutShort());
        }
        return csv;
    }
}
