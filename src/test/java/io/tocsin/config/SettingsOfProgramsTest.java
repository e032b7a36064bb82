package io.tocsin.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.api.access.OidcSettings;
import io.tocsin.api.access.Role;
import io.tocsin.collect.SourceSettings;
import io.tocsin.collect.alertmanager.AlertmanagerSettings;
import io.tocsin.collect.metrics.ExporterSettings;
import io.tocsin.collect.metrics.ExporterSettings.Computed;
import io.tocsin.collect.metrics.ExporterSettings.Term;
import io.tocsin.collect.scrape.ScrapeSettings;
import io.tocsin.connect.ClientTlsSettings;
import io.tocsin.model.LabelMatcher;
import io.tocsin.model.Secret;
import io.tocsin.notify.webhook.WebhookSettings;
import io.tocsin.store.PostgresSettings;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A program that starts an appliance creates settings by the constructors of earlier versions, and gets what a file gives. */
class SettingsOfProgramsTest {
    private static Settings read(Map<String, String> keys) throws ConfigProblems {
        return ConfigLoader.load(null, keys, Map.of(), Overrides.NONE).settings();
    }

    @Test
    void scrapeJobAndItsSources() throws ConfigProblems {
        SourceSettings read = read(Map.of(
                        "collect.scrape.node.targets", "web-1:9100", "collect.scrape.node.every", "20s"))
                .sources();
        ScrapeSettings job = new ScrapeSettings(
                "node",
                List.of("web-1:9100"),
                List.of(),
                List.of(),
                Duration.ofSeconds(20),
                Duration.ofSeconds(10),
                "http",
                "/metrics",
                ClientTlsSettings.DEFAULT,
                Map.of(),
                Map.of(),
                false,
                List.of(),
                ScrapeSettings.Limits.DEFAULT);

        assertThat(new SourceSettings(
                        read.mapping(),
                        read.exporters(),
                        List.of(job),
                        new AlertmanagerSettings(true),
                        read.push(),
                        Map.of(),
                        read.origin()))
                .isEqualTo(read);
    }

    @Test
    void webhook() throws ConfigProblems {
        String url = "https://example.org/hook";
        WebhookSettings read = (WebhookSettings)
                read(Map.of("receivers.webhook.url", url)).receivers().get(1);

        assertThat(new WebhookSettings(
                        "webhook",
                        Secret.of(url),
                        read.link(),
                        null,
                        "POST",
                        Map.of(),
                        null,
                        null,
                        Map.of(),
                        null,
                        read.wording()))
                .isEqualTo(read);
    }

    @Test
    void openIdConnect() throws ConfigProblems {
        String issuer = "https://example.org";
        Settings read = read(Map.of(
                "accounts.oidc.issuer",
                issuer,
                "accounts.oidc.client_id",
                "tocsin",
                "accounts.oidc.roles.admin",
                "ops"));

        assertThat(new OidcSettings(
                        issuer,
                        "tocsin",
                        null,
                        "example.org",
                        null,
                        OidcSettings.SCOPES,
                        null,
                        OidcSettings.USER_CLAIM,
                        OidcSettings.ROLE_CLAIM,
                        Map.of(Role.ADMIN, List.of("ops"))))
                .isEqualTo(read.http().accounts().oidc());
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

    @Test
    void postgres() throws ConfigProblems {
        Settings read = read(Map.of("store.url", "postgresql://ann@localhost/alerts"));

        assertThat(new PostgresSettings(
                        "localhost",
                        PostgresSettings.PORT,
                        "alerts",
                        "ann",
                        null,
                        PostgresSettings.Tls.PREFER,
                        null,
                        PostgresSettings.POOL,
                        PostgresSettings.CONNECT_TIMEOUT))
                .isEqualTo(read.store().server());
    }

    @Test
    void computedReading() {
        Term used = new Term("used_bytes", List.of(), false, false);
        Term free = new Term("free_bytes", List.of(), false, false);

        Computed reading = new Computed(
                ExporterSettings.Type.METRIC,
                "share",
                Map.of(),
                List.of(List.of(used)),
                List.of(free),
                List.of(),
                List.of(),
                List.of(),
                null,
                List.of());

        assertThat(reading.terms()).containsExactly(used, free);
    }
}
