package io.tocsin.model;

/**
 * Several nodes with a common label are silent at the same time. A fact if some rule asks for it.
 *
 * @param label the name of the label, such as {@code rack}; {@code cluster} for all nodes
 * @param value its value, such as {@code r7}; {@code *} for all nodes
 * @param silent how many nodes with the label are silent, 3 or more
 * @param nodes how many nodes have the label; after a restart, those that have yet to report may count too
 * @param together whether three of the silent nodes were last heard within five minutes of one another
 * @param machines whether a {@linkplain Source#machine machine} is among three such nodes
 */
public record SilentNodes(String label, String value, int silent, int nodes, boolean together, boolean machines) {
    /** Nodes that fell silent together. */
    public SilentNodes(String label, String value, int silent, int nodes) {
        this(label, value, silent, nodes, true, false);
    }

    /** What the nodes have in common: {@code rack r7}, {@code all nodes}. */
    public String name() {
        return label.equals("cluster") ? "all nodes" : label + " " + value;
    }
}
