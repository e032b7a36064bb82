package io.tocsin.bus;

import io.tocsin.model.Telemetry;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The result of decoding a body of telemetry; each message is in one of the two lists.
 *
 * @param accepted the valid messages, in their order
 * @param rejected the invalid ones, in their order
 * @param cluster the monitored cluster of all valid messages; null if there are several, or no valid message
 * @param warnings what its sender should change although the messages were accepted; safe to print
 */
public record Decoded(List<Telemetry> accepted, List<Rejected> rejected, String cluster, List<String> warnings) {
    public Decoded {
        warnings = List.copyOf(warnings);
        accepted = List.copyOf(accepted);
        rejected = List.copyOf(rejected);
    }

    /** The same result with warnings. */
    public Decoded warning(List<String> texts) {
        return texts.isEmpty() ? this : new Decoded(accepted, rejected, cluster, texts);
    }

    /** Derives the cluster from the messages. */
    public Decoded(List<Telemetry> accepted, List<Rejected> rejected) {
        this(accepted, rejected, clusterOf(accepted), List.of());
    }

    /** The same result after some of the valid messages were refused. */
    public Decoded without(Predicate<Telemetry> refused, String error) {
        Set<Integer> others = rejected.stream().map(Rejected::index).collect(Collectors.toSet());
        List<Telemetry> taken = new ArrayList<>();
        List<Rejected> all = new ArrayList<>(rejected);
        int index = -1;
        for (Telemetry one : accepted) {
            do {
                index++;
            } while (others.contains(index));
            if (refused.test(one)) {
                all.add(new Rejected(index, error));
            } else {
                taken.add(one);
            }
        }
        all.sort(Comparator.comparingInt(Rejected::index));
        return new Decoded(taken, all);
    }

    /** The reply to the sender: {@code {accepted: 2, rejected: [{index, error}], warnings?: [text]}}. */
    public JsonObject toJson() {
        JsonArray errors = new JsonArray();
        rejected.forEach(message ->
                errors.add(new JsonObject().put("index", message.index()).put("error", message.error())));
        JsonObject reply = new JsonObject().put("accepted", accepted.size()).put("rejected", errors);
        return warnings.isEmpty() ? reply : reply.put("warnings", new JsonArray(warnings));
    }

    /** The monitored cluster of all messages; null if there are several, or no message. */
    public static String clusterOf(List<Telemetry> messages) {
        String cluster = null;
        for (Telemetry one : messages) {
            if (cluster == null) {
                cluster = one.cluster();
            } else if (!cluster.equals(one.cluster())) {
                return null;
            }
        }
        return cluster;
    }
}
