package io.tocsin.collect.push;

import com.google.protobuf.CodedInputStream;
import io.tocsin.bus.InvalidMessage;
import io.tocsin.bus.SeriesChecks;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.metrics.MetricType;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.collect.metrics.OwnLabels;
import io.tocsin.collect.metrics.ReportedNode;
import io.tocsin.model.BoundedMap;
import io.tocsin.model.Text;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * Finds the series of all pushed requests by their encoded labels. Those that are new are decoded and checked; one that is
 * refused is remembered too, as it is sent again and again. Thread-safe.
 */
public final class SeriesFinder {
    private static final String NAME = "__name__";
    private static final int FIELD_1 = 10;
    private static final int FIELD_2 = 18;
    private static final int SHOWN = 100;

    /** Of a target beyond it, the first value of a new counter is no increase. */
    private static final int MOST_TARGETS = 100_000;

    private final MetricsMapper mapper;
    private final MappingSettings mapping;
    private final ScrapedTargets targets;
    private final SeriesCache cache;

    /** By cluster, node, job, instance and process of OpenTelemetry. */
    private final Map<List<String>, PushingTarget> senders =
            Collections.synchronizedMap(BoundedMap.lastUsed(MOST_TARGETS));

    /** By cluster, job and instance, the one of these that has the series {@code up}. */
    private final Map<List<String>, AtomicReference<PushingTarget>> instances =
            Collections.synchronizedMap(BoundedMap.lastUsed(MOST_TARGETS));

    /** By job and instance. */
    private final Map<List<String>, PushedInstance> processes =
            Collections.synchronizedMap(BoundedMap.lastUsed(MOST_TARGETS));

    /** With the labels that name clusters and nodes. */
    public SeriesFinder(MetricsMapper mapper, MappingSettings mapping) {
        this.mapper = mapper;
        this.mapping = mapping;
        this.targets = new ScrapedTargets(mapper);
        this.cache = new SeriesCache(mapper.budget());
        mapper.onChange(senders::clear);
        mapper.onChange(instances::clear);
        mapper.onChange(cache::clear);
    }

    MetricsMapper mapper() {
        return mapper;
    }

    /**
     * The series with these labels.
     *
     * @param key labels as remote write 1.0 encodes them
     * @param type counts when the series is new
     */
    KnownSeries find(SeriesKey key, MetricType type) {
        return cache.find(key, () -> series(key.toBytes(), type));
    }

    /**
     * The series with this key.
     *
     * @param create makes it from the bytes of the key when it is new
     */
    KnownSeries find(SeriesKey key, Function<byte[], KnownSeries> create) {
        return cache.find(key, () -> create.apply(key.toBytes()));
    }

    /** Gives back the bytes of the series that have ended. The intake calls it on its timer. */
    void sweep(Instant now) {
        cache.sweep(now);
    }

    /** The number of series that are remembered. */
    int size() {
        return cache.size();
    }

    private KnownSeries series(byte[] encoded, MetricType type) {
        try {
            Map<String, String> labels = labels(encoded);
            String name = labels.remove(NAME);
            return name == null
                    ? KnownSeries.refused("labels: expected " + NAME + ", found only " + shown(labels))
                    : series(name, type, labels);
        } catch (IOException notText) {
            return KnownSeries.refused("labels: expected text in UTF-8, found other bytes");
        } catch (InvalidMessage fault) {
            return KnownSeries.refused(fault.getMessage());
        }
    }

    private static Map<String, String> labels(byte[] encoded) throws IOException {
        Map<String, String> labels = new LinkedHashMap<>();
        CodedInputStream in = CodedInputStream.newInstance(encoded);
        while (in.readTag() != 0) {
            int outer = in.pushLimit(in.readRawVarint32());
            label(in, labels);
            in.popLimit(outer);
        }
        return labels;
    }

    /** Adds a label; one without a value is the same as none. */
    private static void label(CodedInputStream in, Map<String, String> labels) throws IOException {
        String name = "";
        String value = "";
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (tag) {
                case FIELD_1 -> name = in.readStringRequireUtf8();
                case FIELD_2 -> value = in.readStringRequireUtf8();
                default -> in.skipField(tag);
            }
        }
        if (!value.isEmpty() && labels.put(name, value) != null) {
            throw new InvalidMessage("labels: expected each name once, found " + shown(name) + " twice");
        }
    }

    /**
     * A series that is new.
     *
     * @throws InvalidMessage if its names exceed the limits for messages
     */
    KnownSeries series(String name, MetricType type, Map<String, String> labels) {
        String where = shown(name);
        String valid = SeriesChecks.name(where, NAME, name);
        Map<String, String> safe = SeriesChecks.labels(where, labels);
        for (String named : new String[] {mapping.clusterOf(safe), mapping.nodeOf(safe)}) {
            if (named != null) {
                SeriesChecks.name(where, "labels", named);
            }
        }
        SeriesCache.Claim claim = cache.claim(valid, mapping.nodeOf(safe));
        return valid(valid, type, safe, claim).with(claim);
    }

    /** Of a series that is not remembered, nothing is added to the targets either, and it cannot wait for its own. */
    private KnownSeries valid(String name, MetricType type, Map<String, String> labels, SeriesCache.Claim claim) {
        if (!labels.containsKey("job") || !labels.containsKey("instance")) {
            return known(name, type, labels, null, claim);
        }
        List<String> process = List.of(labels.get("job"), labels.get("instance"));
        PushedInstance instance = claim.isGranted()
                ? processes.computeIfAbsent(process, any -> new PushedInstance())
                : processes.getOrDefault(process, new PushedInstance());
        List<String> own = mapper.ownLabels().of(name, labels, false);
        if (own.isEmpty()) {
            return known(name, type, labels, instance, claim);
        }
        Function<Boolean, KnownSeries> find = overdue -> {
            Map<String, String> target = instance.targetOf(labels, own);
            return target == null && !overdue
                    ? null
                    : known(name, type, onTarget(labels, own, target == null ? Map.of() : target), instance, claim);
        };
        return claim.isGranted() ? KnownSeries.waiting(find) : find.apply(true);
    }

    /**
     * Gives a series the node and cluster of its target. For example, Prometheus does not add its external label {@code cluster=shop}
     * to a series of Elasticsearch that has {@code cluster=logs}, but it adds it to {@code up}.
     */
    private Map<String, String> onTarget(Map<String, String> labels, List<String> own, Map<String, String> target) {
        List<String> colliding = own.stream()
                .filter(name -> !labels.get(name).equals(target.get(name)))
                .toList();
        Map<String, String> taken = OwnLabels.exported(labels, colliding);
        colliding.stream().filter(target::containsKey).forEach(name -> taken.put(name, target.get(name)));
        mapper.ownLabels().moved(labels, taken);
        return taken;
    }

    /** @param instance null if the series lacks a job or an instance */
    private KnownSeries known(
            String name,
            MetricType type,
            Map<String, String> labels,
            PushedInstance instance,
            SeriesCache.Claim claim) {
        List<String> sender = Arrays.asList(
                mapping.clusterOf(labels),
                mapping.nodeOf(labels),
                labels.get("job"),
                labels.get("instance"),
                labels.get(MetricsMapper.SERVICE_INSTANCE));
        PushingTarget target =
                claim.isGranted() ? senders.computeIfAbsent(sender, any -> target(labels)) : senders.get(sender);
        if (target == null) {
            PushingTarget unknown = new PushingTarget(mapper, null, null, new AtomicReference<>());
            return KnownSeries.of(mapper.series(name, type, labels), null, unknown);
        }
        ScrapedTargets.Up up = targets.up(name, labels, mapping, instance);
        if (instance != null && claim.isGranted()) {
            instance.add(ReportedNode.of(labels, mapping), up == null ? null : labels);
        }
        return KnownSeries.of(mapper.series(name, type, labels), up, target);
    }

    private PushingTarget target(Map<String, String> labels) {
        mapper.ownLabels().noteFormerName(labels);
        String cluster = mapping.clusterOf(labels);
        List<String> instance = Arrays.asList(cluster, labels.get("job"), labels.get("instance"));
        return new PushingTarget(
                mapper,
                cluster,
                mapping.nodeOf(labels),
                instances.computeIfAbsent(instance, any -> new AtomicReference<>()));
    }

    private static String shown(Object value) {
        return Text.cut(Text.clean(Text.cut(String.valueOf(value), SHOWN + 1)), SHOWN);
    }
}
