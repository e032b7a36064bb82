package io.tocsin.cli.sources.add;

import io.tocsin.model.Wire;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The services that {@code tocsin add} can connect, which are those that need nothing but one secret. */
public enum Service implements Wire {
    /** A phone, so warnings wait during the night. */
    NTFY("webhook", "url", "critical_and_daytime_warnings"),
    /** An incoming webhook. */
    SLACK("slack", "url", "critical_and_warnings"),
    /** A workflow of Microsoft Teams. */
    TEAMS("webhook", "url", "critical_and_warnings"),
    /** A webhook of a channel. */
    DISCORD("webhook", "url", "critical_and_warnings"),
    /** An incoming webhook. */
    MATTERMOST("webhook", "url", "critical_and_warnings"),
    /** A webhook of a space. */
    GOOGLE_CHAT("webhook", "url", "critical_and_warnings"),
    /** A configuration of the Apprise API. */
    APPRISE("webhook", "url", "critical_and_warnings"),
    /** An integration of the Events API, by its key. */
    PAGERDUTY("pagerduty", "routing_key", "critical");

    /** The services that need more, and whose names must not be taken for hosts, as their secret URL would become a probe. */
    public static final List<String> BY_HAND =
            List.of("gotify", "mail", "matrix", "opsgenie", "pushover", "telegram", "webhook");

    /** The value of the receiver's key {@code type}. */
    final String type;

    /** The key that has the secret. */
    final String secretKey;

    /** The value of the key {@code alerts} that suits it. */
    final String alerts;

    Service(String type, String secretKey, String alerts) {
        this.type = type;
        this.secretKey = secretKey;
        this.alerts = alerts;
    }

    /** The word on the command line, which is also the name of its preset. */
    @Override
    public String wire() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** What users call its secret. */
    public String secretName() {
        return this == PAGERDUTY ? "integration key" : "URL";
    }

    /** The words of all services. */
    public static List<String> words() {
        return Stream.of(values()).map(Service::wire).toList();
    }

    /** The service whose secret URL a page is, as far as its address shows that. A server of one's own can have any address. */
    public static Optional<Service> at(Address.Page page) {
        String address = page.host() + page.url().getRawPath();
        return Stream.of(values()).filter(one -> one.hasAddress(address)).findFirst();
    }

    private boolean hasAddress(String address) {
        return switch (this) {
            case NTFY -> address.matches("ntfy\\.sh/[\\w-]+/?");
            case SLACK -> address.matches("hooks\\.slack\\.com/.+");
            case TEAMS -> address.matches("[^/]+\\.webhook\\.office\\.com/.+");
            case DISCORD -> address.matches("discord(app)?\\.com/api/webhooks/.+");
            case GOOGLE_CHAT -> address.startsWith("chat.googleapis.com/v1/spaces/");
            case MATTERMOST, APPRISE, PAGERDUTY -> false;
        };
    }

    /** The service of a word in any case. */
    public static Optional<Service> named(String word) {
        return Stream.of(values())
                .filter(one -> one.wire().equalsIgnoreCase(word))
                .findFirst();
    }
}
