package io.tocsin.it.sources;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.fake.IssuedCertificate;
import io.tocsin.fake.TlsServer;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shipped limits, without their holds, on the certificate of a probed site, through its expiry and renewals. */
@Slow
class CertificateAlertsTest {
    private static final String DAYS = "certificate_days_left_low";
    private static final String SHARE = "certificate_lifetime_left_percent_low";
    private static final IssuedCertificate CA = IssuedCertificate.root("Root", -1000, 1000);

    @TempDir
    Path folder;

    private final Vertx vertx = Vertx.vertx();
    private TlsServer site;
    private LocalAppliance tocsin;

    @BeforeEach
    void start() throws Exception {
        site = new TlsServer(vertx, new HttpServerOptions(), CA.server("shop.test", -88, 2));
        Path rules = EditedRules.only(folder.resolve("rules"), "threshold/health_check", "absence/node_silent")
                .folder();
        Files.writeString(rules.resolve("absence/own.drl"), """
                package rules;
                import io.tocsin.model.*;
                rule "a node counts as silent" when $s : Source(check == null, silent)
                then insertLogical(Finding.of("counts_as_silent", $s).warning("is silent")); end
                """);
        String limits = Files.readString(Path.of("rules/threshold/limits.csv"));
        Files.writeString(rules.resolve("threshold/limits.csv"), limits.replaceAll(",10?m,", ",0s,"));
        tocsin = new LocalAppliance(folder, rules)
                .withSkips()
                .set("telemetry.default_ttl=5s")
                .config("""
                collect:
                  probes:
                    shop:
                      node: web-1
                      component: shop
                      every: 5s
                      timeout: 5s
                      follow_redirects: true
                      http: https://127.0.0.1:%d/
                      tls: {ca: '%s', server_name: shop.test}
                """.formatted(site.port(), CA.write(folder.resolve("ca.pem"))));
        tocsin.start();
    }

    @AfterEach
    void end() {
        tocsin.close();
        vertx.close().await();
    }

    @Test
    void alertOutlastsTheExpiryAndEndsWithItsCertificateOrItsProbe() {
        JsonObject alert = awaitFiring(DAYS);
        assertThat(alert.getString("message")).startsWith("the certificate of shop.test:" + site.port() + " has ");
        assertThat(alert.getString("subject")).isEqualTo("web-1/certificate_days_left{check=shop}");

        site.present(CA.server("shop.test", -91, -1));
        assertThat(awaitFiring("health_check_failed").getString("message")).contains("the certificate expired at");
        assertThat(open(DAYS)).singleElement().satisfies(same -> {
            assertThat(same.getString("id")).isEqualTo(alert.getString("id"));
            assertThat(same.getString("severity")).isEqualTo("critical");
            assertThat(same.getDouble("value")).isNegative();
        });

        site.present(CA.server("shop.test", -5.7, 0.3));
        awaitFiring(SHARE);
        assertThat(open(DAYS)).isEmpty();

        tocsin.stop();
        site.present(CA.server("shop.test", -88, 2));
        tocsin.start();
        awaitFiring(DAYS);
        assertThat(open(SHARE)).as("renewed while Tocsin was stopped").isEmpty();

        tocsin.config(
                "collect: {probes: {shop: {node: web-1, component: shop, tcp: '127.0.0.1:" + site.port() + "'}}}");
        tocsin.run("reload");
        tocsin.skipping(60).until(() -> open(DAYS).isEmpty());
    }

    @Test
    void certificateBehindARedirectHasItsOwnAlertWhileTheWayLeadsThere() throws Exception {
        TlsServer www = new TlsServer(vertx, new HttpServerOptions(), CA.server("localhost", -89, 1));
        String host = "localhost:" + www.port();
        site.present(CA.server("shop.test", -1, 89));
        site.redirect("https://" + host + "/");
        JsonObject alert = tocsin.skipping(120)
                .until(
                        () -> open(DAYS),
                        all -> all.size() == 1
                                && all.get(0).getString("subject").contains(host))
                .get(0);
        assertThat(alert.getString("severity")).isEqualTo("critical");
        assertThat(alert.getString("message")).startsWith("the certificate of " + host + " has ");

        site.answer(500);
        awaitFiring("health_check_failed");
        assertThat(open(DAYS)).singleElement().returns(alert.getString("id"), same -> same.getString("id"));

        site.answer(200);
        tocsin.skipping(60).until(() -> open(DAYS).isEmpty());

        site.redirect("https://" + host + "/");
        awaitFiring(DAYS);
        tocsin.config("collect: {probes: {}}");
        tocsin.run("reload");
        tocsin.skipping(60).until(() -> open(DAYS).isEmpty());
    }

    @Test
    void certificateOfALoadBalancerKeepsNoDeadNodeUp() {
        awaitFiring(DAYS);
        site.answer(502);
        awaitFiring("counts_as_silent");
        assertThat(open("node_silent")).as("the alerts of the probe say it").isEmpty();
    }

    private JsonObject awaitFiring(String type) {
        return tocsin.skipping(120)
                .until(() -> open(type), alerts -> !alerts.isEmpty())
                .get(0);
    }

    private List<JsonObject> open(String type) {
        return tocsin.http().alerts("&state=firing").stream()
                .filter(alert -> alert.getString("alert_type").equals(type))
                .toList();
    }
}
