package io.tocsin.api;

import static io.tocsin.api.ApiFixture.error;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.bus.Address;
import io.tocsin.platform.call.TestPorts;
import io.tocsin.platform.clock.ManualClock;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StreamRoutesTest {
    private final ApiFixture api = new ApiFixture();
    private final AtomicReference<JsonArray> clusters = new AtomicReference<>(new JsonArray());
    private final AtomicReference<JsonArray> figures = new AtomicReference<>(new JsonArray());
    private final AtomicReference<Runnable> beforeFigures = new AtomicReference<>(() -> {});
    private final Queue<JsonObject> queries = new ConcurrentLinkedQueue<>();
    private HttpClient http;

    @BeforeEach
    void start() throws Exception {
        TestPorts.answerQueries(api.vertx, api.ports, query -> {
            queries.add(query);
            return answer(query);
        });
        api.clock = new ManualClock(ApiFixture.NOW);
        api.start();
        http = api.vertx.createHttpClient(
                new HttpClientOptions().setDefaultPort(api.port).setDefaultHost("127.0.0.1"),
                new PoolOptions().setHttp1MaxSize(20));
    }

    private Object answer(JsonObject query) {
        return switch (query.getString("what")) {
            case "clusters" -> clusters.get();
            case "figures" -> {
                beforeFigures.getAndSet(() -> {}).run();
                yield figures.get();
            }
            case "tally" ->
                new JsonObject()
                        .put("critical", 1)
                        .put("warning", 0)
                        .put("info", 0)
                        .put("firing", 1)
                        .put("acknowledged", 0);
            default ->
                new JsonObject()
                        .put("mark", "1:7")
                        .put("omitted", 0)
                        .put(
                                "readings",
                                query.getString("mark").isEmpty()
                                        ? new JsonArray()
                                        : new JsonArray().add(new JsonObject().put("type", "metric")));
        };
    }

    @AfterEach
    void stop() throws Exception {
        api.close();
    }

    private StreamRecorder open(String query, String... headers) throws Exception {
        return ApiFixture.result(http.request(HttpMethod.GET, "/api/v1/stream" + query)
                .compose(request -> {
                    for (int i = 0; i < headers.length; i += 2) {
                        request.putHeader(headers[i], headers[i + 1]);
                    }
                    return request.send().map(response -> {
                        assertThat(response.statusCode()).isEqualTo(200);
                        return new StreamRecorder(response);
                    });
                }));
    }

    private void alert(String id, String cluster, String node) {
        alert(id, cluster, node, "");
    }

    private void alert(String id, String cluster, String node, String message) {
        api.vertx
                .eventBus()
                .publish(
                        Address.ALERTS,
                        new JsonObject()
                                .put("id", id)
                                .put("cluster", cluster)
                                .put("node", node)
                                .put("alert_type", "memory_usage")
                                .put("message", message));
    }

    @Test
    void everyTransitionIsSentWithAnAscendingId() throws Exception {
        StreamRecorder stream = open("?topics=alerts");
        alert("a-1", "main", "n1");
        alert("a-1", "main", "n1");

        api.passUntil(() -> stream.data("alert").size() == 2);
        assertThat(stream.text()).startsWith("retry: 1000\nid: ");
        assertThat(stream.response().getHeader("content-type")).isEqualTo("text/event-stream; charset=utf-8");
        assertThat(stream.response().getHeader("cache-control")).isEqualTo("no-store");
        List<Long> ids = stream.text()
                .lines()
                .filter(line -> line.startsWith("id: "))
                .map(line -> Long.parseLong(line.substring(line.lastIndexOf('-') + 1)))
                .toList();
        // counts by severity have ids too
        assertThat(ids)
                .hasSizeGreaterThanOrEqualTo(3)
                .isEqualTo(LongStream.range(ids.get(0), ids.get(0) + ids.size())
                        .boxed()
                        .toList());
    }

    @Test
    void filtersSelectEvents() throws Exception {
        StreamRecorder stream = open("?topics=alerts&cluster=main&node=n1&type=memory_usage");
        alert("other-cluster", "spare", "n1");
        alert("other-node", "main", "n2");
        alert("no-node", "main", null);
        alert("this", "main", "n1");

        api.passUntil(() -> !stream.data("alert").isEmpty());
        assertThat(stream.data("alert")).extracting(one -> one.getString("id")).containsExactly("this");
    }

    @Test
    void presentFiguresAreSentOnceUntilTheyChange() throws Exception {
        JsonObject at = new JsonObject()
                .put("id", "a-1")
                .put("cluster", "main")
                .put("node", "n1")
                .put("alert_type", "queue")
                .put("message", "queue at 25000");
        StreamRecorder stream = open("?topics=alerts&cluster=main");
        StreamRecorder other = open("?topics=alerts&cluster=spare");
        // the query after a new stream is for all figures, also those that other streams have
        long before = figureQueries();
        api.passUntil(() -> figureQueries() > before + 1);
        figures.set(new JsonArray().add(at));
        api.passUntil(() -> stream.text().contains("queue at 25000"));
        figures.set(new JsonArray().add(at.copy().put("message", "queue at 5000000")));
        api.passUntil(() -> stream.text().contains("queue at 5000000"));
        assertThat(stream.events()).filteredOn("figures"::equals).hasSize(2);
        assertThat(other.events()).doesNotContain("figures");
    }

    @Test
    void figuresThatChangeWhileAnAnswerIsLateAreRequested() throws Exception {
        open("?topics=alerts");
        // the first query is for all figures
        api.passUntil(() -> figureQueries() > 1);
        beforeFigures.set(() -> api.clock.advance(Duration.ofSeconds(60)));
        api.passUntil(() -> queries.stream().anyMatch(query -> query.getLong("since_ms", 0L) > 60_000));
    }

    private long figureQueries() {
        return queries.stream()
                .filter(query -> query.getString("what").equals("figures"))
                .count();
    }

    @Test
    void allFiguresOfAStormAreSent() throws Exception {
        storm(600);
        StreamRecorder stream = open("?topics=alerts");
        api.passUntil(() -> stream.events().contains("figures"));
        figures.set(new JsonArray());
        api.passUntil(() -> hasFigures(stream.text(), 600));
    }

    @Test
    void allFiguresOfAStormAreSentThoughStreamsOpenAgainAndAgain() throws Exception {
        storm(1200);
        StreamRecorder stream = open("?topics=alerts");
        for (int i = 1; i <= 3; i++) {
            int events = i;
            // in this order, as more of the text may arrive between the two
            api.passUntil(
                    () -> stream.events().stream().filter("figures"::equals).count() >= events
                            && stream.text().endsWith("\n\n"));
            open("?topics=alerts");
        }
        assertThat(hasFigures(stream.text(), 1200)).isTrue();
    }

    private void storm(int alerts) {
        JsonArray all = new JsonArray();
        for (int i = 0; i < alerts; i++) {
            all.add(new JsonObject().put("id", "a" + i).put("cluster", "main").put("alert_type", "queue_length"));
        }
        figures.set(all);
    }

    private static boolean hasFigures(String text, int alerts) {
        return IntStream.range(0, alerts).allMatch(i -> text.contains("\"id\":\"a" + i + "\""));
    }

    @Test
    void reconnectingClientReceivesMissedEvents() throws Exception {
        StreamRecorder first = open("?topics=alerts");
        alert("before", "main", "n1");
        api.passUntil(() -> first.data("alert").size() == 1);
        String id = first.lastId();
        first.disconnect();
        alert("meanwhile", "main", "n1");
        alert("and this", "main", "n1");

        for (StreamRecorder again :
                List.of(open("?topics=alerts", "Last-Event-ID", id), open("?topics=alerts&last_event_id=" + id))) {
            api.passUntil(() -> again.data("alert").size() == 2);
            assertThat(again.data("alert"))
                    .extracting(one -> one.getString("id"))
                    .containsExactly("meanwhile", "and this");
            assertThat(again.events()).doesNotContain("reset");
        }
    }

    @Test
    void clientThatResumesAfterFiguresReceivesTheAlertThatWaitedBehindThem() throws Exception {
        beforeFigures.set(() -> alert("a-1", "main", "n1"));
        figures.set(new JsonArray()
                .add(new JsonObject().put("id", "a-2").put("cluster", "main").put("alert_type", "queue")));
        StreamRecorder first = open("?topics=alerts");
        api.passUntil(() -> first.events().contains("figures"));
        String received = first.text().substring(0, first.text().indexOf("event: figures"));
        first.disconnect();

        String id = received.substring(received.lastIndexOf("id: ") + 4).strip();
        StreamRecorder again = open("?topics=alerts&last_event_id=" + id);
        // on a busy machine the alert may have been sent before the figures
        api.passUntil(
                () -> received.contains("event: alert") || again.data("alert").size() == 1);
        assertThat(again.events()).doesNotContain("reset");
    }

    @Test
    void unknownEventIdCausesAReset() throws Exception {
        StreamRecorder known = open("?topics=alerts");
        api.passUntil(() -> known.text().contains("id: "));
        String start = known.lastId().substring(0, known.lastId().indexOf('-'));
        for (String id : List.of("other-3", "nonsense", start + "-99", start + "-x")) {
            StreamRecorder stream = open("?topics=alerts", "Last-Event-ID", id);
            api.passUntil(() -> !stream.events().isEmpty());
            assertThat(stream.events().get(0)).as(id).isEqualTo("reset");
            assertThat(stream.data("reset")).containsExactly(new JsonObject());
        }
    }

    @Test
    void clusterIsSentWhenItChanges() throws Exception {
        JsonObject main = new JsonObject().put("cluster", "main").put("status", "healthy");
        clusters.set(new JsonArray().add(main));
        StreamRecorder stream = open("?topics=clusters&cluster=main");
        api.passUntil(() -> stream.data("cluster").size() == 1);
        int questions = queries.size();
        api.passUntil(() -> queries.size() > questions + 1);
        assertThat(stream.data("cluster")).containsExactly(main);

        JsonObject worse = main.copy().put("status", "degraded");
        clusters.set(new JsonArray().add(worse).add(new JsonObject().put("cluster", "spare")));
        api.passUntil(() -> stream.data("cluster").size() == 2);
        assertThat(stream.data("cluster")).containsExactly(main, worse);
        assertThat(stream.events()).doesNotContain("tally", "alert");
    }

    @Test
    void clusterThatComesBackIsSentAgain() throws Exception {
        JsonObject main = new JsonObject().put("cluster", "main").put("status", "healthy");
        clusters.set(new JsonArray().add(main));
        StreamRecorder stream = open("?topics=clusters");
        api.passUntil(() -> stream.data("cluster").size() == 1);

        clusters.set(new JsonArray());
        int before = queries.size();
        api.passUntil(() -> queries.size() > before + 1);
        clusters.set(new JsonArray().add(main));
        api.passUntil(() -> stream.data("cluster").size() == 2);
    }

    @Test
    void countsAreSentFirstAndAfterAChange() throws Exception {
        StreamRecorder stream = open("?topics=alerts");
        api.passUntil(() -> stream.data("tally").size() == 1);
        assertThat(stream.data("tally").get(0))
                .isEqualTo(new JsonObject()
                        .put("critical", 1)
                        .put("warning", 0)
                        .put("info", 0)
                        .put("firing", 1)
                        .put("acknowledged", 0)
                        .put("resolved_today", 7));
    }

    @Test
    void newReadingsOfOneClusterAreSent() throws Exception {
        var refused = api.get("/api/v1/stream?topics=readings");
        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(error(refused)).startsWith("cluster: is missing");

        StreamRecorder stream = open("?topics=readings&cluster=main&type=metric");
        api.passUntil(() -> stream.events().contains("reading"));
        assertThat(stream.text()).contains("event: reading\ndata: [{\"type\":\"metric\"}]\n\n");
        assertThat(queries.stream().map(one -> one.getString("mark")).limit(2)).containsExactly("", "1:7");
        assertThat(queries.peek().getString("type")).isEqualTo("metric");
    }

    @Test
    void nothingIsPolledWithoutAStream() throws Exception {
        StreamRecorder stream = open("");
        api.passUntil(() -> !queries.isEmpty());
        stream.disconnect();
        api.passUntil(() -> api.metrics.get("tocsin_stream_open").gauge().value() == 0);
        AtomicLong before = new AtomicLong(-1);
        // a query may still be on its way at first
        await().until(() -> {
            for (int second = 0; second < 3; second++) {
                api.clock.advance(Duration.ofSeconds(1));
                // answered on the same event loop, so after the timer
                api.get("/-/healthy");
            }
            return before.getAndSet(queries.size()) == queries.size();
        });
    }

    @Test
    void wrongTopicsAndParametersAreRefused() throws Exception {
        assertThat(error(api.get("/api/v1/stream?topics=alert"))).contains("did you mean alerts?");
        assertThat(error(api.get("/api/v1/stream?cluster=a&cluster=b"))).startsWith("cluster: given 2 times");
        assertThat(api.get("/api/v1/stream?topic=alerts").statusCode()).isEqualTo(400);
        var head = api.call(HttpMethod.HEAD, "/api/v1/stream", null);
        assertThat(head.statusCode()).isEqualTo(200);
        assertThat(api.metrics.get("tocsin_stream_open").gauge().value()).isZero();
    }

    @Test
    void streamsAreLimitedInTotalAndPerClient() throws Exception {
        List<Socket> all = new ArrayList<>();
        for (int client = 1; client <= StreamHub.MAX_STREAMS / StreamHub.MAX_STREAMS_PER_CLIENT; client++) {
            for (int i = 0; i < StreamHub.MAX_STREAMS_PER_CLIENT; i++) {
                all.add(from("127.0.0." + client, new Socket()));
            }
            await().until(() -> api.metrics.get("tocsin_stream_open").gauge().value() == all.size());
            var refused = api.get("/api/v1/stream");
            assertThat(refused.statusCode()).isEqualTo(503);
            assertThat(refused.getHeader("retry-after")).isEqualTo("1");
            assertThat(error(refused))
                    .contains(all.size() < StreamHub.MAX_STREAMS ? "maximum of 200 streams" : "all 1000 streams");
        }

        alert("a-1", "main", "n1");
        for (Socket one : all) {
            StringBuilder text = new StringBuilder();
            deliverUntil(() -> text.append(available(one)).indexOf("event: alert") >= 0);
            one.close();
        }
        assertThat(api.get("/-/healthy").statusCode()).isEqualTo(200);
    }

    private static String available(Socket socket) throws IOException {
        InputStream in = socket.getInputStream();
        return new String(in.readNBytes(in.available()), UTF_8);
    }

    /** Has events sent until the condition holds; time passes more slowly than for a real client. */
    private void deliverUntil(Callable<Boolean> condition) throws Exception {
        if (!condition.call()) {
            await().pollInterval(Duration.ofMillis(50)).until(() -> {
                api.clock.advance(Duration.ofMillis(25));
                return condition.call();
            });
        }
    }

    /** Opens a stream of alerts from an address of this host; only the test reads from it. */
    private Socket from(String address, Socket socket) throws IOException {
        socket.setSoTimeout(60_000);
        socket.bind(new InetSocketAddress(address, 0));
        socket.connect(new InetSocketAddress("127.0.0.1", api.port));
        socket.getOutputStream()
                .write("GET /api/v1/stream?topics=alerts HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(UTF_8));
        return socket;
    }

    @Test
    void onlyAClientThatDoesNotReadIsDisconnected() throws Exception {
        Socket slow = new Socket();
        slow.setReceiveBufferSize(4096);
        from("127.0.0.1", slow);
        StreamRecorder reads = open("?topics=alerts");
        await().until(() -> api.metrics.get("tocsin_stream_open").gauge().value() == 2);
        String long16 = "x".repeat(16 * 1024);
        for (int i = 0; i < 900; i++) {
            alert("a-" + i, "main", "n1", long16);
        }

        deliverUntil(() -> reads.data("alert").size() == 900);
        api.passUntil(() -> api.metrics.get("tocsin_stream_open").gauge().value() == 1);
        assertThat(api.metrics
                        .get("tocsin_stream_cut_off")
                        .tag("reason", "does not read")
                        .counter()
                        .count())
                .isEqualTo(1);
        slow.close();
        assertThat(reads.ended()).isFalse();
    }

    @Test
    void stopEndsStreams() throws Exception {
        StreamRecorder stream = open("");
        api.close();
        assertThat(stream.ended()).isTrue();
    }
}
