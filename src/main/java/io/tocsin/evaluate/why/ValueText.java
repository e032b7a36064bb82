package io.tocsin.evaluate.why;

import io.tocsin.model.Alert;
import io.tocsin.model.DeclaredFact;
import io.tocsin.model.Reading;
import io.tocsin.model.Source;
import io.tocsin.model.Statistics;
import io.tocsin.model.Text;
import io.tocsin.model.TimedEvent;
import io.tocsin.model.Topology;
import io.tocsin.model.Trend;
import io.tocsin.model.Wire;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Formats values for people, short and bounded. */
public final class ValueText {
    private static final int MAX_LENGTH = 120;
    private static final int MAX_ELEMENTS = 8;

    private ValueText() {}

    /** A value in a few words: numbers with two decimals, enum constants as in JSON, facts by their subject. */
    public static String text(Object value) {
        if (value == null) {
            return "missing";
        }
        if (value instanceof Double || value instanceof Float) {
            double number = ((Number) value).doubleValue();
            return Double.isFinite(number) ? Text.number(number) : "not a number";
        }
        if (value instanceof Wire constant) {
            return constant.wire();
        }
        if (value instanceof Collection<?> collection) {
            return collection.isEmpty() ? "empty" : "[" + String.join(", ", elements(collection)) + "]";
        }
        String name = name(value);
        return Text.cut(Text.clean(name == null ? String.valueOf(value) : name), MAX_LENGTH);
    }

    private static List<String> elements(Collection<?> collection) {
        List<String> elements = new ArrayList<>();
        for (Object element : collection) {
            if (elements.size() == MAX_ELEMENTS) {
                elements.add("… " + (collection.size() - MAX_ELEMENTS) + " more");
                break;
            }
            elements.add(text(element));
        }
        return elements;
    }

    /** The subject of a fact; null for anything else. */
    public static String name(Object fact) {
        if (fact instanceof Reading reading) {
            return reading.subject();
        }
        if (fact instanceof Source source) {
            return source.name();
        }
        if (fact instanceof Trend trend) {
            return trend.subject() + " " + trend.metric();
        }
        if (fact instanceof Statistics statistics) {
            return statistics.subject()
                    + (statistics.where().isEmpty() ? "" : " where " + statistics.where())
                    + (statistics.over().isEmpty() ? "" : " over " + statistics.over());
        }
        if (fact instanceof TimedEvent event) {
            return event.subject() + " over " + event.over();
        }
        if (fact instanceof Alert alert) {
            return alert.alertType() + " of " + alert.subject();
        }
        if (fact instanceof DeclaredFact) {
            return fact.toString();
        }
        return fact instanceof Topology topology ? "cluster " + topology.cluster() : null;
    }
}
