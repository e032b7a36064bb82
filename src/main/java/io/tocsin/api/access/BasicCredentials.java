package io.tocsin.api.access;

import io.tocsin.model.BoundedMap;
import io.tocsin.platform.secret.Tokens;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/**
 * Authenticates requests by user and password, or by a token in the place of the password, as {@code Authorization: Basic}
 * sends them. A password is verified once and then recognized until the user has another one, since verifying takes a tenth of
 * a second and clients send it with every request. Belongs to one event loop.
 */
final class BasicCredentials {
    private static final String BASIC = "basic ";
    private static final String EXPECTED = "; expected Bearer and a token, or Basic with a user and a password";
    private static final int MOST_KNOWN = 1000;
    private static final int MAX_LENGTH = 2048;

    private final AccountRegistry accounts;
    private final PasswordVerifier passwords;
    private final Function<String, Credentials.Result> tokens;
    private final byte[] key;
    private final Map<String, Future<Credentials.Result>> verifying = new HashMap<>();

    /** Users by the keyed hash of the header with which they were verified. */
    private final Map<String, User> known = BoundedMap.lastUsed(MOST_KNOWN);

    /**
     * For one member.
     *
     * @param passwords null if there are only tokens
     * @param tokens authenticates by a token
     */
    BasicCredentials(
            AccountRegistry accounts, PasswordVerifier passwords, Function<String, Credentials.Result> tokens) {
        this.accounts = accounts;
        this.passwords = passwords;
        this.tokens = tokens;
        this.key = Tokens.random(32);
    }

    /** Whether an {@code Authorization} header is of this kind. */
    static boolean isBasic(String authorization) {
        return authorization != null && authorization.toLowerCase(Locale.ROOT).startsWith(BASIC);
    }

    /** The result if it is known without verifying a password; otherwise null. */
    Credentials.Result known(String authorization) {
        String[] pair = pair(authorization);
        if (pair == null) {
            return Credentials.Result.failed("Authorization: cannot be read" + EXPECTED);
        }
        if (Token.nameOf(pair[1]) != null) {
            return tokens.apply(pair[1]);
        }
        if (passwords == null) {
            return Credentials.Result.failed("Authorization: there are no users, only tokens" + EXPECTED);
        }
        User user = known.get(hash(authorization));
        User now = user == null ? null : accounts.current().users().get(user.name());
        return now != null && now.hash().equals(user.hash()) ? authenticated(now) : null;
    }

    /**
     * Verifies the password, once for requests that arrive together.
     *
     * @param client where the request comes from, as limits count it
     */
    Future<Credentials.Result> verify(String authorization, String client) {
        String hash = hash(authorization);
        Future<Credentials.Result> same = verifying.get(hash);
        if (same != null) {
            return same;
        }
        if (passwords.busy()) {
            return Future.succeededFuture(
                    later("too many passwords are being verified; try again", Duration.ofSeconds(1)));
        }
        String[] pair = pair(authorization);
        // as it is before the password is verified: a change meanwhile has it verified again
        User user = accounts.current().users().get(pair[0]);
        Future<Credentials.Result> result = passwords
                .login(pair[0], pair[1], client)
                .map(login -> {
                    if (!login.retryAfter().isZero()) {
                        return later("too many failed attempts; try again later", login.retryAfter());
                    }
                    if (login.session() == null || user == null) {
                        return new Credentials.Result(
                                null,
                                "Authorization: user or password is wrong" + EXPECTED,
                                user == null ? null : user.name(),
                                null,
                                false);
                    }
                    known.put(hash, user);
                    return authenticated(user);
                });
        verifying.put(hash, result);
        return result.onComplete(done -> verifying.remove(hash));
    }

    private static Credentials.Result later(String problem, Duration retryAfter) {
        return new Credentials.Result(null, "Authorization: " + problem, null, retryAfter, false);
    }

    private static Credentials.Result authenticated(User user) {
        return new Credentials.Result(user.identity(Identity.Kind.PASSWORD, null, null), null);
    }

    /** User and password; null if the header cannot be read. */
    private static String[] pair(String authorization) {
        try {
            String pair = authorization.length() > MAX_LENGTH
                    ? ""
                    : new String(
                            Base64.getDecoder()
                                    .decode(authorization
                                            .substring(BASIC.length())
                                            .strip()),
                            StandardCharsets.UTF_8);
            int colon = pair.indexOf(':');
            return colon < 0 ? null : new String[] {pair.substring(0, colon), pair.substring(colon + 1)};
        } catch (IllegalArgumentException notBase64) {
            return null;
        }
    }

    private String hash(String authorization) {
        return HexFormat.of().formatHex(SessionKey.sign(key, authorization));
    }
}
