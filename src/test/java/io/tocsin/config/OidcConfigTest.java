package io.tocsin.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.labels.LabelMatcher;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OidcConfigTest {
    private static Settings read(Map<String, String> keys) throws ConfigProblems {
        return ConfigLoader.load(null, keys, Map.of(), Overrides.NONE).settings();
    }

    @Test
    void teamsOfOpenIdConnect() throws ConfigProblems {
        Map<String, String> keys = new HashMap<>(Map.of(
                "accounts.oidc.issuer", "https://example.org",
                "accounts.oidc.client_id", "tocsin",
                "accounts.oidc.teams.web.matchers", "team=web"));
        assertThat(read(keys).http().accounts().oidc().teams())
                .isEqualTo(Map.of("web", List.of(LabelMatcher.equal("team", "web"))));

        keys.put("accounts.oidc.roles.responder", "web");
        assertThatThrownBy(() -> read(keys)).hasMessageContaining("would limit nobody");
        keys.remove("accounts.oidc.roles.responder");
        keys.put("accounts.oidc.teams.web.matchers", "team=~(");
        assertThatThrownBy(() -> read(keys)).hasMessageContaining("teams.web.matchers");
    }
}
