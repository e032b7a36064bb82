package io.tocsin.night;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A row of the table of routes.
 *
 * @param severity null for any
 * @param hours null for all
 * @param receivers empty for {@code nobody}
 * @param steps empty for {@code never}, null for the shipped escalation
 * @param groupWait in seconds
 * @param delay in seconds
 * @param groupBy the text of its cell
 * @param unless its exceptions
 * @param zone in which its hours are written; null for that of the installation
 */
record Row(
        List<Match> labels,
        String severity,
        Span hours,
        List<String> receivers,
        List<Step> steps,
        int groupWait,
        boolean continues,
        int delay,
        String groupBy,
        List<List<Match>> unless,
        ZoneId zone) {
    static final int DEFAULT_GROUP_WAIT = 30;

    /** Without a delay, and with the default groups. */
    Row(
            List<Match> labels,
            String severity,
            Span hours,
            List<String> receivers,
            List<Step> steps,
            int groupWait,
            boolean continues) {
        this(labels, severity, hours, receivers, steps, groupWait, continues, 0, "", List.of(), null);
    }

    /**
     * A step of an escalation, with its times in seconds.
     *
     * @param every 0 if it is not repeated
     */
    record Step(List<String> to, int after, int every) {
        @Override
        public String toString() {
            return String.join(" ", to) + " after " + after / Span.MINUTE + "m"
                    + (every == 0 ? "" : " every " + every / Span.MINUTE + "m");
        }
    }

    /** The same row with another name for a receiver. */
    Row renamed(String from, String to) {
        UnaryOperator<List<String>> rename = names ->
                names.stream().map(name -> name.equals(from) ? to : name).toList();
        List<Step> others = steps == null
                ? null
                : steps.stream()
                        .map(step -> new Step(rename.apply(step.to), step.after, step.every))
                        .toList();
        return new Row(
                labels,
                severity,
                hours,
                rename.apply(receivers),
                others,
                groupWait,
                continues,
                delay,
                groupBy,
                unless,
                zone);
    }

    /** The same row with exceptions, and with the same hours on the clock of a zone. */
    Row with(List<List<Match>> exceptions, ZoneId other) {
        return new Row(
                labels, severity, hours, receivers, steps, groupWait, continues, delay, groupBy, exceptions, other);
    }

    Row during(Span other) {
        return new Row(labels, severity, other, receivers, steps, groupWait, continues, delay, groupBy, unless, zone);
    }

    /** The text of a table. */
    static String table(List<Row> rows) {
        return rows.stream()
                .map(row -> row + "\n")
                .collect(Collectors.joining(
                        "",
                        "labels,severity,hours,receivers,escalate,group_wait,continue,delay,group_by,unless,zone\n",
                        ""));
    }

    @Override
    public String toString() {
        return String.join(
                ",",
                text(labels),
                severity == null ? "" : severity,
                hours == null ? "" : hours.text(zone == null ? ZoneOffset.UTC : zone),
                receivers.isEmpty() ? "nobody" : String.join(" ", receivers),
                escalate(),
                groupWait == DEFAULT_GROUP_WAIT ? "" : groupWait + "s",
                continues ? "yes" : "",
                delay == 0 ? "" : delay + "s",
                groupBy,
                unless.stream().map(Row::text).collect(Collectors.joining("; ")),
                zone == null ? "" : zone.getId());
    }

    private static String text(List<Match> matchers) {
        return matchers.stream().map(Match::toString).collect(Collectors.joining(" "));
    }

    private String escalate() {
        if (steps == null) {
            return "";
        }
        return steps.isEmpty() ? "never" : steps.stream().map(Step::toString).collect(Collectors.joining("; "));
    }
}
