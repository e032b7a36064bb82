package io.tocsin.it.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Appliance;
import io.tocsin.Slow;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.fake.FakeSlack;
import io.tocsin.fake.OidcServer;
import io.tocsin.fake.SignedRequest;
import io.tocsin.it.EditedRules;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.SampleMessages;
import io.vertx.core.Vertx;
import java.net.CookieManager;
import java.net.CookiePolicy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A host whose clock is hours ahead when Tocsin starts, and is set right then. */
@Slow
class ClockStepTest {
    @Test
    void answersOfSlackAndPagerDutyCount(@TempDir Path folder) throws Exception {
        Vertx vertx = Vertx.vertx();
        FakeSlack slack = FakeSlack.start(vertx);
        FakePagerDuty pagerDuty = FakePagerDuty.start(vertx);
        Path rules = EditedRules.only(
                        folder.resolve("rules"), "threshold/component", "routing/slack", "routing/pagerduty")
                .folder();
        String config =
                """
                receivers:
                  slack: {token: xoxb-fake, channel: C0123, api: "%s", signing_secret: "%s"}
                  pagerduty: {url: "%s", routing_key: "%s", webhook_secret: "%s", link: "https://tocsin.example.org"}
                """.formatted(slack.api(), SignedRequest.SECRET, pagerDuty.url(), "k".repeat(32), SignedRequest.SECRET);
        try (Appliance tocsin = start(folder, rules, config)) {
            HttpCaller http = new HttpCaller(tocsin.address());

            http.telemetry(SampleMessages.component("n1", "disk", "unhealthy"));
            await().until(() -> pagerDuty.incidents().size() == 1);
            await().until(() -> slack.posts().size() == 1);
            String incident = pagerDuty.incidents().keySet().iterator().next();
            http.callBack(pagerDuty.event("incident.triggered", incident, null, Instant.now()));
            http.callBack(pagerDuty.event("incident.acknowledged", incident, "PABC123", Instant.now()));
            assertThat(http.alerts("&node=n1").get(0).getString("state")).isEqualTo("acknowledged");

            http.telemetry(SampleMessages.component("n2", "disk", "unhealthy"));
            await().until(() -> slack.posts().size() == 2);
            http.callBack(slack.click("Acknowledge", "U012ABC"));
            await().until(() ->
                    http.alerts("&node=n2").get(0).getString("state").equals("acknowledged"));
        } finally {
            vertx.close().await();
        }
    }

    @Test
    void usersCanLogInByOpenIdConnect(@TempDir Path folder) throws Exception {
        Path rules =
                EditedRules.only(folder.resolve("rules"), "threshold/component").folder();
        try (OidcServer provider = new OidcServer(false);
                Appliance tocsin = start(folder, rules, """
                        accounts:
                          oidc: {issuer: "%s", client_id: tocsin, client_secret: secret, roles: {viewer: ["*"]}}
                        """.formatted(provider.issuer()))) {
            // on a busy machine the first answer of the provider may take longer than a log-in waits for it
            HttpCaller http = new HttpCaller(tocsin.address());
            await().until(() -> http.get("/login/oidc").status() == 302);
            provider.nextClaims(Map.of("preferred_username", "ann"));
            HttpClient browser = HttpClient.newBuilder()
                    .cookieHandler(new CookieManager(null, CookiePolicy.ACCEPT_ALL))
                    .followRedirects(HttpClient.Redirect.ALWAYS)
                    .build();
            for (String path : List.of("/login/oidc", "/api/v1/session")) {
                HttpResponse<String> answer = browser.send(
                        HttpRequest.newBuilder(URI.create(tocsin.address() + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
                assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
            }
        }
    }

    /** Starts with a clock that is two hours ahead, and sets it right. */
    private static Appliance start(Path folder, Path rules, String config) throws Exception {
        Map<String, String> sets = Map.of(
                "http.port", "0", "hazelcast.enabled", "false", "collect.host.enabled", "false", "rehearse", "false");
        AtomicReference<Duration> ahead = new AtomicReference<>(Duration.ofHours(2));
        Clock wall = ((InstantSource) () -> Instant.now().plus(ahead.get())).withZone(ZoneOffset.UTC);
        Path file = Files.writeString(folder.resolve("tocsin.yaml"), config);
        Overrides overrides = new Overrides(rules, folder.resolve("data"));
        Appliance tocsin = Appliance.start(
                ConfigLoader.load(file, sets, Map.of(), overrides).settings(), wall);
        ahead.set(Duration.ZERO);
        return tocsin;
    }

    /** Repeats the request until it is carried out, as PagerDuty does. */
}
