package io.tocsin.cli.rules.draft;

import io.tocsin.cli.command.Reply;
import io.tocsin.cli.output.AnsiStyle;
import io.tocsin.cli.output.Columns;
import io.tocsin.cli.output.LineBreaks;
import io.tocsin.cli.output.Table;
import io.tocsin.evaluate.why.ValueText;
import io.tocsin.model.AlertState;
import io.tocsin.model.Head;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.platform.time.TimeText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Prints the answer of {@code try} for people. Every text of a user or sender is cleaned here, before it gets a colour. */
final class ReportText {
    @Limit("alerts, changes or facts in a list that try prints")
    static final int MAX_ROWS = 20;

    private static final int LABEL = 18;
    private static final int SEVERITY = 10;
    private static final int MAX_TEXT = 400;

    private final Report report;
    private final ShortSubjects shortened;
    private final Reply reply;
    private final AnsiStyle ansi;
    private final ZoneId zone;
    private final int width;
    private boolean notified;

    ReportText(Report report, ShortSubjects shortened, Reply reply, ZoneId zone) {
        this.shortened = shortened;
        this.report = report;
        this.reply = reply;
        this.ansi = reply.ansi();
        this.zone = zone;
        this.width = reply.width() == 0 ? Math.max(120, reply.textWidth()) : reply.width();
    }

    void print() {
        for (int i = 0; i < report.rules().size(); i++) {
            Report.Rule rule = report.rules().get(i);
            if (i > 0) {
                line("");
            }
            patterns(rule, i == 0 && report.to() != null ? period() : rule.place());
            results(rule);
        }
        routes();
        if (report.comparison() != null) {
            comparison(report.comparison());
        }
        if (notified || !report.warnings().isEmpty() || !report.notes().isEmpty()) {
            line("");
        }
        // in one line each, for editors
        report.warnings().forEach(warning -> reply.styled(ansi.amber(Text.clean(warning))));
        report.notes().forEach(note -> line(ansi.amber("note") + "  " + Text.clean(note)));
        if (notified) {
            line(
                    ansi.faint(
                            "\"Would notify\" is for each alert alone, if nobody responds. Causes and alert groups are left out."));
        }
    }

    private String period() {
        boolean today = Duration.between(report.to(), reply.terminal().clock().instant())
                        .abs()
                        .toHours()
                < 12;
        String end = format(today ? "HH:mm:ss" : "uuuu-MM-dd HH:mm:ss", report.to());
        if (report.from() == null) {
            return "on the newest readings, at " + end;
        }
        return "on the last "
                + length(Duration.between(report.from(), report.to())).replaceFirst("^1 h$", "hour") + ", up to " + end;
    }

    private void patterns(Report.Rule rule, String beside) {
        String title = rule.name() == null ? "the pattern" : '"' + rule.name() + '"';
        List<String> lefts = new ArrayList<>(List.of(title));
        for (Report.Element element : rule.patterns()) {
            lefts.add("  " + element.text());
            element.constraints().forEach(one -> lefts.add("    " + one.text()));
        }
        int column = Math.min(
                width * 3 / 5,
                lefts.stream().mapToInt(text -> Columns.of(clean(text))).max().orElse(0) + 4);
        pair(title, ansi::bold, column, ansi.faint(clean(Objects.toString(beside, ""))));
        for (Report.Element element : rule.patterns()) {
            pair("  " + element.text(), UnaryOperator.identity(), column, count(element.facts(), element.says()));
            element.constraints()
                    .forEach(one -> pair(
                            "    " + one.text(), UnaryOperator.identity(), column, count(one.matches(), one.says())));
        }
    }

    private String count(int count, String says) {
        return count == 0 ? ansi.amber(clean(says)) : clean(says);
    }

    /** Two columns, of which the right one begins on the next line if the left one is too long. */
    private void pair(String left, UnaryOperator<String> style, int column, String right) {
        int room = column - Columns.of(clean(left));
        String lead = style.apply(clean(left)) + " ".repeat(Math.max(0, room));
        if (room < 2) {
            line(lead.stripTrailing());
            lead = " ".repeat(column);
        }
        for (String part : LineBreaks.fit(right, width - column)) {
            reply.styled(lead + part);
            lead = " ".repeat(column);
        }
    }

    private void results(Report.Rule rule) {
        if (rule.alerts() != null || !rule.facts().isEmpty() || !rule.reasons().isEmpty()) {
            line("");
        }
        boolean empty = rule.facts().isEmpty()
                && (rule.alerts() == null || rule.alerts().isEmpty());
        if (rule.alerts() != null && empty) {
            labelled(
                    "would not fire",
                    ansi::cyan,
                    report.from() == null ? "on these readings" : "at any time in this period");
        } else if (rule.alerts() != null) {
            alerts(rule);
        } else if (!empty) {
            facts(rule);
        }
        rule.reasons().forEach(reason -> labelled(empty ? "because" : "note", ansi::amber, clean(reason)));
    }

    private void alerts(Report.Rule rule) {
        List<Report.Raised> shown = rule.alerts().stream().limit(MAX_ROWS).toList();
        Function<Report.About, String> name =
                naming(shown.stream().map(Report.Raised::alert).toList());
        int column = shown.stream()
                .mapToInt(one -> Columns.of(says(one.alert(), name)))
                .max()
                .orElse(0);
        int tail = shown.stream()
                .mapToInt(one -> one.values().size() + when(one).length() + 5)
                .max()
                .orElse(0);
        Map<List<Report.Notice>, Set<String>> byNotices = new LinkedHashMap<>();
        for (Report.Raised one : shown) {
            String label =
                    one.until() == null ? "would fire now" : isPending(one) ? "would fire soon" : "would have fired";
            String course = (one.values().isEmpty()
                            ? ""
                            : ansi.cyan(Sparklines.draw(one.values(), one.bars().spread())) + "  ")
                    + when(one);
            if (2 + LABEL + SEVERITY + column + tail <= width) {
                labelled(
                        label,
                        ansi::bold,
                        severity(one.alert()) + Columns.pad(says(one.alert(), name), column + 3) + course);
            } else {
                labelled(label, ansi::bold, severity(one.alert()) + says(one.alert(), name));
                line(" ".repeat(2 + LABEL + SEVERITY) + course);
            }
            if (one.keptBy() != null) {
                line(" ".repeat(2 + LABEL + SEVERITY) + ansi.faint("kept open by " + clean(one.keptBy())));
            }
            byNotices
                    .computeIfAbsent(one.notifies(), any -> new LinkedHashSet<>())
                    .add(name.apply(one.alert()));
        }
        more(rule.alerts().size() + rule.omitted());
        byNotices.forEach((notices, names) ->
                notices(byNotices.size() == 1 ? "" : "for " + some(List.copyOf(names)) + ": ", notices));
    }

    /** Short subjects, unless two alerts would then look alike. */
    private Function<Report.About, String> naming(List<Report.About> alerts) {
        List<String> subjects =
                alerts.stream().map(Report.About::subject).distinct().toList();
        boolean distinct = subjects.stream().map(shortened::of).distinct().count() == subjects.size();
        return alert -> (distinct ? shortened.of(alert.subject()) : alert.subject())
                + (alert.cluster().equals(Head.DEFAULT_CLUSTER) ? "" : " in " + alert.cluster());
    }

    private static String says(Report.About alert, Function<Report.About, String> name) {
        return clean(name.apply(alert) + ": " + alert.message());
    }

    private String severity(Report.About alert) {
        return ansi.by(alert.severity(), alert.severity())
                + " ".repeat(SEVERITY - alert.severity().length());
    }

    private static boolean isPending(Report.Raised alert) {
        return alert.state().equals(AlertState.PENDING.wire());
    }

    private String when(Report.Raised alert) {
        if (alert.until() == null) {
            return report.from() == null ? "" : "since " + time(alert.since());
        }
        if (isPending(alert)) {
            return alert.until().isAfter(report.to())
                    ? "in " + length(Duration.between(report.to(), alert.until())) + ", if it lasts"
                    : "with its next such reading";
        }
        return time(alert.since()) + ", for " + length(Duration.between(alert.since(), alert.until()));
    }

    private void notices(String prefix, List<Report.Notice> notices) {
        notified = true;
        labelled("would notify", ansi::bold, clean(prefix) + sentence(notices));
        List<String> unreached = notices.stream()
                .flatMap(one -> one.unreached().stream())
                .distinct()
                .toList();
        if (!unreached.isEmpty()) {
            labelled("", ansi::faint, ansi.faint("but not " + clean(String.join(", ", unreached))));
        }
    }

    private String sentence(List<Report.Notice> notices) {
        StringJoiner all = new StringJoiner(", ").setEmptyValue("nobody but the log");
        for (Report.Notice one : notices) {
            Duration after = Text.duration(one.after());
            String when = after.isZero() ? " at once" : " after " + length(after);
            List<String> to =
                    one.to().stream().filter(name -> !name.equals("log")).toList();
            if (one.suppressed() != null) {
                String why = TimeText.in(
                        one.suppressed(), zone, reply.terminal().clock().instant());
                all.add("nobody" + when + " (" + why + ")");
            } else if (!to.isEmpty()) {
                all.add(String.join(" and ", to)
                        + when
                        + (one.every() == null ? "" : " and every " + length(Text.duration(one.every()))));
            }
        }
        return Text.clean(all.toString());
    }

    /** Alerts that are routed alike stand together, and those come first whose routes the draft changes. */
    private void routes() {
        Map<List<Object>, List<Report.Routed>> alike = report.routes().stream()
                .sorted(Comparator.comparing(one -> one.notifies().equals(one.before())))
                .collect(Collectors.groupingBy(
                        one -> Arrays.asList(one.alert().severity(), one.notifies(), one.before()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        for (List<Report.Routed> same : alike.values()) {
            Report.Routed first = same.get(0);
            line("");
            labelled(
                    "for",
                    ansi::bold,
                    severity(first.alert())
                            + clean(some(same.stream()
                                    .map(Report.Routed::alert)
                                    .map(one -> one.alertType() + (one.node() == null ? " alert" : " of " + one.node()))
                                    .toList())));
            notices("", first.notifies());
            if (first.before() != null) {
                labelled(
                        "without it",
                        ansi::bold,
                        first.notifies().equals(first.before())
                                ? ansi.amber("the same, so the draft changes nothing here")
                                : sentence(first.before()));
            }
        }
    }

    private void comparison(Report.Comparison comparison) {
        long changed = comparison.changes().size() + comparison.omitted();
        line("");
        line(ansi.bold(
                        comparison.replaces() == null
                                ? "beside the active rules"
                                : "in place of " + clean(comparison.replaces()))
                + "    "
                + (changed == 0 ? "no alert" : Text.counted(changed, "alert")) + " would change"
                + (comparison.unchanged() == 0 ? "" : ", and " + comparison.unchanged() + " would stay the same"));
        Function<Report.About, String> name =
                naming(comparison.changes().stream().map(Report.Changed::alert).toList());
        comparison.changes().stream()
                .limit(MAX_ROWS)
                .forEach(one -> labelled(
                        String.join(", ", one.how()),
                        ansi::amber,
                        severity(one.alert()) + says(one.alert(), name) + "   " + time(one.firedAt())));
        more(changed);
    }

    /** A table of the fields in which facts differ, above a line with those that they share. */
    private void facts(Report.Rule rule) {
        List<Map<String, String>> rows =
                rule.facts().stream().limit(MAX_ROWS).map(ReportText::cells).toList();
        Map<Boolean, List<String>> varies = rows.stream()
                .flatMap(row -> row.keySet().stream())
                .distinct()
                .collect(Collectors.partitioningBy(field -> field.equals("node")
                        || field.equals("value")
                        || rows.stream().map(row -> row.get(field)).distinct().count() > 1));
        if (!varies.get(true).isEmpty()) {
            Table table = new Table(varies.get(true).toArray(String[]::new));
            rows.forEach(row -> table.row(varies.get(true).stream()
                    .map(field -> row.getOrDefault(field, "-"))
                    .toArray(String[]::new)));
            table.lines(0, ansi, (column, cell) -> cell).forEach(text -> reply.styled("  " + text));
        }
        more(rule.facts().size() + rule.omitted());
        if (!varies.get(false).isEmpty()) {
            line("  "
                    + ansi.faint(varies.get(false).stream()
                            .map(field -> field + "=" + rows.get(0).get(field))
                            .collect(Collectors.joining(", ", rows.size() == 1 ? "with  " : "each with  ", ""))));
        }
    }

    private static Map<String, String> cells(Map<String, Object> fact) {
        Map<String, String> cells = new LinkedHashMap<>();
        fact.forEach((field, value) -> {
            if (value instanceof Map<?, ?> map) {
                map.forEach((key, entry) -> cells.put(clean(field + "[\"" + key + "\"]"), ValueText.text(entry)));
            } else if (value != null
                    && !(field.equals("subject") && fact.containsKey("labels") && !fact.containsKey("alertType"))) {
                cells.put(field, ValueText.text(value));
            }
        });
        return cells;
    }

    private void more(long all) {
        if (all > MAX_ROWS) {
            line("  "
                    + ansi.faint("… and " + PatternLines.number(all - MAX_ROWS) + " more; -o json lists "
                            + (all > Report.MAX_LISTED ? PatternLines.number(Report.MAX_LISTED) : "all")));
        }
    }

    private static String some(List<String> names) {
        return names.size() <= 3
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, 2)) + " and " + (names.size() - 2) + " more";
    }

    private void labelled(String label, UnaryOperator<String> style, String text) {
        line(("  " + style.apply(label) + " ".repeat(Math.max(2, LABEL - label.length())) + text).stripTrailing());
    }

    private void line(String text) {
        LineBreaks.fit(text, width).forEach(reply::styled);
    }

    private static String clean(String text) {
        return Text.clean(Text.cut(text, MAX_TEXT));
    }

    private String time(Instant at) {
        return format(Duration.between(at, report.to()).toHours() < 20 ? "HH:mm" : "d MMM HH:mm", at);
    }

    private String format(String pattern, Instant at) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH)
                .withZone(zone)
                .format(at);
    }

    /** {@code 45 s}, {@code 4 min} or {@code 1 h 30 min}. */
    private static String length(Duration duration) {
        long seconds = Math.round(duration.toMillis() / 1000.0);
        return Text.duration(Duration.ofSeconds(seconds < 120 ? seconds : Math.round(seconds / 60.0) * 60))
                .replaceAll("(\\d)([a-z])", "$1 $2 ")
                .replace("m", "min")
                .strip();
    }
}
