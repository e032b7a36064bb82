package io.tocsin.night;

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
        String groupBy) {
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
        this(labels, severity, hours, receivers, steps, groupWait, continues, 0, "");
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
        return new Row(labels, severity, hours, rename.apply(receivers), others, groupWait, continues, delay, groupBy);
    }

    /** The text of a table. */
    static String table(List<Row> rows) {
        return rows.stream()
                .map(row -> row + "\n")
                .collect(Collectors.joining(
                        "", "labels,severity,hours,receivers,escalate,group_wait,continue,delay,group_by\n", ""));
    }

    @Override
    public String toString() {
        return String.join(
                ",",
                labels.stream().map(Match::toString).collect(Collectors.joining(" ")),
                severity == null ? "" : severity,
                hours == null ? "" : Span.clock(hours.from()) + "-" + Span.clock(hours.until()),
                receivers.isEmpty() ? "nobody" : String.join(" ", receivers),
                escalate(),
                groupWait == DEFAULT_GROUP_WAIT ? "" : groupWait + "s",
                continues ? "yes" : "",
                delay == 0 ? "" : delay + "s",
                groupBy);
    }

    private String escalate() {
        if (steps == null) {
            return "";
        }
        return steps.isEmpty() ? "never" : steps.stream().map(Step::toString).collect(Collectors.joining("; "));
    }
}
