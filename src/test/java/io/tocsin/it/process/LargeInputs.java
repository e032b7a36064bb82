package io.tocsin.it.process;

import io.tocsin.bench.load.WriteRequests;
import io.tocsin.it.HttpCaller;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Requests within all limits of size and count, which take many times their bytes once they are decoded or kept. */
final class LargeInputs {
    private static final String JSON = "application/json";
    private static final String PROTOBUF = "application/x-protobuf";

    /** About 49,000 characters when it is written out. */
    private static final String EXPRESSION = "a{1000}b{1000}c{1000}d{1000}e{1000}f{1000}g{1000}".repeat(7);

    private LargeInputs() {}

    /** One for each decoder; returns the statuses. */
    static List<Integer> ofDecoders(HttpCaller http) {
        String buckets = """
                {"resourceMetrics":[{"scopeMetrics":[{"metrics":[{"name":"h","histogram":{"dataPoints":[{"bucketCounts":[%s1]}]}}]}]}]}
                """.formatted("1,".repeat(7_999_999));
        byte[] exponential =
                field(1, field(2, field(2, field(10, field(1, field(8, field(2, new byte[16_000_000])))))));
        byte[] emptySamples = field(1, "\u0012\0".repeat(8_000_000).getBytes(StandardCharsets.US_ASCII));
        byte[] nativeHistogram = field(1, field(4, field(12, new byte[16_000_000])));
        String objects = "[[" + "{},".repeat(1_390_000) + "{}]]";
        return List.of(
                http.post("/v1/metrics", JSON, buckets).status(),
                http.post("/v1/metrics", PROTOBUF, exponential).status(),
                http.post("/api/v1/write", PROTOBUF, WriteRequests.compressed(emptySamples))
                        .status(),
                http.post("/api/v1/write", PROTOBUF, WriteRequests.compressed(nativeHistogram))
                        .status(),
                http.post("/api/v1/telemetry", JSON, objects).status(),
                http.post("/api/v2/alerts", JSON, objects).status());
    }

    private static byte[] field(int number, byte[] content) {
        return WriteRequests.message(out -> out.writeByteArray(number, content));
    }

    /** A silence with so many large expressions. */
    static HttpCaller.Answer silence(HttpCaller http, int expressions) {
        return http.post(
                "/api/v1/silences",
                JsonObject.of(
                        "matchers",
                        array(expressions, i -> "l" + i + "=~" + EXPRESSION),
                        "for",
                        "9h",
                        "created_by",
                        "ann"));
    }

    /** Fifteen new nodes with 60 labels of 4,000 characters. */
    static HttpCaller.Answer longLabels(HttpCaller http, int request) {
        JsonArray messages = array(15, node -> {
            JsonObject labels = new JsonObject();
            IntStream.range(0, 60).forEach(i -> labels.put("l" + i, text(request + "-" + node + "-" + i, 4000)));
            return JsonObject.of(
                    "type", "metric", "name", "wide", "value", 1, "node", "w" + request + "-" + node, "labels", labels);
        });
        return http.post("/api/v1/telemetry", JSON, messages.encode());
    }

    /** The warnings of a rule that has the id of a request as a label. */
    static HttpCaller.Answer noisyRule(HttpCaller http, int request) {
        JsonArray alerts = array(
                250,
                i -> JsonObject.of(
                        "labels",
                        JsonObject.of(
                                "alertname", "SlowRequest", "severity", "warning", "request_id", request + "-" + i),
                        "annotations",
                        JsonObject.of("description", text(request + "-" + i, 2000)),
                        "generatorURL",
                        "http://prometheus-1:9090/graph"));
        return http.post("/api/v2/alerts", JSON, alerts.encode());
    }

    /** A page of a million series. */
    static byte[] page() {
        StringBuilder page = new StringBuilder();
        IntStream.range(0, 1_000_000)
                .forEach(i -> page.append("m{a=\"").append(i).append("\"} 1\n"));
        return page.toString().getBytes(StandardCharsets.US_ASCII);
    }

    /** A page of 75,000 lines of 200 bytes, as of a large kube-state-metrics. Its last line says that a database is down. */
    static byte[] pageOfPods() {
        StringBuilder page = new StringBuilder();
        IntStream.range(0, 75_000)
                .forEach(i -> page.append(
                        "kube_pod_figure_%d{namespace=\"shop\",pod=\"%s\",uid=\"%s\",container_id=\"%s\"} 1\n"
                                .formatted(i / 5000, text("p" + i, 30), text("u" + i, 36), text("c" + i, 64))));
        return page.append("pg_up 0\n").toString().getBytes(StandardCharsets.US_ASCII);
    }

    /** 2,000 new series of a gauge and of a summary, each of a new target. */
    static HttpCaller.Answer newTargets(HttpCaller http, int request) {
        List<WriteRequests.Sample> samples = IntStream.range(request * 2000, request * 2000 + 2000)
                .mapToObj(i ->
                        Map.of("__name__", i % 2 == 0 ? "noisy" : "noisy_count", "job", "j" + i, "instance", "a:1"))
                .map(labels -> new WriteRequests.Sample(labels, 1, 0))
                .toList();
        return http.post("/api/v1/write", PROTOBUF, WriteRequests.compressed(WriteRequests.version1(samples)));
    }

    private static JsonArray array(int size, IntFunction<Object> item) {
        return new JsonArray(IntStream.range(0, size).mapToObj(item).toList());
    }

    private static String text(String start, int length) {
        return start + "x".repeat(length - start.length());
    }
}
