package io.tocsin.notify.slack;

import io.tocsin.model.Text;
import io.tocsin.notify.HmacSha256;
import io.tocsin.platform.secret.Secret;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A request of Slack for a click.
 *
 * @param timestamp when Slack signed it, in seconds since 1970; null if the header is missing
 * @param signature its signature, {@code v0=…}; null if the header is missing
 * @param body its body as received
 */
record SlackRequest(String timestamp, String signature, Buffer body) {
    /** Slack's limit: a request that is older may be a repetition by an attacker. */
    private static final Duration OLDEST = Duration.ofMinutes(5);

    private static final String VERSION = "v0=";
    private static final String FIELD = "payload=";

    /** Why the request cannot come from Slack now, whatever the secret is; empty if it can. */
    Optional<String> problem(Instant now) {
        if (timestamp == null || signature == null) {
            return Optional.of("X-Slack-Request-Timestamp and X-Slack-Signature: are needed; Slack sends both");
        }
        Duration apart;
        try {
            apart = Duration.between(Instant.ofEpochSecond(Long.parseLong(timestamp)), now);
        } catch (NumberFormatException | DateTimeException | ArithmeticException e) {
            return Optional.of("X-Slack-Request-Timestamp: is not a time in seconds since 1970");
        }
        return apart.abs().compareTo(OLDEST) <= 0
                ? Optional.empty()
                : Optional.of("X-Slack-Request-Timestamp: is "
                        + Text.duration(Duration.ofSeconds(apart.abs().toSeconds()))
                        + (apart.isNegative() ? " ahead of" : " behind") + " the clock of this host; allowed: "
                        + Text.duration(OLDEST));
    }

    /** Whether the request was signed with this secret. */
    boolean signedWith(Secret secret) {
        return signature.startsWith(VERSION)
                && HmacSha256.matches(
                        signature.substring(VERSION.length()),
                        secret,
                        ("v0:" + timestamp + ":").getBytes(StandardCharsets.UTF_8),
                        body.getBytes());
    }

    /** The JSON in the form field {@code payload}; empty if there is none. */
    Optional<JsonObject> payload() {
        for (String field : body.toString().split("&")) {
            if (field.startsWith(FIELD)) {
                try {
                    return Optional.of(
                            new JsonObject(URLDecoder.decode(field.substring(FIELD.length()), StandardCharsets.UTF_8)));
                } catch (DecodeException | IllegalArgumentException | ClassCastException e) {
                    return Optional.empty(); // the sender is told that there is none
                }
            }
        }
        return Optional.empty();
    }
}
