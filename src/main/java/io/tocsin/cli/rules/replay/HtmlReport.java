package io.tocsin.cli.rules.replay;

import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.replay.ReplayedAlert;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The report as a self-contained HTML page: statistics, and a timeline with a row for each alert key. */
final class HtmlReport {
    private static final String TEMPLATE = "report.html";
    private static final Pattern PLACEHOLDER = Pattern.compile("@([A-Z_]+)@");
    private static final List<Severity> SEVERITIES = List.of(Severity.CRITICAL, Severity.WARNING, Severity.INFO);

    /** Points of the overview's curve. */
    private static final int BUCKETS = 250;

    private final ReplayResult result;
    private final ReplayStatistics after;
    private final ReplayStatistics before;
    private final ReplayDifference difference;

    private HtmlReport(ReplayResult result) {
        this.result = result;
        this.after = result.after().statistics();
        this.before = result.compares() ? result.before().statistics() : null;
        this.difference = result.difference();
    }

    static String of(ReplayResult result) throws IOException {
        Map<String, String> parts = new HtmlReport(result).parts();
        String template;
        try (InputStream in = HtmlReport.class.getResourceAsStream(TEMPLATE)) {
            template = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        return PLACEHOLDER
                .matcher(template)
                .replaceAll(found -> Matcher.quoteReplacement(parts.getOrDefault(found.group(1), found.group())));
    }

    private Map<String, String> parts() {
        HtmlTimeline timeline = new HtmlTimeline(result);
        Map<String, String> parts = new HashMap<>();
        parts.put("TITLE", Text.html("Replay of " + result.dateTime(result.begin())));
        parts.put("HEADLINE", Text.html(headline()));
        parts.put("LEAD", lead());
        parts.put("CARDS", cards());
        parts.put("COUNTS", firingAlerts(result.after()));
        parts.put("COUNTS_BEFORE", before == null ? "" : firingAlerts(result.before()));
        parts.put("CHIPS", chips());
        parts.put("LEGEND", legend());
        parts.put("MODE", before == null ? "single" : "double");
        parts.put("BEGIN", Long.toString(result.begin().toEpochMilli()));
        parts.put("END", Long.toString(result.end().toEpochMilli()));
        parts.put("OFFSETS", offsets());
        parts.put("ROWS", timeline.rows());
        parts.put("NOTES", notes(timeline.omittedRows()));
        parts.put(
                "FOOTER",
                String.format(
                        Locale.ROOT,
                        "Tocsin replayed %,d readings in %.1f s. Times are in %s.",
                        result.after().outcome().readings(),
                        result.seconds(),
                        Text.html(result.zone().getId())));
        return parts;
    }

    /** The offsets from UTC during the period, the latest first, each as {@code from:offset} in milliseconds. */
    private String offsets() {
        ZoneRules rules = result.zone().getRules();
        List<String> offsets = new ArrayList<>();
        Instant from = result.begin();
        while (!from.isAfter(result.end())) {
            offsets.add(0, from.toEpochMilli() + ":" + rules.getOffset(from).getTotalSeconds() * 1000);
            ZoneOffsetTransition next = rules.nextTransition(from);
            from = next == null ? Instant.MAX : next.getInstant();
        }
        return String.join(" ", offsets);
    }

    private String headline() {
        if (before == null) {
            return TextReport.alertCount(after.alerts()) + " under "
                    + result.after().name();
        }
        long differing = differing();
        return differing == 0
                ? "No difference between the rule sets"
                : differing + " of " + TextReport.alertCount(difference.pairs().size()) + " would differ";
    }

    private long differing() {
        return difference.pairs().size() - difference.same();
    }

    private String lead() {
        Duration length = Duration.between(result.begin(), result.end());
        long commands = result.after().outcome().commands();
        return "<p class=\"lead\"><b>" + Text.html(Text.duration(Duration.ofSeconds(length.toSeconds()))) + "</b> from "
                + Text.html(result.period()) + ", <b>"
                + count(result.after().outcome().readings()) + "</b> readings"
                + (commands == 0 ? "" : ", <b>" + commands + "</b> acknowledgements and resolutions")
                + "</p><p class=\"lead\">rules " + side(result.after())
                + (before == null ? "" : " against " + side(result.before())) + "</p>";
    }

    private static String side(ReplayResult.Side side) {
        return "<b><code>" + Text.html(side.name()) + "</code></b> ("
                + Text.counted(side.rules().rules().size(), "rule") + ", <code>"
                + Text.html(side.rules().hash()) + "</code>)";
    }

    private String cards() {
        StringBuilder cards = new StringBuilder();
        card(cards, "alerts", ReplayStatistics::alerts);
        card(cards, "escalations", ReplayStatistics::escalations);
        card(cards, "delivered notifications", ReplayStatistics::delivered);
        if (after.suppressedInAll() + (before == null ? 0 : before.suppressedInAll()) > 0) {
            card(cards, "suppressed notifications", ReplayStatistics::suppressedInAll);
        }
        card(cards, "alert-minutes", ReplayStatistics::alertMinutes);
        cards.append("<div class=\"sheet card wide\"><div class=\"split\">");
        long mostAlerts = Math.max(after.alerts(), before == null ? 0 : before.alerts());
        for (Severity severity : SEVERITIES) {
            bars(cards, severity.wire(), severity.wire(), mostAlerts, side -> side.of(severity));
        }
        long mostNotifications = Math.max(mostToOne(after), before == null ? 0 : mostToOne(before));
        for (String receiver : result.receivers()) {
            bars(cards, "to " + receiver, "plain", mostNotifications, side -> side.to(receiver));
        }
        return cards.append("</div></div>").toString();
    }

    private static long mostToOne(ReplayStatistics statistics) {
        return statistics.deliveredTo().values().stream()
                .mapToLong(Long::longValue)
                .max()
                .orElse(0);
    }

    private void card(StringBuilder cards, String name, ToLongFunction<ReplayStatistics> number) {
        long now = number.applyAsLong(after);
        cards.append("<div class=\"sheet card\"><h2>")
                .append(name)
                .append("</h2><div class=\"big\">")
                .append(count(now))
                .append("</div>");
        if (before != null) {
            long old = number.applyAsLong(before);
            cards.append("<div class=\"was\">was ")
                    .append(count(old))
                    .append("<span class=\"delta ")
                    .append(now > old ? "more" : "less")
                    .append("\">")
                    .append(old == now ? "" : String.format(Locale.ROOT, "%+,d", now - old))
                    .append("</span></div>");
        }
        cards.append("</div>");
    }

    /** A bar for each rule set, relative to the largest number; nothing if both are 0. */
    private void bars(
            StringBuilder cards, String name, String style, long largest, ToLongFunction<ReplayStatistics> number) {
        long now = number.applyAsLong(after);
        long old = before == null ? 0 : number.applyAsLong(before);
        if (now == 0 && old == 0) {
            return;
        }
        cards.append("<span class=\"name\">")
                .append(Text.html(name))
                .append("</span><span class=\"twin ")
                .append(style)
                .append("\"><i class=\"new\" style=\"width:")
                .append(100 * now / largest)
                .append("%\"></i>");
        if (before != null) {
            cards.append("<i class=\"old\" style=\"width:")
                    .append(100 * old / largest)
                    .append("%\"></i>");
        }
        cards.append("</span><span class=\"num\">").append(count(now));
        if (before != null) {
            cards.append(" <span class=\"name\">was ").append(count(old)).append("</span>");
        }
        cards.append("</span>");
    }

    private static String count(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    /** How many alerts fired in each part of the period. */
    private String firingAlerts(ReplayResult.Side side) {
        long begin = result.begin().toEpochMilli();
        double width = Math.max(1, result.end().toEpochMilli() - begin) / (double) BUCKETS;
        int[] counts = new int[BUCKETS];
        for (ReplayedAlert alert : side.outcome().alerts()) {
            int last = bucket(alert.end(result.end()), begin, width);
            for (int i = bucket(alert.firedAt(), begin, width); i <= last; i++) {
                counts[i]++;
            }
        }
        StringBuilder text = new StringBuilder();
        for (int count : counts) {
            text.append(text.isEmpty() ? "" : " ").append(count);
        }
        return text.toString();
    }

    private static int bucket(Instant at, long begin, double width) {
        return Math.max(0, Math.min(BUCKETS - 1, (int) ((at.toEpochMilli() - begin) / width)));
    }

    /** The filters above the timeline; the first one is active. */
    private String chips() {
        StringBuilder chips = new StringBuilder();
        chips.append(chip("all", "all", difference.pairs().size(), true));
        if (before == null) {
            for (Severity severity : SEVERITIES) {
                if (after.of(severity) > 0) {
                    chips.append(chip(severity.wire(), severity.wire(), after.of(severity), false));
                }
            }
        } else {
            chips.append(chip("differs", "changed", differing(), false));
            difference
                    .counts()
                    .forEach((change, count) -> chips.append(chip(change.wire(), change.text(), count, false)));
            chips.append(chip("same", "unchanged", difference.same(), false));
        }
        return chips.toString();
    }

    private static String chip(String kind, String name, long count, boolean active) {
        return "<button type=\"button\" data-kind=\"" + kind + "\" aria-pressed=\"" + active + "\">" + name + " <b>"
                + count(count) + "</b></button>";
    }

    private String legend() {
        String marks = "<span><i class=\"held\"></i>pending</span><span>▲ escalated</span><span>○ acknowledged</span>";
        return before == null
                ? marks
                : "<span><i></i>" + Text.html(result.after().name()) + "</span><span><i class=\"old\"></i>"
                        + Text.html(result.before().name()) + "</span>" + marks;
    }

    private String notes(int omittedRows) {
        StringBuilder notes = new StringBuilder();
        if (omittedRows > 0) {
            notes.append("<li>").append(omittedRows).append(" more rows are not shown; -o json has them all</li>");
        }
        result.notes()
                .forEach(note -> notes.append("<li>").append(Text.html(note)).append("</li>"));
        return notes.isEmpty() ? "" : "<ul class=\"notes\">" + notes + "</ul>";
    }
}
