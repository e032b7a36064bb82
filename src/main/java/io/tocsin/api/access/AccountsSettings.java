package io.tocsin.api.access;

import io.tocsin.platform.secret.Secret;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Section {@code accounts}.
 *
 * @param users the file of users with their password hashes; null for none
 * @param tokens the file of token hashes; null for none
 * @param sessionKey signs session cookies, the same on all members; null for a generated key
 * @param keyFile where the generated key is kept
 * @param session how long a session lasts
 * @param oidc the OpenID Connect provider where users log in; null for none
 */
public record AccountsSettings(
        Path users, Path tokens, Secret sessionKey, Path keyFile, Duration session, OidcSettings oidc) {
    /** The default length of a session. */
    public static final Duration SESSION = Duration.ofHours(12);

    /** The minimum length of a configured session key, in characters. */
    public static final int MIN_KEY_LENGTH = 32;

    /** The name that {@link #MIN_KEY_LENGTH} has in version 0.1.0. */
    public static final int SHORTEST_KEY = MIN_KEY_LENGTH;

    /** Without accounts: every client may make every call. */
    public static final AccountsSettings NONE = new AccountsSettings(null, null, null, null, SESSION, null);

    /** Whether requests must be authenticated. */
    public boolean required() {
        return users != null || tokens != null || oidc != null;
    }

    /** Whether there are sessions: users log in. */
    public boolean hasSessions() {
        return users != null || oidc != null;
    }
}
