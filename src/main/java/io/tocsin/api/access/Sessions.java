package io.tocsin.api.access;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.platform.secret.Tokens;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Signed session cookies, so that no member stores sessions. The signature covers the user, the expiry and the password
 * hash under the key that all members share: a new password or a removed account ends the session. A user of OpenID Connect
 * has no account here, so the cookie contains the role and the teams, and other settings of the provider end the session.
 */
public final class Sessions {
    private static final int ID_BYTES = 16;
    private static final int MAX_COOKIE_LENGTH = 512;

    /** Begins the cookies of users of OpenID Connect; no name of an account begins with it. */
    private static final String CLAIMED = "|";

    /** Follows the role in such a cookie, before a number with one bit for each of the configured teams. */
    private static final String TEAMS = ":";

    private final byte[] key;
    private final Duration length;
    private final Supplier<Instant> clock;
    private final String provider;
    private final Map<String, List<LabelMatcher>> teams;

    /** @param oidc the OpenID Connect provider; null for none */
    Sessions(byte[] key, Duration length, Supplier<Instant> clock, OidcSettings oidc) {
        this.key = key.clone();
        this.length = length;
        this.clock = clock;
        this.provider = oidc == null ? null : oidc.fingerprint();
        this.teams = oidc == null ? Map.of() : oidc.teams();
    }

    /**
     * A new session.
     *
     * @param cookie the value of the cookie
     * @param identity the logged-in user
     */
    public record Started(String cookie, Identity identity) {}

    Started start(User user) {
        Identity identity = user.identity(Identity.Kind.SESSION, newId(), end());
        return started(
                identity,
                user.name() + "|" + identity.session() + "|" + identity.until().getEpochSecond(),
                user.hash());
    }

    /**
     * Starts the session of a user whom the OpenID Connect provider has authenticated.
     *
     * @param groups those of the {@linkplain OidcSettings#teams teams} whose matchers limit the user; empty if none do
     */
    public Started start(String name, Role role, List<String> groups) {
        List<String> known = List.copyOf(teams.keySet());
        BigInteger bits = BigInteger.ZERO;
        for (String group : groups) {
            bits = bits.setBit(known.indexOf(group));
        }
        Identity identity = new Identity(name, role, Identity.Kind.SESSION, newId(), end(), matchers(bits));
        // the name is last, as it may contain the separator
        return started(
                identity,
                CLAIMED
                        + String.join(
                                "|",
                                role.wire() + (groups.isEmpty() ? "" : TEAMS + bits.toString(Character.MAX_RADIX)),
                                identity.session(),
                                Long.toString(identity.until().getEpochSecond()),
                                name),
                provider);
    }

    private List<List<LabelMatcher>> matchers(BigInteger bits) {
        List<List<LabelMatcher>> all = List.copyOf(teams.values());
        return IntStream.range(0, all.size())
                .filter(bits::testBit)
                .mapToObj(all::get)
                .toList();
    }

    private static String newId() {
        return Tokens.encode(Tokens.random(ID_BYTES));
    }

    private Instant end() {
        return Instant.ofEpochSecond(clock.get().plus(length).getEpochSecond());
    }

    private Started started(Identity identity, String content, String proof) {
        String payload = Tokens.encode(content);
        return new Started(payload + "." + signature(payload, proof), identity);
    }

    /**
     * The identity in a cookie; null if the signature is wrong, or the user was removed or has a new password. The
     * expiry is not checked.
     */
    Identity read(String cookie, Accounts accounts) {
        int dot = cookie.indexOf('.');
        if (dot < 1 || cookie.length() > MAX_COOKIE_LENGTH) {
            return null;
        }
        String payload = cookie.substring(0, dot);
        String content;
        try {
            content = Tokens.decodeText(payload);
        } catch (IllegalArgumentException e) {
            return null;
        }
        if (content.startsWith(CLAIMED)) {
            return provider != null && Tokens.equal(signature(payload, provider), cookie.substring(dot + 1))
                    ? claimed(content)
                    : null;
        }
        String[] parts = content.split("\\|");
        User user = parts.length == 3 ? accounts.users().get(parts[0]) : null;
        if (user == null || !Tokens.equal(signature(payload, user.hash()), cookie.substring(dot + 1))) {
            return null;
        }
        return user.identity(Identity.Kind.SESSION, parts[1], instant(parts[2]));
    }

    private Identity claimed(String content) {
        String[] parts = content.substring(CLAIMED.length()).split("\\|", 4);
        String[] rights = parts[0].split(TEAMS);
        BigInteger bits = rights.length == 1 ? BigInteger.ZERO : new BigInteger(rights[1], Character.MAX_RADIX);
        return new Identity(
                parts[3], Role.of(rights[0]), Identity.Kind.SESSION, parts[1], instant(parts[2]), matchers(bits));
    }

    private static Instant instant(String epochSecond) {
        return Instant.ofEpochSecond(Long.parseLong(epochSecond));
    }

    /** A value that only members can compute, for another use than sessions. */
    public String derive(String use, String from) {
        return mac("derived\n" + use + "\n" + from);
    }

    /** The CSRF token that the page must send with every command; other sites cannot read it. */
    public String csrf(Identity identity) {
        return mac("csrf\n" + identity.session());
    }

    /** Whether a request carries the session's CSRF token. */
    public boolean csrf(Identity identity, String sent) {
        return sent != null && Tokens.equal(csrf(identity), sent);
    }

    private String signature(String payload, String proof) {
        return mac("session\n" + payload + "\n" + proof);
    }

    private String mac(String text) {
        return Tokens.encode(SessionKey.sign(key, text));
    }
}
