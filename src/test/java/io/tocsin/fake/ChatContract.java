package io.tocsin.fake;

import io.tocsin.fake.FakeChat.Received;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What services that take messages accept and answer, by their documentation. */
public enum ChatContract {
    /** https://docs.ntfy.sh/publish/. */
    NTFY("/SECRETMARKtopic", "text/plain", 200, "{\"id\":\"x\",\"event\":\"message\"}", ChatContract::ntfy),
    /** https://discord.com/developers/docs/resources/webhook#execute-webhook. */
    DISCORD("/api/webhooks/1/SECRETMARK", "application/json", 204, "", ChatContract::discord),
    /** https://core.telegram.org/bots/api#sendmessage. */
    TELEGRAM(
            "/bot1:SECRETMARK/sendMessage",
            "application/json",
            200,
            "{\"ok\":true,\"result\":{}}",
            ChatContract::telegram),
    /** https://developers.mattermost.com/integrate/webhooks/incoming/. */
    MATTERMOST("/hooks/SECRETMARK", "application/json", 200, "ok", ChatContract::mattermost),
    /** https://learn.microsoft.com/connectors/teams/, "When a Teams webhook request is received". */
    TEAMS("/workflows/1/triggers/manual?sig=SECRETMARK", "application/json", 202, "", ChatContract::teams),
    /** https://developers.google.com/workspace/chat/api/reference/rest/v1/spaces.messages. */
    GOOGLE_CHAT(
            "/v1/spaces/A/messages?key=a&token=SECRETMARK",
            "application/json",
            200,
            "{\"name\":\"spaces/A/messages/B\"}",
            ChatContract::googleChat),
    /** https://prometheus.io/docs/alerting/latest/configuration/#webhook_config. */
    ALERTMANAGER("/SECRETMARK", "application/json", 200, "", ChatContract::alertmanager),
    /** https://gotify.net/docs/pushmsg. */
    GOTIFY("/message", "application/json", 200, "{\"id\":25,\"appid\":5}", ChatContract::gotify),
    /** https://spec.matrix.org/latest/client-server-api/, sending events to a room. */
    MATRIX("", "application/json", 200, "{\"event_id\":\"$a\"}", ChatContract::matrix),
    /** https://github.com/caronc/apprise-api. */
    APPRISE("/notify/SECRETMARK", "application/json", 200, "{\"error\":null}", ChatContract::apprise),
    /** Takes anything. */
    ANY("/SECRETMARK", "", 200, "thanks", (received, wrong) -> {});

    private static final Pattern TAG = Pattern.compile("</?([a-z]+)( href=\"[^\"<>]*\")?>");

    private final String path;
    private final String contentType;
    private final int status;
    private final String answer;
    private final BiConsumer<Received, List<String>> rules;

    ChatContract(String path, String contentType, int status, String answer, BiConsumer<Received, List<String>> rules) {
        this.path = path;
        this.contentType = contentType;
        this.status = status;
        this.answer = answer;
        this.rules = rules;
    }

    String path() {
        return path;
    }

    String contentType() {
        return contentType;
    }

    int status() {
        return status;
    }

    String answer() {
        return answer;
    }

    /** What is wrong with a message. */
    List<String> check(Received message) {
        List<String> wrong = new ArrayList<>();
        if (contentType.equals("application/json") && message.json() == null) {
            wrong.add("no JSON object: " + message.body());
            return wrong;
        }
        try {
            rules.accept(message, wrong);
        } catch (ClassCastException | NullPointerException | IndexOutOfBoundsException e) {
            wrong.add("a field is missing or has another type: " + message.body());
        }
        return wrong;
    }

    private static void ntfy(Received message, List<String> wrong) {
        if (message.body().isEmpty() || message.body().getBytes(StandardCharsets.UTF_8).length > 4096) {
            wrong.add("a message of " + message.body().length() + " characters would become an attachment");
        }
        for (Map.Entry<String, String> header : message.headers()) {
            if (!header.getValue().matches("[\\x20-\\x7e]+")) {
                wrong.add(header.getKey() + " is no ASCII text: " + header.getValue());
            }
        }
        String priority = message.headers().get("Priority");
        if (priority != null && !priority.matches("[1-5]")) {
            wrong.add("Priority is " + priority);
        }
        String actions = message.headers().get("Actions");
        if (actions != null) {
            ntfyActions(new JsonArray(actions), wrong);
        }
        String tags = message.headers().get("Tags");
        if (tags != null && !tags.matches("[a-z_,]+")) {
            wrong.add("Tags is " + tags);
        }
    }

    private static void ntfyActions(JsonArray actions, List<String> wrong) {
        if (actions.isEmpty() || actions.size() > 3) {
            wrong.add(actions.size() + " actions");
        }
        for (Object one : actions) {
            JsonObject action = (JsonObject) one;
            if (!List.of("view", "http").contains(action.getString("action"))
                    || action.getString("label").isEmpty()
                    || !action.getString("url").matches("https?://.+")) {
                wrong.add("action " + action);
            }
        }
    }

    private static void gotify(Received message, List<String> wrong) {
        length("X-Gotify-Key", message.headers().get("X-Gotify-Key"), 1, 100, wrong);
        length("message", message.json().getString("message"), 1, 65_535, wrong);
        if (message.json().getInteger("priority") < 0 || message.body().contains("text/markdown")) {
            wrong.add("no plain text with a priority: " + message.body());
        }
    }

    private static void matrix(Received message, List<String> wrong) {
        JsonObject json = message.json();
        if (!message.method().equals("PUT")
                || !message.path().matches("/_matrix/client/v3/rooms/%21[^/]+/send/m.room.message/\\w+")
                || !message.headers().get("Authorization").matches("Bearer .+")) {
            wrong.add("M_UNRECOGNIZED " + message.method() + " " + message.path());
        }
        if (!json.getString("msgtype").equals("m.text")
                || !json.getJsonObject("m.mentions").isEmpty()) {
            wrong.add("notifies nobody, or mentions people");
        }
        length("body", json.getString("body"), 1, 65_536, wrong);
        if (message.body().getBytes(StandardCharsets.UTF_8).length > 65_536) {
            wrong.add("M_TOO_LARGE");
        }
        plain(json.getString("formatted_body", ""), List.of("a", "b", "br"), wrong);
    }

    private static void apprise(Received message, List<String> wrong) {
        length("body", message.json().getString("body"), 1, 1_000_000, wrong);
        if (!message.json().getString("type", "info").matches("info|success|warning|failure")) {
            wrong.add("type is " + message.json().getString("type"));
        }
        if (Pattern.compile("@(all|everyone)|<[!@]").matcher(message.body()).find()) {
            wrong.add("a mention: " + message.body());
        }
    }

    private static void discord(Received message, List<String> wrong) {
        JsonObject json = message.json();
        length("content", json.getString("content"), 1, 2000, wrong);
        int all = 0;
        for (Object one : json.getJsonArray("embeds", new JsonArray())) {
            String description = ((JsonObject) one).getString("description");
            length("description", description, 1, 4096, wrong);
            markdown(description, wrong);
            all += description.length();
            Integer colour = ((JsonObject) one).getInteger("color");
            if (colour == null || colour < 0 || colour > 0xffffff) {
                wrong.add("color is " + colour);
            }
        }
        if (all > 6000) {
            wrong.add("embeds of " + all + " characters");
        }
        if (!json.getJsonObject("allowed_mentions").getJsonArray("parse").isEmpty()) {
            wrong.add("mentions are allowed");
        }
        markdown(json.getString("content"), wrong);
    }

    private static void telegram(Received message, List<String> wrong) {
        JsonObject json = message.json();
        String text = json.getString("text");
        length("chat_id", json.getString("chat_id"), 1, 100, wrong);
        if ("HTML".equals(json.getString("parse_mode"))) {
            text = plain(text, List.of("a", "b"), wrong);
        }
        length("text", text, 1, 4096, wrong);
    }

    private static void mattermost(Received message, List<String> wrong) {
        JsonObject json = message.json();
        if (!json.containsKey("text")) {
            JsonObject attachment = json.getJsonArray("attachments").getJsonObject(0);
            length("fallback", attachment.getString("fallback"), 1, 4000, wrong);
            length("text", attachment.getString("text"), 1, 16_383, wrong);
            if (!attachment.getString("color").matches("#[0-9A-F]{6}")) {
                wrong.add("color is " + attachment.getString("color"));
            }
            markdown(attachment.getString("text"), wrong);
        } else {
            markdown(json.getString("text"), wrong);
        }
    }

    /** Mentions, links with another text, and pictures. */
    private static void markdown(String text, List<String> wrong) {
        if (text.matches(
                "(?s).*(@(all|here|everyone|channel)|<@|<!|(?<!Open in Tocsin|Acknowledge or silence|Acknowledge these|Silence or resolve|Runbook|\\\\)\\]\\(http|(?<!\\\\)`).*")) {
            wrong.add("markup of a value: " + text);
        }
    }

    private static void teams(Received message, List<String> wrong) {
        if (message.body().getBytes(StandardCharsets.UTF_8).length > 28 * 1024) {
            wrong.add("more than 28 KB");
        }
        JsonObject attachment = message.json().getJsonArray("attachments").getJsonObject(0);
        JsonObject card = attachment.getJsonObject("content");
        boolean typed = "message".equals(message.json().getString("type"))
                && "application/vnd.microsoft.card.adaptive".equals(attachment.getString("contentType"))
                && "AdaptiveCard".equals(card.getString("type"))
                && card.getString("version").matches("1\\.[0-5]");
        if (!typed) {
            wrong.add("no adaptive card: " + message.body());
        }
        for (Object block : card.getJsonArray("body")) {
            JsonObject one = (JsonObject) block;
            if (!"RichTextBlock".equals(one.getString("type"))) {
                wrong.add("a block that reads Markdown: " + one);
            }
            length("text", one.getJsonArray("inlines").getJsonObject(0).getString("text"), 1, 10_000, wrong);
        }
        for (Object action : card.getJsonArray("actions", new JsonArray())) {
            if (!((JsonObject) action).getString("url").startsWith("http")) {
                wrong.add("action " + action);
            }
        }
    }

    private static void googleChat(Received message, List<String> wrong) {
        if (message.body().getBytes(StandardCharsets.UTF_8).length > 32_000) {
            wrong.add("more than 32,000 bytes");
        }
        for (String name : message.json().fieldNames()) {
            if (!List.of("text", "cardsV2", "fallbackText", "thread").contains(name)) {
                wrong.add("Invalid JSON payload received. Unknown name \"" + name + "\"");
            }
        }
        JsonObject card =
                message.json().getJsonArray("cardsV2").getJsonObject(0).getJsonObject("card");
        for (Object widget : card.getJsonArray("sections").getJsonObject(0).getJsonArray("widgets")) {
            JsonObject paragraph = ((JsonObject) widget).getJsonObject("textParagraph");
            if (paragraph != null) {
                length("text", plain(paragraph.getString("text"), List.of("b", "br"), wrong), 1, 10_000, wrong);
            }
        }
    }

    private static void alertmanager(Received message, List<String> wrong) {
        JsonObject json = message.json();
        List.of("version", "groupKey", "status", "receiver", "externalURL")
                .forEach(name -> length(name, json.getString(name), 0, 100_000, wrong));
        if (!"4".equals(json.getString("version")) || json.getInteger("truncatedAlerts") == null) {
            wrong.add("no version 4");
        }
        for (String name : List.of("groupLabels", "commonLabels", "commonAnnotations")) {
            json.getJsonObject(name)
                    .forEach(label -> length(label.getKey(), (String) label.getValue(), 0, 100_000, wrong));
        }
        for (Object one : json.getJsonArray("alerts")) {
            JsonObject alert = (JsonObject) one;
            Instant.parse(alert.getString("startsAt"));
            Instant end = Instant.parse(alert.getString("endsAt"));
            boolean resolved = alert.getString("status").equals("resolved");
            if (resolved != end.isAfter(Instant.EPOCH)
                    || !alert.getString("status").matches("firing|resolved")) {
                wrong.add(alert.getString("status") + " until " + end);
            }
            length("alertname", alert.getJsonObject("labels").getString("alertname"), 1, 100_000, wrong);
            length("fingerprint", alert.getString("fingerprint"), 1, 100, wrong);
        }
    }

    /** The text without its tags; only these are allowed. */
    private static String plain(String html, List<String> tags, List<String> wrong) {
        Matcher tag = TAG.matcher(html);
        while (tag.find()) {
            if (!tags.contains(tag.group(1))) {
                wrong.add("Unsupported start tag \"" + tag.group(1) + "\"");
            }
        }
        String rest = tag.replaceAll("");
        if (rest.matches("(?s).*(<|>|&(?!(amp|lt|gt|quot);)).*")) {
            wrong.add("can't parse entities: " + rest);
        }
        return rest.replace("&lt;", "<")
                .replace("&gt;", ">")
                .replace("&quot;", "\"")
                .replace("&amp;", "&");
    }

    private static void length(String name, String text, int least, int most, List<String> wrong) {
        if (text == null || text.length() < least || text.length() > most) {
            wrong.add(name + " has " + (text == null ? "no text" : text.length() + " characters"));
        }
    }
}
