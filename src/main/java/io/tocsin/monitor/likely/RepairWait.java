package io.tocsin.monitor.likely;

import io.tocsin.display.EffectsText;
import io.tocsin.monitor.coverage.SeveralNodes;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.tracking.GroupState;
import io.tocsin.tracking.StoredAlert;
import java.time.Duration;
import java.time.Instant;

/**
 * Decides when an alert pages that has outlasted its cause or its leader. Most such alerts are about to recover, so it needs new evidence:
 *
 * <pre>
 * the alert                                      pages
 * ---------------------------------------------  ------------------------------------------------------
 * flaps, and is normal at the repair             with its next return
 * is about a lost server that has no cause       after a minute, as it sends no reading
 * is about a probe                               when that has failed twice more, or its wait is over
 * is another consequence with @wait_after_cause  when that time is over, as its windows have to drain
 * was released by the guard                      after a minute, together with the rest of its group
 * is any other one                               with its next bad reading, or after five minutes
 * </pre>
 */
public final class RepairWait {
    private static final Duration LONGEST = Duration.ofMinutes(5);
    private static final Duration SHORT = Duration.ofMinutes(1);
    private static final int FAILURES_OF_A_PROBE = 2;

    private final AlertEvidence evidence;

    /** For the alerts of one cluster. */
    public RepairWait(AlertEvidence evidence) {
        this.evidence = evidence;
    }

    /** The wait of an alert as of now: a new one, or the one that is running with a further reading counted. */
    GroupState.Repair of(StoredAlert life, Instant now) {
        GroupState.Repair running = life.tracking().group().repair();
        if (running == null) {
            return begin(life, now);
        }
        boolean counts = running.readings() != GroupState.Repair.NEVER
                && running.readings() > 0
                && now.isAfter(running.counted())
                && !life.tracking().isNormal()
                && evidence.confirmedSince(life, running.counted().plusMillis(1), Duration.ZERO);
        return counts ? new GroupState.Repair(now, running.until(), running.readings() - 1) : running;
    }

    private static GroupState.Repair begin(StoredAlert life, Instant now) {
        if (life.tracking().history().flapsAndIsClear()) {
            return new GroupState.Repair(now, now, 0);
        }
        if (life.link().released() || isUnrepairedServer(life)) {
            return new GroupState.Repair(now, now.plus(SHORT), GroupState.Repair.NEVER);
        }
        Duration asked = life.tracking().group().waitAfter();
        int readings = EffectsText.isAboutAProbe(life.alert())
                ? FAILURES_OF_A_PROBE
                : asked == null ? 1 : GroupState.Repair.NEVER;
        return new GroupState.Repair(now, now.plus(asked == null ? LONGEST : asked), readings);
    }

    /** A dead server follows a site that has paged first. The end of that site has repaired nothing for the server. */
    static boolean isUnrepairedServer(StoredAlert life) {
        return SeveralNodes.isLoss(life.alert())
                && life.link().causeId() == null
                && life.tracking().group().waitAfter() == null;
    }

    /** Whether an alert with this wait has to page. Nobody is called for a problem that is gone, so it then does when that is back. */
    static boolean isOver(GroupState.Repair wait, StoredAlert life, Instant now) {
        return !life.tracking().isNormal()
                && (wait.readings() == 0 || !wait.until().isAfter(now));
    }
}
