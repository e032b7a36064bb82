package io.tocsin.monitor.health;

import io.tocsin.membership.MemberState;
import io.tocsin.membership.Membership;
import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces this member's state to the others. A member whose lanes fail is announced as ailing, so that other members take
 * its clusters over, and as ready again once it has been healthy for a while.
 */
public final class MemberHealthReporter {
    private static final Logger LOG = LoggerFactory.getLogger(MemberHealthReporter.class);

    /** Healthy checks in a row before it counts as ready again, so that clusters do not move back and forth. */
    private static final int HEALTHY_CHECKS = 10;

    private final Membership members;
    private final Supplier<Optional<String>> problem;
    private String ruleHash;
    private MemberState state = MemberState.STARTING;
    private int healthy;

    /**
     * Announces nothing before {@link #ready()}.
     *
     * @param ruleHash hash of the rules in force
     * @param problem why this process should be restarted; empty while it is healthy
     */
    public MemberHealthReporter(Membership members, String ruleHash, Supplier<Optional<String>> problem) {
        this.members = members;
        this.ruleHash = ruleHash;
        this.problem = problem;
    }

    /** Announces that this member can own clusters. */
    public synchronized Future<Void> ready() {
        state = MemberState.READY;
        return members.announce(ruleHash, state);
    }

    /** Announces the hash of new rules. */
    public synchronized void rulesChanged(String hash) {
        ruleHash = hash;
        if (state != MemberState.STARTING) {
            members.announce(hash, state);
        }
    }

    /** Checks the lanes; called once a second. */
    public synchronized void check() {
        Optional<String> reason = problem.get();
        if (reason.isPresent()) {
            healthy = 0;
            if (state == MemberState.READY) {
                become(MemberState.AILING);
                LOG.error(
                        LogFamily.FAILURE,
                        "❌ this member is unhealthy, other members take over its clusters: {}",
                        reason.get());
            }
        } else if (state == MemberState.AILING && ++healthy >= HEALTHY_CHECKS) {
            become(MemberState.READY);
            LOG.info(LogFamily.SUCCESS, "★ this member is healthy again");
        }
    }

    /** Announces that this member is about to leave, so that the others take over. */
    public synchronized Future<Void> leave() {
        state = MemberState.DRAINING;
        return members.announce(ruleHash, state);
    }

    private void become(MemberState next) {
        state = next;
        members.announce(ruleHash, next);
    }
}
