package io.tocsin.monitor;

import io.tocsin.model.Head;
import io.tocsin.model.Reading;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.readings.ClockFindings;
import io.tocsin.sources.SeenSource;
import io.tocsin.store.ClusterSnapshot;
import io.tocsin.tracking.LifecycleState;
import io.tocsin.tracking.RecoveryLog;
import io.tocsin.tracking.StateHistory;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.StoredFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Moves the instants of a snapshot when the clock has jumped: holds, quiet times, escalations and times to live last as
 * long as planned. What is shown, such as when an alert fired, stays as it is unless it is in the future now.
 */
final class MovedInstants {
    private final Duration by;
    private final Instant now;

    private MovedInstants(Duration by, Instant now) {
        this.by = by;
        this.now = now;
    }

    /**
     * Replaces the instants that are in the future by the present. They are there if the clock of this host was set back while
     * Tocsin was down, and would stop holds, escalations and newer readings until that time.
     */
    static ClusterSnapshot notInFuture(ClusterSnapshot restored, Instant now) {
        boolean any = restored.sources().stream().anyMatch(one -> one.lastSeen().isAfter(now))
                || restored.readings().stream().anyMatch(one -> one.receivedAt().isAfter(now))
                || Stream.concat(restored.open().stream(), restored.interrupted().stream())
                        .anyMatch(life -> life.alert().updatedAt().isAfter(now));
        return any ? new MovedInstants(Duration.ZERO, now).replace(restored) : restored;
    }

    /** Has a snapshot go on by a clock that has jumped while Tocsin ran, negative for back. */
    static ClusterSnapshot afterJump(ClusterSnapshot present, Duration by, Instant now) {
        return new MovedInstants(by, now).replace(present);
    }

    /** The same for a reading. */
    static Reading afterJump(Reading reading, Duration by, Instant now) {
        return new MovedInstants(by, now).replace(reading);
    }

    /** An instant that is shown. */
    private Instant shown(Instant at) {
        return at != null && at.isAfter(now) ? now : at;
    }

    /** An instant from which something lasts. */
    private Instant replace(Instant at) {
        return at == null ? null : shown(at.plus(by));
    }

    private ClusterSnapshot replace(ClusterSnapshot restored) {
        return new ClusterSnapshot(
                        restored.epoch(),
                        restored.open().stream().map(this::replace).toList(),
                        restored.lives(),
                        restored.sources().stream()
                                .map(one -> new SeenSource(
                                        one.node(),
                                        one.check(),
                                        replace(one.lastSeen()),
                                        one.silent(),
                                        one.ttlMillis(),
                                        one.transientNodesId(),
                                        one.labels()))
                                .toList(),
                        restored.fired().stream()
                                .map(one -> new ClusterSnapshot.Fired(
                                        one.key(), one.node(), shown(one.at()), one.severity(), shown(one.ended())))
                                .toList(),
                        restored.muted().stream().map(this::replace).toList(),
                        restored.recovered().stream().map(this::replace).toList(),
                        restored.lifeFloor(),
                        restored.unreported())
                .withInterrupted(
                        restored.interrupted().stream().map(this::replace).toList())
                .withChanges(restored.changes().stream()
                        .map(one -> one.movedTo(replace(one.at())))
                        .toList())
                .withReadings(restored.readings().stream().map(this::replace).toList());
    }

    private StoredAlert replace(StoredAlert life) {
        LifecycleState tracking = life.tracking();
        List<LifecycleState.Hold> holds = tracking.holds().stream()
                .map(hold -> new LifecycleState.Hold(
                        hold.rule(), hold.severity(), replace(hold.since()), replace(hold.drainingSince())))
                .toList();
        Map<String, Instant> reminders = new HashMap<>(tracking.reminders());
        reminders.replaceAll((receiver, at) -> at.plus(by));
        return new StoredAlert(
                ClockFindings.afterJump(life.alert(), by)
                        .escalatingLater(by)
                        .notAfter(now)
                        .suppressed(replace(life.alert().suppression())),
                new LifecycleState(
                        tracking.life(),
                        holds,
                        replace(tracking.clearSince()),
                        tracking.heard(),
                        tracking.escalatedTo(),
                        tracking.passedOver(),
                        replace(tracking.recovery()),
                        replace(life.wholeHistory()),
                        tracking.reportTo(),
                        reminders,
                        tracking.schedule().moved(this::replace),
                        tracking.affected().stream()
                                .map(team -> team.moved(this::replace))
                                .toList(),
                        tracking.paging().moved(by),
                        tracking.episode() == null ? null : tracking.episode().moved(this::replace, by),
                        tracking.responses(),
                        tracking.group().moved(this::replace)),
                life.because().stream().map(this::replace).toList());
    }

    /** The wait for a reading lasts as long as planned; silences and windows end by the clock. */
    private Suppression replace(Suppression one) {
        if (one == null || !one.awaitsReading()) {
            return one;
        }
        Instant since = replace(one.since());
        Instant until = since.plus(Duration.between(one.since(), one.until()));
        return one.lasting(since, until);
    }

    private RecoveryLog replace(RecoveryLog log) {
        return new RecoveryLog(
                log.attempts().stream()
                        .map(one -> new RecoveryLog.Attempt(
                                one.action(),
                                one.text(),
                                replace(one.startedAt()),
                                replace(one.endedAt()),
                                one.outcome(),
                                one.detail()))
                        .toList(),
                log.handsOff());
    }

    private StateHistory replace(StateHistory history) {
        return new StateHistory(
                history.changes().stream()
                        .map(change -> new StateHistory.Change(replace(change.at()), change.severity()))
                        .toList(),
                replace(history.since()),
                history.worst(),
                history.leave(),
                replace(history.criticalSince()));
    }

    private StoredFinding replace(StoredFinding because) {
        return because.lost(
                replace(because.lostAt()),
                because.facts().stream().map(this::replace).toList());
    }

    private Object replace(Object fact) {
        return fact instanceof Reading reading ? replace(reading) : fact;
    }

    private Reading replace(Reading reading) {
        Head head = reading.head();
        if (by.isZero() && !head.receivedAt().isAfter(now)) {
            return reading;
        }
        Instant observed = head.timestamp() == null ? null : head.timestamp().plus(by);
        return reading.with(head.withTimes(observed, head.receivedAt().plus(by)).notAfter(now));
    }
}
