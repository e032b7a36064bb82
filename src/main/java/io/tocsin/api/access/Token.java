package io.tocsin.api.access;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Sha256;
import io.tocsin.model.Text;
import io.tocsin.platform.secret.Tokens;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;

/**
 * A program with access: a line {@code NAME ROLE sha256:HASH [expires=TIME] [match:MATCHER…]} in the file of tokens. Its secret is
 * {@code tocsin_NAME.SECRET} with 256 random bits, for which a fast hash is safe.
 *
 * @param hash the SHA-256 of the secret, hexadecimal
 * @param expires when it expires; null for never
 * @param created when one that expires was created; null if that is unknown
 */
record Token(String name, Role role, String hash, Instant expires, Instant created, List<LabelMatcher> matchers)
        implements Account {
    private static final String PREFIX = "tocsin_";
    private static final String SHA = "sha256:";
    private static final String EXPIRES = "expires=";
    private static final int BYTES = 32;

    Token {
        AccountNames.checked(name);
        matchers = AccountMatchers.checked(role, matchers);
    }

    static Token of(String[] line) {
        String[] words = AccountMatchers.before(line);
        if (words.length != 3 && words.length != 4) {
            throw new IllegalArgumentException(
                    "has " + words.length
                            + " words; expected NAME ROLE sha256:HASH, expires=TIME if it expires, and then any matchers, such as match:team=web");
        }
        if (!words[2].matches(SHA + "[0-9a-f]{64}")) {
            throw new IllegalArgumentException(
                    "the third word is not sha256: with 64 hexadecimal digits; write the line with ./tocsin token create");
        }
        return new Token(
                words[0],
                Role.of(words[1]),
                words[2].substring(SHA.length()),
                words.length == 4 ? expires(words[3]) : null,
                null,
                AccountMatchers.in(line));
    }

    private static Instant expires(String word) {
        try {
            if (word.startsWith(EXPIRES)) {
                return Instant.parse(word.substring(EXPIRES.length()));
            }
        } catch (DateTimeParseException none) {
            // refused below, like any other word
        }
        throw new IllegalArgumentException(
                Text.quoted(word, 40)
                        + " is not an expiry; expected expires=TIME, such as expires=2027-01-31T00:00:00Z, or a matcher, such as match:team=web");
    }

    /** A new secret for a token of this name. */
    static String newSecret(String name) {
        return PREFIX + name + "." + Tokens.encode(Tokens.random(BYTES));
    }

    static Token of(String secret, String name, Role role, Instant expires, List<LabelMatcher> matchers) {
        return new Token(name, role, Sha256.hex(secret), expires, null, matchers);
    }

    Token createdAt(Instant at) {
        return new Token(name, role, hash, expires, at, matchers);
    }

    /** The token's name in a secret; null if the text is no secret. */
    static String nameOf(String secret) {
        int dot = secret.lastIndexOf('.');
        return secret.startsWith(PREFIX) && dot > PREFIX.length() ? secret.substring(PREFIX.length(), dot) : null;
    }

    boolean matches(String secret) {
        return Tokens.equal(Sha256.hex(secret), hash);
    }

    boolean expired(Instant now) {
        return expires != null && !now.isBefore(expires);
    }

    @Override
    public String line() {
        return name + " " + role.wire() + " " + SHA + hash + (expires == null ? "" : " " + EXPIRES + expires)
                + AccountMatchers.words(matchers);
    }

    @Override
    public String toString() {
        return "token " + name + " (" + role.wire() + (expires == null ? ")" : ", until " + expires + ")");
    }
}
