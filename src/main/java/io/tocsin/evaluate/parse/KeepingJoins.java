package io.tocsin.evaluate.parse;

import io.tocsin.evaluate.parse.DrlText.Section;
import io.tocsin.model.Alert;
import io.tocsin.model.DeclaredFact;
import io.tocsin.model.FactScope;
import io.tocsin.model.Recurrence;
import io.tocsin.model.ResourceType;
import io.tocsin.model.Source;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the constraints by which the fact of a {@code staysWhile} is about the open alert. On the finding's own metric, that is the
 * subject, which Drools can index. Any other fact has to {@linkplain FactScope agree} with the alert.
 */
final class KeepingJoins {
    static final String AGREES = "$kept.agreesWith(this)";
    private static final String GIVES_SUBJECT = "$kept.hasSubjectOf(this)";
    private static final String SAME_SUBJECT = "subject == $keptSubject";

    /** The fields that say which metric a fact belongs to. */
    private static final Pattern NAMING = Pattern.compile("(?<![\\w$.])(?:this\\.)?"
            + "(?:name|metric|metricName|resourceType|checkName|check|component|operation|alertType)\\b(?!\\s*+$)");

    private KeepingJoins() {}

    /**
     * The metrics that a pattern selects.
     *
     * @param kind the type of its readings, also if it matches their windows or trends
     * @param names the names that it asks for, or the text of a constraint such as {@code name matches "a.*"}; empty for any
     */
    record Selection(String kind, Set<String> names) {
        /** That of a finding about a node or a cluster. */
        static final Selection NONE = new Selection("", Set.of());

        /** That of a finding which has its subject from a field, so that its text does not show the metric. */
        static final Selection BORROWED = new Selection("", Set.of(""));

        /** Of a pattern with a type and with the constraints in a part of a text. */
        static Selection of(String type, DrlText text, Section inside, RuleFunctions functions) {
            Set<String> names = AggregateText.parts(text, inside).stream()
                    .filter(constraint -> NAMING.matcher(text.code(constraint)).find())
                    .flatMap(constraint -> namedBy(text, constraint))
                    .map(name -> plain(FactPattern.resolved(text, functions, name)))
                    .collect(Collectors.toSet());
            return switch (type) {
                case "Window", "Trend" -> ofSeries(names);
                case "MetricAlert" -> new Selection("Metric", names);
                // the two have one subject for an operation
                case "ThroughputMetric" -> new Selection("LatencyMetric", names);
                default -> new Selection(type, names);
            };
        }

        private static Stream<Section> namedBy(DrlText text, Section constraint) {
            return ConstraintReader.read(text, constraint) instanceof ConstraintTree.Test test
                            && Set.of("==", "in").contains(test.operator())
                    ? test.right().stream()
                    : Stream.of(constraint);
        }

        /** One name for a counter and its rate, and for {@code ResourceType.DISK} and {@code "disk_usage"}. */
        private static String plain(String name) {
            return name.startsWith("ResourceType.")
                    ? name.substring("ResourceType.".length()).toLowerCase(Locale.ROOT) + "_usage"
                    : name.replace("\"", "").replaceFirst("_total$", "_per_second");
        }

        private static Selection ofSeries(Set<String> metrics) {
            if (metrics.contains("health_check") || metrics.contains("check_duration")) {
                return new Selection("HealthCheck", Set.of());
            }
            if (metrics.stream().anyMatch(name -> name.matches("throughput|latency_(?:p\\d++|avg|min|max)"))) {
                return new Selection("LatencyMetric", Set.of());
            }
            boolean usage = Arrays.stream(ResourceType.values())
                    .anyMatch(resource -> metrics.contains(plain("ResourceType." + resource.name())));
            return new Selection(usage ? "ResourceUsage" : "Metric", metrics);
        }

        /** Whether both are about the single series of the same named metrics. */
        boolean hasSeriesOf(Selection other) {
            return kind.equals("Metric") && !other.names.isEmpty() && includes(other);
        }

        private boolean includes(Selection other) {
            if (this == BORROWED) {
                // only their subjects tell the disks or the cards of a node apart
                return Set.of("disk_usage", "network_usage").containsAll(other.names);
            }
            return kind.equals(other.kind) && names.containsAll(other.names);
        }
    }

    /**
     * The constraints for a fact type; null if its facts are about nothing that an alert could be about.
     *
     * @param staying what the pattern of {@code staysWhile} selects
     * @param found what the finding is about
     */
    static List<String> of(Class<?> type, Selection staying, Selection found) {
        boolean hasSubject = FactTypes.fields(type).contains("subject");
        if (DeclaredFact.isDeclared(type)) {
            return hasSubject
                    ? List.of(SAME_SUBJECT)
                    : found.kind.equals(staying.kind) ? ofOwnType(type) : List.of(AGREES);
        }
        if (type == Source.class) {
            return ofSource(staying, found);
        }
        if (!hasSubject || type == Alert.class) {
            return null;
        }
        if (type == Recurrence.class || found.includes(staying)) {
            return List.of(SAME_SUBJECT);
        }
        // a total never has the subject of one of its series
        boolean oneIsTotal = !found.kind.isEmpty() && found.kind.equals("Total") != staying.kind.equals("Total");
        return oneIsTotal ? List.of(AGREES) : List.of(AGREES, "$kept.isNoSiblingOf(subject)");
    }

    /** For a declared fact whose fields hold labels of the finding's own metric: a label that the alert lacks has to be missing there too. */
    static List<String> withSameLabels(List<String> fields) {
        return Stream.concat(
                        fields.stream()
                                .filter(field -> !field.equals("node"))
                                .map(field -> "$kept.hasOwnLabel(\"" + field + "\", " + field + ")"),
                        Stream.of(AGREES))
                .toList();
    }

    /** A pattern that says nothing of checks means the alert's own check, or else its node. */
    private static List<String> ofSource(Selection staying, Selection found) {
        boolean anyCheck = staying.names.isEmpty();
        if (found.includes(staying) || anyCheck && found.kind.equals("HealthCheck")) {
            return List.of("name == $keptSubject");
        }
        return anyCheck ? List.of(AGREES, "check == null || name == $keptSubject") : List.of(AGREES);
    }

    /** The fact has to give the alert's subject, as in {@code Finding.of(type, $fact)}. The node is there for the index. */
    private static List<String> ofOwnType(Class<?> type) {
        return FactTypes.fieldType(type, "node") == String.class
                ? List.of("node == $keptNode", GIVES_SUBJECT)
                : List.of(GIVES_SUBJECT);
    }

    /** What the pattern of the alert has to bind for some constraints, each binding after a comma. */
    static String bindings(List<String> joins) {
        return (joins.stream().anyMatch(join -> join.endsWith("$keptSubject")) ? ", $keptSubject : subject" : "")
                + (joins.stream().anyMatch(join -> join.endsWith("$keptNode")) ? ", $keptNode : node" : "");
    }
}
