package io.tocsin.collect.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.FreePorts;
import io.tocsin.Slow;
import io.tocsin.connect.ConnectFixtures;
import io.tocsin.connect.Connector;
import io.tocsin.connect.ProxySettings;
import io.tocsin.fake.ForwardProxy;
import io.tocsin.model.CheckResult;
import io.tocsin.platform.secret.Secret;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.junit5.VertxExtension;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(VertxExtension.class)
class NetworkProbeTest {
    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration SHORT_TIMEOUT = Duration.ofMillis(200);

    private Vertx vertx;
    private int port;

    @BeforeEach
    void serve(Vertx vertx) throws Exception {
        this.vertx = vertx;
        port = vertx.createHttpServer()
                .requestHandler(this::answer)
                .listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS)
                .actualPort();
    }

    private void answer(HttpServerRequest request) {
        switch (request.path()) {
            case "/ok" -> request.response().end("state: ready");
            case "/login" ->
                request.response()
                        .setStatusCode("Basic dXNlcjpwQHNz".equals(request.getHeader("Authorization")) ? 200 : 401)
                        .end("hello user:p@ss of " + request.getHeader("X-Tenant") + " " + request.query());
            case "/letters" -> request.response().end("a".repeat(60_000) + "\nstate: ready");
            case "/broken" -> request.response().setStatusCode(500).end("oops");
            case "/moved" ->
                request.response()
                        .setStatusCode(302)
                        .putHeader("Location", "/ok")
                        .end();
            case "/to" ->
                request.response()
                        .setStatusCode(301)
                        .putHeader("Location", request.query())
                        .end();
            case "/loop" ->
                request.response()
                        .setStatusCode(307)
                        .putHeader("Location", "?session=SECRET")
                        .end();
            case "/agent" -> request.response().end("agent " + request.getHeader("User-Agent"));
            case "/consent" ->
                request.response()
                        .setStatusCode("seen=1".equals(request.getHeader("Cookie")) ? 200 : 302)
                        .putHeader("Set-Cookie", "seen=1; Path=/; HttpOnly")
                        .putHeader("Location", "/consent")
                        .end();
            case "/endless" -> {
                var response = request.response().setChunked(true);
                vertx.setPeriodic(1, id -> {
                    if (response.closed()) {
                        vertx.cancelTimer(id);
                    } else if (!response.writeQueueFull()) {
                        response.write("x".repeat(8192));
                    }
                });
            }
            case "/headers" ->
                request.response().putHeader("Link", "x".repeat(100_000)).end("state: ready");
            case "/cut" -> request.connection().close();
            case "/drip" -> request.response().setChunked(true).write("state: ");
            default -> {
                // "/slow" never answers
            }
        }
    }

    @Test
    void expectedStatusAndBodyPass() throws Exception {
        ProbeResult answer = http("/ok", 0, "state: (ready|busy)", LONG_TIMEOUT);

        assertThat(answer.result()).isEqualTo(CheckResult.PASS);
        assertThat(answer.details()).containsEntry("status", 200);
        assertThat(http("/broken", 500, null, LONG_TIMEOUT).result()).isEqualTo(CheckResult.PASS);
    }

    @Test
    void otherStatusFailsNamingBoth() throws Exception {
        ProbeResult answer = http("/broken", 0, null, LONG_TIMEOUT);

        assertThat(answer.result()).isEqualTo(CheckResult.FAIL);
        assertThat(answer.error()).endsWith("/broken returned status 500, expected 200 to 299");
        assertThat(http("/ok", 204, null, LONG_TIMEOUT).error()).endsWith("returned status 200, expected 204");
    }

    @Test
    void redirectIsNotFollowed() throws Exception {
        assertThat(http("/moved", 0, null, LONG_TIMEOUT).details()).containsEntry("status", 302);
    }

    @Test
    void credentialsFollowARedirectOnlyOnTheSameServer() throws Exception {
        String otherHost = "/to?http://localhost:" + port;

        assertThat(following("/to?/login", LONG_TIMEOUT).result()).isEqualTo(CheckResult.PASS);
        assertThat(following(otherHost + "/login", LONG_TIMEOUT).details()).containsEntry("status", 401);
        assertThat(following(otherHost + "/to?http://127.0.0.1:" + port + "/login", LONG_TIMEOUT)
                        .details())
                .containsEntry("status", 401);
    }

    @Test
    void everyRequestNamesItsClientAlsoOnAnotherServer() throws Exception {
        URI elsewhere = URI.create("http://127.0.0.1:" + port + "/to?http://localhost:" + port + "/agent");
        var usual = ProbeFixtures.http(elsewhere, 0, "^agent tocsin/.", Map.of(), null, true);
        var own = ProbeFixtures.http(elsewhere, 0, "^agent shop$", Map.of("user-agent", Secret.of("shop")), null, true);

        assertThat(http("/agent", 0, "^agent tocsin/.", LONG_TIMEOUT).error()).isNull();
        assertThat(check(new HttpProbe(vertx, ConnectFixtures.connector(vertx), usual, LONG_TIMEOUT))
                        .error())
                .isNull();
        assertThat(check(new HttpProbe(vertx, ConnectFixtures.connector(vertx), own, LONG_TIMEOUT))
                        .error())
                .isNull();
    }

    @Test
    void siteThatRedirectsUntilItGetsItsCookieIsNoLoop() throws Exception {
        assertThat(following("/consent", LONG_TIMEOUT).error()).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "a=1, http://www.shop.org/cart/x, a=1",
        "a=1, http://www.shop.org/carts, ''",
        "a=1; Path=/, https://www.shop.org, a=1",
        "a=1; Path=/, http://login.www.shop.org/, ''",
        "a=1; Path=/; Domain=.Shop.org, http://login.shop.org/, a=1",
        "a=1; Path=/; Domain=shop.org, http://myshop.org/, ''",
        "a=1; Path=/; Domain=other.org, http://other.org/, ''",
        "a=1; Path=/; Domain=org, http://other.org/, ''",
        "a=1; Path=/; Secure, http://www.shop.org/, ''",
        "a=1; Path=/; Max-Age=0, http://www.shop.org/, ''",
        ";=;, http://www.shop.org/cart/x, ''"
    })
    void cookieGoesOnlyWhereItBelongs(String set, URI to, String sent) {
        CookieJar jar = new CookieJar();
        jar.take(URI.create("https://www.shop.org/cart/new"), List.of(set));
        assertThat(jar.header(to)).isEqualTo(sent);
    }

    @ParameterizedTest
    @CsvSource({
        "http://shop, https://SHOP/a, true",
        "https://shop, http://shop, false",
        "http://shop, http://shop:81, false"
    })
    void serverIsTheSameAfterAnUpgradeToHttpsOnly(URI from, URI to, boolean same) {
        assertThat(Redirects.staysOnServer(from, to)).isEqualTo(same);
    }

    @Test
    void redirectsThatLeadNowhereFailWithTheReason() throws Exception {
        assertThat(following("/loop", LONG_TIMEOUT).error())
                .contains("redirects more than 10 times")
                .doesNotContain("SECRET");
        assertThat(following("/to?mailto:ann", LONG_TIMEOUT).error()).endsWith("no http:// or https:// address");
        assertThat(following("/to?/slow", SHORT_TIMEOUT).result()).isEqualTo(CheckResult.TIMEOUT);
    }

    private ProbeResult following(String path, Duration timeout) throws Exception {
        URI url = URI.create("http://user:p%40ss@127.0.0.1:" + port + path);
        var page = ProbeFixtures.http(url, 0, null, Map.of(), null, true);
        return check(new HttpProbe(vertx, ConnectFixtures.connector(vertx), page, timeout));
    }

    @Test
    void nameThatDoesNotResolveIsAMissingConnection() throws Exception {
        Connector connector = new Connector(vertx, "test", ProxySettings.NONE, name -> {
            throw new UnknownHostException(name);
        });

        assertThat(check(new TcpProbe(vertx, connector, new ProbeSettings.Tcp("db-1", 5432, null, null), LONG_TIMEOUT))
                        .details())
                .containsEntry("node_connection", "none")
                .containsEntry("name_unresolved", true);
    }

    @Test
    void bodyWithoutAMatchFailsNamingBoth() throws Exception {
        ProbeResult answer = http("/ok", 0, "state: sleeping", LONG_TIMEOUT);

        assertThat(answer.result()).isEqualTo(CheckResult.FAIL);
        assertThat(answer.error()).contains("\"state: sleeping\"", "begins \"state: ready\"");
    }

    @Test
    void bodyMayUseLookaroundAndBackreferences() throws Exception {
        assertThat(http("/ok", 0, "(?<=state: )(?!down)", LONG_TIMEOUT).result())
                .isEqualTo(CheckResult.PASS);
        assertThat(http("/ok", 0, "(t)a\\1", LONG_TIMEOUT).result()).isEqualTo(CheckResult.PASS);
    }

    @Test
    @Slow
    void expressionThatBacktracksOrRecursesTooMuchStillGetsItsResult() throws Exception {
        assertThat(http("/letters", 0, "(.*a){20}b|ready", LONG_TIMEOUT).result())
                .isEqualTo(CheckResult.PASS);
        assertThat(http("/letters", 0, "(a|bc)*\\nstate", LONG_TIMEOUT).result())
                .isEqualTo(CheckResult.PASS);
        assertThat(http("/letters", 0, "(a|bc)+.state", LONG_TIMEOUT).error())
                .contains("without a match of /(a|bc)+.state/");
    }

    @Test
    void matchThatOnlyRe2SeesDoesNotPassTheCheck() throws Exception {
        // the first alternative ends the search in Java, where the class is an empty intersection; RE2 reads it as x, &
        // or r
        ProbeResult answer = http("/letters", 0, "(a|bc)*!|[x&&r]eady", LONG_TIMEOUT);

        assertThat(answer.result()).isEqualTo(CheckResult.FAIL);
        assertThat(answer.error()).contains("takes too long");
    }

    @Test
    @Slow
    void searchThatCannotBeBoundedFailsTheCheckAndSaysWhy() throws Exception {
        ProbeResult answer = http("/letters", 0, "(.*a){20}(?=b)", LONG_TIMEOUT);

        assertThat(answer.result()).isEqualTo(CheckResult.FAIL);
        assertThat(answer.error()).contains("the search for /(.*a){20}(?=b)/ takes too long", "RE2");
    }

    @Test
    void endlessBodyIsCut() throws Exception {
        ProbeResult answer = http("/endless", 0, "never", LONG_TIMEOUT);

        assertThat(answer.result()).isEqualTo(CheckResult.FAIL);
        assertThat(answer.details()).containsEntry("body_cut_at", 4 << 20);
        assertThat(http("/endless", 0, null, LONG_TIMEOUT).result()).isEqualTo(CheckResult.PASS);
    }

    @Test
    void statusCountsHoweverLongTheHeadersAre() throws Exception {
        assertThat(http("/headers", 0, null, LONG_TIMEOUT).result()).isEqualTo(CheckResult.PASS);
        assertThat(http("/headers", 0, "ready", LONG_TIMEOUT).error())
                .endsWith("/headers: the headers of the response cannot be read: HTTP header is larger than 65536"
                        + " bytes, expected a response");
    }

    @Test
    void slowAnswerAndSlowBodyTimeOut() throws Exception {
        for (String path : new String[] {"/slow", "/drip"}) {
            ProbeResult answer = http(path, 0, "ready", SHORT_TIMEOUT);
            assertThat(answer.result()).isEqualTo(CheckResult.TIMEOUT);
            assertThat(answer.error()).contains(path).endsWith(" within 200ms");
        }
        assertThat(http("/slow", 0, null, SHORT_TIMEOUT).error()).endsWith("/slow: no response within 200ms");
    }

    @Test
    void refusedAndBrokenConnectionsFail() throws Exception {
        ProbeResult refused = check(new HttpProbe(
                vertx,
                ConnectFixtures.connector(vertx),
                ProbeFixtures.http(URI.create("http://u:p@127.0.0.1:" + FreePorts.free() + "/x?k=s"), 0, null),
                LONG_TIMEOUT));
        assertThat(refused.result()).isEqualTo(CheckResult.FAIL);
        assertThat(refused.error()).contains("the connection was refused").doesNotContain("u:p", "k=s");
        ProbeResult cut = http("/cut", 0, null, LONG_TIMEOUT);
        assertThat(cut.result()).isEqualTo(CheckResult.FAIL);
        assertThat(cut.error()).contains("the connection was closed before a response");
    }

    @Test
    void userInTheAddressLogsInAndNoSecretIsShown() throws Exception {
        URI url = URI.create("http://user:p%40ss@127.0.0.1:" + port + "/login?key=SECRETMARK");
        var settings = new ProbeSettings.Http(
                url,
                0,
                "goodbye",
                Map.of("X-Tenant", Secret.of("SECRETTENANT")),
                null,
                false,
                ProbeRequest.GET,
                PageChecks.NONE);
        ProbeResult answer = check(new HttpProbe(vertx, ConnectFixtures.connector(vertx), settings, LONG_TIMEOUT));

        assertThat(answer.details()).containsEntry("status", 200);
        assertThat(answer.error()).contains("begins \"hello *** of *** ***\"");
        assertThat(answer.toString() + settings).doesNotContain("p@ss", "p%40ss", "SECRETTENANT", "dXNlcjpwQHNz");
        assertThat(http("/login", 401, null, LONG_TIMEOUT).result()).isEqualTo(CheckResult.PASS);
    }

    @Test
    void serviceIsFoundAtAnyAddressOfItsName() throws Exception {
        Connector connector = connector(ProxySettings.NONE, "127.0.0.2", "127.0.0.1");
        var http = ProbeFixtures.http(URI.create("http://shop.test:" + port + "/ok"), 0, null);
        assertThat(check(new HttpProbe(vertx, connector, http, LONG_TIMEOUT)).result())
                .isEqualTo(CheckResult.PASS);
        var tcp = new ProbeSettings.Tcp("shop.test", port, null, null);
        assertThat(check(new TcpProbe(vertx, connector, tcp, LONG_TIMEOUT)).result())
                .isEqualTo(CheckResult.PASS);
    }

    @Test
    void proxyIsNamedInTheResult() throws Exception {
        ForwardProxy server = ForwardProxy.start(vertx, null);
        ProxySettings proxies =
                new ProxySettings(new ProxySettings.Proxy("127.0.0.1", server.port(), null), null, List.of());
        var http = ProbeFixtures.http(URI.create("http://shop.test:" + port + "/ok"), 0, null);
        // only the proxy knows the name
        ProbeResult answer = check(new HttpProbe(vertx, connector(proxies), http, LONG_TIMEOUT));
        assertThat(answer.result()).isEqualTo(CheckResult.PASS);
        assertThat(answer.details()).containsEntry("proxy", "127.0.0.1:" + server.port());
        var broken = ProbeFixtures.http(URI.create("http://shop.test:" + port + "/broken"), 0, null);
        assertThat(check(new HttpProbe(vertx, connector(proxies), broken, LONG_TIMEOUT))
                        .error())
                .endsWith("/broken returned status 500 through proxy 127.0.0.1:" + server.port()
                        + ", expected 200 to 299");
        server.stop();
        assertThat(check(new HttpProbe(vertx, connector(proxies), http, LONG_TIMEOUT))
                        .error())
                .contains("shop.test:" + port + "/ok: proxy 127.0.0.1:" + server.port() + " cannot be reached");
    }

    private Connector connector(ProxySettings proxies, String... addresses) {
        return new Connector(vertx, "test-lookup", proxies, name -> {
            List<InetAddress> found = new ArrayList<>();
            for (String address : addresses) {
                found.add(InetAddress.getByName(address));
            }
            if (found.isEmpty()) {
                throw new UnknownHostException(name);
            }
            return found.toArray(InetAddress[]::new);
        });
    }

    @Test
    void openPortPassesAndAClosedOneFails() throws Exception {
        ProbeResult open = check(new TcpProbe(
                vertx,
                ConnectFixtures.connector(vertx),
                new ProbeSettings.Tcp("127.0.0.1", port, null, null),
                LONG_TIMEOUT));
        assertThat(open.result()).isEqualTo(CheckResult.PASS);
        ProbeResult closed = check(new TcpProbe(
                vertx,
                ConnectFixtures.connector(vertx),
                new ProbeSettings.Tcp("127.0.0.1", FreePorts.free(), null, null),
                LONG_TIMEOUT));
        assertThat(closed.result()).isEqualTo(CheckResult.FAIL);
        assertThat(closed.error()).endsWith("the connection was refused, expected an open port");
    }

    @Test
    void nameResolvesToWhatIsExpected() throws Exception {
        ProbeResult localhost = dns("localhost", "127.0.0.1");
        assertThat(localhost.result()).isEqualTo(CheckResult.PASS);
        assertThat(localhost.details().get("addresses").toString()).contains("127.0.0.1");
        assertThat(dns("localhost", null).result()).isEqualTo(CheckResult.PASS);
        ProbeResult other = dns("localhost", "192.0.2.1");
        assertThat(other.result()).isEqualTo(CheckResult.FAIL);
        assertThat(other.error()).contains("127.0.0.1", "expected 192.0.2.1 among them");
    }

    @Test
    void expectedAddressMustBeOne() {
        assertThatThrownBy(() -> new DnsProbe(
                        ConnectFixtures.connector(vertx),
                        new ProbeSettings.Dns("localhost", "elsewhere"),
                        LONG_TIMEOUT))
                .hasMessageContaining("\"elsewhere\" is not an IP address");
    }

    private ProbeResult http(String path, int status, String body, Duration timeout) throws Exception {
        URI url = URI.create("http://127.0.0.1:" + port + path);
        return check(
                new HttpProbe(vertx, ConnectFixtures.connector(vertx), ProbeFixtures.http(url, status, body), timeout));
    }

    private ProbeResult dns(String name, String expect) throws Exception {
        return check(new DnsProbe(ConnectFixtures.connector(vertx), new ProbeSettings.Dns(name, expect), LONG_TIMEOUT));
    }

    private static ProbeResult check(Probe probe) throws Exception {
        try {
            return probe.check().toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
        } finally {
            probe.close();
        }
    }
}
