package io.tocsin.membership;

import io.vertx.core.net.HostAndPort;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The configured member list, whose entries are the nodes of the cluster {@code tocsin}, and the mapping of present
 * members to these entries. A member announces the entry of its own list, or its address if it could not resolve the
 * entry yet. If that is not an entry of the list here, the names of the list are resolved, so that no member appears
 * twice, once by name and once by address.
 */
final class ConfiguredMembers {
    private static final Duration LOOK_UP_INTERVAL = Duration.ofSeconds(10);

    private final List<String> nodes;
    private final Executor lookUps;
    private final AtomicBoolean lookUpRunning = new AtomicBoolean();
    /** Entries by {@code host:port} of their addresses; null until names were resolved. */
    private volatile Map<String, String> byPlace;

    private volatile long nextLookUp = Long.MIN_VALUE;

    /**
     * Resolves no name yet.
     *
     * @param nodes {@code host:port}
     * @param lookUps runs name look-ups, which can take seconds
     */
    ConfiguredMembers(List<String> nodes, Executor lookUps) {
        this.nodes = List.copyOf(nodes);
        this.lookUps = lookUps;
    }

    List<String> nodes() {
        return nodes;
    }

    /** The member under the name of its entry; empty if names have to be resolved first. */
    Optional<MemberView> withConfiguredNode(MemberView one) {
        Map<String, String> names = byPlace;
        if (nodes.isEmpty() || nodes.contains(one.node())) {
            return Optional.of(one);
        }
        return names == null
                ? Optional.empty()
                : Optional.of(one.withNode(names.getOrDefault(one.place(), one.node())));
    }

    /** The entry of a member, or the node that it announces if it has none or names have to be resolved first. */
    String node(MemberView one) {
        return withConfiguredNode(one).orElse(one).node();
    }

    /** Whether a member has an entry, or may have one once names are resolved. */
    boolean mayContain(MemberView one) {
        return withConfiguredNode(one)
                .map(MemberView::node)
                .map(nodes::contains)
                .orElse(true);
    }

    /** Resolves names in the background if a present member matches no known entry. */
    void resolveNames(MemberTable.View view, long nanos) {
        Set<String> known = new HashSet<>();
        view.all().stream().filter(one -> !one.foreign()).forEach(one -> known.add(node(one)));
        boolean unmatched =
                !nodes.isEmpty() && !nodes.containsAll(known) && (byPlace == null || !known.containsAll(nodes));
        if (unmatched && nanos >= nextLookUp && lookUpRunning.compareAndSet(false, true)) {
            nextLookUp = nanos + LOOK_UP_INTERVAL.toNanos();
            lookUps.execute(() -> {
                try {
                    lookUp();
                } finally {
                    lookUpRunning.set(false);
                }
            });
        }
    }

    private void lookUp() {
        Map<String, String> found = byPlace == null ? new HashMap<>() : new HashMap<>(byPlace);
        for (String node : nodes) {
            HostAndPort written = HostAndPort.parseAuthority(node, MemberGreetings.DEFAULT_PORT);
            if (written != null) {
                try {
                    String address = InetAddress.getByName(written.host()).getHostAddress();
                    found.put(address + ":" + written.port(), node);
                } catch (UnknownHostException notYet) {
                    continue;
                }
            }
        }
        byPlace = Map.copyOf(found);
    }

    /**
     * Whether an entry of a member list is this member.
     *
     * @param settings the configured host and port
     * @param address the numeric address of that host
     * @param name the host name; decides while DNS does not resolve the entry yet, such as that of a new pod
     */
    static boolean isMe(String member, HazelcastSettings settings, String address, String name) {
        HostAndPort written = HostAndPort.parseAuthority(member, MemberGreetings.DEFAULT_PORT);
        if (written == null || written.port() != settings.port()) {
            return false;
        }
        if (written.host().equals(settings.host())) {
            return true;
        }
        try {
            return InetAddress.getByName(written.host()).getHostAddress().equals(address);
        } catch (UnknownHostException unknown) {
            return written.host().equals(name) || written.host().startsWith(name + ".");
        }
    }
}
