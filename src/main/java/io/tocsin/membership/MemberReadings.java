package io.tocsin.membership;

import io.tocsin.model.ComponentHealth;
import io.tocsin.model.Head;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The members as telemetry of the monitored cluster {@code tocsin}: each is a node with the component {@code member},
 * and its differences from the other members are metrics.
 *
 * <p>A member that takes part is healthy. One that is ailing or draining, or that left in good order although it is
 * configured, is degraded. A lost member is unhealthy: for an hour if it is not configured, otherwise until it is back.
 * A configured member that does not join within a minute is unhealthy too, but only degraded while it is still being set up.
 * A member that is not configured is healthy again once it has left, or an hour after it was lost, as it needs no further attention.
 */
final class MemberReadings {
    /** The time that a configured member has to join. */
    static final Duration JOIN_GRACE = Duration.ofMinutes(1);

    /** A member that is being set up is reported before its node counts as silent, which would page. */
    static final Duration SET_UP_GRACE = Duration.ofSeconds(15);

    /**
     * A lost member is not reported for this time: if this member is the one that is cut off, it loses the others one
     * by one.
     */
    static final Duration LOSS_DOUBT = Duration.ofSeconds(2);

    /** How long a lost member that is not configured is unhealthy. */
    static final Duration LOST_UNHEALTHY_FOR = Duration.ofHours(1);

    /**
     * The reporting member changes with the owner, so a reading is valid until the next one, and its absence means
     * nothing.
     */
    private static final Duration TTL = Duration.ofHours(24);

    /** Short, so that a person can resolve the alert once the reading is no longer repeated. */
    private static final Duration UNHEALTHY_TTL = Duration.ofMinutes(1);

    private final ConfiguredMembers configuredMembers;
    private final Instant begun;
    private final MembersSeen seen;

    /**
     * @param configuredMembers the configured member list
     * @param begun when this member started to observe the others
     * @param seen tells which members are still being set up
     */
    MemberReadings(ConfiguredMembers configuredMembers, Instant begun, MembersSeen seen) {
        this.seen = seen;
        this.configuredMembers = configuredMembers;
        this.begun = begun;
    }

    /**
     * The current readings.
     *
     * @param cutOff whether this member is in a minority; it then reports no member as gone
     */
    List<Telemetry> of(MemberTable.View view, boolean cutOff, Instant now) {
        List<Telemetry> readings = new ArrayList<>();
        Set<String> reported = new HashSet<>();
        for (MemberView one : withConfiguredNodes(view.members())) {
            reported.add(one.node());
            if (one.state() != MemberState.STARTING) {
                boolean ready = one.state() == MemberState.READY;
                readings.add(health(one, ready ? HealthStatus.HEALTHY : HealthStatus.DEGRADED, now));
                differences(one, readings, now);
            }
        }
        if (!cutOff) {
            for (MemberView one : withConfiguredNodes(view.departed())) {
                if (reported.add(one.node()) && !justLost(one, now)) {
                    readings.add(withMembersLeft(health(one, departedStatus(one, now), now), view));
                    differences(one, readings, now);
                }
            }
            for (String node : configuredMembers.nodes()) {
                Duration grace = seen.isBeingSetUp(node) ? SET_UP_GRACE : JOIN_GRACE;
                if (!reported.contains(node) && begun.plus(grace).isBefore(now)) {
                    readings.add(withMembersLeft(missing(node, now), view));
                }
            }
        }
        return readings;
    }

    /** Adds how many members run, which the alert about a lost one says. */
    private static ComponentHealth withMembersLeft(ComponentHealth gone, MemberTable.View view) {
        Map<String, Object> details = new LinkedHashMap<>(gone.details());
        long running = view.members().stream()
                .filter(one -> one.state() != MemberState.STARTING)
                .count();
        details.put("members_left", Math.max(1, running));
        return health(gone.node(), gone.status(), details, gone.timestamp());
    }

    private List<MemberView> withConfiguredNodes(List<MemberView> members) {
        return members.stream()
                .map(configuredMembers::withConfiguredNode)
                .flatMap(Optional::stream)
                .toList();
    }

    private static boolean justLost(MemberView one, Instant now) {
        return one.state() == MemberState.LOST && one.since().isAfter(now.minus(LOSS_DOUBT));
    }

    private HealthStatus departedStatus(MemberView one, Instant now) {
        boolean configured = configuredMembers.nodes().contains(one.node());
        if (one.state() == MemberState.LEFT) {
            return configured ? HealthStatus.DEGRADED : HealthStatus.HEALTHY;
        }
        boolean unhealthy = configured || one.since().isAfter(now.minus(LOST_UNHEALTHY_FOR));
        return unhealthy ? HealthStatus.UNHEALTHY : HealthStatus.HEALTHY;
    }

    private static ComponentHealth health(MemberView one, HealthStatus status, Instant now) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("state", one.state().wire());
        details.put("host", one.name());
        details.put("version", one.version());
        details.put("rule_hash", one.ruleHash());
        details.put("since", one.since().toString());
        if (one.skew() != null) {
            details.put("clock_skew_ms", one.skew().toMillis());
        }
        return health(one.node(), status, details, now);
    }

    private ComponentHealth missing(String node, Instant now) {
        HealthStatus status = seen.isBeingSetUp(node) ? HealthStatus.DEGRADED : HealthStatus.UNHEALTHY;
        return health(node, status, Map.of("state", "missing"), now);
    }

    private static ComponentHealth health(String node, HealthStatus status, Map<String, Object> details, Instant now) {
        Duration ttl = status == HealthStatus.UNHEALTHY ? UNHEALTHY_TTL : TTL;
        return new ComponentHealth(Head.of(Membership.CLUSTER, node, now, ttl), "member", status, details, now);
    }

    /** All differences, also those that are zero, which end earlier reports. */
    private static void differences(MemberView one, List<Telemetry> readings, Instant now) {
        for (MemberDifference what : MemberDifference.values()) {
            if (what != MemberDifference.CLOCK) {
                Head head = Head.of(Membership.CLUSTER, one.node(), now, TTL).labelled(Map.of("what", what.wire()));
                readings.add(new Metric(head, "member_differs", one.differs().contains(what) ? 1 : 0));
            }
        }
        if (!one.present()) {
            // the member itself reported this one while it was present
            readings.add(new Metric(
                    Head.of(Membership.CLUSTER, one.node(), now, TTL).labelled(Map.of("what", "bus")),
                    "member_differs",
                    0));
        }
        // an unknown skew is not reported; that of a departed member is reset
        boolean known = one.skew() != null || !one.present();
        if (known) {
            double seconds = one.skew() == null ? 0 : one.skew().toMillis() / 1000.0;
            readings.add(new Metric(Head.of(Membership.CLUSTER, one.node(), now, TTL), "member_clock_skew", seconds));
        }
    }
}
