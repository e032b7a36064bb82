package io.tocsin.collect.metrics;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Wire;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * How the metrics of known exporters become readings. Names of metrics are patterns in which {@code *} stands for any
 * characters.
 *
 * @param counters metrics that are counters although their names do not end with {@code _total}; for sources that do not
 *     declare types
 * @param drop metrics that become no readings of their own
 * @param onePerNode metrics of exporters that run once a node, so that job and instance distinguish no series
 * @param background histograms and summaries of operations that no caller waits for; they become no {@code latency}
 * @param computed readings that are computed from several series
 * @param successSigns gauges that are 0 while their exporter cannot collect, so that the series which it leaves out have not ended
 * @param errorSigns gauges that say the same by any other value than 0
 * @param buckets the buckets of histograms that become readings, as counters do
 * @param foreground histograms and summaries of operations that users wait for, so that their latency may page; {@code background} wins
 * @param ownNode metrics whose label {@code node} is the exporter's own, and names no node of Tocsin
 * @param ownCluster the same for the label {@code cluster}
 * @param gauges metrics that are gauges although their names end with {@code _count} or the like, or they are declared as counters
 * @param keep metrics, or series by a selector, that become readings although {@code drop} names them
 * @param programs how the exporter of each program is found
 */
public record ExporterSettings(
        List<String> counters,
        List<String> drop,
        List<String> onePerNode,
        List<String> background,
        List<Computed> computed,
        List<String> successSigns,
        List<String> errorSigns,
        List<Bucket> buckets,
        List<String> foreground,
        List<String> ownNode,
        List<String> ownCluster,
        List<String> gauges,
        List<String> keep,
        List<Program> programs) {
    /**
     * The metrics in which node_exporter and windows_exporter describe the host that they run on. A target that has one proves
     * by its answer that its node is up; other exporters, such as mysqld_exporter, may run on another host.
     */
    public static final List<String> OF_HOST = List.of("node_uname_info", "windows_os_info");

    /** The usual ports of these exporters. */
    public static final List<Integer> PORTS_OF_HOST = List.of(9100, 9182);

    /** The longest interval of scrapes whose last answer is such a proof: the node may have failed since. */
    public static final Duration PROOF_EVERY = Duration.ofMinutes(1);

    /** No exporter is known. */
    public static final ExporterSettings NONE = new ExporterSettings(
            List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(),
            List.of(), List.of(), List.of(), List.of(), List.of());

    public ExporterSettings {
        counters = List.copyOf(counters);
        drop = List.copyOf(drop);
        onePerNode = List.copyOf(onePerNode);
        background = List.copyOf(background);
        computed = List.copyOf(computed);
        successSigns = List.copyOf(successSigns);
        errorSigns = List.copyOf(errorSigns);
        buckets = List.copyOf(buckets);
        foreground = List.copyOf(foreground);
        ownNode = List.copyOf(ownNode);
        ownCluster = List.copyOf(ownCluster);
        gauges = List.copyOf(gauges);
        keep = List.copyOf(keep);
        programs = List.copyOf(programs);
    }

    /** With nothing but programs. */
    static ExporterSettings of(List<Program> programs) {
        List<String> none = List.of();
        return new ExporterSettings(
                none, none, none, none, List.of(), none, none, List.of(), none, none, none, none, none, programs);
    }

    /** These and others. */
    public ExporterSettings and(ExporterSettings more) {
        return new ExporterSettings(
                joined(counters, more.counters),
                joined(drop, more.drop),
                joined(onePerNode, more.onePerNode),
                joined(background, more.background),
                joined(computed, more.computed),
                joined(successSigns, more.successSigns),
                joined(errorSigns, more.errorSigns),
                joined(buckets, more.buckets),
                joined(foreground, more.foreground),
                joined(ownNode, more.ownNode),
                joined(ownCluster, more.ownCluster),
                joined(gauges, more.gauges),
                joined(keep, more.keep),
                joined(programs, more.programs));
    }

    private static <T> List<T> joined(List<T> some, List<T> more) {
        return Stream.concat(some.stream(), more.stream()).toList();
    }

    /**
     * One bucket of a histogram.
     *
     * @param histogram the name without {@code _bucket}
     * @param bound its finite upper bound, in the unit of the histogram
     */
    public record Bucket(String histogram, double bound) {}

    /** The types of computed readings. */
    public enum Type implements Wire {
        /** The name is that of the resource. */
        RESOURCE_USAGE,
        /** A value, or a share in per cent. */
        METRIC,
        /** Operations a second. */
        THROUGHPUT,
        /** Passes unless the value is 0. */
        HEALTH_CHECK;

        /** Whether there is none without a node. */
        boolean ofNode() {
            return this == RESOURCE_USAGE || this == HEALTH_CHECK;
        }
    }

    /**
     * A reading that is computed from several series.
     *
     * @param name the resource, the metric, the operation or the check
     * @param labels the labels of the reading, each with the label of the series that it is taken from. Series that differ in
     *     another label are added
     * @param used what is in use; the largest of several sums counts. The value itself if neither free nor total is given,
     *     and the least that is in use if both are
     * @param free what is left; the largest of several sums counts. Empty if unknown
     * @param total what there is; empty if it is the sum of used and free
     * @param totalIf the total is believed only while this sum is above 0; may be empty
     * @param active no reading while this sum is 0; may be empty
     * @param readOnly no reading of something that has always been full while this sum is not 0; may be empty
     * @param onePer a label; of several readings whose series agree in it, only that with the shortest labels is kept; may be
     *     null
     * @param datasets series that match all of these are of datasets of ZFS, which {@code onePer} names; empty for none
     * @param except series are left out if they match all matchers of a list
     * @param per what the value is divided by, such as a number of requests; the reading is 0 while this sum is 0. May be empty
     * @param fixedLabels further labels of the reading, with their values
     */
    public record Computed(
            Type type,
            String name,
            Map<String, String> labels,
            List<List<Term>> used,
            List<List<Term>> free,
            List<Term> total,
            List<Term> totalIf,
            List<Term> active,
            List<Term> readOnly,
            String onePer,
            List<LabelMatcher> datasets,
            List<List<LabelMatcher>> except,
            List<Term> per,
            Map<String, String> fixedLabels) {
        /** The most terms of one reading. */
        public static final int MAX_TERMS = 31;

        /** Whether a target of a Prometheus answers. */
        private static final String UP = "up";

        /** The series of {@link #OF_HOST}. */
        private static final List<Term> HOST = OF_HOST.stream()
                .map(metric -> new Term(metric, List.of(), false, true, Term.Figure.SUM, false))
                .toList();

        /** Whether it tells which targets answer. The last terms are then the series of {@link #OF_HOST}. */
        boolean ofTargets() {
            return type == Type.HEALTH_CHECK
                    && used.stream()
                            .map(Term::leaves)
                            .flatMap(List::stream)
                            .map(Term::metric)
                            .anyMatch(UP::equals);
        }

        /** All metrics and numbers, in a fixed order. */
        public List<Term> terms() {
            return Term.leaves(outerTerms());
        }

        /** The same with each operation as one term. */
        List<Term> outerTerms() {
            return Stream.of(
                            used.stream().flatMap(List::stream),
                            free.stream().flatMap(List::stream),
                            total.stream(),
                            totalIf.stream(),
                            active.stream(),
                            readOnly.stream(),
                            per.stream(),
                            ofTargets() ? HOST.stream() : Stream.<Term>empty())
                    .flatMap(terms -> terms)
                    .toList();
        }
    }

    /**
     * The sum of some series; that of a counter is its increase a second.
     *
     * @param metric the name of the series
     * @param matchers conditions on their labels
     * @param subtracted whether the sum is subtracted
     * @param optional whether there may be no such series; the sum is 0 then
     * @param figure what is taken of the series, if it is not their sum
     * @param factor whether it multiplies the term before it, and is not added
     * @param operation what it stands for in place of series, with its text in {@code metric}; null for a metric or number
     */
    public record Term(
            String metric,
            List<LabelMatcher> matchers,
            boolean subtracted,
            boolean optional,
            Figure figure,
            boolean factor,
            Operation operation) {
        /** What a term takes of its series. */
        public enum Figure {
            /** The sum of their values. */
            SUM,
            /** How many there are. */
            COUNT,
            /** The largest of their values. */
            HIGHEST,
            /** The term has no series, and stands for the decimal number in {@code metric}. */
            NUMBER,
            /** The sum of their increases a second, also if they are not known to be counters. */
            RATE
        }

        /** A metric or number. */
        public Term(
                String metric,
                List<LabelMatcher> matchers,
                boolean subtracted,
                boolean optional,
                Figure figure,
                boolean factor) {
            this(metric, matchers, subtracted, optional, figure, factor, null);
        }

        /** The metrics and numbers in some terms, as they are written; the same list if it has no operation. */
        static List<Term> leaves(List<Term> terms) {
            if (terms.stream().allMatch(term -> term.operation == null)) {
                return terms;
            }
            return terms.stream()
                    .flatMap(term -> term.operation == null
                            ? Stream.of(term)
                            : term.operation.operands().stream()
                                    .map(Term::leaves)
                                    .flatMap(List::stream))
                    .toList();
        }

        /** Its figure with one more series, given that of the others, which is 0 if this is the first. */
        double with(double others, double value, boolean first) {
            return switch (figure) {
                case COUNT -> others + 1;
                case HIGHEST -> first ? value : Math.max(others, value);
                default -> others + value;
            };
        }
    }
}
