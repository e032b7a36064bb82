package io.tocsin.cli.run.importer;

import io.tocsin.model.Loopback;
import io.tocsin.notify.webhook.EndingServices;
import io.tocsin.platform.files.FileText;
import io.tocsin.platform.secret.Tokens;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Translates one integration of a receiver, such as an item of {@code slack_configs}, with its defaults from {@code global}. */
final class IntegrationReader {
    private static final Pattern TEMPLATE_LABEL = Pattern.compile("\\{\\{-?\\s*\\.\\w*Labels\\.(\\w+)\\s*-?}}");
    private static final Pattern USER_IN_URL = Pattern.compile("(https?://)([^/@]+)@(.*)");
    private static final Pattern QUOTED_NAME = Pattern.compile("\"[^\"<>,]*+,[^\"<>]*+\"\\s*<([^>]*)>");
    private static final String POST_MESSAGE = "/chat.postMessage";
    private static final String AUTHORIZATION = "headers.Authorization";

    /** The kinds for which {@code send_resolved} is false by default in Alertmanager. */
    private static final Set<String> WITHOUT_ENDS = Set.of("email", "slack");

    private static final Pattern SLACK_LINK = Pattern.compile("<[^<>|]*+\\|([^<>]*+)>");

    private final SourceNode own;
    private final SourceNode global;
    private final Path folder;
    private final GoTemplates templates;
    private final Notes notes;
    private final ReceiverDraft draft;

    /** @param folder that of Alertmanager's file, where relative paths begin */
    IntegrationReader(SourceNode integration, SourceNode global, Path folder, GoTemplates templates, Notes notes) {
        this.own = integration;
        this.global = global;
        this.folder = folder;
        this.templates = templates;
        this.notes = notes;
        this.draft = new ReceiverDraft(integration);
    }

    /** A secret with the place that names it; the text is empty if there is none. */
    private record Found(String text, SourceNode source) {}

    ReceiverDraft read() {
        switch (draft.kind()) {
            case "email" -> mail();
            case "slack" -> slack();
            case "pagerduty" -> pagerDuty();
            case "webhook" -> groupWebhook();
            case "discord" -> chat("discord", secret(own, "webhook_url"), "message");
            case "msteams", "msteamsv2" -> chat("teams", secret(own, "webhook_url"), "text");
            case "mattermost" -> mattermost();
            case "opsgenie" -> opsgenie();
            case "pushover" -> pushover();
            case "telegram" -> telegram();
            default -> {
                draft.refuse("Tocsin has no such receiver; a webhook with a body of your own can call most services");
                return draft;
            }
        }
        if (!own.get("send_resolved").flag(!WITHOUT_ENDS.contains(draft.kind()))) {
            draft.put("send_resolved", "false");
        }
        allowHttp();
        ReceiverDraft.Value url = draft.values().get("url");
        if (url != null) {
            EndingServices.warning(url.text()).ifPresent(text -> notes.add(own, text));
        }
        notes.addUnread(own);
        return draft;
    }

    private void allowHttp() {
        for (String key : List.of("url", "api")) {
            ReceiverDraft.Value address = draft.values().get(key);
            if (address != null && isPlainToAnotherHost(address.text())) {
                draft.put("allow_http", "true");
                notes.add(
                        address.source(),
                        "is http:// to another host, which is not encrypted; allow_http: true permits it");
            }
        }
    }

    private static boolean isPlainToAnotherHost(String url) {
        try {
            String host = new URI(url).getHost();
            return url.regionMatches(true, 0, "http:", 0, 5) && host != null && !Loopback.is(host);
        } catch (URISyntaxException invalid) {
            return false; // the reader of the configuration refuses it
        }
    }

    private void mail() {
        draft.put("type", "mail");
        SourceNode server = setting("smarthost", "smtp_");
        draft.put("server", server.text(), server);
        SourceNode user = setting("auth_username", "smtp_");
        SourceNode implicit = setting("force_implicit_tls", "smtp_");
        if (implicit.isSet()) {
            draft.put("encryption", implicit.flag(false) ? "tls" : "starttls", implicit);
        }
        SourceNode required = setting("require_tls", "smtp_");
        boolean hasTls = required.flag(true) || implicit.flag(server.text().endsWith(":465"));
        if (!hasTls && !server.text().matches("(localhost|127\\.|\\[::1]).*")) {
            if (user.isSet()) {
                notes.add(required, "is not translated; a log-in at another host is always encrypted");
            } else {
                draft.put("encryption", "none", required);
            }
        }
        if (user.isSet()) {
            draft.put("user", user.text(), user);
            put("password", first(secret(own, "auth_password"), () -> secret(global, "smtp_auth_password")));
        }
        target("from", setting("from", "smtp_"));
        target("to", own.get("to"));
        if (draft.values().containsKey("to")) {
            // commas separate the addresses, so a name that has one is left out
            draft.put("to", QUOTED_NAME.matcher(own.get("to").text()).replaceAll("$1"), own.get("to"));
        }
        SourceNode headers = own.get("headers");
        wording("title", headers.get("Subject").or(headers.get("subject")), "email.default.subject");
        wording("text", own.get("text"), "");
        notes.addUnread(headers);
    }

    private void slack() {
        draft.put("type", "slack");
        Found ownUrl = secret(own, "api_url");
        // as in Alertmanager, an address or a log-in of its own comes before the global token
        boolean reachesItself = ownUrl.source.isSet()
                || own.get("http_config").get("authorization").isSet();
        Found token = first(
                secret(own, "app_token"),
                () -> reachesItself ? new Found("", own.get("app_token")) : secret(global, "slack_app_token"));
        Found url = first(ownUrl, () -> secret(global, "slack_api_url"));
        SourceNode channel = own.get("channel");
        if (token.source.isSet()) {
            put("token", token);
            SourceNode app = setting("app_url", "slack_");
            draft.put("api", app.text().replace(POST_MESSAGE, ""), app);
            target("channel", channel);
        } else if (url.text.endsWith(POST_MESSAGE)) {
            Found header = authorization();
            draft.putSecret("token", header.text.replaceFirst("^Bearer ", ""), header.source);
            if (!url.text.equals("https://slack.com/api" + POST_MESSAGE)) {
                draft.refuse("its api_url is not that of Slack; set api: by hand");
            }
            target("channel", channel);
        } else {
            put("url", url);
            notes.addUnread(own.get("http_config"));
            if (channel.text().contains("{{")) {
                notes.add(channel, "messages go to the webhook's own channel; " + labelAdvice("channel", channel));
            } else {
                target("channel", channel);
            }
        }
        // Slack takes the name of a channel without its sign, too
        ReceiverDraft.Value named = draft.values().get("channel");
        if (named != null && !named.text().matches("[#@].*|[A-Z][A-Z0-9]+")) {
            draft.put("channel", "#" + named.text(), channel);
        }
        wording("title", own.get("title"), "slack.default.title");
        wording("text", own.get("text"), "slack.default.text");
        SourceNode marked = own.get("mrkdwn_in");
        if (draft.values().containsKey("text")
                && (marked.texts().isEmpty() || marked.texts().contains("text"))) {
            draft.put("mrkdwn", "true");
        }
        ReceiverDraft.Value title = draft.values().get("title");
        if (title != null && SLACK_LINK.matcher(title.text()).find()) {
            draft.put("title", SLACK_LINK.matcher(title.text()).replaceAll("$1"), title.source());
            notes.add(title.source(), "a title can have no link, so only the link's text is kept");
        }
    }

    /** {@link WebhookGroups} adds its groups once the routes are read. */
    private void groupWebhook() {
        webhook("alertmanager", secret(own, "url"));
        draft.put("groups", WebhookGroups.EACH_ALERT);
        draft.put("max_alerts", own.get("max_alerts").text(), own.get("max_alerts"));
    }

    private void pagerDuty() {
        draft.put("type", "pagerduty");
        Found key = first(secret(own, "routing_key"), () -> secret(own, "service_key"));
        if (key.source.key().startsWith("service_key") && !key.text.isEmpty()) {
            notes.add(key.source, "is used as a key of the Events API v2; try it with tocsin notify test");
        }
        put("routing_key", key);
        SourceNode url = setting("url", "pagerduty_");
        if (!url.text().contains("/generic/2010-04-15/")) {
            draft.put("url", url.text(), url);
        }
        wording("title", own.get("description"), "pagerduty.default.description");
    }

    private void mattermost() {
        chat("mattermost", first(secret(own, "webhook_url"), () -> secret(global, "mattermost_webhook_url")), "text");
        SourceNode channel = own.get("channel");
        if (channel.text().contains("{{")) {
            notes.add(channel, "is a template, so messages go to the webhook's own channel");
        } else {
            draft.put("fields.channel", channel.text(), channel);
        }
    }

    private void opsgenie() {
        draft.put("type", "webhook");
        draft.put("preset", "opsgenie");
        SourceNode api = setting("api_url", "opsgenie_");
        String base = api.isSet() ? api.text().replaceFirst("/$", "") : "https://api.opsgenie.com";
        draft.putSecret("url", base + "/v2/alerts", api);
        put("fields.api_key", first(secret(own, "api_key"), () -> secret(global, "opsgenie_api_key")));
        List<String> responders = new ArrayList<>();
        for (SourceNode responder : own.get("responders").items()) {
            String type = responder.get("type").text().toLowerCase(Locale.ROOT);
            String name = responder
                    .get("id")
                    .or(responder.get("name"))
                    .or(responder.get("username"))
                    .text();
            Stream.of(name.split(","))
                    .forEach(one -> responders.add((type.equals("teams") ? "team" : type) + ":" + one.strip()));
        }
        if (responders.stream().anyMatch(one -> one.contains("{{"))) {
            draft.refuse("responders is a template; write a receiver and a row for each value");
        }
        draft.put("fields.responders", String.join(", ", responders));
        opsgenieField("tags", "the alerts have no tags, but their labels are the details");
        opsgenieField("priority", "the severity sets the priority");
        if (!own.get("priority").isSet()) {
            draft.put("fields.priority", "P3");
            notes.add(
                    own,
                    "has no priority, so all alerts keep Opsgenie's default, P3; delete fields.priority to let the severity set it");
        }
        wording("title", own.get("message"), "opsgenie.default.message");
        wording("text", own.get("description"), "opsgenie.default.description");
    }

    /** @param otherwise what happens without the field */
    private void opsgenieField(String key, String otherwise) {
        SourceNode value = own.get(key);
        try {
            draft.put(
                    "fields." + key, templates.translate(value.text(), "title").replace('\n', ' '), value);
        } catch (GoTemplates.UntranslatableException fault) {
            notes.add(value, "Tocsin's templates cannot say " + fault.getMessage() + "; " + otherwise);
        }
    }

    private void pushover() {
        draft.put("type", "webhook");
        draft.put("preset", "pushover");
        draft.put("url", "https://api.pushover.net/1/messages.json");
        put("fields.token", secret(own, "token"));
        put("fields.user", secret(own, "user_key"));
        wording("title", own.get("title"), "pushover.default.title");
        wording("text", own.get("message"), "pushover.default.message");
        notes.add(
                own.get("priority").or(own),
                "at Pushover, only critical alerts ring until they are acknowledged; a warning sounds once");
    }

    private void chat(String preset, Found url, String textKey) {
        webhook(preset, url);
        wording("title", own.get("title"), draft.kind() + ".default.title");
        wording("text", own.get(textKey), draft.kind() + ".default." + textKey);
    }

    private void telegram() {
        Found token = first(secret(own, "bot_token"), () -> secret(global, "telegram_bot_token"));
        SourceNode api = setting("api_url", "telegram_");
        String base = api.isSet() ? api.text().replaceFirst("/$", "") : "https://api.telegram.org";
        webhook(
                "telegram",
                new Found(token.text.isEmpty() ? "" : base + "/bot" + token.text + "/sendMessage", token.source));
        put("fields.chat", secret(own, "chat_id"));
        SourceNode topic = own.get("message_thread_id");
        draft.put("fields.message_thread_id", topic.text(), topic);
        wording("text", own.get("message"), "telegram.default.message");
        // the preset has its own
        own.get("parse_mode");
    }

    private void webhook(String preset, Found url) {
        draft.put("type", "webhook");
        draft.put("preset", preset);
        Matcher user = USER_IN_URL.matcher(url.text);
        put("url", user.matches() ? new Found(user.group(1) + user.group(3), url.source) : url);
        put(AUTHORIZATION, authorization());
        if (user.matches()) {
            String plain = URLDecoder.decode(
                    user.group(2).replace("+", "%2B").replaceAll("%(?!\\p{XDigit}{2})", "%25"), StandardCharsets.UTF_8);
            draft.putSecret(AUTHORIZATION, basic(plain.contains(":") ? plain : plain + ":"), url.source);
        }
    }

    /** The header {@code Authorization} that {@code http_config} leads to. */
    private Found authorization() {
        SourceNode http = setting("http_config", "");
        SourceNode basic = http.get("basic_auth");
        SourceNode other = http.get("authorization");
        if (http.get("oauth2").isSet()) {
            draft.refuse("Tocsin's webhooks cannot log in by OAuth");
        }
        Found credentials = first(secret(other, "credentials"), () -> secret(http, "bearer_token"));
        String type = other.get("type").isSet() ? other.get("type").text() : "Bearer";
        String header = basic.isSet()
                ? basic(secret(basic, "username").text + ":" + secret(basic, "password").text)
                : credentials.text.isEmpty() ? "" : type + " " + credentials.text;
        if (http.get("proxy_url").isSet()) {
            notes.add(http.get("proxy_url"), "is not translated; the section proxy: sets one for all receivers");
        }
        notes.addUnread(http);
        return new Found(header, http);
    }

    private static String basic(String userAndPassword) {
        return "Basic " + Tokens.basic(userAndPassword);
    }

    /** The integration's value of a key, else the global one, whose key has a prefix. */
    private SourceNode setting(String key, String prefix) {
        return own.get(key).or(global.get(prefix + key));
    }

    /** The value of a key, or the content of the file that {@code KEY_file} names. */
    private Found secret(SourceNode section, String key) {
        SourceNode value = section.get(key);
        SourceNode file = section.get(key + "_file");
        if (value.isSet() || !file.isSet()) {
            return new Found(value.text(), value);
        }
        try {
            return new Found(FileText.value(SourceNode.content(folder.resolve(file.text()))), file);
        } catch (IOException | InvalidPathException fault) {
            // the name is not repeated, as it can be the secret itself, written to the wrong key
            draft.refuse("the file of " + file.key() + " in line " + file.line()
                    + " cannot be read; run the import where it can");
            return new Found("", file);
        }
    }

    private static Found first(Found found, Supplier<Found> otherwise) {
        return found.source.isSet() ? found : otherwise.get();
    }

    private void put(String key, Found secret) {
        if (secret.text.contains("{{")) {
            draft.refuse(secret.source.key() + " is a template; write a receiver and a row for each value");
        }
        draft.putSecret(key, secret.text, secret.source);
    }

    /** Sets where messages go, which must not depend on the alert. */
    private void target(String key, SourceNode value) {
        if (value.text().contains("{{")) {
            draft.refuse(labelAdvice(key, value));
        } else {
            draft.put(key, value.text(), value);
        }
    }

    private static String labelAdvice(String key, SourceNode value) {
        String target = TEMPLATE_LABEL.matcher(value.text()).replaceAll("{{label.$1}}");
        return target.replace("{{label.", "").contains("{{")
                ? key + " is a template; write a receiver and a row for each value"
                : "a label in the target needs its allowed values, which this file does not have; write " + key + ": \""
                        + target + "\" with the keys allowed and default";
    }

    /** @param replaceable the name of Alertmanager's own template, which a file may define anew */
    private void wording(String key, SourceNode template, String replaceable) {
        if (!template.isSet() && !templates.defines(replaceable)) {
            return;
        }
        try {
            String text = templates.translate(
                    template.isSet() ? template.text() : "{{ template \"" + replaceable + "\" . }}", key);
            if (!text.equals("{{" + key + "}}")) {
                draft.put(key, key.equals("title") ? text.replace('\n', ' ') : text, template);
            }
        } catch (GoTemplates.UntranslatableException fault) {
            notes.add(
                    template, "Tocsin's templates cannot say " + fault.getMessage() + "; its own " + key + " is used");
        }
    }
}
