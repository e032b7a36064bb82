package io.tocsin.api.answer;

import io.tocsin.display.AlertLinks;
import io.tocsin.display.ChangesBefore;
import io.tocsin.display.EffectsText;
import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertNames;
import io.tocsin.model.GroupLink;
import io.tocsin.model.Headline;
import io.tocsin.model.JobOutput;
import io.tocsin.model.Outage;
import io.tocsin.model.Rules;
import io.tocsin.model.Severity;
import io.tocsin.model.Sha256;
import io.tocsin.model.Suppression;
import io.tocsin.model.TeamAcks;
import io.tocsin.model.Text;
import io.tocsin.monitor.port.NotifiedAlert;
import io.tocsin.notify.Answer;
import io.tocsin.notify.Digest;
import io.tocsin.notify.NotificationText;
import io.tocsin.notify.TestPage;
import io.tocsin.platform.time.TimeText;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The small page on which a person answers a notification: the alert, the output of a failed job, buttons, and the runbook. It
 * loads nothing, and works without its script, which converts times to the browser's zone and guards against a second tap.
 * Texts of alerts stay text.
 */
public final class AnswerPage {
    private static final String STYLE = resource("answer.css");
    private static final String SCRIPT = resource("answer.js") + resource("/io/tocsin/page/tap-guard.js");

    /** Allows the page its own style, script and form, nothing else. */
    public static final String POLICY = "default-src 'none'; style-src " + hash(STYLE) + "; script-src " + hash(SCRIPT)
            + "; form-action 'self'; frame-ancestors 'none'; base-uri 'none'";

    /** So much stands above the buttons, so that they are on the first screen of a phone; the rest follows below them. */
    private static final int FIRST_CHARACTERS = 300;

    private static final int FIRST_LINES = 6;

    /** The most alerts in a list; further ones are counted. */
    private static final int LISTED = 100;

    private static final Pattern NUMBER = Pattern.compile("\\d+");

    private static final String DURATION_FORM = """
            <form class="duration" method="post" action="?"><input type="hidden" name="answer" value="ack">
            <label for="for">Keep it acknowledged</label>
            <select id="for" name="for"><option value="30m">for 30 min</option><option value="1h">for 1 h</option>
            <option value="2h">for 2 h</option><option value="8h">for 8 h</option>
            <option value="forever">until resolved</option></select>
            <button>Change</button></form>
            """;

    private final StringBuilder html = new StringBuilder();
    private final Instant now;

    /** How good a message is for its reader. */
    public enum Tone {
        /** It worked. */
        GOOD,
        /** Nothing to do. */
        PLAIN,
        /** It did not work. */
        BAD
    }

    private AnswerPage(Instant now) {
        this.now = now;
    }

    /**
     * The page.
     *
     * @param notice what happened, in a sentence or two; null for nothing
     * @param alert null if it is not shown
     * @param group what its acknowledgement would cover; null if that is unknown
     * @param choices the buttons
     * @param runbook the alert's runbook as safe HTML; null for none
     */
    public static Buffer of(
            Tone tone,
            String notice,
            Alert alert,
            AlertGroup group,
            List<Answer> choices,
            String runbook,
            Instant now) {
        AnswerPage page = new AnswerPage(now);
        page.head(
                alert == null ? "Tocsin" : Headline.of(alert),
                alert == null || !alert.open() ? null : alert.severity());
        page.notice(tone, notice);
        if (alert != null) {
            page.alert(alert);
        }
        if (group != null && choices.contains(Answer.ACK)) {
            page.coverage(group);
        }
        page.form(choices, alert);
        if (alert != null) {
            page.links(alert, runbook != null);
            page.rest(alert);
        }
        if (runbook != null) {
            page.html.append("<section id=\"runbook\"><h2>Runbook</h2>\n" + runbook + "</section>\n");
        }
        return page.end();
    }

    /**
     * The page of a message about several alerts: the button, then what a press leaves, and then what it acknowledges.
     *
     * @param notice as for one alert
     * @param button whether the link can acknowledge
     */
    public static Buffer of(Tone tone, String notice, DigestScope scope, boolean button, Instant now) {
        AnswerPage page = new AnswerPage(now);
        List<NotifiedAlert> waiting = scope.waiting();
        String title = !waiting.isEmpty()
                ? DigestAnswers.alerts(waiting.size()) + " to acknowledge"
                : scope.acknowledged() > 0
                        ? DigestAnswers.alerts(scope.acknowledged()) + " acknowledged"
                        : "The alerts of this message";
        Severity highest = waiting.isEmpty() ? null : waiting.get(0).severity();
        page.head(title, highest);
        page.notice(tone, notice);
        if (highest != null) {
            page.html.append("<p class=\"severity\">" + highest.wire() + "</p>\n");
        }
        page.html.append("<h1>" + title + "</h1>\n");
        if (!waiting.isEmpty()) {
            String more = waiting.size() == 1 ? "" : ", and " + Digest.number(waiting.size() - 1) + " more";
            page.html.append("<p class=\"message\">" + page.timed(waiting.get(0).title()) + more + "</p>\n");
        }
        if (button) {
            page.html.append("<form method=\"post\" action=\"?\"><button class=\"ack\" name=\"answer\" value=\"ack\">"
                    + acknowledgeText(waiting)
                    + "</button></form>\n<p class=\"covers\">It covers only the alerts of this"
                    + " message and its alert groups. Others of the same problem, such as warnings that were not sent to"
                    + " you, stay unacknowledged.</p>\n");
        }
        List<DigestScope.Left> left = scope.left();
        page.list(
                (button ? "Not included: " : "Not acknowledged: ") + DigestAnswers.alerts(left.size()),
                left,
                one -> page.item(one.alert(), ", " + one.why()));
        page.list("In this message and its alert groups", waiting, one -> page.item(one, ""));
        page.html.append("<p class=\"more\">");
        page.link("Open in Tocsin", "../#/now");
        page.html.append("</p>\n");
        return page.end();
    }

    /** Such as {@code Acknowledge 2 critical alerts and 1 warning}. */
    private static String acknowledgeText(List<NotifiedAlert> waiting) {
        Map<Severity, Integer> counts = new TreeMap<>(Comparator.reverseOrder());
        waiting.forEach(alert -> counts.merge(alert.severity(), 1, Integer::sum));
        return counts.isEmpty()
                ? Digest.ACKNOWLEDGE
                : counts.entrySet().stream()
                        .map(count -> Digest.counted(count.getValue(), count.getKey()))
                        .collect(Collectors.joining(" and ", "Acknowledge ", ""));
    }

    /**
     * The page on which a test page is confirmed.
     *
     * @param notice as for an alert
     * @param button whether it can be confirmed
     */
    public static Buffer ofTestPage(Tone tone, String notice, boolean button, Instant now) {
        AnswerPage page = new AnswerPage(now);
        page.head(TestPage.TITLE, null);
        page.notice(tone, notice);
        page.html.append("<h1>" + TestPage.TITLE + "</h1>\n");
        if (button) {
            page.html.append(
                    "<p class=\"message\">Nothing is wrong. Confirm the test if its message would wake you at night.</p>\n"
                            + "<form method=\"post\" action=\"?\"><button class=\"ack\" name=\"answer\" value=\"ack\">"
                            + TestPage.BUTTON + "</button></form>\n");
        }
        return page.end();
    }

    private <T> void list(String heading, List<T> all, Function<T, String> item) {
        if (all.isEmpty()) {
            return;
        }
        html.append("<h2>" + heading + "</h2>\n<ul class=\"alerts\">\n");
        all.stream().limit(LISTED).map(item).forEach(html::append);
        if (all.size() > LISTED) {
            html.append("<li>and " + Digest.number(all.size() - LISTED) + " more</li>\n");
        }
        html.append("</ul>\n");
    }

    private String item(NotifiedAlert alert, String remark) {
        String severity = alert.severity().wire();
        return "<li class=\"" + severity + "\"><a href=\"../#/alerts/" + Text.html(alert.id()) + "\">"
                + timed(alert.title()) + "</a><small><b>" + severity + "</b>" + remark + "</small></li>\n";
    }

    private void notice(Tone tone, String notice) {
        if (notice != null) {
            html.append("<p role=\"status\" class=\"notice ")
                    .append(tone.name().toLowerCase(Locale.ROOT))
                    .append("\">")
                    .append(timed(notice))
                    .append("</p>\n");
        }
    }

    private Buffer end() {
        return Buffer.buffer(html + "</main><script>" + SCRIPT + "</script></body></html>\n");
    }

    /** @param severity gives the page its colour; null if nothing needs a response */
    private void head(String title, Severity severity) {
        html.append("<!doctype html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">\n")
                .append("<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n")
                .append("<meta name=\"robots\" content=\"noindex\">\n<title>")
                .append(Text.html(title))
                .append("</title>\n<style>")
                .append(STYLE)
                .append("</style></head>\n<body><main class=\"")
                .append(severity == null ? "over" : severity.wire())
                .append("\">\n");
    }

    private void alert(Alert alert) {
        Headline.Parts says = alert.open() ? Headline.parts(alert) : Headline.pastParts(alert);
        html.append("<p class=\"severity\">")
                .append(Text.html(
                        alert.open() ? alert.severity().wire() : alert.state().wire()))
                .append("</p>\n<h1>")
                .append(timed(says.title()))
                .append("</h1>\n");
        if (!says.rest().isEmpty()) {
            html.append("<p class=\"message\">")
                    .append(timed(Text.cut(NotificationText.rest(says, alert), FIRST_CHARACTERS)))
                    .append("</p>\n");
        }
        html.append("<dl>\n");
        fact("Value", alert.open() ? NotificationText.valueBesideMessage(alert) : "");
        fact("Since", time(alert.since()));
        fact("Before this", ChangesBefore.text(alert));
        fact("Cluster", alert.cluster().equals("default") ? "" : alert.cluster());
        acknowledgements(alert);
        suppression(alert.suppression());
        if (alert.open()) {
            EffectsText.relations(alert).forEach(one -> fact(one.label(), one.said()));
        }
        if (!AlertNames.consequences(alert).isEmpty()) {
            fact("Also affected", Text.cut(AlertNames.consequences(alert), FIRST_CHARACTERS));
        }
        if (alert.resolution() != null) {
            fact(
                    "Ended",
                    time(alert.resolution().at()) + ": " + alert.resolution().because());
            Optional.ofNullable(GroupLink.of(alert).afterword()).ifPresent(text -> fact("Note", text));
        }
        html.append("</dl>\n");
        JobOutput.of(alert).ifPresent(output -> {
            html.append("<h2>End of the output</h2>\n");
            preformatted(output.end(FIRST_LINES, FIRST_CHARACTERS));
        });
    }

    /** The facts above are those of the present, whereas a press covers only what the messages to its receiver have named. */
    private void coverage(AlertGroup group) {
        if (!group.covered().isEmpty()) {
            html.append("<p class=\"covers\"><b>Acknowledge also covers:</b> " + timed(EffectsText.few(group.covered()))
                    + ".</p>\n");
        }
        if (!group.leftOut().isEmpty()) {
            html.append("<p class=\"covers\"><b>Not included:</b> " + timed(EffectsText.few(group.leftOut()))
                    + ". That is notified by itself once you acknowledge.</p>\n");
        }
    }

    private void acknowledgements(Alert alert) {
        List<TeamAcks.Given> ofTeams = alert.teamAcks().given();
        if (alert.ack() == null && ofTeams.isEmpty() && alert.open()) {
            fact("Acknowledged", "not yet");
        }
        // the reply to a team's acknowledgement has it in both places
        if (alert.ack() != null && ofTeams.stream().noneMatch(one -> one.ack().equals(alert.ack()))) {
            acknowledgement(alert.ack(), "");
        }
        ofTeams.forEach(one -> acknowledgement(one.ack(), " for " + String.join(" and ", one.names())));
    }

    private void acknowledgement(Ack ack, String team) {
        fact(
                "Acknowledged",
                "by " + ack.by() + team + ", " + time(ack.at())
                        + (ack.expiresAt() == null ? "" : ", until " + Rules.time(ack.expiresAt()))
                        + (ack.message() == null || ack.message().isBlank() ? "" : ": " + ack.message()));
    }

    /** What is too long to stand above the buttons. */
    private void rest(Alert alert) {
        nodes(alert);
        if (alert.message().length() > FIRST_CHARACTERS) {
            html.append("<details><summary>The whole text</summary><p>" + timed(alert.message()) + "</p></details>\n");
        }
        JobOutput.of(alert)
                .filter(output -> !output.end(FIRST_LINES, FIRST_CHARACTERS).equals(output.lines()))
                .ifPresent(output -> {
                    html.append("<details><summary>More of the output</summary>");
                    preformatted(output.lines());
                    html.append("</details>\n");
                });
    }

    /** All nodes of an alert about several, as the message of an outage names only three. */
    private void nodes(Alert alert) {
        Set<String> back = new HashSet<>(Outage.returnedOf(alert));
        List<String> all = Stream.concat(alert.namedNodes().stream(), back.stream())
                .distinct()
                .sorted(Comparator.comparing(AnswerPage::withPaddedNumbers))
                .toList();
        if (alert.node() == null && all.size() > 1) {
            html.append("<details><summary>All " + Digest.number(all.size()) + " nodes</summary><p>")
                    .append(all.stream()
                            .map(node -> Text.html(node) + (back.contains(node) ? " (is back)" : ""))
                            .collect(Collectors.joining("<br>")))
                    .append("</p></details>\n");
        }
    }

    /** Sorts web-2 before web-10. */
    private static String withPaddedNumbers(String name) {
        return NUMBER.matcher(name).replaceAll(number -> "%10s".formatted(number.group()));
    }

    private void preformatted(List<String> lines) {
        html.append(lines.stream().map(Text::html).collect(Collectors.joining("\n", "<pre>", "</pre>\n")));
    }

    private void links(Alert alert, boolean runbookBelow) {
        html.append("<p class=\"more\">");
        if (runbookBelow) {
            link("Runbook", "#runbook");
        }
        AlertLinks.runbookUrl(alert).ifPresent(url -> link("Runbook", url));
        AlertLinks.others(alert).forEach(this::link);
        link("Open in Tocsin", "../#/alerts/" + alert.id());
        html.append("</p>\n");
    }

    private void link(String text, String url) {
        html.append("<a href=\"" + Text.html(url) + "\">" + Text.html(text) + "</a>\n");
    }

    private void suppression(Suppression suppression) {
        if (suppression == null) {
            return;
        }
        switch (suppression.kind()) {
            case SILENCE, MAINTENANCE -> fact("Silenced", "until " + Rules.time(suppression.until()));
            case FLAPPING -> fact("Flapping", "its returns are not notified");
            default -> fact("Not notified", suppression.text());
        }
    }

    private void fact(String name, String value) {
        if (!value.isEmpty()) {
            html.append("<dt>")
                    .append(name)
                    .append("</dt><dd>")
                    .append(timed(value))
                    .append("</dd>\n");
        }
    }

    /**
     * Posts to the page's own path; without the fragment, so that the result is in view.
     *
     * @param alert null if it is not shown; otherwise a silence says which severity was
     */
    private void form(List<Answer> choices, Alert alert) {
        if (choices.isEmpty()) {
            return;
        }
        html.append("<form method=\"post\" action=\"?\">\n");
        for (Answer choice : choices) {
            boolean asks = choice == Answer.RESOLVE;
            html.append(asks ? "<details><summary>Resolve…</summary><p>Is the problem over?</p>\n" : "")
                    .append("<button class=\"")
                    .append(choice.wire())
                    .append(
                            choice == Answer.SILENCE && alert != null
                                    ? "\" formaction=\"?severity="
                                            + alert.severity().wire()
                                    : "")
                    .append("\" name=\"answer\" value=\"")
                    .append(choice.wire())
                    .append("\">")
                    .append(choice.button())
                    .append(asks ? "</button></details>\n" : "</button>\n");
        }
        html.append("</form>\n");
        if (choices.contains(Answer.UNACK)) {
            html.append(DURATION_FORM);
        }
    }

    /** {@code 12m ago (2026-03-01T11:48:00Z)}, for {@link #timed}. */
    private String time(Instant at) {
        return ago(at, now) + " (" + Rules.time(at) + ")";
    }

    /** A text as HTML, with each time in an element that the script converts. */
    private String timed(String text) {
        return TimeText.replace(
                Text.html(text),
                now,
                (at, dated) -> "<time datetime=\"" + at + "\">" + TimeText.of(at, ZoneOffset.UTC, dated ? now : at)
                        + "</time>");
    }

    /** {@code 12m ago}. */
    public static String ago(Instant at, Instant now) {
        Duration age = Duration.between(at, now);
        return age.toMinutes() < 1
                ? "just now"
                : Text.duration(Duration.ofMinutes(age.toHours() < 24 ? age.toMinutes() : age.toHours() * 60)) + " ago";
    }

    private static String hash(String source) {
        return "'sha256-" + Base64.getEncoder().encodeToString(Sha256.of(source.getBytes(StandardCharsets.UTF_8)))
                + "'";
    }

    private static String resource(String name) {
        try (InputStream in = AnswerPage.class.getResourceAsStream(name)) {
            // a browser computes the hash with these line ends
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(name + " cannot be read from the jar", e);
        }
    }
}
