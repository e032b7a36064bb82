package io.tocsin.api.access;

import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Reports the tokens of senders that are about to expire, or have expired and are still used. Every word of a report comes from the file
 * of tokens, and none from a request. Thread-safe.
 *
 * <p>All members report under the same subjects, so that a token raises one alert. A member therefore ends only what it has reported
 * itself, and the end of the warning has another subject than the first refusal, which a different member may see at the same moment.
 */
final class TokenExpiry {
    private static final Duration LONGEST_WARNING = Duration.ofDays(14);

    /** A token warns in the last of so many parts of its life. */
    private static final int PARTS = 7;

    /** After this time, whoever finds an old secret can wake nobody with it. */
    private static final Duration CRITICAL_FOR = Duration.ofDays(1);

    /** A nightly job keeps one alert open, and does not raise one each night. */
    private static final Duration IN_USE_FOR = Duration.ofHours(26);

    private final Consumer<JsonObject> reports;

    /** When each expired token was last refused, by its hash. */
    private final Map<String, Instant> refusedAt = new HashMap<>();

    private Map<String, Problem> reported = Map.of();

    private record Problem(String text, boolean critical) {}

    /** @param reports takes messages for {@link io.tocsin.bus.Address#PROBLEM} */
    TokenExpiry(Consumer<JsonObject> reports) {
        this.reports = reports;
    }

    /** Notes that a request had the right secret of an expired token. */
    synchronized void refused(Token token, Instant now) {
        refusedAt.put(token.hash(), now);
    }

    /** Reports what has changed since the last call. */
    synchronized void review(Collection<Token> tokens, Instant now) {
        refusedAt.values().removeIf(at -> at.plus(IN_USE_FOR).isBefore(now));
        Map<String, Problem> found = new HashMap<>();
        for (Token token : tokens) {
            if (token.role() != Role.INGEST || token.expires() == null) {
                continue;
            }
            if (token.expired(now) && refusedAt.containsKey(token.hash())) {
                found.put(
                        "expired token " + token.name(),
                        new Problem(
                                "a sender still uses it, so its alerts and readings are refused. It expired at "
                                        + token.expires() + remedy(token),
                                now.isBefore(token.expires().plus(CRITICAL_FOR))));
            } else if (!token.expired(now.minus(IN_USE_FOR)) && token.expired(now.plus(warning(token)))) {
                // the expiry mends nothing, so the warning stays until a nightly job would have used the token
                found.put(
                        "token " + token.name(),
                        new Problem(
                                "it is valid only until " + token.expires() + ", after which its sender is refused"
                                        + remedy(token),
                                false));
            }
        }
        found.forEach((subject, problem) -> {
            if (!problem.equals(reported.get(subject))) {
                reports.accept(about(subject).put("problem", problem.text).put("critical", problem.critical));
            }
        });
        reported.keySet().stream()
                .filter(subject -> !found.containsKey(subject))
                .map(TokenExpiry::about)
                .forEach(reports);
        reported = found;
    }

    private static JsonObject about(String subject) {
        return JsonObject.of("subject", subject, "shared", true);
    }

    private static Duration warning(Token token) {
        Duration part = token.created() == null
                ? LONGEST_WARNING
                : Duration.ofSeconds(
                        (token.expires().getEpochSecond() - token.created().getEpochSecond()) / PARTS);
        return part.isNegative() || part.compareTo(LONGEST_WARNING) > 0 ? LONGEST_WARNING : part;
    }

    private static String remedy(Token token) {
        return "; give the sender a new one from ./tocsin token create, and then run ./tocsin token revoke "
                + token.name();
    }
}
