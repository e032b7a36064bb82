package io.tocsin.membership;

import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import io.tocsin.bus.Address;
import io.tocsin.model.Text;
import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.spi.cluster.hazelcast.impl.HazelcastNodeInfo;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports members that Hazelcast reaches and the event bus does not, as where a firewall lets only Hazelcast's port pass. The
 * problem names the ports, and is repeated for as long as it lasts.
 */
final class BusReachability {
    private static final Logger log = LoggerFactory.getLogger(Membership.class);
    private static final String SUBJECT = "event bus";

    private final Vertx vertx;
    private final HazelcastInstance hazelcast;

    /** By the id of a member, the lookup of its event bus. */
    private final Map<String, CompletableFuture<NodeInfo>> ports = new HashMap<>();

    private Set<String> reported = Set.of();

    BusReachability(Vertx vertx, HazelcastInstance hazelcast) {
        this.vertx = vertx;
        this.hazelcast = hazelcast;
    }

    /** Reports the members that do not answer on the event bus, by their Hazelcast address; none if all do. Never blocks. */
    void check(Set<String> silent) {
        lookUpPorts();
        if (silent.isEmpty() && reported.isEmpty()) {
            return;
        }
        JsonObject report = new JsonObject().put("subject", SUBJECT);
        if (silent.isEmpty()) {
            log.info(LogFamily.SUCCESS, "★ all members answer on the event bus again");
        } else {
            String problem = "no answer on the event bus from "
                    + hazelcast.getCluster().getMembers().stream()
                            .filter(member -> silent.contains(Membership.place(member)))
                            .map(this::bus)
                            .collect(Collectors.joining(", "))
                    + " to " + bus(hazelcast.getCluster().getLocalMember())
                    + "; let members connect to one another at these ports, which hazelcast.bus_port sets";
            if (!silent.equals(reported)) {
                log.error(LogFamily.FAILURE, "❌ {}", Text.clean(problem));
            }
            report.put("problem", problem);
        }
        reported = Set.copyOf(silent);
        vertx.eventBus().publish(Address.PROBLEM, report, Address.LOCAL);
    }

    /**
     * Asks for the ports of members before they are needed. Vert.x keeps them in a map of the cluster, which may not respond
     * once a link is cut.
     */
    private void lookUpPorts() {
        Set<String> present = hazelcast.getCluster().getMembers().stream()
                .map(member -> member.getAttribute(MemberAnnouncer.ID))
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
        ports.keySet().retainAll(present);
        for (String id : present) {
            ports.compute(
                    id, (any, asked) -> asked == null || asked.isDone() && found(asked) == null ? ask(id) : asked);
        }
    }

    private CompletableFuture<NodeInfo> ask(String id) {
        return hazelcast
                .<String, HazelcastNodeInfo>getMap("__vertx.nodeInfo")
                .getAsync(id)
                .thenApply(info -> info == null ? null : info.unwrap())
                .toCompletableFuture();
    }

    private static NodeInfo found(CompletableFuture<NodeInfo> asked) {
        return asked == null || !asked.isDone() || asked.isCompletedExceptionally() ? null : asked.join();
    }

    /** Host and port of a member's event bus; its Hazelcast address while they are not known. */
    private String bus(Member member) {
        NodeInfo info = found(ports.get(member.getAttribute(MemberAnnouncer.ID)));
        return info == null ? Membership.place(member) : info.host() + ":" + info.port();
    }
}
