package io.tocsin.model;

/**
 * A node that the latest received {@link ClusterHealth} lists as unhealthy, also if that is past its ttl. Rules cannot take a list
 * apart, and the node may have no {@link Source}.
 *
 * @param node its name in that list
 */
public record NodeListedAsUnhealthy(String node) {}
