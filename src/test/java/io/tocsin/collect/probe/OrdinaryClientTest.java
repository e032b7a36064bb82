package io.tocsin.collect.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.collect.scrape.ScrapeRequest;
import io.tocsin.connect.ConnectFixtures;
import io.tocsin.connect.HttpTarget;
import io.tocsin.platform.secret.Secret;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Probes and scrapes ask as curl does, and read the responses that it reads. */
@ExtendWith(VertxExtension.class)
class OrdinaryClientTest {
    private static final Duration PATIENT = Duration.ofSeconds(60);
    private static final String OK = "HTTP/1.1 200 OK\r\n";
    private static final String READY = "Content-Length: 5\r\n\r\nready";
    private static final String CHUNKED = "Transfer-Encoding: chunked\r\n\r\n";

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private Vertx vertx;

    @BeforeEach
    void keep(Vertx vertx) {
        this.vertx = vertx;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 200 OK\nContent-Length: 5\n\nready",
                "HTTP/1.0 200 OK\nServer: box\n\nready",
                "HTTP/1.1 200 OK\nTransfer-Encoding: chunked\n\n2\nre\n3\nady\n0\n\n",
                OK + CHUNKED + "2  \r\nre\r\n0003;a=b c\r\nady\r\n0\r\nSum: 1\r\n\r\n",
                OK + "Content-Length: 5\r\n" + READY,
                OK + "Content-Length: 99\r\n" + CHUNKED + "5\r\nready\r\n0\r\n\r\n",
                "HTTP/1.0 200 OK\r\n" + CHUNKED + "5\r\nready\r\n0\r\n\r\n",
                OK + "Transfer-Encoding: identity\r\n" + READY,
                OK + "Cache Control: none\r\nServer : box\r\n" + READY,
                OK + "Server: box\1\r\n" + READY,
                "HTTP/1.1 200\r\n" + READY,
                "http/1.1 200 OK\r\n" + READY,
                "HTTP/2 200 OK\r\n" + READY,
                OK + "Transfer-Encoding: chunked\r\n" + CHUNKED + "5\r\nready\r\n0\r\n\r\n",
                "HTTP/1.1 102 Processing\r\n\r\n" + OK + READY,
                OK + READY + "\r\n\0"
            })
    void responseThatCurlReadsIsRead(String response) throws Exception {
        URI url = serve(response);
        assertThat(error(ProbeFixtures.http(url, 200, "^ready$"))).isNull();
        assertThat(error(ProbeFixtures.http(url, 200, "^busy$"))).contains("begins \"ready\"");
        assertThat(error(ProbeFixtures.http(url, 204, null))).contains("returned status 200");

        var wanted = new ScrapeRequest.Wanted(Map.of(), Map.of(), PATIENT, 100, "", any -> true, "", Set.of(200));
        var scrape = new ScrapeRequest(
                wanted, new HttpTarget(ConnectFixtures.connector(vertx), url, PATIENT), new AtomicLong());
        assertThat(scrape.send().await(60, TimeUnit.SECONDS).body()).hasToString("ready");
    }

    @ParameterizedTest
    @ValueSource(strings = {"5\r\nready\r\n", "5\r\nready and\r\n0\r\n\r\n", "ready\r\n", "fffffffffffffffff\r\nready"})
    void chunksThatBreakOffOrAreMalformedFail(String chunks) throws Exception {
        assertThat(error(ProbeFixtures.http(serve(OK + CHUNKED + chunks), 0, "ready")))
                .containsAnyOf("the connection was closed", "a chunk of the body is malformed");
    }

    @Test
    void requestLooksLikeThatOfCurlUnlessItsHeadersAreSet() throws Exception {
        URI url = serve(OK + READY).resolve("/büro");
        assertThat(error(ProbeFixtures.http(url, 0, null))).isNull();
        assertThat(error(new ProbeSettings.Http(
                        url,
                        0,
                        null,
                        Map.of("accept", Secret.of("text/html")),
                        null,
                        false,
                        ProbeRequest.GET,
                        PageChecks.NONE)))
                .isNull();

        assertThat(requests.get(0))
                .startsWith("GET /b%C3%BCro HTTP/1.1\r\n")
                .contains("\r\nAccept: */*\r\n", "\r\nHost: 127.0.0.1:");
        assertThat(requests.get(1)).contains("accept: text/html").doesNotContain("*/*");
    }

    @Test
    void untidyRedirectToAnotherServerIsFollowed() throws Exception {
        URI url = serve("HTTP/1.1 302 Found\nSet-Cookie: a=\1\nLocation: " + serve(OK + READY) + "100%\n\n");
        assertThat(error(ProbeFixtures.http(url, 0, "ready", Map.of(), null, true)))
                .isNull();
        assertThat(requests.get(1)).startsWith("GET /100%25 ").contains("\r\nAccept: */*\r\n");
    }

    private URI serve(String response) throws Exception {
        int port = vertx.createNetServer()
                .connectHandler(socket -> socket.exceptionHandler(reset -> {}).handler(request -> {
                    requests.add(request.toString());
                    socket.write(response).eventually(socket::close);
                }))
                .listen(0, "127.0.0.1")
                .await(60, TimeUnit.SECONDS)
                .actualPort();
        return URI.create("http://127.0.0.1:" + port + "/");
    }

    private String error(ProbeSettings.Http page) throws Exception {
        Future<HttpProbeKind.Trial> trial = HttpProbeKind.tryOnce(page, PATIENT, ConnectFixtures.connector(vertx));
        return trial.await(60, TimeUnit.SECONDS).error();
    }
}
