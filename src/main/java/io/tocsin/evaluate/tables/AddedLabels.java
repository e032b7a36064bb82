package io.tocsin.evaluate.tables;

import io.tocsin.evaluate.parse.MatcherList;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Finding;
import io.tocsin.model.Text;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The column {@code add_labels} of a limit table, such as {@code team=db tier="front end"}.
 *
 * @param byName the labels that the alerts of a row get; each replaces a label of the series with its name. With
 *     {@code severity} among them, the alerts count {@linkplain Finding#asSent as sent}
 */
public record AddedLabels(Map<String, String> byName) {
    static final AddedLabels NONE = new AddedLabels(Map.of());

    /** As labels, these would hide the fields of an alert from silences and routes. */
    private static final List<String> FIELDS = List.of("alertname", "cluster", "node", "subject");

    private static final String SEVERITY = "severity";

    public AddedLabels {
        byName = Collections.unmodifiableMap(new TreeMap<>(byName));
    }

    /**
     * Reads a cell.
     *
     * @throws IllegalArgumentException unless it gives each name one value
     */
    static AddedLabels of(String text) {
        Map<String, String> labels = new TreeMap<>();
        for (LabelMatcher one : MatcherList.parse(text)) {
            if (one.isRegex() || !one.isEqual() || one.value().isEmpty()) {
                throw new IllegalArgumentException("found " + Text.cut(one.toString(), 60)
                        + "; allowed: name=value. To choose series, use the column labels");
            }
            if (FIELDS.contains(one.name())) {
                throw new IllegalArgumentException(
                        one.name() + " is a field of every alert; allowed: any name but " + String.join(", ", FIELDS));
            }
            if (labels.put(one.name(), one.value()) != null) {
                throw new IllegalArgumentException(one.name() + " stands twice; a label has one value");
            }
        }
        return new AddedLabels(labels);
    }

    Finding on(Finding finding) {
        Finding labelled = finding;
        for (Map.Entry<String, String> label : byName.entrySet()) {
            labelled = label.getKey().equals(SEVERITY)
                    ? labelled.asSent(label.getValue())
                    : labelled.label(label.getKey(), label.getValue());
        }
        return labelled;
    }

    /** The calls by which a rule in DRL adds them. */
    String calls() {
        return byName.entrySet().stream()
                .map(one ->
                        (one.getKey().equals(SEVERITY) ? ".asSent(" : ".label(" + LimitDrl.quoted(one.getKey()) + ", ")
                                + LimitDrl.quoted(one.getValue()) + ")")
                .collect(Collectors.joining());
    }
}
