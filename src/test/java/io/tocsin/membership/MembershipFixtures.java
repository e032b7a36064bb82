package io.tocsin.membership;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Creates values of this package with defaults for what most tests leave open. */
public final class MembershipFixtures {
    private MembershipFixtures() {}

    /** A member whose store knows no other processes. */
    public static LocalMember localMember(String name, String version, boolean sharedStore, Supplier<Instant> clock) {
        return new LocalMember(name, version, sharedStore, clock, Set::of, System::nanoTime);
    }

    /** The first one of a member, which has not compared its rules yet. */
    static Announcement announcement(
            String place,
            String node,
            String name,
            String version,
            String ruleHash,
            MemberState state,
            boolean shared,
            Instant since) {
        return new Announcement(place, node, name, version, ruleHash, state, shared, since, false, null);
    }

    /** Settings with a member list. */
    public static HazelcastSettings hazelcastSettings(
            boolean enabled, String clusterName, String host, int port, List<String> members) {
        return new HazelcastSettings(enabled, clusterName, host, port, members, null, 0, null);
    }
}
