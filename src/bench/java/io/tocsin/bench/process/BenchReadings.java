package io.tocsin.bench.process;

import io.tocsin.bench.BenchRules;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.SplittableRandom;

/** Telemetry that benches send. */
public final class BenchReadings {
    private BenchReadings() {}

    /** The health of a component. */
    public static JsonObject component(String cluster, String node, String component, String status) {
        return new JsonObject()
                .put("type", "component_health")
                .put("cluster", cluster)
                .put("node", node)
                .put("component", component)
                .put("status", status)
                .put("ttl", "1h");
    }

    /** Readings of that many nodes, each with {@link BenchRules#COUNT} metrics below their limits. */
    public static Buffer figures(String cluster, int nodes, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        JsonArray batch = new JsonArray();
        for (int series = 0; series < nodes * BenchRules.COUNT; series++) {
            batch.add(figure(cluster, series, random, false));
        }
        return batch.toBuffer();
    }

    /** A reading of a series by its number, above its limit or not. */
    public static JsonObject figure(String cluster, int series, SplittableRandom random, boolean crosses) {
        int metric = series % BenchRules.COUNT;
        double part = crosses ? 1.01 + random.nextDouble() / 4 : 0.5 + random.nextDouble() / 2;
        return new JsonObject()
                .put("type", "metric")
                .put("cluster", cluster)
                .put("node", String.format("node-%05d", series / BenchRules.COUNT))
                .put("name", BenchRules.METRICS.get(metric))
                .put("value", Math.floor(BenchRules.limit(metric) * part * 100) / 100);
    }
}
