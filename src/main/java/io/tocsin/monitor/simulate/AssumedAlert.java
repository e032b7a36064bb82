package io.tocsin.monitor.simulate;

import io.tocsin.labels.LabelMapping;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Finding;
import io.tocsin.model.Head;
import io.tocsin.model.Limit;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.model.UnknownImpact;
import io.tocsin.platform.time.TimeParser;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * What a {@link RoutePreview} is about: an alert that fires, nodes that die, or both.
 *
 * @param cluster its monitored cluster; null if the question names none
 * @param finding the type, node, severity and labels of the alert; null if nodes die and nothing else happens
 * @param external whether the alert is one of Prometheus, which gets no labels from its node
 * @param dying the names of the nodes that die
 * @param notes what the person who asks should know about how the question was understood
 */
public record AssumedAlert(String cluster, Finding finding, boolean external, List<String> dying, List<String> notes) {
    @Limit("labels of a route test")
    private static final int MOST_LABELS = 64;

    /** Makes a label of a name that stands for a field of the alert. */
    private static final String LABEL = "label.";

    private static final Pattern NODE = Pattern.compile("[^=!~\\s\"]+");

    /**
     * Reads words such as {@code team=db}, and names of nodes that die. {@code cluster}, {@code node} and {@code alertname} or
     * {@code type} are the alert's own fields, by default of type {@code test}; all others are labels. Node and severity follow
     * from the labels as for an alert of Prometheus, which it is if it has {@code instance} or another label that names its node.
     *
     * @throws IllegalArgumentException naming what was found and what is allowed
     */
    public static AssumedAlert of(List<String> words, LabelMapping mapping) {
        if (words.size() > MOST_LABELS) {
            throw new IllegalArgumentException("found " + words.size() + " labels; allowed: at most " + MOST_LABELS);
        }
        List<String> dying =
                words.stream().filter(NODE.asMatchPredicate()).distinct().toList();
        Map<String, String> labels =
                labels(words.stream().filter(word -> !dying.contains(word)).toList());
        String cluster = either(labels.remove("cluster"), mapping.cluster().apply(labels));
        if (!dying.isEmpty() && Set.of("severity").containsAll(labels.keySet())) {
            return new AssumedAlert(cluster, null, false, dying, List.of());
        }
        String type = either(labels.remove(labels.containsKey("alertname") ? "alertname" : "type"), "test");
        String named = labels.get("node");
        String node = either(mapping.node().apply(labels), named);
        labels.remove("node");
        boolean external = labels.containsKey("instance") || node != null && named == null;
        String word = either(labels.get("severity"), labels.get(LABEL + "severity"));
        Severity severity = word == null
                ? type.equals("node_failure") ? Severity.CRITICAL : Severity.WARNING
                : Severity.ofWord(word).orElse(Severity.WARNING);
        labels.remove("severity", severity.wire());
        Finding finding = (node == null
                        ? Finding.ofCluster(type, either(cluster, Head.DEFAULT_CLUSTER))
                        : Finding.of(type, node))
                .severity(severity, "a test of the routes");
        for (Map.Entry<String, String> label : labels.entrySet()) {
            String name = label.getKey();
            finding = finding.label(name.startsWith(LABEL) ? name.substring(LABEL.length()) : name, label.getValue());
        }
        if (external && (word == null || Severity.ofWord(word).isEmpty())) {
            finding = finding.context(UnknownImpact.SEVERITY_ASSUMED, true);
        }
        List<String> notes = word == null || Severity.ofWord(word).isPresent()
                ? List.of()
                : List.of("The severity " + Text.quoted(word, 60) + " is not known, so it counts as a warning.");
        return new AssumedAlert(cluster, finding, external, dying, notes);
    }

    private static String either(String first, String otherwise) {
        return first == null ? otherwise : first;
    }

    /** The names of the nodes that die, and that of the alert's node. */
    public List<String> nodes() {
        List<String> nodes = new ArrayList<>(dying);
        if (finding != null && finding.node() != null) {
            nodes.add(finding.node());
        }
        return nodes;
    }

    private static Map<String, String> labels(List<String> words) {
        Map<String, String> labels = new TreeMap<>();
        for (String word : words) {
            if (!word.matches("(?s)[^=!~]+=(?![=~])[^=\"]*|[^=!~]+=\\s*\".*\"")) {
                throw new IllegalArgumentException("found " + Text.quoted(word, 60)
                        + "; allowed: one name=value such as team=db, with \" around a value that contains =");
            }
            LabelMatcher label = LabelMatcher.parse(word);
            if (labels.put(label.name(), label.value()) != null) {
                throw new IllegalArgumentException(
                        Text.quoted(label.name(), 60) + " is given twice; an alert has one value");
            }
        }
        labels.values().removeIf(String::isEmpty);
        return labels;
    }

    /**
     * Reads when the alert fires: {@code 03:00} and {@code sat 03:00} are the next such times.
     *
     * @param text also {@code 2026-03-01 03:00}, or a time with its offset; null for now
     * @param zone that of a time without an offset
     * @throws IllegalArgumentException naming what was found and what is allowed
     */
    public static Instant time(String text, Instant now, ZoneId zone) {
        if (text == null) {
            return now.truncatedTo(ChronoUnit.SECONDS);
        }
        Instant at = new TimeParser(zone, now).coming("at", text);
        if (at.isBefore(Instant.EPOCH) || at.atZone(zone).getYear() > 9000) {
            throw new IllegalArgumentException(
                    "at: found " + Text.quoted(text, 60) + "; allowed: times such as 03:00, from 1970 to 9000");
        }
        return at.truncatedTo(ChronoUnit.SECONDS);
    }
}
