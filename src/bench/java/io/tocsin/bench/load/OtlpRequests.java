package io.tocsin.bench.load;

import static io.tocsin.bench.load.WriteRequests.message;

import com.google.protobuf.CodedOutputStream;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Encodes requests of OTLP as a collector does: a resource for each host, with its gauges. */
final class OtlpRequests {
    private OtlpRequests() {}

    /** A request with readings of the bench. */
    static byte[] of(List<JsonObject> readings) {
        Set<String> hosts = new LinkedHashSet<>();
        readings.forEach(reading -> hosts.add(reading.getString("node")));
        return message(request -> {
            for (String host : hosts) {
                byte[] metrics = message(scope -> {
                    for (JsonObject reading : readings) {
                        if (reading.getString("node").equals(host)) {
                            scope.writeByteArray(2, gauge(reading));
                        }
                    }
                });
                byte[] resource = message(attributes -> {
                    attribute(attributes, 1, "host.name", host);
                    attribute(attributes, 1, "cluster", RequestBodies.CLUSTER);
                    attribute(attributes, 1, "service.name", "bench");
                });
                request.writeByteArray(1, message(one -> {
                    one.writeByteArray(1, resource);
                    one.writeByteArray(2, metrics);
                }));
            }
        });
    }

    private static byte[] gauge(JsonObject reading) {
        byte[] point = message(fields -> {
            fields.writeDouble(4, reading.getDouble("value"));
            attribute(fields, 7, "device", "disk0");
        });
        return message(metric -> {
            metric.writeString(1, reading.getString("name"));
            metric.writeByteArray(5, message(gauge -> gauge.writeByteArray(1, point)));
        });
    }

    private static void attribute(CodedOutputStream out, int field, String name, String value) throws IOException {
        out.writeByteArray(field, message(pair -> {
            pair.writeString(1, name);
            pair.writeByteArray(2, message(text -> text.writeString(1, value)));
        }));
    }
}
