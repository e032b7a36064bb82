package io.tocsin.notify.mail;

import io.tocsin.connect.Connector;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Endpoint;
import io.tocsin.notify.WebhookClient;
import io.tocsin.notify.WebhookClient.Answer;
import io.tocsin.notify.mail.OAuthSettings.Client;
import io.tocsin.notify.mail.OAuthSettings.ServiceAccount;
import io.tocsin.platform.secret.Secret;
import io.tocsin.platform.secret.Tokens;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gets the OAuth access tokens of one mail receiver, and keeps each until shortly before it expires. */
final class AccessTokens {
    /** A token must outlast an attempt to deliver. */
    private static final Duration MARGIN = Duration.ofMinutes(5);

    /** How long Google accepts the assertion of a service account at most. */
    private static final Duration ASSERTION = Duration.ofHours(1);

    private static final Map<String, String> FORM = Map.of("Content-Type", "application/x-www-form-urlencoded");

    private final String configKey;
    private final String user;
    private final OAuthSettings settings;
    private final Supplier<Instant> now;
    private final Endpoint endpoint;
    private final WebhookClient client;
    private final AtomicReference<Kept> kept = new AtomicReference<>();

    private record Kept(Secret token, Instant renewAt) {}

    /** No token was issued. */
    static final class NoTokenException extends Exception {
        private static final long serialVersionUID = 1;

        /** What follows for the message. */
        final transient DeliveryResult result;

        NoTokenException(DeliveryResult result) {
            super(result.text(), null, false, false);
            this.result = result;
        }
    }

    AccessTokens(MailSettings mail, Connector connector, Supplier<Instant> now) {
        this.configKey = "receivers." + mail.name() + ".oauth";
        this.user = mail.login().user();
        this.settings = mail.login().oauth();
        this.now = now;
        Stream<Secret> secrets =
                settings.grant() instanceof Client one ? Stream.of(one.secret(), one.refreshToken()) : Stream.empty();
        this.endpoint = Endpoint.open(
                configKey + ".token_url",
                settings.tokenUrl(),
                settings.allowHttp(),
                secrets.filter(Objects::nonNull)
                        .flatMap(one -> Stream.of(one, Secret.of(encoded(one.reveal()))))
                        .toArray(Secret[]::new));
        this.client = new WebhookClient(connector, endpoint, now);
    }

    /** Whether {@link #get} returns a token that was issued earlier. */
    boolean hasValid() {
        return isValid(kept.get());
    }

    private boolean isValid(Kept one) {
        return one != null && now.get().isBefore(one.renewAt);
    }

    /** A valid token; fails with {@link NoTokenException}. */
    Future<Secret> get() {
        Kept last = kept.get();
        if (isValid(last)) {
            return Future.succeededFuture(last.token);
        }
        AtomicReference<Kept> issued = new AtomicReference<>();
        return client.send("POST", FORM, this::request, answer -> classify(answer, issued))
                .compose(result -> {
                    kept.set(issued.get());
                    return issued.get() == null
                            ? Future.failedFuture(new NoTokenException(explained(result)))
                            : Future.succeededFuture(issued.get().token);
                });
    }

    /** The mail server has refused the token. */
    void forget() {
        kept.set(null);
    }

    private Buffer request() {
        Map<String, String> form = new LinkedHashMap<>();
        if (settings.grant() instanceof Client one) {
            form.put("grant_type", one.refreshToken() == null ? "client_credentials" : "refresh_token");
            form.put("client_id", one.id());
            form.put("client_secret", one.secret().reveal());
            form.put(
                    "refresh_token",
                    one.refreshToken() == null ? null : one.refreshToken().reveal());
            form.put("scope", settings.scope());
        } else if (settings.grant() instanceof ServiceAccount account) {
            form.put("grant_type", "urn:ietf:params:oauth:grant-type:jwt-bearer");
            form.put("assertion", assertion(account));
        }
        return Buffer.buffer(WebhookClient.form(form));
    }

    private static String encoded(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    /** A JSON Web Token in which the service account asks to act for the user. */
    private String assertion(ServiceAccount account) {
        long issuedAt = now.get().getEpochSecond();
        JsonObject claims = new JsonObject()
                .put("iss", account.email())
                .put("sub", user)
                .put("scope", settings.scope())
                .put("aud", settings.tokenUrl())
                .put("iat", issuedAt)
                .put("exp", issuedAt + ASSERTION.toSeconds());
        String signed = Stream.of(new JsonObject().put("alg", "RS256").put("typ", "JWT"), claims)
                .map(part -> Tokens.encode(part.toBuffer().getBytes()))
                .collect(Collectors.joining("."));
        try {
            Signature rsa = Signature.getInstance("SHA256withRSA");
            rsa.initSign(account.key());
            rsa.update(signed.getBytes(StandardCharsets.US_ASCII));
            return signed + "." + Tokens.encode(rsa.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the key of the service account cannot sign", e);
        }
    }

    /** The body of a success is never quoted, as it has the token. */
    private DeliveryResult classify(Answer answer, AtomicReference<Kept> issued) {
        JsonObject json = answer.json().orElse(new JsonObject());
        DeliveryResult result = answer.result();
        if (result instanceof DeliveryResult.GiveUp && json.getValue("error") instanceof String error) {
            String description = json.getValue("error_description") instanceof String text
                    ? ": " + text.lines().findFirst().orElse("")
                    : "";
            return new DeliveryResult.GiveUp("HTTP " + answer.status() + " " + endpoint.quote(error + description));
        }
        if (!(result instanceof DeliveryResult.Delivered)) {
            return result;
        }
        if (!(json.getValue("access_token") instanceof String token) || token.isBlank()) {
            return DeliveryResult.Retry.of("HTTP " + answer.status() + " without access_token");
        }
        String seconds = String.valueOf(json.getValue("expires_in"));
        long lifetime = seconds.matches("\\d{1,9}") ? Long.parseLong(seconds) : 0;
        issued.set(new Kept(Secret.of(token), now.get().plusSeconds(lifetime).minus(MARGIN)));
        return new DeliveryResult.Delivered("issued");
    }

    private DeliveryResult explained(DeliveryResult failure) {
        String text = "no OAuth token: " + failure.text();
        return failure instanceof DeliveryResult.Retry retry
                ? new DeliveryResult.Retry(text, retry.after(), Map.of(), retry.cause())
                : new DeliveryResult.GiveUp(
                        text + "; check " + configKey + ", and whether its secret has expired", true);
    }

    Future<Void> close() {
        return client.close();
    }
}
