package io.tocsin.client;

import java.nio.file.Path;
import java.util.List;

/**
 * Where an application joins, and where it listens.
 *
 * @param host null for the address from which it reaches a member
 * @param port of Hazelcast; 0 for the first free one from 5710 on
 * @param busPort of the event bus; 0 for any free one
 * @param keyFile the key that the members have; null for none
 */
record JoinSettings(
        List<MemberProbe.Place> members, String clusterName, String host, int port, int busPort, Path keyFile) {}
