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

    /** Settings without a key. */
    public HazelcastSettings(
            boolean enabled,
            String clusterName,
            String host,
            int port,
            List<String> members,
            String serviceDns,
            int busPort) {
        this(enabled, clusterName, host, port, members, serviceDns, busPort, null);
    }

    /** Settings with any port for the event bus. */
    public HazelcastSettings(
            boolean enabled, String clusterName, String host, int port, List<String> members, String serviceDns) {
        this(enabled, clusterName, host, port, members, serviceDns, 0);
    }

    /** Settings with a member list. */
    public HazelcastSettings(boolean enabled, String clusterName, String host, int port, List<String> members) {
        this(enabled, clusterName, host, port, members, null);
    }

    /**
     * The warning about ports without a key that matter: those beyond loopback, and those that get around accounts.
     *
     * @param accounts whether the HTTP API requires an account
     */
    public Optional<String> openPorts(boolean accounts) {
        String remedy = "; run \"tocsin key create\" and set hazelcast.key_file";
        if (!enabled || keyFile != null) {
            return Optional.empty();
        }
        if (!Loopback.is(host)) {
            return Optional.of(
                    host + " can be reached from other hosts, and there is no key: whoever can connect can join,"
                            + " read alerts and acknowledge them" + (accounts ? " without an account" : "") + remedy);
        }
        return accounts
                ? Optional.of(
                        "there is no key, so every user of this host can join the event bus and get around the accounts"
                                + remedy + ", or set hazelcast.enabled: false if nothing joins")
                : Optional.empty();
    }
}
