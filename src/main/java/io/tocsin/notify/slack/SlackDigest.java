package io.tocsin.notify.slack;

import io.tocsin.model.Alert;
import io.tocsin.notify.Digest;
import io.tocsin.notify.NamedAlerts;
import io.tocsin.notify.NotificationText;
import io.tocsin.notify.template.Wording;
import io.tocsin.tracking.Notification;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Several notifications as one Slack message: how many of each kind, and the most important ones by name. */
final class SlackDigest {
    private static final int NAMED_AS_TEXT = 10;

    /** Enough for a title with all that distinguishes it. */
    private static final int TITLE = 700;

    /** Of the text that the configuration words for each alert. */
    private static final int OWN_TEXT = 250;

    /** Slack accepts about 13,200 characters in all blocks together. */
    private static final int NAMED_CHARACTERS = 10_000;

    private SlackDigest() {}

    /** The message. */
    static JsonObject of(Digest digest, Wording wording) {
        List<String> named = named(digest, wording);
        List<String> counts = belowTitle(digest, wording);
        JsonArray blocks = new JsonArray().add(SlackMessage.header(digest.title(wording.zone())));
        if (!counts.isEmpty()) {
            blocks.add(SlackMessage.section(SlackMessage.marked(String.join("\n", counts))));
        }
        named.forEach(line -> blocks.add(SlackMessage.section(SlackMessage.marked(line))));
        String page = wording.links()
                .page()
                .map(url -> SlackMessage.linked(url, "Tocsin's page"))
                .orElse("Tocsin's page");
        blocks.add(SlackMessage.context(rest(digest.notifications().size() - named.size(), page)));
        Notification first = digest.notifications().get(0);
        return SlackMessage.framed(
                SlackText.escape(summary(digest, wording), SlackMessage.LINE),
                SlackMessage.colour(first.alert()),
                blocks);
    }

    /** The same with a button, unless none of the alerts that it names waits for an acknowledgement. */
    static JsonObject withButton(Digest digest, Wording wording) {
        JsonObject message = of(digest, wording);
        NamedAlerts.of(digest, named(digest, wording).size()).ifPresent(named -> SlackButton.addTo(message, named));
        return message;
    }

    private static List<String> belowTitle(Digest digest, Wording wording) {
        return digest.belowTitle(wording.zone()).stream()
                .map(line -> SlackText.escape(line, SlackMessage.LINE))
                .toList();
    }

    /** The line that a notification of Slack's app shows. */
    private static String summary(Digest digest, Wording wording) {
        String title = digest.title(wording.zone());
        if (digest.isOneAnswer()) {
            return title + ": " + digest.briefly(wording.zone());
        }
        return digest.isOneBeginning() ? title : title + " (" + String.join("; ", digest.counts()) + ")";
    }

    /** The same as plain text, for a webhook that rejects blocks. */
    static JsonObject fallback(Digest digest, Wording wording) {
        List<Notification> all = digest.notifications();
        String named = digest.lines(wording.zone()).stream()
                .limit(NAMED_AS_TEXT)
                .map(line -> SlackText.escape(line.text(), SlackMessage.LINE))
                .collect(Collectors.joining("\n"));
        return SlackMessage.plain(SlackText.escape(digest.title(wording.zone()), SlackMessage.LINE) + "\n"
                + belowTitle(digest, wording).stream()
                        .map(count -> count + "\n")
                        .collect(Collectors.joining()) + named
                + "\n"
                + rest(all.size() - Math.min(NAMED_AS_TEXT, all.size()), "Tocsin's page"));
    }

    private static List<String> named(Digest digest, Wording wording) {
        List<String> lines = new ArrayList<>();
        int room = NAMED_CHARACTERS;
        for (Digest.Line one : digest.lines(wording.zone())) {
            String line = named(one, wording);
            room -= line.length();
            if (room < 0) {
                break;
            }
            lines.add(line);
        }
        return lines;
    }

    private static String named(Digest.Line line, Wording wording) {
        Alert alert = line.notification().alert();
        String open = wording.links()
                .alert(alert)
                .map(url -> " · " + SlackMessage.linked(url, "Open"))
                .orElse("");
        String unrecorded =
                NotificationText.unrecorded(alert).map(hint -> " · ⚠️ " + hint).orElse("");
        String ownText = wording.markedText(line.notification())
                .map(text -> SlackText.cutMarkup(text, OWN_TEXT))
                .or(() -> wording.text(line.notification())
                        .map(text -> SlackText.code(text.replaceAll("\\s+", " "), OWN_TEXT)))
                .map(text -> "\n" + text)
                .orElse("");
        return NotificationText.symbol(alert) + " " + SlackText.code(line.title(), TITLE) + line.sinceWhen()
                + unrecorded + open + ownText;
    }

    private static String rest(int more, String page) {
        String alerts = more == 0 ? "All alerts" : Digest.number(more) + " more";
        return alerts + ": " + page;
    }
}
