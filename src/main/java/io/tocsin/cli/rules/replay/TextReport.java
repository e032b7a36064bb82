package io.tocsin.cli.rules.replay;

import io.tocsin.cli.output.AnsiStyle;
import io.tocsin.cli.output.Terminal;
import io.tocsin.model.Head;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.replay.ReplayOutcome;
import io.tocsin.replay.ReplayedAlert;
import java.time.Duration;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToLongFunction;

/** The report for a terminal: input, statistics, and the alerts that differ most. */
final class TextReport {
    /** What can keep a notification from people; the words of {@link ReplayStatistics#suppressed}. */
    private static final List<String> MEANS = List.of("consequence", "flapping", "group", "silence", "maintenance");

    private static final int MAX_ALERTS = 30;
    private static final int MAX_TYPE_WIDTH = 28;
    private static final int MAX_SUBJECT_WIDTH = 36;
    private static final int MAX_RECEIVER_WIDTH = 14;
    private static final int HOURS_WITHOUT_DATE = 20;

    private final ReplayResult result;
    private final ReplayDifference difference;
    private final Terminal terminal;
    private final AnsiStyle style;
    private final DateTimeFormatter shortTime;

    TextReport(ReplayResult result, Terminal terminal, boolean colour) {
        this.result = result;
        this.difference = result.difference();
        this.terminal = terminal;
        this.style = new AnsiStyle(colour);
        boolean withDate = Duration.between(result.begin(), result.end()).toHours() >= HOURS_WITHOUT_DATE;
        this.shortTime = result.format(withDate ? "MM-dd HH:mm:ss" : "HH:mm:ss");
    }

    /** The subject of an alert, with its cluster unless that is the default one. */
    static String subject(ReplayDifference.Pair pair) {
        String cluster = pair.key().cluster();
        return Text.clean((cluster.equals(Head.DEFAULT_CLUSTER) ? "" : cluster + ": ")
                + pair.key().subject());
    }

    void print() {
        header();
        line("");
        statistics();
        line("");
        if (result.compares()) {
            differences();
        } else {
            alerts(difference.pairs());
        }
        long readings = result.after().outcome().readings();
        terminal.err()
                .println(String.format(
                        Locale.ROOT,
                        "%,d readings in %.1f s, %,.0f a second%s",
                        readings,
                        result.seconds(),
                        readings / Math.max(1e-3, result.seconds()),
                        result.compares() ? " under both rule sets" : ""));
    }

    private void header() {
        ReplayOutcome outcome = result.after().outcome();
        line(style.bold("period   ") + result.period() + ", "
                + seconds(Duration.between(result.begin(), result.end())) + ", "
                + String.format(Locale.ROOT, "%,d", outcome.readings())
                + (outcome.readings() == 1 ? " reading" : " readings")
                + (outcome.commands() == 0 ? "" : ", " + outcome.commands() + " acknowledgements and resolutions"));
        line(style.bold("rules    ") + side(result.after()));
        if (result.compares()) {
            line(style.bold("against  ") + side(result.before()));
        }
    }

    private static String side(ReplayResult.Side side) {
        return side.name() + "  (" + Text.counted(side.rules().rules().size(), "rule") + ", "
                + side.rules().hash() + ")";
    }

    private void statistics() {
        line(style.faint(
                result.compares()
                        ? String.format("%-16s %10s %10s %10s", "", "against", "rules", "change")
                        : String.format("%-16s %10s", "", "rules")));
        row("alerts", false, ReplayStatistics::alerts);
        for (Severity severity : List.of(Severity.CRITICAL, Severity.WARNING, Severity.INFO)) {
            row("  " + severity.wire(), true, side -> side.of(severity));
        }
        row("escalations", false, ReplayStatistics::escalations);
        row("delivered", false, ReplayStatistics::delivered);
        for (String receiver : result.receivers()) {
            row("  " + Text.cut(Text.clean(receiver), MAX_RECEIVER_WIDTH), true, side -> side.to(receiver));
        }
        row("suppressed", true, ReplayStatistics::suppressedInAll);
        for (String means : MEANS) {
            row("  by " + means, true, side -> side.suppressedBy(means));
        }
        row("alert-minutes", false, ReplayStatistics::alertMinutes);
    }

    private void row(String name, boolean omitZero, ToLongFunction<ReplayStatistics> number) {
        long after = number.applyAsLong(result.after().statistics());
        long before = result.compares() ? number.applyAsLong(result.before().statistics()) : 0;
        if (omitZero && after == 0 && before == 0) {
            return;
        }
        if (!result.compares()) {
            line(String.format(Locale.ROOT, "%-16s %,10d", name, after));
            return;
        }
        String change =
                String.format("%10s", after == before ? "" : String.format(Locale.ROOT, "%+,d", after - before));
        line(String.format(Locale.ROOT, "%-16s %,10d %,10d ", name, before, after)
                + (after > before ? style.amber(change) : after < before ? style.green(change) : ""));
    }

    private void differences() {
        Map<ReplayDifference.Change, Long> counts = difference.counts();
        if (counts.isEmpty()) {
            line(
                    difference.pairs().isEmpty()
                            ? "no alerts under either rule set"
                            : "no difference in "
                                    + alertCount(difference.pairs().size()));
            return;
        }
        List<String> parts = new ArrayList<>();
        counts.forEach((change, count) -> parts.add(count + " " + change.text()));
        line(style.bold(String.join(" · ", parts)) + style.faint(" · " + difference.same() + " unchanged"));
        line("");
        alerts(difference.pairs().stream()
                .filter(pair -> !pair.same())
                .sorted(Comparator.comparing((ReplayDifference.Pair pair) -> !underOneSetOnly(pair)))
                .toList());
    }

    /** {@code 1 alert}, {@code 2 alerts}. */
    static String alertCount(long count) {
        return Text.counted(count, "alert");
    }

    private static boolean underOneSetOnly(ReplayDifference.Pair pair) {
        return pair.before() == null || pair.after() == null;
    }

    private void alerts(List<ReplayDifference.Pair> pairs) {
        List<ReplayDifference.Pair> shown = pairs.subList(0, Math.min(MAX_ALERTS, pairs.size()));
        int typeWidth = 10;
        int subjectWidth = 7;
        for (ReplayDifference.Pair pair : shown) {
            typeWidth = Math.max(
                    typeWidth, Math.min(MAX_TYPE_WIDTH, pair.key().alertType().length()));
            subjectWidth = Math.max(
                    subjectWidth, Math.min(MAX_SUBJECT_WIDTH, subject(pair).length()));
        }
        for (ReplayDifference.Pair pair : shown) {
            String severity = pair.newest().worst().wire();
            String type = Text.cut(Text.clean(pair.key().alertType()), typeWidth);
            line((result.compares() ? mark(pair) + " " : "")
                    + style.by(severity, String.format("%-8s", severity)) + " "
                    + String.format("%-" + typeWidth + "s", type) + "  "
                    + String.format("%-" + subjectWidth + "s", Text.cut(subject(pair), subjectWidth)) + "  "
                    + times(pair));
        }
        if (pairs.size() > MAX_ALERTS) {
            line(style.faint("and " + (pairs.size() - MAX_ALERTS) + " more; -o json or --html FILE has all"));
        }
    }

    private String mark(ReplayDifference.Pair pair) {
        if (pair.before() == null) {
            return style.amber("+ new ");
        }
        return pair.after() == null ? style.green("- gone") : "~     ";
    }

    private String times(ReplayDifference.Pair pair) {
        if (underOneSetOnly(pair)) {
            ReplayedAlert alert = pair.newest();
            return times(alert)
                    + (alert.escalations() == 0 ? "" : ", level " + alert.last().level());
        }
        List<String> changes = new ArrayList<>();
        pair.changes().forEach(change -> changes.add(change(change, pair.before(), pair.after())));
        return times(pair.after()) + "  " + String.join(", ", changes);
    }

    private String change(ReplayDifference.Change change, ReplayedAlert before, ReplayedAlert after) {
        return switch (change) {
            case EARLIER, LATER -> seconds(Duration.between(before.firedAt(), after.firedAt())) + " " + change.text();
            case LONGER, SHORTER -> seconds(firing(after).minus(firing(before))) + " " + change.text();
            case WORSE, MILDER ->
                after.worst().wire() + ", was " + before.worst().wire();
            case ESCALATES_MORE, ESCALATES_LESS ->
                Text.counted(after.escalations(), "escalation") + ", was " + before.escalations();
            default ->
                after.delivered().size() == before.delivered().size()
                        ? change.text()
                        : Text.counted(after.delivered().size(), "notification") + ", was "
                                + before.delivered().size();
        };
    }

    private String times(ReplayedAlert alert) {
        return shortTime.format(alert.firedAt()) + " – "
                + (alert.resolved() ? shortTime.format(alert.end(null)) : "open") + ", " + seconds(firing(alert));
    }

    private Duration firing(ReplayedAlert alert) {
        return alert.firing(result.begin(), result.end());
    }

    /** The absolute duration in whole seconds. */
    private static String seconds(Duration duration) {
        return Text.duration(Duration.ofSeconds(Math.round(duration.abs().toMillis() / 1000.0)));
    }

    private void line(String text) {
        terminal.out().println(text.stripTrailing());
    }
}
