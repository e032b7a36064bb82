package io.tocsin.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What an alert of Prometheus is about, by the labels that tell it apart from others of its name. Its node is often only the exporter
 * that has measured it, as with kube-state-metrics.
 */
final class LabelledPlace {
    /** Labels that name an object of Kubernetes, which is on no node in particular. The first one that an alert has counts. */
    private static final List<String> OBJECTS = List.of(
            "persistentvolumeclaim",
            "persistentvolume",
            "horizontalpodautoscaler",
            "poddisruptionbudget",
            "deployment",
            "statefulset",
            "daemonset",
            "cronjob",
            "job_name",
            "ingress",
            "pod");

    /** Labels that name a part of a node or an object. The first one counts. */
    private static final List<String> PARTS =
            List.of("mountpoint", "device", "name", "unit", "queue", "consumergroup", "topic", "datname", "database");

    /** Labels for an alert that has neither a node nor an object. The first one counts. */
    private static final List<String> SCOPES = List.of("service", "namespace", "job");

    /** Labels that alerts of one name usually share, or that say nothing to people. */
    private static final Set<String> COMMON = Set.of(
            "severity",
            "priority",
            "team",
            "owner",
            "env",
            "environment",
            "region",
            "cluster",
            "node",
            "instance",
            "endpoint",
            "container",
            "uid",
            "metrics_path",
            "monitor",
            "prometheus",
            "prometheus_replica",
            "replica",
            "alertgroup",
            "grafana_folder",
            "rulename",
            "datasource_uid",
            "ref_id");

    /** Labels that say where a node stands. They are no news about a node, unless the alert is about such a place. */
    private static final Set<String> LOCATIONS = Set.of("switch", "rack", "zone", "datacenter");

    /** Of more labels that are not known, none can be told to be the one that matters. */
    private static final int MOST_UNKNOWN = 2;

    private static final int LONGEST_VALUE = 80;
    private static final String OF_KUBERNETES = "kube-state-metrics";
    private static final Pattern EXPORTER = Pattern.compile("exporter|" + OF_KUBERNETES);

    private LabelledPlace() {}

    /**
     * {@code prod/shop/checkout-1}, {@code web-1 /var}, or {@code web-1 shard 3}; empty if there is nothing to add.
     *
     * @param said what is said before it, and is not repeated
     */
    static String of(Alert alert, String said) {
        Map<String, String> labels = alert.labels();
        List<String> path = new ArrayList<>();
        Optional<String> object = OBJECTS.stream()
                // the pod of an exporter is on all its series that have no other
                .filter(name -> !name.equals("pod")
                        || !EXPORTER.matcher(labels.getOrDefault(name, "")).find()
                        || isAboutPod(alert))
                .map(labels::get)
                .filter(Objects::nonNull)
                .findFirst();
        if (object.isPresent()) {
            Stream.ofNullable(labels.get("namespace")).forEach(path::add);
            path.add(object.get());
        } else if (alert.node() != null && !isOnlyTheExporter(alert)) {
            path.add(alert.node());
        } else {
            values(SCOPES, labels)
                    .filter(scope -> !EXPORTER.matcher(scope).find())
                    .findFirst()
                    .or(() -> Optional.ofNullable(alert.node()))
                    .ifPresent(path::add);
        }
        if (!path.isEmpty() && Headline.mentions(said, path.get(path.size() - 1))) {
            path.clear();
        }
        if (!alert.cluster().equals(Head.DEFAULT_CLUSTER) && !Headline.mentions(said, alert.cluster())) {
            path.add(0, alert.cluster());
        }
        List<String> words = new ArrayList<>(
                List.of(String.join("/", path.stream().map(LabelledPlace::shown).toList())));
        Optional<String> part = values(PARTS, labels).findFirst();
        part.filter(value -> !Headline.mentions(said, value)).ifPresent(value -> words.add(shown(value)));
        if (part.isEmpty() && object.isEmpty()) {
            words.addAll(unknown(alert, said));
        }
        return String.join(" ", words).strip();
    }

    /** The one label that says best what an alert is about, apart from its node; empty if there is no such label. */
    static Optional<String> thing(Map<String, String> labels) {
        return labels.size() == 1 && Collections.disjoint(labels.keySet(), COMMON)
                ? labels.values().stream().findFirst()
                : Stream.concat(values(OBJECTS, labels), values(PARTS, labels))
                        .filter(value -> !EXPORTER.matcher(value).find())
                        .findFirst();
    }

    /** An exporter can crash as any other pod; kube-state-metrics then names it with its {@code uid}. */
    private static boolean isAboutPod(Alert alert) {
        return alert.labels().containsKey("uid");
    }

    private static boolean isOnlyTheExporter(Alert alert) {
        return alert.labels().getOrDefault("job", "").contains(OF_KUBERNETES)
                && alert.labels().getOrDefault("instance", "").contains(alert.node());
    }

    private static Stream<String> values(List<String> names, Map<String, String> labels) {
        return names.stream().map(labels::get).filter(Objects::nonNull);
    }

    /** Each with its name, as {@code 3} alone says nothing. */
    private static List<String> unknown(Alert alert, String said) {
        List<Map.Entry<String, String>> others = alert.ownLabels().entrySet().stream()
                .filter(label -> !COMMON.contains(label.getKey())
                        && !SCOPES.contains(label.getKey())
                        && !OBJECTS.contains(label.getKey())
                        && !label.getKey().startsWith("__")
                        && !label.getValue().equals(alert.node()))
                .sorted(Map.Entry.comparingByKey())
                .toList();
        return others.stream()
                .filter(label -> others.size() <= MOST_UNKNOWN && !Headline.mentions(said, label.getValue()))
                .filter(label -> !isOnlyALocation(label.getKey(), alert, said))
                .map(label -> shown(label.getKey() + " " + label.getValue()))
                .toList();
    }

    private static boolean isOnlyALocation(String label, Alert alert, String said) {
        return LOCATIONS.contains(label)
                && alert.node() != null
                && !(alert.alertType() + " " + said).toLowerCase(Locale.ROOT).contains(label);
    }

    private static String shown(String value) {
        return Text.cut(Text.clean(value), LONGEST_VALUE);
    }
}
