package io.tocsin.monitor.health;

import io.tocsin.bus.Address;
import io.tocsin.membership.MemberView;
import io.tocsin.membership.Membership;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Text;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.sources.TelemetryBatch;
import io.tocsin.store.ProcessLiveness;
import io.vertx.core.eventbus.EventBus;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds live processes that use this member's store but are not members of its Hazelcast cluster, or that use its own address
 * on another machine. The store keeps them from owning the same clusters, so nothing is delivered twice, but telemetry that
 * arrives at one and belongs to the other is refused. Reported in the log and as the metric {@code member_differs}.
 */
final class SplitBrainDetector {
    private static final Logger LOG = LoggerFactory.getLogger(SplitBrainDetector.class);

    /** Checks in a row before it is reported: a member that starts or stops is seen by the store and by Hazelcast at different times. */
    private static final int LASTING_CHECKS = 20;

    private static final int REPORT_EVERY = 20;
    private static final Duration ALIVE_WITHIN = Duration.ofSeconds(2);
    private static final Duration TTL = Duration.ofMinutes(2);

    private final EventBus bus;
    private final Clock clock;
    private final Map<String, Integer> checks = new HashMap<>();
    private volatile Set<String> found = Set.of();
    private int sinceReport;

    SplitBrainDetector(EventBus bus, Clock clock) {
        this.bus = bus;
        this.clock = clock;
    }

    /** The addresses of these processes. */
    Set<String> found() {
        return found;
    }

    /** Compares the members with the processes in the store; called once a second. */
    void check(List<MemberView> seen, List<ProcessLiveness> beats) {
        Set<String> present =
                seen.stream().filter(MemberView::present).map(MemberView::place).collect(Collectors.toSet());
        String me = beats.stream()
                .filter(ProcessLiveness::self)
                .map(ProcessLiveness::place)
                .findFirst()
                .orElse(null);
        Set<String> now = beats.stream()
                .filter(one -> !one.self() && one.beatAge().compareTo(ALIVE_WITHIN) < 0)
                .map(ProcessLiveness::place)
                .filter(place -> !present.contains(place) || place.equals(me))
                .collect(Collectors.toSet());
        checks.keySet().retainAll(now);
        now.forEach(place -> checks.merge(place, 1, Integer::sum));
        Set<String> lasting = new TreeSet<>();
        checks.forEach((place, times) -> {
            if (times >= LASTING_CHECKS) {
                lasting.add(place);
            }
        });
        boolean changed = !lasting.equals(found);
        if (changed) {
            log(lasting, me);
            found = Set.copyOf(lasting);
        }
        if (changed || !lasting.isEmpty() && ++sinceReport >= REPORT_EVERY) {
            sinceReport = 0;
            seen.stream().filter(one -> one.place().equals(me)).findFirst().ifPresent(this::report);
        }
    }

    private static void log(Set<String> strangers, String me) {
        if (strangers.isEmpty()) {
            LOG.info(LogFamily.SUCCESS, "★ every process that uses this store is a member again");
        } else if (strangers.contains(me)) {
            LOG.error(
                    LogFamily.FAILURE,
                    "❌ another process uses the same store and also the address {}; set a hazelcast.host for each member that"
                            + " the others can reach, not a loopback address",
                    me);
        } else {
            LOG.error(
                    LogFamily.FAILURE,
                    "❌ {} uses the same store but is not a member; check hazelcast.members and"
                            + " hazelcast.cluster_name of both, and the network between them",
                    Text.clean(String.join(", ", strangers)));
        }
    }

    private void report(MemberView me) {
        Head head = Head.of(Membership.CLUSTER, me.node(), clock.instant(), TTL).labelled(Map.of("what", "bus"));
        Metric metric = new Metric(head, "member_differs", found.isEmpty() ? 0 : 1);
        // only the owner of the cluster tocsin gets this accepted, which is enough
        bus.request(Address.INTAKE, new TelemetryBatch(List.of(metric)), Address.LOCAL);
    }
}
