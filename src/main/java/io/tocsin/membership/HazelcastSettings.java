package io.tocsin.membership;

import io.tocsin.model.Loopback;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Section {@code hazelcast} of the configuration.
 *
 * @param enabled whether members and other Vert.x applications can join; otherwise the bus is local
 * @param clusterName the name of the Hazelcast cluster
 * @param host the interface to bind
 * @param port the port
 * @param members {@code host:port} of the members to look for; empty if Kubernetes provides them
 * @param serviceDns the name of a headless Kubernetes service whose addresses are the members; null for none
 * @param busPort the port of the event bus; 0 for any free one
 * @param keyFile the key that all members and applications share; null if both ports are open to whoever reaches them
 */
public record HazelcastSettings(
        boolean enabled,
        String clusterName,
        String host,
        int port,
        List<String> members,
        String serviceDns,
        int busPort,
        Path keyFile) {
    public HazelcastSettings {
        members = List.copyOf(members);
    }

    /**
     * These settings for a member with accounts. Ports without a key would let everybody get around those, so a lone member closes them.
     *
     * @param sharedStore whether the store is on a server. At an address of a network, others may then list this member although it
     *     lists none of them
     */
    HazelcastSettings withAccounts(boolean sharedStore) {
        boolean alone = !listsOthers() && (!sharedStore || Loopback.is(host));
        return keyFile == null && alone
                ? new HazelcastSettings(false, clusterName, host, port, members, serviceDns, busPort, null)
                : this;
    }

    private boolean listsOthers() {
        return members.size() > 1 || serviceDns != null;
    }

    /**
     * What is wrong with ports without a key. Only a lone member without accounts may have them, on loopback. The text is the same on
     * all members.
     *
     * @param accounts whether the HTTP API requires an account
     */
    public Optional<String> openPorts(boolean accounts) {
        boolean local = Loopback.is(host);
        if (!enabled || keyFile != null || local && !accounts && !listsOthers()) {
            return Optional.empty();
        }
        return Optional.of("the event bus has no key, so "
                + (local ? "every user of this host" : "whoever reaches its ports")
                + " can join it, read alerts and acknowledge them" + (accounts ? " without an account" : "")
                + "; run \"tocsin key create\" and set hazelcast.key_file" + (listsOthers() ? " on all members" : ""));
    }
}
