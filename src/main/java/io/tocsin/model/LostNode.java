package io.tocsin.model;

/**
 * A server of an {@link Outage} that is not back yet. Rules join by this fact, so that none has to search the list of a large outage.
 *
 * @param node the server
 * @param outage the {@link Outage#name}
 */
public record LostNode(String node, String outage) {}
