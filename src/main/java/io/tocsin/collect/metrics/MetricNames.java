package io.tocsin.collect.metrics;

import io.tocsin.collect.metrics.ExporterSettings.Computed;
import io.tocsin.collect.metrics.ExporterSettings.Term;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.sources.CounterRate;
import io.tocsin.sources.ScrapeHealthMetric;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the exporter settings say about the metric of a name. Thread-safe. */
final class MetricNames {
    /** Names remembered. Beyond it they are looked up anew, so that ever new names do not fill the heap. */
    private static final int MAX_NAMES = 100_000;

    /** Who waits for the operations of a histogram or summary. */
    enum Waiting {
        /** It is listed as {@code background}, and gives no latency. */
        NOBODY,
        /** It is not listed, and its latency warns at most. */
        UNKNOWN,
        /** It is listed as {@code foreground}, and its latency may page. */
        USERS
    }

    /**
     * The rules for one name.
     *
     * @param counter whether it is a counter, as far as the name tells
     * @param dropped whether none of its samples become readings of their own
     * @param onePerNode whether job and instance distinguish no series
     * @param waiting who waits for its operations
     * @param sign how it tells whether a scrape is healthy; null if it does not
     * @param buckets those that are kept if it is a histogram; null for none
     * @param uses the computed readings that it is part of
     */
    record Rule(
            boolean counter,
            boolean dropped,
            boolean onePerNode,
            Waiting waiting,
            String name,
            ScrapeHealthMetric.Kind sign,
            KeptBuckets buckets,
            List<Use> uses) {}

    /**
     * The part of a metric in a computed reading.
     *
     * @param index of the reading in the settings
     * @param dataset whether a series with some labels is of a dataset of ZFS
     */
    record Use(
            int index,
            Computed computed,
            List<TermUse> terms,
            Predicate<Map<String, String>> except,
            Predicate<Map<String, String>> dataset) {
        /** The terms that a series belongs to, a bit each. */
        int termsOf(Map<String, String> labels) {
            int bits = 0;
            for (TermUse term : terms) {
                bits |= term.matches.test(labels) ? term.bit : 0;
            }
            return bits == 0 || except.test(labels) ? 0 : bits;
        }
    }

    private record TermUse(int bit, Predicate<Map<String, String>> matches) {}

    private final ExporterSettings settings;
    private final List<List<Term>> termsOfComputed;
    private final Predicate<String> counters;
    private final Predicate<String> gauges;
    private final Predicate<String> gaugeParts;
    private final DropList dropped;
    private final DropList kept;
    private final Predicate<String> partlyKept;
    private final Predicate<String> onePerNode;
    private final Predicate<String> background;
    private final Predicate<String> foreground;
    private final Predicate<String> ownNode;
    private final Predicate<String> ownCluster;
    private final Predicate<String> successSigns;
    private final Predicate<String> errorSigns;
    private final Map<String, Rule> rules = new ConcurrentHashMap<>();

    MetricNames(ExporterSettings settings) {
        this.settings = settings;
        this.termsOfComputed = settings.computed().stream().map(Computed::terms).toList();
        this.counters = anyOf(settings.counters());
        this.gauges = anyOf(settings.gauges());
        this.gaugeParts = anyOf(settings.gauges().stream()
                .filter(pattern -> pattern.endsWith("_count") || pattern.endsWith("_sum"))
                .toList());
        this.dropped = new DropList(settings.drop());
        this.kept = new DropList(settings.keep());
        this.partlyKept = anyOf(settings.keep().stream()
                .map(entry -> entry.split("\\{", 2)[0].strip())
                .toList());
        this.onePerNode = anyOf(settings.onePerNode());
        this.background = anyOf(settings.background());
        this.foreground = anyOf(settings.foreground());
        this.ownNode = anyOf(settings.ownNode());
        this.ownCluster = anyOf(settings.ownCluster());
        this.successSigns = anyOf(settings.successSigns());
        this.errorSigns = anyOf(settings.errorSigns());
    }

    Rule of(String name) {
        Rule known = rules.get(name);
        if (known == null) {
            known = new Rule(
                    CounterRate.isCounter(name) || counters.test(name),
                    dropped.hasAllOf(name) && !partlyKept.test(name),
                    onePerNode.test(name),
                    background.test(name) ? Waiting.NOBODY : foreground.test(name) ? Waiting.USERS : Waiting.UNKNOWN,
                    name,
                    sign(name),
                    KeptBuckets.of(name, settings),
                    uses(name));
            if (rules.size() >= MAX_NAMES) {
                rules.clear();
            }
            rules.put(name, known);
        }
        return known;
    }

    /** Whether a series becomes no reading of its own. */
    boolean isDropped(Rule rule, Map<String, String> labels) {
        return rule.dropped() || dropped.has(rule.name(), labels) && !kept.has(rule.name(), labels);
    }

    /**
     * The type to go by. Without a declared one, {@code pg_locks_count} would be taken for the count of a summary, and
     * smartctl_exporter declares a set of flags as a counter.
     */
    MetricType typeOf(String name, MetricType declared) {
        boolean doubtful = declared == MetricType.UNKNOWN || declared == MetricType.COUNTER;
        return doubtful && gauges.test(name) ? MetricType.GAUGE : declared;
    }

    /** Whether the count or sum of a histogram is listed as a gauge. The ending must be written, so {@code shop_*} changes no histogram. */
    boolean isGaugePart(String name) {
        return gaugeParts.test(name);
    }

    /** Those of the labels {@code node} and {@code cluster} that the settings list as the exporter's own. */
    List<String> ownLabels(String name) {
        if (ownNode.test(name)) {
            return ownCluster.test(name) ? List.of(OwnLabels.NODE, OwnLabels.CLUSTER) : List.of(OwnLabels.NODE);
        }
        return ownCluster.test(name) ? List.of(OwnLabels.CLUSTER) : List.of();
    }

    private ScrapeHealthMetric.Kind sign(String name) {
        if (successSigns.test(name)) {
            return ScrapeHealthMetric.Kind.SUCCESS;
        }
        return errorSigns.test(name) ? ScrapeHealthMetric.Kind.ERROR : ScrapeHealthMetric.builtIn(name);
    }

    private List<Use> uses(String name) {
        List<Use> uses = new ArrayList<>();
        for (int i = 0; i < settings.computed().size(); i++) {
            Computed computed = settings.computed().get(i);
            List<Term> terms = termsOfComputed.get(i);
            List<TermUse> found = new ArrayList<>();
            for (int term = 0; term < terms.size(); term++) {
                if (terms.get(term).metric().equals(name)) {
                    found.add(new TermUse(1 << term, allOf(terms.get(term).matchers())));
                }
            }
            if (!found.isEmpty()) {
                Predicate<Map<String, String>> except =
                        computed.except().stream().map(MetricNames::allOf).reduce(labels -> false, Predicate::or);
                Predicate<Map<String, String>> dataset =
                        computed.datasets().isEmpty() ? labels -> false : allOf(computed.datasets());
                uses.add(new Use(i, computed, found, except, dataset));
            }
        }
        return List.copyOf(uses);
    }

    static Predicate<Map<String, String>> allOf(List<LabelMatcher> matchers) {
        return matchers.stream().map(MetricNames::matches).reduce(labels -> true, Predicate::and);
    }

    private static Predicate<Map<String, String>> matches(LabelMatcher matcher) {
        Predicate<String> value =
                matcher.isRegex() ? Pattern.compile(matcher.value()).asMatchPredicate() : matcher.value()::equals;
        return labels -> value.test(labels.getOrDefault(matcher.name(), "")) == matcher.isEqual();
    }

    static Predicate<String> anyOf(List<String> patterns) {
        if (patterns.isEmpty()) {
            return name -> false;
        }
        String expression = patterns.stream()
                .map(pattern ->
                        Stream.of(pattern.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*")))
                .collect(Collectors.joining("|"));
        return Pattern.compile(expression, Pattern.DOTALL).asMatchPredicate();
    }
}
