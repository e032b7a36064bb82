package io.tocsin.monitor.plain;

import java.util.List;

/**
 * All that a rule can see at one time.
 *
 * @param nodes the names of the nodes that have reported
 */
public record Facts(List<Sample> samples, List<String> nodes) {
    /**
     * The newest reading of one series.
     *
     * @param pool its label of that name; null if it has none
     */
    public record Sample(String name, String node, String pool, double value, boolean fresh) {}
}
