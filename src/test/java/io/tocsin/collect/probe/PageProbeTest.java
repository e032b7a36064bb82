package io.tocsin.collect.probe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tocsin.Slow;
import io.tocsin.collect.FakeClusterRouter;
import io.tocsin.collect.Stagger;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Kinds;
import io.tocsin.config.Overrides;
import io.tocsin.connect.ConnectFixtures;
import io.tocsin.model.CheckResult;
import io.tocsin.model.Metric;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.junit5.VertxExtension;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** HTTP probes, each read from a configuration, against a server that sends the pages of a test. */
@ExtendWith(VertxExtension.class)
@Slow
class PageProbeTest {
    private static final int LIMIT = 4 << 20;
    private static final String SHOP = "<p>socks</p>\n".repeat(16_000) + "Add to cart";

    private final Map<String, Handler<HttpServerRequest>> pages = new ConcurrentHashMap<>();

    /** Each as its method, path, type and body. */
    private final List<String> requests = new CopyOnWriteArrayList<>();

    @TempDir
    Path folder;

    private Vertx vertx;
    private int port;

    @BeforeEach
    void serve(Vertx vertx) {
        this.vertx = vertx;
        port = vertx.createHttpServer()
                .requestHandler(request -> request.body().onSuccess(body -> {
                    requests.add((request.method() + " " + request.path() + " "
                                    + request.headers().getAll("Content-Type") + " " + body)
                            .strip());
                    pages.get(request.path()).handle(request);
                }))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
    }

    @Test
    void textsAreFoundAtTheEndOfALongPage() throws Exception {
        page(SHOP);

        assertThat(error("body: Add to cart")).isNull();
        assertThat(error("body: Add to cart, body_not: Fatal error")).isNull();
        assertThat(error("body: socks, body_not: to cart")).isEqualTo("contains the forbidden text \"to cart\"");
        assertThat(error("body: Sold out"))
                .startsWith("returned a body of 208011 characters without \"Sold out\", it begins \"<p>socks");
    }

    @Test
    void errorNamesThePlainTextAndTheTitleOfThePage() throws Exception {
        page("<!doctype html>\n<html><head><TITLE lang=en> Back soon </TITLE></head><body>Sorry</body></html>");

        assertThat(error("body: '[$]5\\.00'")).endsWith("without \"$5.00\", its title is \"Back soon\"");
        assertThat(error("body: '\\d+ items'")).contains("without a match of /\\d+ items/");
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 8 * 1024 - 4, 64 * 1024 - 4})
    void textMaySpanTwoChunksWithinACharacter(int before) throws Exception {
        Buffer page = Buffer.buffer("x".repeat(before) + "Menü");
        pages.put(
                "/",
                request -> request.response()
                        .setChunked(true)
                        .write(page.slice(0, page.length() - 1))
                        .onSuccess(sent -> request.response().end(page.slice(page.length() - 1, page.length()))));

        assertThat(error("body: Menü")).isNull();
    }

    @Test
    void pageThatIsCutSaysSoAndFailsTheChecksOfTheWhole() throws Exception {
        page("x".repeat(LIMIT - 3) + "end");
        assertThat(error("body: end")).isNull();
        assertThat(error("body: end, body_not: Fatal")).isNull();

        page("x".repeat(LIMIT - 2) + "end");
        assertThat(error("body: end"))
                .startsWith("has no match of \"end\" in its first 4 MiB, where the probe stopped reading");
        assertThat(error("body_not: Fatal")).startsWith("is longer than 4 MiB, where the probe stopped reading");
        assertThat(error("json: {/a: b}")).endsWith("so its JSON cannot be checked");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            text/html; charset=ISO-8859-1   | windows-1252 | Menü 5 €
            text/html; Charset="iso-8859-15"| ISO-8859-15  | Menü 5 €
            text/html                       | windows-1252 | Menü 5 €
            text/html                       | UTF-8        | Menü 5 €
            text/html; charset=ISO-8859-1   | UTF-8        | Menü 5 €
            text/html; charset=klingon      | UTF-8        | Menü 5 €
            text/html                       | ISO-8859-15  | <!-- <meta charset=utf-8> --><META charset='ISO-8859-15'>Menü 5 €
            text/html; charset=klingon      | ISO-8859-15  | <meta http-equiv=Content-Type content="text/html; charset=latin-9">Menü 5 €
            text/html; charset=utf-8        | UTF-8        | <meta charset=koi8-r>Menü 5 €
            text/html                       | UTF-8        | <meta charset=utf-16>Menü 5 €
            text/html                       | UTF-8        | <meta name=description content="on charset=koi8-r">Menü 5 €
            text/html                       | ISO-8859-15  | <script src="a.js"/><meta charset="latin-9"/>Menü 5 €
            text/html; charset=x-cp1250     | windows-1250 | Menü 5 €
            text/plain                      | UTF-8        | <meta charset=koi8-r>Menü 5 €
            application/xml                 | ISO-8859-15  | <?xml version="1.0" encoding="ISO-8859-15"?><a>Menü 5 €</a>
            text/html; charset=koi8-r       | UTF-16       | Menü 5 €
            text/html                       | x-UTF-16LE-BOM | Menü 5 €
            """)
    void charsetIsThatOfABrowser(String type, String charset, String text) throws Exception {
        page(text.getBytes(Charset.forName(charset)), "Content-Type", type);

        assertThat(error("body: Menü 5 €")).isNull();
    }

    @Test
    void unknownCharsetIsNamedIfTheTextIsMissing() throws Exception {
        page("closed".getBytes(UTF_8), "Content-Type", "text/html; charset=klingon");

        assertThat(error("body: open")).endsWith("; its charset klingon is unknown, so it was read as UTF-8");
    }

    @Test
    void packedPageIsUnpacked() throws Exception {
        byte[] shop = SHOP.getBytes(UTF_8);
        Map<String, byte[]> packed = Map.of(
                "gzip", gzip(shop, 1),
                "deflate", deflate(shop, false),
                "Deflate", deflate(shop, true),
                "deflate, gzip", gzip(deflate(shop, false), 1),
                "none", shop);
        for (String encoding : packed.keySet()) {
            page(packed.get(encoding), "Content-Encoding", encoding);
            assertThat(error("body: Add to cart")).as(encoding).isNull();
        }
    }

    @Test
    void pageThatCannotBeUnpackedFailsOnlyACheckOfItsText() throws Exception {
        page(Buffer.buffer(gzip(SHOP.getBytes(UTF_8), 1)).getBytes(0, 100), "Content-Encoding", "gzip");
        assertThat(error("body_not: Fatal")).isEqualTo("returned a body in gzip that ends early");
        page("plain text".getBytes(UTF_8), "Content-Encoding", "gzip");
        assertThat(error("body_not: Fatal")).startsWith("returned a body that is not valid gzip");
        page("plain text".getBytes(UTF_8), "Content-Encoding", "br");
        assertThat(error("body_not: Fatal")).contains("the encoding br, which a probe cannot unpack");
        assertThat(error("status: 200")).isNull();
    }

    @Test
    void pageThatUnpacksToGigabytesIsCut() throws Exception {
        page(gzip(new byte[1 << 20], 3000), "Content-Encoding", "gzip");

        assertThat(error("body_not: Fatal")).startsWith("is longer than 4 MiB");
    }

    @Test
    void pageThatHangsFailsAtTheTimeout() throws Exception {
        pages.put("/", request -> begin(request, 5000).write("Add to car"));

        for (String keys : List.of("timeout: 2s", "timeout: 2s, body: Add")) {
            ProbeResult result = check(keys);
            assertThat(result.result()).isEqualTo(CheckResult.TIMEOUT);
            assertThat(result.error()).endsWith("/ sent 10 of 5,000 bytes, and did not finish within 2s");
            assertThat(result.details()).containsEntry("status", 200).doesNotContainKey("node_connection");
        }
    }

    @Test
    void pageThatEndsEarlyFails() throws Exception {
        pages.put(
                "/",
                request -> begin(request, 5000)
                        .write("Add to car")
                        .onSuccess(sent -> request.connection().close()));

        assertThat(error("status: 200")).isEqualTo("sent 10 of 5,000 bytes, and then the connection was closed");
        assertThat(error("body_not: Fatal")).isEqualTo("sent 10 of 5,000 bytes, and then the connection was closed");
    }

    @Test
    void neitherAStreamNorADownloadIsAwaited() throws Exception {
        pages.put("/", request -> request.response().setChunked(true).write("data: 1\n"));
        assertThat(error("status: 200")).isNull();

        pages.put("/", request -> begin(request, 1 << 30).write("data: 1\n".repeat(8 * 1024)));
        assertThat(error("status: 200")).isNull();
        assertThat(error("body: data")).isNull();
    }

    @Test
    void slowStreamWithALengthPassesInTheTimeOfItsHeaders() throws Exception {
        pages.put("/", request -> {
            begin(request, 1 << 30).write("x");
            long timer = vertx.setPeriodic(20, any -> request.response().write("x"));
            request.response().closeHandler(closed -> vertx.cancelTimer(timer));
        });

        ProbeResult result = check("timeout: 2s");
        assertThat(result.error()).isNull();
        assertThat(result.took()).isLessThan(Duration.ofSeconds(2));
    }

    @ParameterizedTest
    @CsvSource({"HEAD, 200", "GET, 204", "GET, 304"})
    void responseWithoutABodyMayStateALength(String method, int status) throws Exception {
        String head = "HTTP/1.1 " + status + " Fine\r\nContent-Length: 5000\r\nContent-Encoding: gzip\r\n\r\n";
        port = vertx.createNetServer()
                .connectHandler(socket -> socket.handler(request -> socket.write(head)))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();

        assertThat(error("method: " + method + ", status: " + status + (status == 200 ? "" : ", body_not: Fatal")))
                .isNull();
        assertThat(error("method: " + method + ", status: " + status)).isNull();
    }

    @Test
    void wildcardBeforeAForbiddenTextUsesUpNoStepsOnAHealthyPage() throws Exception {
        // RE2 has no lookahead, so it cannot stand in for a search that has run out of steps
        String minified = SHOP.replace("\n", "");
        for (String text : List.of(".*Fatal(?= error).*", "(?i).*?fatal(?= error)")) {
            page(minified);
            assertThat(error("body_not: '" + text + "'")).isNull();
            page(minified + "Fatal error");
            assertThat(error("body_not: '" + text + "'")).isEqualTo("contains the forbidden text /" + text + "/");
        }
        page("Fatal error");
        assertThat(error("body_not: '.*+Fatal'")).isNull();
    }

    @Test
    void valueOfTheRequestBodyIsNotShownInTheAddressOfARedirect() throws Exception {
        pages.put(
                "/",
                request -> request.response()
                        .setStatusCode(303)
                        .putHeader("Location", "/session/abc12345")
                        .end());
        pages.put(
                "/session/abc12345",
                request -> request.response().setStatusCode(500).end());

        ProbeResult result = check("follow_redirects: true, request_body: 'token=abc12345'");
        assertThat(result.details()).containsEntry("redirected_to", "http://127.0.0.1:" + port + "/session/***");
        assertThat(result.error()).contains("/session/***").doesNotContain("abc12345");
    }

    @Test
    void requestBodyIsPostedWithItsTypeAndNeverShown() throws Exception {
        page("{\"error\": \"wrong password hünter-2\"}");

        assertThat(error("request_body: 'user=ann&password=h%C3%BCnter-2', body: Welcome"))
                .endsWith("without \"Welcome\"");
        assertThat(error("method: PUT, request_body: '{\"pin\":\"hünter-2\"}', json: {/error: none}"))
                .isEqualTo("returned \"wrong password ***\" at /error, expected \"none\"");
        assertThat(error("request_body: <a/>, headers: {content-type: text/xml}"))
                .isNull();
        assertThat(requests)
                .containsExactly(
                        "POST / [application/x-www-form-urlencoded] user=ann&password=h%C3%BCnter-2",
                        "PUT / [application/json] {\"pin\":\"hünter-2\"}", "POST / [text/xml] <a/>");
        assertThat(probe("/", "request_body: SECRETMARK").toString()).doesNotContain("SECRETMARK");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            POST | 307 | 127.0.0.1 | POST /next [text/plain] pin
            PUT  | 301 | 127.0.0.1 | PUT /next [text/plain] pin
            POST | 302 | 127.0.0.1 | GET /next []
            PUT  | 303 | localhost | GET /next []
            POST | 308 | localhost |
            PUT  | 302 | localhost |
            """)
    void requestBodyFollowsARedirectOnlyOnItsServer(String method, int status, String host, String second)
            throws Exception {
        pages.put(
                "/",
                request -> request.response()
                        .setStatusCode(status)
                        .putHeader("Location", "http://" + host + ":" + port + "/next")
                        .end());
        pages.put("/next", request -> request.response().end());

        String error = error(
                "follow_redirects: true, request_body: pin, headers: {Content-Type: text/plain}, method: " + method);
        if (second == null) {
            assertThat(error).contains("/next, but the " + method + " goes only to the configured server");
            assertThat(requests).hasSize(1);
        } else {
            assertThat(error).isNull();
            assertThat(requests).hasSize(2).endsWith(second);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"a": {"b": "UP"}}                  | /a/b: UP           |
            \ufeff{"a/b": [1, {"c": true}]}     | /a~1b/1/c: true    |
            {"a": 1.50, "b": null}              | /a: 1.5, /b: "null" |
            {"a": {"b": "UP"}, "a": {}}         | /a/b: UP           | returned no value at /a/b, expected "UP"
            {"x": {"a": "UP"}, "a": "up"}       | /a: UP             | returned "up" at /a, expected "UP"
            {"a": 9007199254740993}             | /a: 9007199254740992 | returned "9007199254740993" at /a, expected "9007199254740992"
            {"a": ["UP"]}                       | /a: UP             | returned a list at /a, expected "UP"
            {"a": "UP"                          | /a: UP             | returned a body that is not valid JSON in line 1, it begins "{"a": "UP""
            {"a": "UP"} 1                       | /a: UP             | returned a body that is not valid JSON in line 1, it begins "{"a": "UP"} 1"
            ''                                  | /a: UP             | returned an empty body, expected JSON
            """)
    void valueInJsonMustEqualItsText(String page, String expected, String error) throws Exception {
        page(page);

        assertThat(error("json: {" + expected + "}")).isEqualTo(error);
    }

    @Test
    void jsonThatIsTooDeepOrHasNoNumberFails() throws Exception {
        page("{\"a\": 1, \"b\": " + "[".repeat(100_000));
        assertThat(error("json: {/a: 1}")).startsWith("returned JSON with more than 200 levels");
        page("{\"a\": 1e999}");
        assertThat(error("json_metrics: {waiting: /a}"))
                .isEqualTo("returned \"1e999\" at /a, expected a number for the metric waiting");
    }

    @Test
    void numberIsAMetricAlsoWhileTheCheckFailsAndEndsWithItsKey() throws Exception {
        page("{\"status\": \"DOWN\", \"queue\": {\"depth\": 120, \"age\": \"2.5\"}}");
        ProbeSettings probe = probe(
                "/",
                "json: {/status: UP}, json_metrics: {waiting: /queue/depth, age: /queue/age}, labels: {team: web}");
        FakeClusterRouter router = new FakeClusterRouter(vertx);
        ProbeVerticle verticle = new ProbeVerticle(
                probe,
                ProbeKind.of(probe, Kinds.PROBES),
                new ComponentHealthState(),
                new Stagger(router.collector.clock()),
                router.collector,
                ConnectFixtures.connector(vertx));
        String deployed = vertx.deployVerticle(verticle).await();

        await().until(() -> !router.all(Metric.class).isEmpty());
        assertThat(router.all(Metric.class))
                .extracting(metric -> metric.subject() + " " + metric.value() + " "
                        + metric.labels().get("team"))
                .containsOnly("n1/age{check=p} 2.5 web", "n1/waiting{check=p} 120.0 web");
        vertx.undeploy(deployed).await();
        verticle.reportGone(List.of(probe("/", "json_metrics: {waiting: /queue/depth}")), Kinds.PROBES);
        await().until(() -> router.departures().toString().contains("age"));
        assertThat(router.departures().toString()).doesNotContain("waiting");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            method: GET, request_body: a    | p.method: GET sends no request_body
            method: HEAD, body_not: a       | p.body_not: cannot be checked, as the response to HEAD has no body
            method: send                    | p.method: unknown method send
            body_not: "("                   | p.body_not: is not a valid regular expression
            json: {status: UP}              | p.json.status: is not a JSON pointer
            json: {/error: null}            | p.json./error: has no value
            json_metrics: {waiting: $.a}    | p.json_metrics.waiting: is not a JSON pointer
            json_metrics: {/depth: waiting} | p.json_metrics./depth: is not the name of a metric
            """)
    void mistakeIsReportedAtItsKey(String keys, String problem) {
        assertThatThrownBy(() -> probe("/", keys)).hasMessageContaining(problem);
    }

    @Test
    void pagesWithoutRoomPassWhileOthersHang() throws Exception {
        PageMemory memory = new PageMemory(256 * 1024);
        page(SHOP);
        pages.put("/hangs", request -> begin(request, 500_000).write("x".repeat(100_000)));
        ProbeSettings hanging = probe("/hangs", "body: Add to cart");
        List<Future<ProbeResult>> hung =
                IntStream.range(0, 8).mapToObj(any -> check(hanging, memory)).toList();
        await().until(() -> requests.size() >= hung.size());

        // together they are larger than the reserve
        ProbeSettings healthy = probe("/", "body: Add to cart");
        List<Future<ProbeResult>> checks =
                IntStream.range(0, 100).mapToObj(any -> check(healthy, memory)).toList();

        Future.all(checks).await();
        assertThat(checks).allMatch(one -> one.result().result() == CheckResult.PASS);
        assertThat(hung).noneMatch(Future::isComplete);
    }

    @Test
    void waitForMemoryIsNeitherATimeoutNorResponseTime() throws Exception {
        PageMemory full = new PageMemory(0);
        PageMemory.Lease all = full.reserve(vertx, 16 << 20).await();
        page(SHOP);
        pages.put("/hangs", request -> begin(request, 5000).write("x"));
        Future<ProbeResult> hangs = check(probe("/hangs", "body_not: Fatal, timeout: 3s"), full);
        Future<ProbeResult> waits = check(probe("/", "body_not: Fatal, timeout: 2s"), full);
        await().until(full::isBusy);
        Future<ProbeResult> queues = check(probe("/", "body: socks, timeout: 2s"), full);

        assertThat(hangs.await().result()).isEqualTo(CheckResult.TIMEOUT);
        assertThat(waits.isComplete()).isFalse();
        assertThat(requests).as("the third check waits for its turn").hasSize(2);
        all.release();
        assertThat(queues.await().error()).isNull();
        assertThat(waits.await().error()).isNull();
        assertThat(waits.result().took()).isLessThan(Duration.ofSeconds(2));
    }

    @Test
    void caseIsIgnoredBeyondAsciiOnlyIfAskedFor() throws Exception {
        page("STÖRUNG");

        assertThat(error("body_not: '(?i)störung'")).startsWith("contains the forbidden text");
        assertThat(error("body: '(?i)störung', body_not: STöRUNG")).isNull();
    }

    @Test
    void pageThatOnlyBrowsersCanReadIsRead() throws Exception {
        page("שלום".getBytes("ISO-8859-8"), "Content-Type", "text/html; charset=ISO-8859-8-I");
        assertThat(error("body: שלום")).isNull();

        Buffer packed = Buffer.buffer(gzip(SHOP.getBytes(UTF_8), 1));
        for (int missing : List.of(3, 8)) {
            page(packed.getBytes(0, packed.length() - missing), "Content-Encoding", "gzip");
            assertThat(error("body: Add to cart, body_not: Fatal")).isNull();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"body", "body_not"})
    void textThatYamlTakesForACommentWarns(String key) throws Exception {
        probe("/", key + ": #1045 Access denied\n      ");

        assertThat(ConfigLoader.load(folder.resolve("tocsin.yaml"), Map.of(), Map.of(), Overrides.NONE)
                        .warnings())
                .anyMatch(one -> one.toString().contains(key + ": has no value, so it checks nothing"));
    }

    @Test
    void pageOnAnotherHostPassesAndSaysSo() throws Exception {
        page("We are down");

        ProbeResult elsewhere = check("lands_on: [shop, '::1']");
        assertThat(elsewhere.error()).isNull();
        assertThat(elsewhere.details())
                .containsEntry("unexpected_host", "127.0.0.1")
                .containsEntry("expected_host", "shop or ::1");
        assertThat(check("lands_on: 127.0.0.1").details()).doesNotContainKey("unexpected_host");
        assertThat(check("status: 200").details()).doesNotContainKey("unexpected_host");
        for (String wrong : List.of("https://shop/", "shop:443")) {
            assertThatThrownBy(() -> probe("/", "lands_on: '" + wrong + "'")).hasMessageContaining("is not a host");
        }
    }

    @Test
    void probeIsQueuedWhileItWaitsForMemory() throws Exception {
        page(SHOP);
        PageMemory memory = new PageMemory(0);
        PageMemory.Lease all = memory.reserve(vertx, 4 * LIMIT).await();
        memory.reserve(vertx, 1);
        ProbeSettings settings = probe("/", "body: socks");
        Probe probe = new HttpProbe(
                vertx,
                ConnectFixtures.connector(vertx),
                (ProbeSettings.Http) settings.target(),
                settings.timeout(),
                memory);

        Future<ProbeResult> result = probe.check();
        assertThat(probe.isQueued()).isTrue();
        all.release();
        assertThat(result.await().error()).isNull();
        assertThat(probe.isQueued()).isFalse();
        probe.close();
    }

    @Test
    void streamWithItsTextPassesWithoutRoom() throws Exception {
        pages.put("/", request -> request.response().setChunked(true).write("data: 1\n".repeat(10_000)));

        assertThat(check(probe("/", "body: data"), new PageMemory(0)).await().error())
                .isNull();
    }

    private void page(String text) {
        page(text.getBytes(UTF_8), "Content-Type", "text/html");
    }

    private void page(byte[] body, String header, String value) {
        pages.put("/", request -> request.response().putHeader(header, value).end(Buffer.buffer(body)));
    }

    private static HttpServerResponse begin(HttpServerRequest request, int length) {
        return request.response().putHeader("Content-Length", String.valueOf(length));
    }

    /** The bytes so many times, each as a member of its own. */
    private static byte[] gzip(byte[] plain, int times) throws IOException {
        ByteArrayOutputStream member = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(member)) {
            out.write(plain);
        }
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int i = 0; i < times; i++) {
            member.writeTo(all);
        }
        return all.toByteArray();
    }

    private static byte[] deflate(byte[] plain, boolean raw) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        Deflater deflater = new Deflater(Deflater.BEST_SPEED, raw);
        try (OutputStream out = new DeflaterOutputStream(packed, deflater)) {
            out.write(plain);
        }
        deflater.end();
        return packed.toByteArray();
    }

    private ProbeSettings probe(String path, String keys) throws Exception {
        String patient = keys.contains("timeout") ? "" : ", timeout: 2m";
        Path file = Files.writeString(
                folder.resolve("tocsin.yaml"),
                "collect:\n  probes:\n    p: {node: n1, component: shop, every: 2m, http: 'http://127.0.0.1:" + port
                        + path + "', " + keys + patient + "}\n");
        return ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE)
                .settings()
                .probes()
                .get(0);
    }

    /** Without the address that it begins with; null if the check passes. */
    private String error(String keys) throws Exception {
        String error = check(keys).error();
        return error == null ? null : error.replace("http://127.0.0.1:" + port + "/ ", "");
    }

    private ProbeResult check(String keys) throws Exception {
        return check(probe("/", keys), PageMemory.of(vertx)).await();
    }

    private Future<ProbeResult> check(ProbeSettings settings, PageMemory memory) {
        Probe probe = new HttpProbe(
                vertx,
                ConnectFixtures.connector(vertx),
                (ProbeSettings.Http) settings.target(),
                settings.timeout(),
                memory);
        return probe.check().andThen(any -> probe.close());
    }
}
