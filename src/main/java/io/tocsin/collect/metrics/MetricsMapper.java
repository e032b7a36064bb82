package io.tocsin.collect.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.ZfsPools;
import io.tocsin.model.Head;
import io.tocsin.model.Text;
import io.tocsin.sources.CounterRate;
import io.tocsin.sources.HeapBudget;
import io.tocsin.sources.ScrapeHealthMetric;
import io.tocsin.sources.SeriesKeyParts;
import io.tocsin.sources.ServiceInstance;
import io.tocsin.sources.TargetLabels;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** Converts the samples of all metrics protocols of this process to telemetry. Thread-safe. */
public final class MetricsMapper {
    /** Among the labels of a sample: the name of its {@link ServiceInstance}, which its readings have as an info label. */
    public static final String SERVICE_INSTANCE = "__service_instance__";

    /** Among the labels of a sample: it is from a container, so what it says of its node gets the info label {@code kind=container}. */
    public static final String OF_CONTAINER = "__container__";

    /** Labels that tell which process a sample came from. */
    private static final Set<String> PROCESS = TargetLabels.PROCESS;

    private static final String BUCKET = "_bucket";
    private static final String SUM = "_sum";
    private static final String COUNT = "_count";

    private final MappingSettings mapping;
    private final Set<String> infoLabels;
    private final int maxSeries;
    private final HeapBudget budget;
    private final MeterRegistry registry;
    private final ZfsPools pools = new ZfsPools();
    private final SharedValues<String> texts = new SharedValues<>();
    private final SharedValues<Set<String>> labelNames = new SharedValues<>();
    private final SharedValues<Origin> origins = new SharedValues<>();
    private final SharedValues<SeriesKeyParts> keys = new SharedValues<>();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final OwnLabels ownLabels;
    private volatile Exporters exporters;

    /** The settings of exporters, and the series that are grouped as they say. */
    private record Exporters(
            ExporterSettings settings,
            MetricNames names,
            GroupRegistry groups,
            Alternatives alternatives,
            ProgramIndex programs) {}

    /**
     * @param mapping the labels that name clusters and nodes
     * @param exporters how the metrics of known exporters become readings
     * @param infoLabels names of the labels that distinguish no series
     * @param maxSeries the most series of which several make a reading together
     * @param budget for these and for the series that protocols remember
     */
    public MetricsMapper(
            MappingSettings mapping,
            ExporterSettings exporters,
            Set<String> infoLabels,
            int maxSeries,
            HeapBudget budget,
            MeterRegistry registry) {
        this.mapping = mapping;
        this.infoLabels = Set.copyOf(infoLabels);
        this.maxSeries = maxSeries;
        this.budget = budget;
        this.registry = registry;
        this.exporters = with(exporters);
        this.ownLabels = new OwnLabels(mapping, name -> this.exporters.names().ownLabels(name));
    }

    private Exporters with(ExporterSettings settings) {
        return new Exporters(
                settings,
                new MetricNames(settings),
                new GroupRegistry(maxSeries, budget, registry),
                new Alternatives(),
                new ProgramIndex(settings.programs()));
    }

    /**
     * Replaces the settings of exporters. Series that are found from now on follow them; counters need two samples for a rate
     * again.
     *
     * @return whether they differ from those before
     */
    public boolean replaceExporters(ExporterSettings changed) {
        if (changed.equals(exporters.settings())) {
            return false;
        }
        GroupRegistry former = exporters.groups();
        exporters = with(changed);
        former.clear();
        listeners.forEach(Runnable::run);
        return true;
    }

    /** For the series that a protocol remembers. */
    public HeapBudget budget() {
        return budget;
    }

    /** Tells an exporter's own labels from those that name a node or cluster. A protocol asks it before it finds a series. */
    public OwnLabels ownLabels() {
        return ownLabels;
    }

    /** The programs that the mappings in force declare. */
    public ProgramIndex programs() {
        return exporters.programs();
    }

    /** Calls back when series that were found before are outdated, on any thread. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /**
     * Finds a series. The protocol keeps it as long as it likes; a series that it finds anew goes on where it was, but for
     * counters, which then need two samples for a rate.
     *
     * @param name the name of the sample as Prometheus writes it, with the unit at its end: {@code http_requests_total},
     *     {@code http_request_duration_seconds_bucket}
     * @param type the type of its metric
     * @param labels all labels without the name, and {@link Head#RELAYED} with any value if the series is relayed
     */
    public MetricSeries series(String name, MetricType type, Map<String, String> labels) {
        return mapped(name, type, labels).onPage(sign(name, type, labels), !WarmUp.isOfRuntime(name));
    }

    /** The same for a series that its job drops. It gives no readings, but may still be a {@linkplain MetricSeries#sign sign}. */
    public MetricSeries dropped(String name, MetricType type, Map<String, String> labels) {
        return MetricSeries.IGNORED.onPage(sign(name, type, labels), !WarmUp.isOfRuntime(name));
    }

    private ScrapeHealthMetric sign(String name, MetricType type, Map<String, String> labels) {
        ScrapeHealthMetric.Kind kind = exporters.names().of(name).sign();
        boolean gauge = type == MetricType.GAUGE || type == MetricType.UNKNOWN;
        if (kind == null || !gauge) {
            return null;
        }
        Map<String, String> shared = new HashMap<>();
        labels.forEach((label, value) -> shared.put(texts.shared(label), texts.shared(value)));
        return new ScrapeHealthMetric(kind, texts.shared(name), Map.copyOf(shared));
    }

    /**
     * Begins to follow the series of a target. Begin again after {@link #onChange}.
     *
     * @param dropped names of the metrics that its job drops, in which {@code *} stands for any characters
     * @param wait how long it may take until each of its series has arrived once, if that is longer than a scrape
     */
    public TargetSeries watch(List<String> dropped, Instant now, Duration wait) {
        return new TargetSeries(
                new UnseenSeries(exporters.settings(), dropped, now.minusMillis(1)),
                now.plus(wait),
                registry.counter("tocsin_collect_dropped_total", "source", "metrics", "reason", "ended_series"));
    }

    private MetricSeries mapped(String name, MetricType declared, Map<String, String> labels) {
        Exporters known = exporters;
        MetricType type = known.names().typeOf(name, declared);
        Map<String, String> clean = clean(labels);
        MetricNames.Rule rule = known.names().of(name);
        int part = part(name, type, clean);
        boolean whole = type == MetricType.WHOLE_HISTOGRAM;
        boolean cumulative = part == Distribution.COUNT || part == Distribution.SUM;
        boolean gaugePart = cumulative && known.names().isGaugePart(name);
        boolean counter =
                type == MetricType.COUNTER || type == MetricType.UNKNOWN && rule.counter() || cumulative && !gaugePart;
        List<GroupMember> members = computed(known, rule, clean, counter);
        if (part >= 0) {
            distribution(known, name, part, type, clean, members);
        }
        boolean dropped = known.names().isDropped(rule, clean);
        boolean own = (gaugePart || part < 0 && !whole && type != MetricType.HISTOGRAM) && !dropped;
        if (!own && members.isEmpty() && !(whole && !dropped)) {
            return MetricSeries.IGNORED;
        }
        Origin origin = own || whole ? origin(clean, rule.onePerNode()) : null;
        return new MetricSeries(
                origin,
                own ? counter ? texts.shared(CounterRate.nameOf(name)) : rule.name() : null,
                counter,
                members.isEmpty() ? null : members.toArray(GroupMember[]::new),
                whole ? wholeHistogram(known.names(), name, origin) : null);
    }

    private static WholeHistogram wholeHistogram(MetricNames names, String name, Origin origin) {
        boolean countIsGauge = names.isGaugePart(name + COUNT);
        return new WholeHistogram(
                new DistributionReadings(origin, names.of(name), !countIsGauge),
                countIsGauge,
                names.isGaugePart(name + SUM));
    }

    /**
     * The labels that distinguish the series of a target from those of its successors, which have its identity: labels that
     * they do not have, and, with an empty value, labels that only they have.
     *
     * @param successors the labels of each, at least one
     */
    public Map<String, String> formerLabels(Map<String, String> target, Collection<Map<String, String>> successors) {
        Map<String, String> former = new HashMap<>(target);
        Set<String> added = new HashSet<>(successors.iterator().next().keySet());
        for (Map<String, String> successor : successors) {
            former.entrySet().removeAll(successor.entrySet());
            added.retainAll(successor.keySet());
        }
        added.removeAll(target.keySet());
        List.of(infoLabels, mapping.node(), mapping.cluster()).forEach(added::removeAll);
        added.forEach(label -> former.put(label, ""));
        return former;
    }

    /** The names of the labels that distinguish no series. */
    public Set<String> infoLabels() {
        return infoLabels;
    }

    /** The names of the metrics and throughputs that the mappings compute. */
    public Set<String> computedNames() {
        return exporters.settings().computed().stream()
                .filter(one -> !one.type().ofNode())
                .map(ExporterSettings.Computed::name)
                .collect(Collectors.toSet());
    }

    /**
     * Begins the samples of one scrape or request.
     *
     * @param receivedAt when they arrived
     * @param ttl how long they count as fresh; three intervals of the source if it is known
     */
    public SampleBatch batch(Instant receivedAt, Duration ttl) {
        if (exporters.groups().sweep(receivedAt.toEpochMilli())) {
            listeners.forEach(Runnable::run);
        }
        return new SampleBatch(
                receivedAt, ttl, pools, ownLabels, first -> keys.shared(SeriesKeyParts.of(first, texts::shared)));
    }

    /** The role of a series in a histogram or summary; -1 if it belongs to none. */
    private static int part(String name, MetricType type, Map<String, String> labels) {
        boolean any = type == MetricType.UNKNOWN;
        if ((any || type == MetricType.HISTOGRAM) && name.endsWith(BUCKET) && labels.containsKey("le")) {
            return Distribution.BUCKET;
        }
        if ((any || type == MetricType.SUMMARY) && labels.containsKey("quantile")) {
            return Distribution.QUANTILE;
        }
        if (!any && type != MetricType.HISTOGRAM && type != MetricType.SUMMARY) {
            return -1;
        }
        return name.endsWith(COUNT) ? Distribution.COUNT : name.endsWith(SUM) ? Distribution.SUM : -1;
    }

    /** Adds the place of a series in its histogram or summary, unless the settings drop it. */
    private void distribution(
            Exporters known,
            String name,
            int part,
            MetricType type,
            Map<String, String> labels,
            List<GroupMember> members) {
        String family = switch (part) {
            case Distribution.BUCKET -> name.substring(0, name.length() - BUCKET.length());
            case Distribution.SUM -> name.substring(0, name.length() - SUM.length());
            case Distribution.COUNT -> name.substring(0, name.length() - COUNT.length());
            default -> name;
        };
        MetricNames.Rule rule = known.names().of(family);
        double bound = part == Distribution.BUCKET
                ? number(labels.get("le"))
                : part == Distribution.QUANTILE ? number(labels.get("quantile")) : 0;
        if (known.names().isDropped(rule, labels)
                || known.names().isDropped(known.names().of(name), labels)
                || Double.isNaN(bound)) {
            return;
        }
        Map<String, String> others = new HashMap<>(labels);
        others.remove(part == Distribution.BUCKET ? "le" : "quantile");
        Origin origin = origin(others, rule.onePerNode());
        SeriesGroup group = known.groups()
                .group(
                        new GroupKey(
                                family, origin.cluster(), origin.node(), ofProcess(distinguishing(origin), origin)),
                        key -> new Distribution(
                                key,
                                known.groups(),
                                new DistributionReadings(
                                        origin,
                                        rule,
                                        type == MetricType.UNKNOWN
                                                || !known.names().isGaugePart(family + COUNT)),
                                type != MetricType.UNKNOWN));
        add(group.member(Double.doubleToLongBits(bound) * 31 + part, part, bound), members);
    }

    /** The places of a series in computed readings. */
    private List<GroupMember> computed(
            Exporters known, MetricNames.Rule rule, Map<String, String> labels, boolean counter) {
        List<GroupMember> members = new ArrayList<>(2);
        for (MetricNames.Use use : rule.uses()) {
            int terms = use.termsOf(labels);
            boolean onePerNode = rule.onePerNode() && !use.computed().ofTargets();
            Origin whole = terms == 0 ? null : origin(labels, onePerNode);
            if (whole != null && (whole.node() != null || !use.computed().type().ofNode())) {
                Origin identity = identity(use.computed(), labels, whole);
                Map<String, String> others = new HashMap<>(whole.labels());
                if (whole.infoLabels().contains(Head.RELAYED)) {
                    others.put(Head.RELAYED, "");
                }
                SeriesGroup group = known.groups()
                        .group(
                                new GroupKey(
                                        use.index(),
                                        identity.cluster(),
                                        identity.node(),
                                        ofProcess(identity.labels(), whole)),
                                key -> new ComputedGroup(
                                        key,
                                        known.groups(),
                                        use.computed(),
                                        identity,
                                        device(use, labels, identity),
                                        known.alternatives(),
                                        use.dataset().test(labels)
                                                ? labels.get(use.computed().onePer())
                                                : null,
                                        pools));
                long id = SeriesId.of(rule.name(), distinguishing(whole));
                add(((ComputedGroup) group).member(id, terms, counter, others), members);
            }
        }
        return members;
    }

    private static void add(GroupMember member, List<GroupMember> members) {
        if (member != null) {
            members.add(member);
        }
    }

    /** What distinguishes a computed reading: the labels that it names, and the process if there may be several on a node. */
    private static Origin identity(ExporterSettings.Computed computed, Map<String, String> labels, Origin series) {
        Map<String, String> own = new HashMap<>();
        PROCESS.stream()
                .filter(label -> series.labels().containsKey(label)
                        && !series.infoLabels().contains(label))
                .forEach(label -> own.put(label, series.labels().get(label)));
        computed.labels().forEach((label, source) -> {
            if (labels.containsKey(source)) {
                own.put(label, labels.get(source));
            }
        });
        own.putAll(computed.fixedLabels());
        return new Origin(series.cluster(), series.node(), Map.copyOf(own), Set.of());
    }

    /** What one reading is enough of; null if each counts. */
    private static Object device(MetricNames.Use use, Map<String, String> labels, Origin identity) {
        String label = use.computed().onePer();
        return label == null
                ? null
                : new GroupKey(
                        use.index(),
                        identity.cluster(),
                        identity.node(),
                        Map.of(label, labels.getOrDefault(label, "")));
    }

    /** @param onePerNode whether the process distinguishes no series */
    private Origin origin(Map<String, String> labels, boolean onePerNode) {
        String node = texts.shared(mapping.nodeOf(labels));
        String cluster = texts.shared(mapping.clusterOf(labels));
        Map<String, String> others = new HashMap<>(labels);
        // an instance with a port says more than the node does
        mapping.node().forEach(label -> others.remove(label, node));
        mapping.cluster().forEach(label -> others.remove(label, cluster));
        Set<String> info = new HashSet<>(others.keySet());
        info.removeIf(label -> !infoLabels.contains(label) && !(onePerNode && PROCESS.contains(label)));
        if (others.remove(Head.RELAYED) != null) {
            info.add(Head.RELAYED);
        }
        if (others.remove(OF_CONTAINER) != null && onePerNode && others.putIfAbsent("kind", "container") == null) {
            info.add("kind");
        }
        String process = others.remove(SERVICE_INSTANCE);
        if (process != null && !onePerNode && others.putIfAbsent(ServiceInstance.LABEL, process) == null) {
            info.add(ServiceInstance.LABEL);
        }
        return origins.shared(new Origin(cluster, node, Map.copyOf(others), labelNames.shared(Set.copyOf(info))));
    }

    private static Map<String, String> distinguishing(Origin origin) {
        if (origin.infoLabels().isEmpty()) {
            return origin.labels();
        }
        Map<String, String> labels = new HashMap<>(origin.labels());
        labels.keySet().removeAll(origin.infoLabels());
        return Map.copyOf(labels);
    }

    /** The labels of a group, with the process that its series are of. The counters of two processes must not mix. */
    private static Map<String, String> ofProcess(Map<String, String> labels, Origin series) {
        if (!series.infoLabels().contains(ServiceInstance.LABEL)) {
            return labels;
        }
        Map<String, String> all = new HashMap<>(labels);
        all.put(ServiceInstance.LABEL, series.labels().get(ServiceInstance.LABEL));
        return Map.copyOf(all);
    }

    private Map<String, String> clean(Map<String, String> labels) {
        Map<String, String> clean = new HashMap<>();
        labels.forEach((name, value) -> clean.put(texts.shared(name), texts.shared(Text.clean(value))));
        return clean;
    }

    private static double number(String text) {
        try {
            return text.equals("+Inf") ? Double.POSITIVE_INFINITY : Double.parseDouble(text);
        } catch (NumberFormatException notANumber) {
            return Double.NaN;
        }
    }

    /**
     * Identifies a group of series.
     *
     * @param what the name of a histogram or summary, or the number of a computed reading
     */
    private record GroupKey(Object what, String cluster, String node, Map<String, String> labels) {}

    /** Identifies a series within a group. */
    private static final class SeriesId {
        private SeriesId() {}

        static long of(String name, Map<String, String> labels) {
            long id = hash(name);
            for (Map.Entry<String, String> label : labels.entrySet()) {
                // the order of the labels does not count
                id += hash(label.getKey()) * 31 ^ hash(label.getValue());
            }
            return id;
        }

        private static long hash(String text) {
            long hash = 0xcbf29ce484222325L;
            for (int i = 0; i < text.length(); i++) {
                hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
            }
            return hash ^ hash >>> 32;
        }
    }
}
