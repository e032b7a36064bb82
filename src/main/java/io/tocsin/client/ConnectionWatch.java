package io.tocsin.client;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** Decides from regular observations whether a connection is lost. Times are those of {@link System#nanoTime}. For one thread. */
final class ConnectionWatch {
    /** Members remove a process after ten seconds without a heartbeat, and the last one may be a second older than the pause. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(8);

    /** Long enough for Hazelcast to remove a frozen member, which gets some of the requests until then. */
    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(30);

    private long observedAt;
    private long answeredAt;
    private Set<String> members;
    private boolean membersChanged;

    ConnectionWatch(Set<String> members, long now) {
        this.members = members;
        this.observedAt = now;
        this.answeredAt = now;
    }

    /**
     * Takes an observation.
     *
     * @param present the ids of Tocsin's members in the cluster
     * @param answered whether a member has answered a request since the last observation
     * @return why the connection is lost; empty if it is not
     */
    Optional<String> observe(Set<String> present, boolean answered, long now) {
        Duration pause = Duration.ofNanos(now - observedAt);
        observedAt = now;
        answeredAt = answered ? now : answeredAt;
        membersChanged = !present.equals(members);
        members = present;
        if (pause.compareTo(LONGEST_PAUSE) > 0) {
            return Optional.of("this process was paused for " + pause.toSeconds() + " s");
        }
        if (present.isEmpty()) {
            return Optional.of("no member of Tocsin is left");
        }
        if (now - answeredAt > LONGEST_SILENCE.toNanos()) {
            return Optional.of("no member has answered on the event bus for " + LONGEST_SILENCE.toSeconds()
                    + " s; check that Tocsin is 0.2.0 or later, and that a firewall lets the ports of both buses pass");
        }
        return Optional.empty();
    }

    /** Whether a member had joined or left at the last observation. Changes may go unpublished in a failover. */
    boolean membersChanged() {
        return membersChanged;
    }
}
