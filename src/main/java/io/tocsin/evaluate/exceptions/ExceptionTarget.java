package io.tocsin.evaluate.exceptions;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * What an alert is about, as rows of exceptions see it.
 *
 * @param node null if it is about no single node
 * @param labels gives its own labels by name, and the empty text for one that it lacks
 * @param nodeLabels the label sets of its node, of which there are several if the node's sources disagree
 * @param aboutTocsin whether it is Tocsin itself, whose alerts no wildcard selects
 */
public record ExceptionTarget(
        String node, UnaryOperator<String> labels, List<Map<String, String>> nodeLabels, boolean aboutTocsin) {
    /** The cluster in which members report on themselves. */
    public static final String OWN_CLUSTER = "tocsin";

    /**
     * Whether its labels pass a test, together with each label set of its node. All sets have to pass, so that the exception of one
     * team does not take an alert from another team that shares the server.
     */
    public boolean satisfies(Predicate<UnaryOperator<String>> test) {
        if (nodeLabels.isEmpty()) {
            return test.test(labels);
        }
        for (Map<String, String> ofNode : nodeLabels) {
            if (!test.test(name -> label(name, ofNode))) {
                return false;
            }
        }
        return true;
    }

    private String label(String name, Map<String, String> ofNode) {
        String own = labels.apply(name);
        return own.isEmpty() ? ofNode.getOrDefault(name, "") : own;
    }
}
