package io.tocsin.bench.load;

import io.tocsin.bench.Benches.Form;
import io.tocsin.bench.process.BenchReadings;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * The requests of a load: every series in turn, one reading in a hundred above its limit.
 *
 * @param requests the requests
 * @param readings the number of readings in each
 */
record RequestBodies(Requests requests, int readings) {
    static final String CLUSTER = "bench";

    private static final String PROTOBUF = "application/x-protobuf";
    private static final String NDJSON = "application/x-ndjson";
    static final String JSON = "application/json";
    private static final int MOST = 500;
    /** The minimum number of different readings. Every series reports at least twice before they repeat. */
    private static final int DIFFERENT = 200_000;

    private static final int ONE_IN = 100;

    /** With 500 readings in a request, or one for {@link Form#SINGLE}. */
    static RequestBodies of(Form form, int series) {
        return of(form, series, form == Form.SINGLE ? 1 : MOST);
    }

    /** With at most {@code max} readings in a request. */
    static RequestBodies of(Form form, int series, int max) {
        int size = Math.min(max, series);
        long all = Math.max(DIFFERENT, 2L * series);
        SplittableRandom random = new SplittableRandom(7);
        List<Buffer> bodies = new ArrayList<>();
        for (long next = 0; next + size <= all; next += size) {
            List<JsonObject> readings = new ArrayList<>(size);
            for (int i = 0; i < size; i++) {
                boolean crosses = random.nextInt(ONE_IN) == 0;
                readings.add(BenchReadings.figure(CLUSTER, (int) ((next + i) % series), random, crosses));
            }
            bodies.add(body(form, readings));
        }
        return new RequestBodies(posts(form, bodies), size);
    }

    private static Requests posts(Form form, List<Buffer> bodies) {
        return switch (form) {
            case REMOTE_WRITE -> Requests.posts("/api/v1/write", PROTOBUF, bodies);
            case OTLP -> Requests.posts("/v1/metrics", PROTOBUF, bodies);
            default -> Requests.posts(form == Form.NDJSON ? NDJSON : JSON, bodies);
        };
    }

    /** A reading as a scraped sample, with the labels that one usually has. Its time is that of its arrival. */
    private static WriteRequests.Sample sample(JsonObject reading) {
        Map<String, String> labels = Map.of(
                "__name__",
                reading.getString("name"),
                "cluster",
                reading.getString("cluster"),
                "instance",
                reading.getString("node") + ":9100",
                "job",
                "bench",
                "region",
                "eu-west-1",
                "device",
                "disk0");
        return new WriteRequests.Sample(labels, reading.getDouble("value"), 0);
    }

    private static Buffer body(Form form, List<JsonObject> readings) {
        return switch (form) {
            case NDJSON ->
                Buffer.buffer(readings.stream().map(JsonObject::encode).collect(Collectors.joining("\n", "", "\n")));
            case ARRAY -> new JsonArray(readings).toBuffer();
            case SINGLE -> readings.get(0).toBuffer();
            case REMOTE_WRITE ->
                Buffer.buffer(WriteRequests.compressed(WriteRequests.version1(
                        readings.stream().map(RequestBodies::sample).toList())));
            case OTLP -> Buffer.buffer(OtlpRequests.of(readings));
            case SCRAPE -> throw new IllegalArgumentException("nothing is sent");
        };
    }
}
