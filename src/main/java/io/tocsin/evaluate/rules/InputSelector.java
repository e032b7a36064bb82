package io.tocsin.evaluate.rules;

import io.tocsin.evaluate.tables.LimitDrl;
import io.tocsin.evaluate.tables.NodePattern;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.Metric;
import io.tocsin.model.MetricAlert;
import io.tocsin.model.PerformanceAnalysis;
import io.tocsin.model.Reading;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.ThroughputMetric;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A constraint that chooses series by what they are called, not by their state: {@code name == "queue_depth"}.
 *
 * @param field one of {@link #NAMES} or {@link #OTHERS}, or {@link #LABELS}
 * @param label the name of the label if the field is {@link #LABELS}; else null
 * @param operator how it is compared
 * @param values it may fit any of these
 */
public record InputSelector(String field, String label, Operator operator, List<String> values) {
    /** The field of a selector that asks for a label. */
    public static final String LABELS = "labels";

    /** The fields that hold the name which a sender has chosen. */
    static final Set<String> NAMES =
            Set.of("name", "metric", "metricName", "component", "checkName", "operation", "alertType");

    static final Set<String> OTHERS = Set.of("node", "cluster", "type", "analysisType", "resourceType", "percentile");

    /** How a field is compared with a value. */
    public enum Operator {
        EQUALS,
        /** A regular expression. */
        MATCHES,
        /** A {@link NodePattern}. */
        FITS,
        STARTS_WITH,
        ENDS_WITH,
        CONTAINS
    }

    public InputSelector {
        values = List.copyOf(values);
    }

    static InputSelector equalTo(String field, String value) {
        return new InputSelector(field, null, Operator.EQUALS, List.of(value));
    }

    /** Whether it asks for the name of a metric, component, check, operation or alert. */
    public boolean isName() {
        return NAMES.contains(field);
    }

    /** Whether users choose the values that it asks for, so that they can misspell them. */
    public boolean canBeMisspelled() {
        boolean builtIn = Set.of("resourceType", "percentile").contains(field)
                || field.equals("metric") && values.stream().allMatch(LimitDrl.typedMetrics()::contains);
        return operator == Operator.EQUALS && !builtIn;
    }

    /** The value of its field in a reading; null if the reading has none. */
    public String valueOf(Reading reading) {
        return switch (field) {
            case LABELS -> reading.labels().get(label);
            case "node" -> reading.node();
            case "cluster" -> reading.cluster();
            case "type" -> reading.type();
            case "metric" -> reading.metric();
            case "name" -> reading instanceof Metric metric ? metric.name() : null;
            case "metricName" -> reading instanceof MetricAlert alert ? alert.metricName() : null;
            case "checkName" -> reading instanceof HealthCheck check ? check.checkName() : null;
            case "alertType" -> reading instanceof ExternalAlert alert ? alert.alertType() : null;
            case "analysisType" -> reading instanceof PerformanceAnalysis analysis ? analysis.analysisType() : null;
            case "resourceType" ->
                reading instanceof ResourceUsage usage ? usage.resourceType().name() : null;
            case "percentile" ->
                reading instanceof LatencyMetric latency ? latency.percentile().name() : null;
            case "component" ->
                reading instanceof ComponentHealth health
                        ? health.component()
                        : reading instanceof PerformanceAnalysis analysis ? analysis.component() : null;
            case "operation" ->
                reading instanceof LatencyMetric latency
                        ? latency.operation()
                        : reading instanceof ThroughputMetric throughput ? throughput.operation() : null;
            default -> throw new IllegalStateException("no series is chosen by " + field);
        };
    }

    /** The entries of a map by values of its field that it accepts. */
    public <T> List<T> select(Map<String, T> byValue) {
        if (operator == Operator.EQUALS) {
            return values.stream()
                    .distinct()
                    .filter(byValue::containsKey)
                    .map(byValue::get)
                    .toList();
        }
        Predicate<String> accepted =
                values.stream().map(this::test).reduce(Predicate::or).orElseThrow();
        return byValue.entrySet().stream()
                .filter(entry -> accepted.test(entry.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    private Predicate<String> test(String wanted) {
        return switch (operator) {
            case EQUALS -> wanted::equals;
            case MATCHES -> matching(wanted);
            case FITS -> new NodePattern(wanted)::fits;
            case STARTS_WITH -> value -> value.startsWith(wanted);
            case ENDS_WITH -> value -> value.endsWith(wanted);
            case CONTAINS -> value -> value.contains(wanted);
        };
    }

    /** An expression that cannot be evaluated accepts the value: that fault is reported when the rule runs. */
    private static Predicate<String> matching(String expression) {
        Pattern pattern;
        try {
            pattern = Pattern.compile(expression);
        } catch (PatternSyntaxException invalid) {
            return value -> true;
        }
        return value -> {
            try {
                return pattern.matcher(new LimitedText(value)).matches();
            } catch (IllegalStateException | StackOverflowError endless) {
                return true;
            }
        };
    }

    /** Ends a regular expression that backtracks without end, by counting the characters that it reads. */
    private static final class LimitedText implements CharSequence {
        private final String text;
        private int readsLeft = 20_000;

        LimitedText(String text) {
            this.text = text;
        }

        @Override
        public char charAt(int index) {
            if (--readsLeft < 0) {
                throw new IllegalStateException("too many steps");
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
