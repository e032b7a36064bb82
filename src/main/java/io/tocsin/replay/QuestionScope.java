package io.tocsin.replay;

import io.tocsin.evaluate.NodeNames;
import io.tocsin.evaluate.RuleFinder;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.rules.ReadMetrics;
import io.tocsin.evaluate.why.WhyNot;
import io.tocsin.model.Alert;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.Loopback;
import io.tocsin.model.Metric;
import io.tocsin.model.MetricAlert;
import io.tocsin.model.NamedMetrics;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Source;
import io.tocsin.model.Telemetry;
import io.tocsin.model.ThroughputMetric;
import io.tocsin.model.TimeOfDay;
import io.tocsin.model.Trend;
import io.tocsin.model.Window;
import io.tocsin.record.RecordingEntry;
import io.tocsin.record.RecordingHeader;
import io.tocsin.sources.CounterRate;
import io.tocsin.tracking.StoredAlert;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a replay needs to explain a rule for a node. The answer depends on that rule, on those behind it, and on all that raise a type
 * of alert which one of them names. The scope is as wide as the widest of these looks, and it only grows.
 */
final class QuestionScope {
    /** The facts that follow from the telemetry of their own node, or of none. */
    private static final Set<Class<?>> OF_ONE_NODE = Set.of(
            Alert.class,
            ComponentHealth.class,
            HealthCheck.class,
            LatencyMetric.class,
            Metric.class,
            MetricAlert.class,
            NamedMetrics.class,
            ResourceUsage.class,
            Source.class,
            ThroughputMetric.class,
            TimeOfDay.class,
            Trend.class,
            Window.class);

    private static final Pattern QUOTED = Pattern.compile("(?<=\")[^\"\\s]++(?=\")");

    /** How much is replayed of the other nodes. */
    enum Width {
        /** Nothing. */
        NODE,
        /** All but those metrics of exporters that the answer's rules do not name, so outages and the quorum are as they were. */
        CLUSTER,
        /** All that any rule reads, so each alert is as it was. */
        ALL_ALERTS
    }

    private final String rule;
    private final String node;
    private final Set<String> ruleHashes = new HashSet<>();

    /** What each rule set reads. */
    private final List<ReadMetrics> read = new ArrayList<>();

    /** The same for the rules of the answer. */
    private final List<ReadMetrics> readForAnswer = new ArrayList<>();

    private final Set<String> rulesOfAnswer = new HashSet<>();
    private Width width;
    private boolean capped;

    /** @param node null for any */
    QuestionScope(String rule, String node) {
        this.rule = rule;
        this.node = node;
        this.width = node == null ? Width.CLUSTER : Width.NODE;
    }

    Width width() {
        return width;
    }

    /** Whether that has made it wider. */
    boolean widen(Width wanted) {
        boolean grows = wanted.compareTo(width) > 0 && !capped;
        width = grows ? wanted : width;
        return grows;
    }

    /** Goes back to {@link Width#CLUSTER} for good. */
    void cap() {
        width = Width.CLUSTER;
        capped = true;
    }

    boolean isCapped() {
        return capped;
    }

    /** Takes in what the question needs under some rules; whether that is more than before. */
    boolean add(RuleSet rules) {
        if (!ruleHashes.add(rules.hash())) {
            return false;
        }
        boolean grows = addIfMore(read, rules.readMetrics());
        Set<String> words = new HashSet<>();
        Set<String> found = new HashSet<>();
        List<String> explained = explained(rules);
        Deque<String> open = new ArrayDeque<>(explained);
        while (!open.isEmpty()) {
            String name = open.poll();
            if (found.add(name)) {
                grows |= widen(widthOf(name, explained.contains(name), rules));
                open.addAll(rules.graph().namesBehind(name));
                QUOTED.matcher(rules.drl(name)).results().forEach(word -> words.add(word.group()));
            }
            if (open.isEmpty()) {
                raising(words, rules).filter(other -> !found.contains(other)).forEach(open::add);
            }
        }
        rulesOfAnswer.addAll(found);
        return addIfMore(readForAnswer, named(words, rules.readMetrics())) && width != Width.NODE || grows;
    }

    /** The rule of the question, and those behind it. */
    private List<String> explained(RuleSet rules) {
        try {
            String name = new RuleFinder(rules).find(rule).ref().name();
            return Stream.concat(Stream.of(name), rules.graph().namesBehind(name).stream())
                    .toList();
        } catch (IllegalArgumentException unknown) {
            // the rules of the instant may have it; if not, the explanation says so
            return List.of();
        }
    }

    private static Width widthOf(String name, boolean isExplained, RuleSet rules) {
        if (rules.limitGroup(name) != null) {
            return rules.isAbsentRow(name) ? Width.CLUSTER : Width.NODE;
        }
        WhyNot whyNot = rules.whyNot(name);
        if (whyNot == null) {
            return Width.NODE;
        }
        // an explanation shows the alert that comes nearest to a pattern, whatever its type
        if (whyNot.reach().readsAnyAlert() || isExplained && whyNot.factTypes().contains(Alert.class)) {
            return Width.ALL_ALERTS;
        }
        return whyNot.reach().staysOnNode() && OF_ONE_NODE.containsAll(whyNot.factTypes()) ? Width.NODE : Width.CLUSTER;
    }

    private static Stream<String> raising(Set<String> types, RuleSet rules) {
        return rules.rules().stream()
                .map(one -> one.ref().name())
                .filter(name -> rules.exceptions().raisedBy(name).stream()
                        .anyMatch(raised -> types.contains(raised.alertType())));
    }

    /** Those of the metrics that some words name, a counter also by its own name. */
    private static ReadMetrics named(Set<String> words, ReadMetrics metrics) {
        Set<String> names = new HashSet<>(words);
        words.forEach(word -> names.add(CounterRate.nameOf(word)));
        names.retainAll(metrics.names());
        Set<String> endings = new HashSet<>(metrics.endings());
        endings.retainAll(words);
        return new ReadMetrics(metrics.all(), names, endings);
    }

    private static boolean addIfMore(List<ReadMetrics> known, ReadMetrics more) {
        return known.stream().noneMatch(one -> one.containsAll(more)) && known.add(more);
    }

    /** Whether a rule has a pattern that reads every metric. */
    boolean readsAllMetrics() {
        return read.stream().anyMatch(ReadMetrics::all);
    }

    /** Whether the answer may tell of an alert. */
    boolean isInAnswer(StoredAlert life) {
        return (node == null || isNode(life.alert().node()))
                && life.because().stream()
                        .anyMatch(
                                because -> rulesOfAnswer.contains(because.rule().name()));
    }

    /** Whether a metric of an exporter is needed for more than a sign of life. */
    boolean reads(String ofNode, String metric) {
        boolean whole = width == Width.ALL_ALERTS || node != null && isNode(ofNode);
        return (whole ? read : readForAnswer).stream().anyMatch(metrics -> metrics.contains(metric));
    }

    /** Whether anything of a node is needed. */
    boolean hasNode(String name) {
        return width != Width.NODE || isNode(name);
    }

    /** Also true for no node, and for the names that may turn out to mean it. */
    private boolean isNode(String name) {
        return name == null || NodeNames.mayBeOne(name, node);
    }

    /** Alerts of other systems and results of queries may name the node by its address. */
    private boolean includes(Telemetry one) {
        return hasNode(one.node())
                || (one instanceof ExternalAlert || one.head().isQueried())
                        && (!NodeNames.isHost(one.node()) || Loopback.is(one.node()));
    }

    /** Without the nodes that the configuration lists, unless their readings are there: they would count as silent. */
    RecordingHeader narrowed(RecordingHeader header) {
        return width == Width.NODE ? header.with(Map.of()) : header;
    }

    /** An entry without what is not needed. */
    RecordingEntry narrowed(RecordingEntry entry) {
        if (width != Width.NODE) {
            return entry;
        }
        return switch (entry) {
            case RecordingEntry.Put put ->
                new RecordingEntry.Put(
                        put.lane(),
                        put.at(),
                        put.cluster(),
                        put.batch().stream().filter(this::includes).toList());
            case RecordingEntry.Opened opened -> {
                Set<String> nodes = new HashSet<>(Arrays.asList(node, null));
                opened.snapshot().sources().stream()
                        .filter(source -> isNode(source.node()))
                        .forEach(source -> nodes.add(source.node()));
                yield new StateOfNodes(nodes, Set.of(), this::includes, null).cut(opened, opened.lane());
            }
            default -> entry;
        };
    }
}
