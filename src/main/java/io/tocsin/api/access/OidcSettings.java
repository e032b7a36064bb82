package io.tocsin.api.access;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.platform.secret.Secret;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Section {@code accounts.oidc}: log-in at an OpenID Connect provider.
 *
 * @param issuer the provider's identifier, a URL below which its configuration is
 * @param clientId how the provider knows Tocsin
 * @param clientSecret the password of Tocsin at the provider; null for a public client
 * @param label what the page calls the provider, default the host of the issuer
 * @param redirect the address of this server to which the provider returns the browser; null for the one the browser uses
 * @param scopes what is asked for, {@code openid} among them
 * @param ca certificates that sign the provider's, PEM; null for those that Java trusts
 * @param userClaim the claim with the name of the user
 * @param roleClaim the claim that decides the role; a dotted path for one within another, such as {@code realm_access.roles}
 * @param roles the values of {@code roleClaim} that give a role; {@code *} stands for every user
 * @param teams the values of {@code roleClaim} that give the role responder only for what matches, each with its matchers
 */
public record OidcSettings(
        String issuer,
        String clientId,
        Secret clientSecret,
        String label,
        String redirect,
        List<String> scopes,
        Path ca,
        String userClaim,
        String roleClaim,
        Map<Role, List<String>> roles,
        Map<String, List<LabelMatcher>> teams) {
    /** The default of {@link #scopes}. */
    public static final List<String> SCOPES = List.of("openid", "profile", "email");

    /** The default of {@link #userClaim}. */
    public static final String USER_CLAIM = "preferred_username";

    /** The default of {@link #roleClaim}. */
    public static final String ROLE_CLAIM = "groups";

    /** The path of the address that providers return browsers to. */
    public static final String CALLBACK = "/login/oidc/callback";

    /** Stands for every user in {@link #roles}. */
    public static final String EVERYONE = "*";

    public OidcSettings {
        scopes = List.copyOf(scopes);
        Map<Role, List<String>> copy = new EnumMap<>(Role.class);
        roles.forEach((role, values) -> copy.put(role, List.copyOf(values)));
        roles = copy;
        Map<String, List<LabelMatcher>> sorted = new TreeMap<>();
        teams.forEach((group, matchers) -> sorted.put(group, List.copyOf(matchers)));
        teams = Collections.unmodifiableMap(sorted);
    }

    /** Changes with whatever decides who may log in and as what. An earlier release computes it without teams, and so refuses their sessions. */
    String fingerprint() {
        return String.join("\n", issuer, clientId, userClaim, roleClaim, roles.toString())
                + (teams.isEmpty() ? "" : "\n" + teams);
    }
}
