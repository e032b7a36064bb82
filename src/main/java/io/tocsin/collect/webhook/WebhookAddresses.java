package io.tocsin.collect.webhook;

import io.tocsin.membership.MemberRefresh;
import io.tocsin.membership.Ownership;
import io.tocsin.model.Limit;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.secret.Secret;
import io.tocsin.platform.secret.Tokens;
import io.tocsin.store.DocumentKind;
import io.tocsin.store.DocumentStore;
import io.tocsin.store.SharedDocuments;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Keeps the secret of each webhook in the store, so all members and every backup have it. Each member also has the secrets in memory, and
 * so takes alerts while the store is unavailable. A secret outlasts the entry of its webhook in the configuration. Thread-safe.
 */
public final class WebhookAddresses {
    /** A document for each webhook that has an address. */
    public static final DocumentKind DOCUMENTS = DocumentKind.of("webhook_address", "webhook address");

    /** With which all addresses begin. */
    static final String PREFIX = "/hook/";

    @Limit("requests of SNS for a confirmation that an incoming webhook keeps")
    private static final int MOST_CONFIRMATIONS = 20;

    /** The link of SNS expires after this time. */
    private static final Duration LINK_LASTS = Duration.ofDays(2);

    private static final int SECRET_BYTES = 24;
    private static final String SECRET = "secret";
    private static final String CONFIRMATIONS = "confirmations";
    private static final String TOPIC = "topic";
    private static final String ASKED_AT = "asked_at";

    private final SharedDocuments documents;

    /** By the name of the webhook; null until the store has been read. */
    private volatile Map<String, Secret> secrets;

    /**
     * What an administrator may see of a webhook.
     *
     * @param path with the secret
     * @param confirmations {@code {topic, link, asked_at}} for each link of SNS that has not expired, the latest last
     */
    record Address(String path, JsonArray confirmations) {}

    /** Nothing is read before {@link #start}. */
    public WebhookAddresses(Vertx vertx, Ownership ownership, DocumentStore store) {
        this.documents = new SharedDocuments(
                vertx,
                ownership,
                store,
                all -> secrets = all.entrySet().stream()
                        .collect(Collectors.toUnmodifiableMap(
                                Map.Entry::getKey, one -> Secret.of(new JsonObject(one.getValue()).getString(SECRET)))),
                MemberRefresh.PATIENCE);
    }

    Future<Void> start(TimerClock clock) {
        return documents.start(clock);
    }

    /** Whether it can tell a right secret from a wrong one. */
    boolean areKnown() {
        return secrets != null;
    }

    /** Whether a text is the secret of a webhook. */
    boolean opens(String webhook, String secret) {
        Secret right = secrets.get(webhook);
        return right != null && Tokens.equal(secret, right.reveal());
    }

    /** The address of a webhook, which is made if it has none. */
    Future<Address> get(String webhook, Instant now) {
        String made = withNewSecret();
        return documents
                .change(webhook, before -> before == null ? made : before)
                .map(stored -> address(webhook, stored, now));
    }

    /** Gives a webhook another address. The links of SNS go with the former one, as they would subscribe that. */
    Future<Address> replace(String webhook, Instant now) {
        String made = withNewSecret();
        return documents.change(webhook, before -> made).map(stored -> address(webhook, stored, now));
    }

    /** Whether a webhook has an address, as far as this member knows. */
    boolean has(String webhook) {
        return documents.inForce().containsKey(webhook);
    }

    Future<?> forget(String webhook) {
        return documents.change(webhook, before -> null);
    }

    /** Keeps a link of SNS, in place of an earlier one for the same topic. */
    Future<?> keep(String webhook, Meaning.Subscription asked, Instant now) {
        return documents.change(webhook, before -> {
            if (before == null) {
                return null;
            }
            JsonObject document = new JsonObject(before);
            List<JsonObject> kept = new ArrayList<>(confirmations(document, now));
            kept.removeIf(one -> one.getString(TOPIC).equals(asked.topic()));
            kept.add(JsonObject.of(TOPIC, asked.topic(), "link", asked.link(), ASKED_AT, now.toString()));
            List<JsonObject> latest = kept.subList(Math.max(0, kept.size() - MOST_CONFIRMATIONS), kept.size());
            return document.put(CONFIRMATIONS, new JsonArray(latest)).encode();
        });
    }

    private static String withNewSecret() {
        return JsonObject.of(SECRET, Tokens.encode(Tokens.random(SECRET_BYTES))).encode();
    }

    private static Address address(String webhook, String stored, Instant now) {
        JsonObject document = new JsonObject(stored);
        return new Address(
                PREFIX + webhook + "/" + document.getString(SECRET), new JsonArray(confirmations(document, now)));
    }

    private static List<JsonObject> confirmations(JsonObject document, Instant now) {
        return document.getJsonArray(CONFIRMATIONS, new JsonArray()).stream()
                .map(JsonObject.class::cast)
                .filter(one ->
                        Instant.parse(one.getString(ASKED_AT)).plus(LINK_LASTS).isAfter(now))
                .toList();
    }
}
