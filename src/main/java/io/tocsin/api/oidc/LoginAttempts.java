package io.tocsin.api.oidc;

import io.tocsin.api.access.Sessions;
import io.tocsin.model.Sha256;
import io.tocsin.platform.secret.Tokens;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The log-ins that browsers have begun and not finished. The browser carries its own in a cookie, so that any member can finish
 * it. Each can be finished once. For one event loop.
 */
public final class LoginAttempts {
    /** How long a user may take at the provider. */
    public static final Duration LASTS = Duration.ofMinutes(15);

    private static final int ID_BYTES = 16;
    private static final int MAX_LENGTH = 200;
    private static final int MAX_FINISHED = 10_000;

    private final Sessions sessions;
    private final Supplier<Instant> clock;

    /** When the finished ones expire, by id; the oldest first. */
    private final Map<String, Instant> finished = new LinkedHashMap<>();

    /** @param sessions has the key that all members share */
    public LoginAttempts(Sessions sessions, Supplier<Instant> clock) {
        this.sessions = sessions;
        this.clock = clock;
    }

    /**
     * One log-in.
     *
     * @param cookie what the browser keeps; nothing else can be computed from it without the key of sessions
     * @param state returns with the browser and ties the provider's answer to the cookie
     * @param nonce returns within the ID token and ties the token to this log-in
     * @param verifier proves to the provider that the code comes from where the log-in began (PKCE)
     */
    public record Attempt(String cookie, String state, String nonce, String verifier) {
        /** The hash of the verifier, which the provider receives first. */
        String challenge() {
            return Tokens.encode(Sha256.of(verifier.getBytes(StandardCharsets.US_ASCII)));
        }
    }

    /** Begins a log-in. */
    public Attempt begin() {
        return attempt(Tokens.encode(Tokens.random(ID_BYTES)) + "."
                + clock.get().plus(LASTS).getEpochSecond());
    }

    private Attempt attempt(String id) {
        return new Attempt(
                id + "." + sessions.derive("login", id),
                sessions.derive("state", id),
                sessions.derive("nonce", id),
                sessions.derive("verifier", id));
    }

    /**
     * Finishes a log-in.
     *
     * @param cookie what the browser kept; null if it has none
     * @param state what the provider returned; null for nothing
     * @return null if this browser began no such log-in, or it has expired or was finished before
     */
    public Attempt finish(String cookie, String state) {
        int end = cookie == null || cookie.length() > MAX_LENGTH ? -1 : cookie.lastIndexOf('.');
        if (end < 0 || state == null) {
            return null;
        }
        String id = cookie.substring(0, end);
        Attempt attempt = attempt(id);
        if (!Tokens.equal(attempt.cookie(), cookie) || !Tokens.equal(attempt.state(), state)) {
            return null;
        }
        Instant now = clock.get();
        Instant until = Instant.ofEpochSecond(Long.parseLong(id.substring(id.indexOf('.') + 1)));
        return now.isBefore(until) && isFirst(id, until, now) ? attempt : null;
    }

    private boolean isFirst(String id, Instant until, Instant now) {
        for (Iterator<Instant> oldest = finished.values().iterator(); oldest.hasNext(); ) {
            if (oldest.next().isAfter(now) && finished.size() < MAX_FINISHED) {
                break;
            }
            oldest.remove();
        }
        return finished.put(id, until) == null;
    }
}
