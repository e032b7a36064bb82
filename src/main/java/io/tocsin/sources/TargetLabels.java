package io.tocsin.sources;

import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Says which labels a scrape target gives its series from now on. A member sends it ahead of its first page of a target, so the
 * monitor learns of other labels in the order of the readings, whether they come from a reload, a restart or another member. It
 * travels as a {@link SystemState}, so recordings keep it.
 *
 * @param head the cluster, node and labels of the target, without labels that only name its node or cluster
 * @param check the name of its health check, which is that of its job
 * @param url its address, as the details of that check show it
 * @param sharesNode whether the job has other targets on the node
 * @param honored whether a sample's own label replaces that of the target; otherwise it becomes {@code exported_…}
 * @param infoLabels names of the labels that distinguish no series
 * @param computed names of the metrics that mappings compute, whose series the labels of a target only describe
 */
public record TargetLabels(
        Head head,
        String check,
        String url,
        boolean sharesNode,
        boolean honored,
        Set<String> infoLabels,
        Set<String> computed) {
    /** The {@code snapshotType} of its message. */
    public static final String TYPE = "target_labels";

    /** The labels that tell the targets of a job apart. */
    public static final Set<String> IDENTITY =
            Set.of("instance", "metrics_path", HealthCheck.PROBED_BY, "probe_module");

    /** The labels that name the process behind a series. They tell computed readings apart, unless a node has only one such process. */
    public static final Set<String> PROCESS = Set.of("job", "instance", "target");

    public TargetLabels {
        infoLabels = Set.copyOf(infoLabels);
        computed = Set.copyOf(computed);
    }

    /** The same as telemetry. */
    public SystemState message() {
        return new SystemState(
                head,
                TYPE,
                Map.of(
                        "check", check,
                        "url", url,
                        "shares_node", sharesNode,
                        "honored", honored,
                        "info_labels", sorted(infoLabels),
                        "computed", sorted(computed)));
    }

    /** Whether a message has the {@link #TYPE}. */
    public static boolean isOne(Telemetry message) {
        return message instanceof SystemState state && state.snapshotType().equals(TYPE);
    }

    /** What a message says; null if it has another type, or names no target. */
    public static TargetLabels of(SystemState message) {
        Map<String, Object> data = message.stateData();
        if (!isOne(message)
                || message.node() == null
                || !message.labels().containsKey("job")
                || !(data.get("check") instanceof String check && data.get("url") instanceof String url)) {
            return null;
        }
        return new TargetLabels(
                message.head(),
                check,
                url,
                Boolean.TRUE.equals(data.get("shares_node")),
                Boolean.TRUE.equals(data.get("honored")),
                texts(data.get("info_labels")),
                texts(data.get("computed")));
    }

    private static List<String> sorted(Set<String> texts) {
        return texts.stream().sorted().toList();
    }

    private static Set<String> texts(Object list) {
        return list instanceof Collection<?> all
                ? all.stream().map(String::valueOf).collect(Collectors.toSet())
                : Set.of();
    }
}
