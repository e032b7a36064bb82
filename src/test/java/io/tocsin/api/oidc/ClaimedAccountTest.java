package io.tocsin.api.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.api.access.OidcSettings;
import io.tocsin.api.access.Role;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClaimedAccountTest {
    private static ClaimedAccount account(String claims, String roleClaim, Map<Role, List<String>> roles) {
        return ClaimedAccount.of(new JsonObject(claims), settings(roleClaim, roles));
    }

    private static OidcSettings settings(String roleClaim, Map<Role, List<String>> roles) {
        return new OidcSettings(
                "https://login.example.org",
                "tocsin",
                null,
                "Example",
                null,
                List.of("openid", "profile", "email"),
                null,
                "preferred_username",
                roleClaim,
                roles,
                Map.of());
    }

    /** Claims of Keycloak, Auth0, Entra, Google, and a single value. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            resource_access.tocsin.roles | {"sub": "1", "resource_access": {"tocsin": {"roles": ["x", "ops"]}}}
            https://example.org/roles    | {"sub": "1", "https://example.org/roles": ["ops"]}
            groups                       | {"sub": "1", "groups": ["ops"]}
            hd                           | {"sub": "1", "hd": "ops"}
            """)
    void claimMayBeNestedOrNamedByAnAddress(String claim, String claims) {
        assertThat(account(claims, claim, Map.of(Role.RESPONDER, List.of("ops")))
                        .role())
                .isEqualTo(Role.RESPONDER);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {"sub": "1", "email": "ann@example.org", "preferred_username": "ann"} | ann
            {"sub": "1", "email": "ann@example.org", "email_verified": true}      | ann@example.org
            {"sub": "1", "email": "ann@example.org", "email_verified": false}     | 1
            {"sub": "1", "email": "ann@example.org", "email_verified": "true"}    | ann@example.org
            {"sub": "1", "email": "ann@example.org", "email_verified": "false"}   | 1
            {"sub": "1", "preferred_username": " "}                               | 1
            """)
    void nameIsThatOfTheClaimOrElseTheVerifiedAddress(String claims, String name) {
        assertThat(account(claims, "groups", Map.of()).name()).isEqualTo(name);
    }

    @Test
    void unverifiedAddressGivesNoRole() {
        Map<Role, List<String>> roles = Map.of(Role.ADMIN, List.of("ann@example.org"));
        assertThat(account(
                                "{\"sub\": \"1\", \"email\": \"ann@example.org\", \"email_verified\": false}",
                                "email",
                                roles)
                        .role())
                .isNull();
    }

    @Test
    void starGivesEveryoneARoleButNotTheirHigherOne() {
        Map<Role, List<String>> roles = Map.of(Role.VIEWER, List.of("*"), Role.ADMIN, List.of("ops"));
        assertThat(account("{\"sub\": \"1\"}", "groups", roles).role()).isEqualTo(Role.VIEWER);
        assertThat(account("{\"sub\": \"1\", \"groups\": [\"ops\"]}", "groups", roles)
                        .role())
                .isEqualTo(Role.ADMIN);
    }

    @Test
    void nameThatCannotBeShownIsRefused() {
        assertThatThrownBy(() -> account("{\"sub\": \"1\", \"preferred_username\": \"a\\nb\"}", "groups", Map.of()))
                .isInstanceOf(OidcException.class)
                .hasMessageContaining("control characters")
                .hasMessageNotContaining("\n");
    }
}
