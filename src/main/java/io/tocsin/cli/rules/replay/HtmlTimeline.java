package io.tocsin.cli.rules.replay;

import io.tocsin.model.AlertKey;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.platform.time.TimeText;
import io.tocsin.replay.ReplayedAlert;
import io.tocsin.tracking.ChangeKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The timeline of the page: a row for each alert key, with the alerts of the new rules above those of the old ones. */
final class HtmlTimeline {
    private static final int MAX_ROWS = 400;
    private static final int MAX_PAIRS_PER_ROW = 200;
    private static final int MAX_MESSAGE_LENGTH = 160;
    private static final Set<String> BADGES = Set.of("earlier", "later", "longer", "shorter", "worse", "milder");

    private final ReplayResult result;
    private final Map<AlertKey, List<ReplayDifference.Pair>> rows = new LinkedHashMap<>();
    private final StringBuilder html = new StringBuilder();

    HtmlTimeline(ReplayResult result) {
        this.result = result;
        Map<AlertKey, List<ReplayDifference.Pair>> byKey = new LinkedHashMap<>();
        for (ReplayDifference.Pair pair : result.difference().pairs()) {
            byKey.computeIfAbsent(pair.key(), key -> new ArrayList<>()).add(pair);
        }
        // rows with differences come first
        byKey.forEach((key, pairs) -> {
            if (pairs.stream().anyMatch(pair -> !pair.same())) {
                rows.put(key, pairs);
            }
        });
        byKey.forEach(rows::putIfAbsent);
    }

    /** How many rows are beyond the limit of the page. */
    int omittedRows() {
        return Math.max(0, rows.size() - MAX_ROWS);
    }

    String rows() {
        rows.entrySet().stream().limit(MAX_ROWS).forEach(row -> row(row.getKey(), row.getValue()));
        return html.toString();
    }

    private void row(AlertKey key, List<ReplayDifference.Pair> pairs) {
        Severity worst = Severity.INFO;
        Set<String> kinds = new LinkedHashSet<>();
        for (ReplayDifference.Pair pair : pairs) {
            Severity severity = pair.newest().worst();
            worst = severity.compareTo(worst) > 0 ? severity : worst;
            pair.changes().forEach(change -> kinds.add(change.wire()));
            kinds.add(!result.compares() ? severity.wire() : pair.same() ? "same" : "differs");
        }
        String type = Text.clean(key.alertType());
        String subject = TextReport.subject(pairs.get(0));
        html.append("<div class=\"row ")
                .append(worst.wire())
                .append("\" data-kinds=\"")
                .append(String.join(" ", kinds))
                .append("\" data-name=\"")
                .append(Text.html((type + " " + subject).toLowerCase(Locale.ROOT)))
                .append("\"><div class=\"label\"><b>")
                .append(Text.html(type))
                .append("</b><div>")
                .append(Text.html(subject))
                .append("</div></div><div class=\"track\">");
        for (ReplayDifference.Pair pair : pairs.subList(0, Math.min(MAX_PAIRS_PER_ROW, pairs.size()))) {
            bar(pair.before(), "old", pair);
            bar(pair.after(), "new", pair);
        }
        html.append("</div><div class=\"badges\">").append(badges(pairs, kinds)).append("</div></div>\n");
    }

    private String badges(List<ReplayDifference.Pair> pairs, Set<String> kinds) {
        if (!result.compares()) {
            return pairs.size() == 1 ? "" : pairs.size() + " times";
        }
        long before = pairs.stream().filter(pair -> pair.before() != null).count();
        long after = pairs.stream().filter(pair -> pair.after() != null).count();
        if (before != after) {
            String word = before == 0 ? "new" : after == 0 ? "gone" : before + " → " + after;
            return "<span class=\"" + (after > before ? "new" : "gone") + "\">" + word + "</span>";
        }
        return kinds.stream().filter(BADGES::contains).collect(Collectors.joining(", "));
    }

    private void bar(ReplayedAlert alert, String side, ReplayDifference.Pair pair) {
        if (alert == null) {
            return;
        }
        long fired = offset(alert.firedAt());
        long since = offset(alert.since());
        String severity = alert.worst().wire();
        if (since < fired) {
            html.append("<i class=\"bar held ")
                    .append(side)
                    .append(' ')
                    .append(severity)
                    .append("\" data-at=\"")
                    .append(since)
                    .append("\" data-until=\"")
                    .append(fired)
                    .append("\"></i>");
        }
        html.append("<i tabindex=\"0\" class=\"bar ")
                .append(side)
                .append(' ')
                .append(severity)
                .append(alert.resolved() ? "" : " open")
                .append("\" data-at=\"")
                .append(fired)
                .append("\" data-until=\"")
                .append(offset(alert.end(result.end())))
                .append("\" data-tip=\"")
                .append(tooltip(alert, side, pair))
                .append("\"></i>");
        for (ReplayedAlert.Change change : alert.changes()) {
            ChangeKind kind = change.transition().kind();
            if (kind == ChangeKind.ESCALATED || kind == ChangeKind.ACKNOWLEDGED) {
                html.append("<i class=\"mark ")
                        .append(side)
                        .append(kind == ChangeKind.ACKNOWLEDGED ? " ack" : "")
                        .append("\" data-at=\"")
                        .append(offset(change.transition().at()))
                        .append("\"></i>");
            }
        }
    }

    /** Milliseconds since the beginning of the replayed period. */
    private long offset(Instant at) {
        return Math.max(0, Duration.between(result.begin(), at).toMillis());
    }

    /** The value of an attribute. */
    private String tooltip(ReplayedAlert alert, String side, ReplayDifference.Pair pair) {
        List<String> lines = new ArrayList<>();
        lines.add(alert.worst().wire() + " · " + alert.key().alertType() + " "
                + alert.key().subject());
        lines.add(Text.cut(TimeText.in(alert.last().message(), result.zone(), alert.firedAt()), MAX_MESSAGE_LENGTH));
        String fired = "fired " + result.dateTime(alert.firedAt());
        if (alert.resolved()) {
            Duration firing = alert.firing(result.begin(), result.end());
            lines.add(fired + ", resolved " + time(alert.end(null)) + ", "
                    + Text.duration(Duration.ofSeconds(firing.toSeconds())));
            lines.add(Text.cut(alert.last().resolution().because(), MAX_MESSAGE_LENGTH));
        } else {
            lines.add(fired + ", still open");
        }
        alert.changes().stream()
                .filter(change -> change.transition().kind() == ChangeKind.ESCALATED)
                .forEach(change -> lines.add("▲ level " + change.level() + " to "
                        + String.join(", ", change.transition().to()) + " at "
                        + time(change.transition().at())));
        int notifications = alert.delivered().size();
        lines.add(Text.counted(notifications, "notification"));
        if (result.compares()) {
            String changes = pair.same()
                    ? "unchanged"
                    : pair.changes().stream().map(ReplayDifference.Change::text).collect(Collectors.joining(", "));
            String after = "under " + result.after().name() + ": " + changes;
            lines.add(side.equals("new") ? after : "under " + result.before().name() + "; " + after);
        }
        return lines.stream().map(Text::html).collect(Collectors.joining("\n"));
    }

    private String time(Instant at) {
        return result.format("HH:mm:ss").format(at);
    }
}
