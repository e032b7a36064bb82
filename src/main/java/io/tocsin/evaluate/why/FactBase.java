package io.tocsin.evaluate.why;

import io.tocsin.evaluate.parse.FactTypes;
import io.tocsin.model.Alert;
import io.tocsin.model.DeclaredFact;
import io.tocsin.model.Source;
import io.tocsin.model.Statistics;
import io.tocsin.model.Telemetry;
import io.tocsin.model.TimedEvent;
import io.tocsin.model.Total;
import io.tocsin.model.Trend;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The facts that a rule is explained over, by type and by node. */
final class FactBase {
    private final List<Object> facts;
    private final String node;
    private final boolean isGroup;
    private final Map<Class<?>, List<Object>> byType = new HashMap<>();
    private final Map<Class<?>, List<Object>> ofNode = new HashMap<>();

    /**
     * Some facts.
     *
     * @param node the node in question, or else a group of totals; null for any
     */
    FactBase(List<Object> facts, String node) {
        this.facts = facts;
        this.node = node;
        this.isGroup = node != null
                && facts.stream().anyMatch(fact -> node.equals(group(fact)))
                && facts.stream().noneMatch(fact -> node.equals(node(fact)));
    }

    List<Object> of(Class<?> type) {
        return byType.computeIfAbsent(
                type, wanted -> facts.stream().filter(wanted::isInstance).toList());
    }

    /** The facts of a type that are about the node or group in question, or about no single one. */
    List<Object> ofNode(Class<?> type) {
        return node == null
                ? of(type)
                : ofNode.computeIfAbsent(
                        type,
                        wanted -> of(wanted).stream()
                                .filter(WhyNot.factsOf(node))
                                .filter(fact -> !isGroup || group(fact) == null || node.equals(group(fact)))
                                .toList());
    }

    /** Whether facts of a type are about single nodes. */
    static boolean areAboutNodes(Class<?> type) {
        return Telemetry.class.isAssignableFrom(type)
                || type == Source.class
                || type == Trend.class
                || Statistics.class.isAssignableFrom(type)
                || TimedEvent.class.isAssignableFrom(type)
                || type == Alert.class
                || DeclaredFact.isDeclared(type) && FactTypes.fieldType(type, "node") == String.class;
    }

    /** The group of a total that is about no node; null for any other fact. */
    private static String group(Object fact) {
        return fact instanceof Total total
                        && total.node() == null
                        && !total.by().isEmpty()
                ? total.group()
                : null;
    }

    static String node(Object fact) {
        if (fact instanceof Telemetry telemetry) {
            return telemetry.node();
        }
        if (fact instanceof Source source) {
            return source.node();
        }
        if (fact instanceof Trend trend) {
            return trend.node();
        }
        if (fact instanceof Statistics statistics) {
            return statistics.node();
        }
        if (fact instanceof TimedEvent event) {
            return event.node();
        }
        if (fact instanceof DeclaredFact declared) {
            return DeclaredFact.nodeOf(declared);
        }
        return fact instanceof Alert alert ? alert.node() : null;
    }
}
