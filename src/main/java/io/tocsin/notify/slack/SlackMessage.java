package io.tocsin.notify.slack;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Text;
import io.tocsin.notify.MessageLinks;
import io.tocsin.notify.TestPage;
import io.tocsin.notify.template.Wording;
import io.tocsin.tracking.Notification;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A notification as a message for an incoming webhook: a line of text and an attachment with a coloured bar and blocks.
 * Stays below Slack's limits: header 150 characters, section 3,000, ten fields of 2,000, about 13,200 in all blocks
 * (Slack's block reference). The wording of a Slack message is here.
 */
final class SlackMessage {
    private static final int HEADER = 150;
    static final int LINE = 400;

    /** In bytes. An update takes 4,000 bytes of text, and a reply with a mention has the text in a section. */
    private static final int BODY = 3_000;

    private static final int FIELD = 300;
    private static final String BLUE = "#2f81f7";
    private static final int SECTION = 3_000;
    private static final int ID = 255;

    private SlackMessage() {}

    /** The wording of a receiver's messages. */
    static Wording wording(SlackSettings settings) {
        Wording plain = new Wording(settings.name(), settings.wording(), MessageLinks.of(settings.link()));
        return settings.mrkdwn() ? plain.inMarkup(SlackText::inMarkup) : plain;
    }

    /**
     * The message.
     *
     * @param wording replaces the title and the text of the message
     */
    static JsonObject of(Notification notification, Wording wording) {
        // this line is plain, and would show the signs of a text in markup
        String text = SlackText.escape(
                wording.markedText(notification).isPresent()
                        ? wording.headline(notification)
                        : summary(notification, wording),
                LINE);
        return framed(text, colour(notification.alert()), blocks(notification, wording));
    }

    /** A line of text, and blocks beside a coloured bar. */
    static JsonObject framed(String text, String colour, JsonArray blocks) {
        JsonObject attachment =
                new JsonObject().put("color", colour).put("fallback", text).put("blocks", blocks);
        return plain(text).put("attachments", new JsonArray().add(attachment));
    }

    /** The same as plain text, for a webhook that rejects blocks. */
    static JsonObject fallback(Notification notification, Wording wording) {
        return plain(SlackText.escapeWithinBytes(summary(notification, wording), BODY));
    }

    /** A message that consists of text only, escaped already. */
    static JsonObject plain(String text) {
        return new JsonObject()
                .put("text", text)
                .put("mrkdwn", false)
                .put("parse", "none")
                .put("link_names", false)
                .put("unfurl_links", false)
                .put("unfurl_media", false);
    }

    /** Everything in one line, not escaped yet. */
    static String summary(Notification notification, Wording wording) {
        return Stream.concat(
                        Stream.of(wording.headline(notification)),
                        wording.body(notification).lines())
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining(" · "));
    }

    static String colour(Alert alert) {
        if (!alert.open()) {
            return alert.hasEndedUnconfirmed() ? BLUE : "good";
        }
        return switch (alert.severity()) {
            case CRITICAL -> "danger";
            case WARNING -> "warning";
            case INFO -> BLUE;
        };
    }

    private static JsonArray blocks(Notification notification, Wording wording) {
        Alert alert = notification.alert();
        JsonArray blocks = new JsonArray()
                .add(header(wording.headline(notification))
                        .put("block_id", Text.cut(alert.id() + "." + alert.revision(), ID)))
                .add(section(body(notification, wording)));
        List<String> output = wording.jobOutput(notification);
        if (!output.isEmpty()) {
            blocks.add(section(marked(SlackText.codeBlock(String.join("\n", output), SECTION))));
        }
        links(notification, wording.links()).ifPresent(text -> blocks.add(section(marked(text))));
        if (alert.state() == AlertState.FIRING && wording.links().page().isEmpty() && !TestPage.is(alert)) {
            blocks.add(context("Acknowledge with `tocsin ack "
                    + SlackText.escape(alert.id().replace('`', '\''), 120) + " -m \"on it\"`"));
        }
        return blocks;
    }

    private static JsonObject body(Notification notification, Wording wording) {
        return wording.markedText(notification)
                .map(text -> marked(SlackText.cutMarkup(text, SECTION)))
                .orElseGet(() -> escaped(SlackText.escapeLines(wording.body(notification), SECTION)));
    }

    static JsonObject header(String text) {
        return new JsonObject().put("type", "header").put("text", plainText(text, HEADER));
    }

    /** A line in small print; see {@link #marked}. */
    static JsonObject context(String text) {
        return new JsonObject().put("type", "context").put("elements", new JsonArray().add(marked(text)));
    }

    /** The links in one line; those that Slack would reject as too long are left out. */
    private static Optional<String> links(Notification notification, MessageLinks to) {
        List<String> links = new ArrayList<>();
        to.alert(notification.alert()).ifPresent(url -> links.add(linked(url, "Open in Tocsin")));
        to.further(notification).forEach((text, url) -> links.add(linked(url, SlackText.escape(text, 80))));
        String text = "";
        for (String link : links) {
            String longer = text.isEmpty() ? link : text + "  ·  " + link;
            text = longer.length() <= SECTION ? longer : text;
        }
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    /** The address was checked by {@link io.tocsin.display.AlertLinks#web}, so nothing in it ends the link early. */
    static String linked(String url, String text) {
        return url.length() > 1_000
                ? text + " " + SlackText.code(url, FIELD)
                : "<" + url.replace("&", "&amp;") + "|" + text + ">";
    }

    static JsonObject section(JsonObject text) {
        return new JsonObject().put("type", "section").put("text", text);
    }

    static JsonObject plainText(String text, int max) {
        return escaped(SlackText.escape(text, max));
    }

    static JsonObject escaped(String text) {
        return new JsonObject().put("type", "plain_text").put("text", text).put("emoji", false);
    }

    /** Text with Slack's markup; values from outside in it are escaped already. */
    static JsonObject marked(String text) {
        return new JsonObject().put("type", "mrkdwn").put("text", text).put("verbatim", true);
    }
}
