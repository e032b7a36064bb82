package io.tocsin.api.access;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.function.Supplier;

/** Authenticates requests by token or session cookie. */
public final class Credentials {
    private static final String BEARER = "bearer ";
    private static final int MAX_LENGTH = 256;

    private final AccountRegistry accounts;
    private final Sessions sessions;
    private final SessionRevocation revocation;
    private final TokenExpiry expiry;
    private final Supplier<Instant> clock;

    Credentials(
            AccountRegistry accounts,
            Sessions sessions,
            SessionRevocation revocation,
            TokenExpiry expiry,
            Supplier<Instant> clock) {
        this.accounts = accounts;
        this.sessions = sessions;
        this.revocation = revocation;
        this.expiry = expiry;
        this.clock = clock;
    }

    /**
     * The result of an authentication.
     *
     * @param identity the sender; null if it could not be authenticated
     * @param problem why not, for the client
     * @param user the user whose password was wrong; null if there is none of that name, or another problem
     * @param retryAfter when a password can be verified that could not be verified now; null without this problem
     * @param reported whether the refusal has an alert of its own, as that of a sender's expired token has
     */
    public record Result(Identity identity, String problem, String user, Duration retryAfter, boolean reported) {
        Result(Identity identity, String problem) {
            this(identity, problem, null, null, false);
        }

        static Result failed(String problem) {
            return new Result(null, problem);
        }
    }

    /**
     * Authenticates a request.
     *
     * @param authorization the {@code Authorization} header, which takes precedence over the cookie; null if there is
     *     none
     * @param cookie the value of the session cookie; null if there is none
     */
    public Result authenticate(String authorization, String cookie) {
        if (authorization != null) {
            return authorization.toLowerCase(Locale.ROOT).startsWith(BEARER)
                    ? token(authorization.substring(BEARER.length()).strip())
                    : Result.failed("Authorization: expected Bearer and a token, or Basic with a user and a password");
        }
        if (cookie != null && !cookie.isEmpty()) {
            return session(cookie);
        }
        return Result.failed("authentication required: log in, or send Authorization: Bearer and a token");
    }

    Result token(String secret) {
        String name = secret.length() > MAX_LENGTH ? null : Token.nameOf(secret);
        Token token = name == null ? null : accounts.current().tokens().get(name);
        if (token == null || !token.matches(secret)) {
            return Result.failed("Authorization: unknown token");
        }
        if (token.expired(clock.get())) {
            expiry.refused(token, clock.get());
            return new Result(
                    null,
                    "Authorization: the token expired at " + token.expires()
                            + "; create another with ./tocsin token create",
                    null,
                    null,
                    token.role() == Role.INGEST);
        }
        return new Result(token.identity(Identity.Kind.TOKEN, null, token.expires()), null);
    }

    private Result session(String cookie) {
        Identity identity = sessions == null ? null : sessions.read(cookie, accounts.current());
        if (identity == null) {
            return Result.failed("the session is invalid; log in again");
        }
        if (!clock.get().isBefore(identity.until())) {
            return Result.failed("the session has expired; log in again");
        }
        if (revocation.isRevoked(identity)) {
            return Result.failed("the session was ended by a log-out; log in again");
        }
        return new Result(identity, null);
    }
}
