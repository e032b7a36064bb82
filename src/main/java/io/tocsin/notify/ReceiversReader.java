package io.tocsin.notify;

import io.tocsin.model.DidYouMean;
import io.tocsin.model.Loopback;
import io.tocsin.notify.log.LogSettings;
import io.tocsin.notify.mail.MailReader;
import io.tocsin.notify.mail.MailSettings;
import io.tocsin.notify.pagerduty.PagerDutyAnswerSettings;
import io.tocsin.notify.pagerduty.PagerDutySettings;
import io.tocsin.notify.slack.SlackAnswerSettings;
import io.tocsin.notify.slack.SlackSettings;
import io.tocsin.notify.webhook.WebhookSettings;
import io.tocsin.platform.settings.Addresses;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.RecordBuilder;
import java.net.URI;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Reads {@code receivers}. The log is always one of them. */
public final class ReceiversReader {
    private static final String PAGERDUTY_API_EU = "https://api.eu.pagerduty.com";
    private static final int LEAST_PER_DAY = 10;

    private final ConfigSection root;
    private final Map<String, ConfigSection> entries;
    private final String apiUrl;
    private final Map<String, String> routedLike = new TreeMap<>();

    private final Duration answerLinks;

    /** Receivers whose messages would have a link to answer them if phones reached its address. */
    private final List<String> unanswerable = new ArrayList<>();

    private boolean answerable;

    /**
     * For one configuration.
     *
     * @param apiUrl the URL of the API, to which notifications link; null if it is not known yet
     * @param answerLinks how long links to answer notifications work; zero for none
     */
    public ReceiversReader(ConfigSection root, String apiUrl, Duration answerLinks) {
        this.root = root;
        this.entries = root.section("receivers").entries();
        this.apiUrl = apiUrl;
        this.answerLinks = answerLinks;
        entries.forEach(this::readRoutedLike);
    }

    /** The names of the receivers, also of those with mistakes. */
    public Set<String> names() {
        Set<String> names = new HashSet<>(entries.keySet());
        names.add("log");
        return names;
    }

    /**
     * The receivers.
     *
     * @param zone the time zone of readers
     * @param zones by receiver, the zone of its person or rota, which comes first
     */
    public List<ReceiverSettings> read(ZoneId zone, Map<String, ZoneId> zones) {
        List<ReceiverSettings> receivers = new ArrayList<>();
        if (!entries.containsKey("log")) {
            receivers.add(new LogSettings("log"));
        }
        entries.forEach((name, entry) -> {
            ReceiverSettings receiver = receiver(name, entry, zones.getOrDefault(name, zone));
            if (receiver != null) {
                receivers.add(receiver);
            }
        });
        if (!unanswerable.isEmpty()) {
            root.warning(
                    "receivers",
                    "links in messages of " + listed(unanswerable)
                            + " lead to this host's own address, which phones cannot"
                            + " open; set link: to an address of Tocsin that they reach, or http.answer_links: 0s");
        }
        return receivers;
    }

    /** {@code mail, ntfy and teams}. */
    private static String listed(List<String> names) {
        int last = names.size() - 1;
        return last == 0 ? names.get(0) : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
    }

    /** By receiver, the name whose notifications it gets too. */
    public Map<String, String> routedLike() {
        return routedLike;
    }

    private void readRoutedLike(String name, ConfigSection entry) {
        String other = entry.optional("routed_like");
        if (name.equals(other)) {
            entry.problem("routed_like", "is the receiver itself; name another one, such as slack");
        } else if (other != null) {
            routedLike.put(name, other);
        }
    }

    private ReceiverSettings receiver(String name, ConfigSection entry, ZoneId zone) {
        if (entry.optional("like") != null) {
            entry.problem("like", "does not name another receiver");
        }
        Optional<TargetsByLabel.Mistake> label = TargetsByLabel.mistake(entry);
        if (label.isPresent()) {
            entry.problem(label.get().key(), label.get().what());
            entry.skipRest();
            return null;
        }
        // a receiver that is named like its type needs no type
        Set<String> types = root.declared("receivers").kinds().keySet();
        String type =
                entry.byDefault("type", types.contains(name) ? name : null).text("type");
        if (type == null || !types.contains(type)) {
            entry.problem(
                    "type",
                    type == null
                            ? "is missing; allowed: " + String.join(", ", types)
                            : "unknown type " + type + DidYouMean.hint(type, types));
            entry.skipRest();
            return null;
        }
        entry.ofKind(type);
        if (type.equals("log")) {
            return new LogSettings(name);
        }
        String link = link(entry);
        RecordBuilder keys = entry.byDefault("time_zone", zone).with("link", link);
        ReceiverSettings receiver = switch (type) {
            case "mail" -> MailReader.read(entry, keys);
            case "slack" -> slack(entry, keys);
            case "pagerduty" -> pagerDuty(entry, keys, link);
            case "webhook" -> webhook(entry, keys);
            default -> throw new IllegalStateException("no reader for receivers of type " + type);
        };
        if (receiver instanceof MailSettings || receiver instanceof WebhookSettings hook && hook.hasAnswerLink()) {
            checkAnswerLink(name, link);
        }
        receiver.mistakes()
                .forEach(mistake ->
                        entry.problem(entry.line(mistake.key(), mistake.line()), mistake.key(), mistake.what()));
        return receiver;
    }

    private static SlackSettings slack(ConfigSection entry, RecordBuilder keys) {
        Addresses.checkEncrypted(entry, entry, entry.has("token") ? "api" : "url");
        if (!entry.has("token")) {
            return keys.without("token", "api", "answers")
                    .with("channel", entry.has("channel") ? entry.text("channel") : null)
                    .build(SlackSettings.class);
        }
        if (entry.has("url")) {
            entry.problem("url", "set either url for an incoming webhook or token for an app, not both");
        }
        boolean answers = entry.has("signing_secret") || entry.has("app_token");
        SlackAnswerSettings buttons = accounts(entry, answers ? null : "app_token_file or signing_secret_file")
                .build(SlackAnswerSettings.class);
        return keys.without("url").with("answers", answers ? buttons : null).build(SlackSettings.class);
    }

    private static PagerDutySettings pagerDuty(ConfigSection entry, RecordBuilder keys, String link) {
        boolean answers = entry.has("webhook_secret");
        String api = entry.byDefault(
                        "api", entry.text("url").contains("//events.eu.pagerduty.com") ? PAGERDUTY_API_EU : null)
                .text("api");
        Addresses.checkEncrypted(entry, entry, "url");
        Addresses.checkEncrypted(entry, entry, "api");
        PagerDutyAnswerSettings webhook = accounts(entry, answers ? null : "webhook_secret_file")
                .with("api", entry.has("api_key") ? api : null)
                .build(PagerDutyAnswerSettings.class);
        if (!answers && entry.has("api_key")) {
            entry.warning("api_key", "has no effect without webhook_secret_file");
        } else if (answers && !entry.has("api_key") && link == null && entry.has("link")) {
            entry.warning(
                    "link",
                    "answers in PagerDuty have no effect, as incidents are recognized by their link; set a link, or api_key_file");
        }
        return keys.with("answers", answers ? webhook : null).build(PagerDutySettings.class);
    }

    /**
     * Begins the settings of answers with the accounts of people, by their id at the service.
     *
     * @param missing the key that answers need; null if it is set
     */
    private static RecordBuilder accounts(ConfigSection entry, String missing) {
        Map<String, String> accounts = new HashMap<>();
        entry.<Map<String, String>>value("accounts")
                .forEach((id, account) -> accounts.put(id.toUpperCase(Locale.ROOT), account));
        entry.section("accounts").skipRest();
        if (missing != null && !accounts.isEmpty()) {
            entry.warning("accounts", "has no effect without " + missing);
        }
        return entry.with("accounts", accounts);
    }

    private static WebhookSettings webhook(ConfigSection entry, RecordBuilder keys) {
        Addresses.checkEncrypted(entry, entry, "url");
        Integer perDay = entry.value("messages_per_day");
        if (perDay != null && perDay > 0 && perDay < LEAST_PER_DAY) {
            entry.problem(
                    "messages_per_day",
                    perDay + " leaves nothing for critical alerts; allowed: " + LEAST_PER_DAY
                            + " or more, or 0 for no limit");
        }
        entry.section("fields").skipRest();
        return keys.build(WebhookSettings.class);
    }

    /** Whether messages of a receiver have links to answer them. */
    public boolean answerable() {
        return answerable;
    }

    private void checkAnswerLink(String name, String link) {
        Optional<URI> address = link == null || answerLinks.isZero() ? Optional.empty() : Addresses.web(link);
        if (address.isPresent()) {
            if (Loopback.is(address.get().getHost())) {
                unanswerable.add(name);
            } else {
                answerable = true;
            }
        }
    }

    private String link(ConfigSection entry) {
        String link = entry.byDefault("link", apiUrl).text("link");
        if (link == null || link.equals("none")) {
            return null;
        }
        if (Addresses.web(link).isEmpty()) {
            entry.problem("link", "is not a web address; write https://host:port, or none");
        }
        return link.endsWith("/") ? link.substring(0, link.length() - 1) : link;
    }
}
