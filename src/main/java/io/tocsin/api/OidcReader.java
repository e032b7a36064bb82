package io.tocsin.api;

import io.tocsin.api.access.OidcSettings;
import io.tocsin.api.access.Role;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.platform.settings.Addresses;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.silence.AccountScope;
import java.net.URI;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Reads {@code accounts.oidc}: the OpenID Connect provider where users log in. */
final class OidcReader {
    /** Providers at which every person can have an account. */
    private static final List<String> PUBLIC =
            List.of("accounts.google.com", "gitlab.com", "login.microsoftonline.com");

    private OidcReader() {}

    static OidcSettings read(ConfigSection section) {
        String issuer = Objects.toString(section.text("issuer"), "");
        if (issuer.contains("/.well-known/")) {
            section.problem("issuer", "names the provider's configuration; leave out /.well-known/ and what follows");
        }
        String redirect = section.text("redirect");
        if (redirect != null && (Addresses.web(redirect).isEmpty() || !redirect.endsWith(OidcSettings.CALLBACK))) {
            section.problem(
                    "redirect",
                    "is not the address of the page followed by " + OidcSettings.CALLBACK
                            + "; write https://tocsin.example.org" + OidcSettings.CALLBACK);
        }
        List<String> scopes = new ArrayList<>(section.list("scopes"));
        if (!scopes.contains("openid")) {
            scopes.add(0, "openid");
        }
        String host = Addresses.web(issuer).map(URI::getHost).orElse("");
        Map<String, List<LabelMatcher>> teams = teams(section);
        return section.byDefault("label", host)
                .with("scopes", scopes)
                .with("teams", teams)
                .with("roles", roles(section.section("roles"), host, !teams.isEmpty()))
                .with("roleClaim", section.section("roles").text("claim"))
                .build(OidcSettings.class);
    }

    private static Map<String, List<LabelMatcher>> teams(ConfigSection oidc) {
        Map<String, List<LabelMatcher>> teams = new HashMap<>();
        oidc.section("teams").entries().forEach((group, entry) -> {
            List<LabelMatcher> matchers = entry.value("matchers");
            teams.put(group, matchers);
            for (String role : List.of(Role.ADMIN.wire(), Role.RESPONDER.wire())) {
                List<String> unlimited = oidc.section("roles").list(role);
                if (unlimited.contains(group) || unlimited.contains(OidcSettings.EVERYONE)) {
                    entry.problem(
                            "matchers",
                            "would limit nobody, as roles." + role
                                    + " gives this group that role for all alerts; remove it there");
                }
            }
            try {
                if (entry.isValid("matchers")) {
                    AccountScope.check(matchers);
                }
            } catch (IllegalArgumentException invalid) {
                entry.problem("matchers", invalid.getMessage());
            }
        });
        return teams;
    }

    private static Map<Role, List<String>> roles(ConfigSection section, String host, boolean hasTeams) {
        Map<Role, List<String>> roles = new EnumMap<>(Role.class);
        for (Role role : List.of(Role.ADMIN, Role.RESPONDER, Role.VIEWER)) {
            List<String> values = section.list(role.wire());
            if (!values.isEmpty()) {
                roles.put(role, values);
            }
            if (values.contains(OidcSettings.EVERYONE) && PUBLIC.contains(host)) {
                section.warning(
                        role.wire(),
                        "\"*\" gives every user of " + host
                                + " this role, also people of other organizations unless the provider refuses them");
            }
        }
        if (roles.isEmpty() && !hasTeams) {
            section.problem(
                    "gives no role to anyone; write which groups have which, such as {admin: [ops], viewer: [\"*\"]}");
        }
        return roles;
    }
}
