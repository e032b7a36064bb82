package io.tocsin.monitor.recovery;

import io.tocsin.evaluate.SessionSettings;
import io.tocsin.evaluate.SessionView;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.Limit;
import io.tocsin.model.QuorumStatus;
import io.tocsin.model.Recovery;
import io.tocsin.model.Rules;
import io.tocsin.model.Text;
import io.tocsin.model.Topology;
import io.tocsin.monitor.alert.Deadlines;
import io.tocsin.monitor.alert.Signal;
import io.tocsin.monitor.evidence.InternalFindings;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.monitor.registry.Step;
import io.tocsin.tracking.AlertPhase;
import io.tocsin.tracking.RecoveryLog;
import io.tocsin.tracking.RecoveryLog.Attempt;
import io.tocsin.tracking.RecoveryLog.Outcome;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Decides when the recovery actions begin that rules conclude for the alerts of one cluster. One action runs at a time. An
 * attempt is stored with its alert before it begins; one whose outcome is unknown after a takeover is not repeated.
 */
public final class RecoveryPlanner {
    @Limit("recovery actions of a monitored cluster in an hour")
    private static final int MAX_PER_HOUR = 20;

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration LONGEST_PAUSE = Duration.ofHours(24);

    /** An action may begin a minute after its decision, and its outcome may take 10 s from the member that ran it. */
    private static final Duration MAX_REPORT_DELAY = Duration.ofSeconds(70);

    /** How often it is checked whether an action that is held back may begin; for all alerts at the same time. */
    private static final long CHECK_EVERY_MS = 10_000;

    private final SessionSettings settings;
    private Map<String, RecoveryAction> actions;
    private final SessionView session;
    private final AlertRegistry alerts;
    private final Deadlines deadlines = new Deadlines();
    private final Deque<Instant> begun = new ArrayDeque<>();

    /** When an action last began for a node or, without a node, a subject. */
    private final Map<List<String>, Instant> lastBegun = new HashMap<>();

    /** The notes that the history of each open alert has, by alert. */
    private final Map<String, Set<String>> noted = new HashMap<>();

    /** The attempt that runs; null if none does or its outcome is known. */
    private Running running;

    /** An attempt without an outcome, and until when it may run at most. */
    private record Running(String alertId, int number, Instant until) {}

    /** @param actions those of the configuration, by name */
    public RecoveryPlanner(
            SessionSettings settings, Map<String, RecoveryAction> actions, SessionView session, AlertRegistry alerts) {
        this.settings = settings;
        this.actions = actions;
        this.session = session;
        this.alerts = alerts;
    }

    /** Plans other actions from now on; one that runs goes on. */
    public void useActions(Map<String, RecoveryAction> others) {
        actions = others;
    }

    /** Counts the actions that began for a stored alert, which may have ended. */
    public void count(StoredAlert life) {
        List<Attempt> attempts = life.tracking().recovery().attempts();
        for (int i = 0; i < attempts.size(); i++) {
            Attempt attempt = attempts.get(i);
            RecoveryAction action = actions.get(attempt.action());
            if (attempt.outcome() != Outcome.DRY_RUN) {
                begun(attempt.action(), life.alert(), attempt.startedAt());
            }
            if (attempt.outcome() == Outcome.RUNNING && action != null) {
                markRunning(life.alert().id(), i + 1, attempt.startedAt().plus(action.timeout()));
            }
        }
    }

    /** Goes on in the place of another planner after the clock has jumped: pauses between actions last as long as planned. */
    public void succeed(RecoveryPlanner former, Duration by) {
        former.lastBegun.forEach((key, at) -> lastBegun.merge(key, at.plus(by), (a, b) -> a.isAfter(b) ? a : b));
        begun.clear();
        former.begun.forEach(at -> begun.add(at.plus(by)));
    }

    /** Goes on with a restored alert. An attempt without an outcome may or may not have run. */
    public void restore(StoredAlert life, Instant now) {
        count(life);
        List<Attempt> attempts = life.tracking().recovery().attempts();
        for (int i = 0; i < attempts.size(); i++) {
            Attempt attempt = attempts.get(i);
            if (attempt.outcome() == Outcome.RUNNING) {
                int number = i + 1;
                change(
                        life.alert().id(),
                        log -> log.ended(number, Outcome.UNKNOWN, "", now),
                        TransitionCause.RESTORE,
                        attempt.action(),
                        "unknown whether it ran, as its member stopped or lost the cluster; it is not tried again",
                        now);
            }
        }
    }

    /** When {@link #runDeadlines} has to be called next; null if nothing is due. */
    public Instant nextDeadline() {
        return deadlines.next();
    }

    public void runDeadlines(Instant now) {
        for (AlertKey key : deadlines.due(now)) {
            StoredAlert life = alerts.life(key);
            if (life != null) {
                review(life.alert().id(), now);
            }
        }
    }

    /** Begins the action that is due for an alert, or plans the next one. */
    public void review(String alertId, Instant now) {
        StoredAlert life = alerts.life(alertId);
        if (life == null) {
            noted.remove(alertId);
            return;
        }
        Set<Recovery> recoveries =
                actions.isEmpty() ? Set.of() : session.concluded().recoveries(alertId);
        if (!recoveries.isEmpty()) {
            deadlines.set(life.alert().key(), next(life, recoveries, now));
        }
    }

    private Instant next(StoredAlert life, Set<Recovery> recoveries, Instant now) {
        Alert alert = life.alert();
        if (alert.state() != AlertState.FIRING
                || life.phase() != AlertPhase.ACTIVE
                || life.tracking().recovery().handsOff() != null) {
            return null;
        }
        if (isOff(alert.node())) {
            return nextCheck(now);
        }
        Instant next = null;
        for (Recovery recovery : recoveries.stream()
                .sorted(Comparator.comparing((Recovery recovery) -> recovery.after())
                        .thenComparing(Recovery::action))
                .toList()) {
            RecoveryAction action = actions.get(recovery.action());
            Instant due = action == null || !action.appliesTo(alert.node()) ? null : due(life, recovery);
            if (due == null) {
                continue;
            }
            if (due.isAfter(now)) {
                if (alert.firedAt().equals(now)) {
                    note(
                            alert.id(),
                            action.name(),
                            "begins at " + Rules.time(due) + " if the alert is still firing",
                            now);
                }
                next = Deadlines.earliest(next, due);
                continue;
            }
            String obstacle = obstacle(alert, recovery, now);
            if (obstacle == null) {
                begin(alert, action, recovery, now);
                return null; // the change of the alert has it reviewed again
            }
            note(alert.id(), action.name(), "waits, as " + obstacle, now);
            next = Deadlines.earliest(next, nextCheck(now));
        }
        return next;
    }

    private static Instant nextCheck(Instant now) {
        return Instant.ofEpochMilli((now.toEpochMilli() / CHECK_EVERY_MS + 1) * CHECK_EVERY_MS);
    }

    /** Whether a person keeps actions from a node. */
    private boolean isOff(String node) {
        return node != null && alerts.life(InternalFindings.recoveryOffKey(settings.cluster(), node)) != null;
    }

    /** When the next attempt is due; null if there is none. */
    private static Instant due(StoredAlert life, Recovery recovery) {
        List<Attempt> tried = life.tracking().recovery().of(recovery.action());
        if (tried.isEmpty()) {
            return life.alert().firedAt().plus(recovery.after());
        }
        return tried.size() >= recovery.attempts() || tried.stream().anyMatch(Attempt::awaitsOutcome)
                ? null
                : tried.get(tried.size() - 1).endedAt().plus(recovery.pause());
    }

    /** Why an action that is due must not begin now; null if it may. */
    private String obstacle(Alert alert, Recovery recovery, Instant now) {
        begun.removeIf(at -> !at.plus(HOUR).isAfter(now));
        Instant last = lastBegun.get(pauseKey(recovery.action(), alert));
        if (alert.stale()) {
            return "the readings of the alert are not fresh";
        }
        if (running != null && running.until.isAfter(now)) {
            return "another action runs in this cluster";
        }
        if (begun.size() >= MAX_PER_HOUR) {
            return MAX_PER_HOUR + " actions began in this cluster within an hour";
        }
        if (last != null && last.plus(recovery.pause()).isAfter(now)) {
            return "it began for an earlier alert at " + Rules.time(last) + ", and pauses for "
                    + Text.duration(recovery.pause());
        }
        return recovery.quorum() ? lackOfQuorum(alert.node()) : null;
    }

    private String lackOfQuorum(String node) {
        ClusterHealth health = session.health();
        if (health != null && health.quorumStatus() == QuorumStatus.LOST) {
            return "the cluster has no quorum";
        }
        Topology topology = settings.topology();
        if (topology == null || node == null || !topology.nodes().contains(node)) {
            return null;
        }
        Set<String> up = new HashSet<>(topology.nodes());
        if (health != null) {
            health.unhealthyNodes().forEach(up::remove);
        }
        return up.remove(node) && up.size() < topology.quorum()
                ? "the cluster would have no quorum without " + node
                : null;
    }

    private void begin(Alert alert, RecoveryAction action, Recovery recovery, Instant now) {
        RecoveryLog before = alerts.life(alert.id()).tracking().recovery();
        String count = "attempt " + (before.of(action.name()).size() + 1) + " of " + recovery.attempts();
        boolean dry = action.dryRun();
        Attempt attempt = new Attempt(
                action.name(), action.text(), now, dry ? now : null, dry ? Outcome.DRY_RUN : Outcome.RUNNING, "");
        change(
                alert.id(),
                log -> log.with(attempt),
                TransitionCause.DEADLINE,
                action.name(),
                dry ? "would run " + action.target() + " (dry run), " + count : "begins, " + count,
                now);
        if (!dry) {
            int number = before.attempts().size() + 1;
            begun(action.name(), alert, now);
            markRunning(alert.id(), number, now.plus(action.timeout()));
            alerts.step().recovery(new Step.RecoveryRun(alerts.life(alert.id()).alert(), action.name(), number, now));
        }
    }

    private void begun(String action, Alert alert, Instant at) {
        begun.add(at);
        lastBegun.values().removeIf(earlier -> earlier.plus(LONGEST_PAUSE).isBefore(at));
        lastBegun.merge(pauseKey(action, alert), at, (one, other) -> one.isAfter(other) ? one : other);
    }

    private static List<String> pauseKey(String action, Alert alert) {
        return List.of(action, alert.node() == null ? "/" + alert.subject() : alert.node());
    }

    private void markRunning(String alertId, int number, Instant timeout) {
        Instant until = timeout.plus(MAX_REPORT_DELAY);
        if (running == null || until.isAfter(running.until)) {
            running = new Running(alertId, number, until);
        }
    }

    /** Notes how an attempt ended; returns false if its outcome is known already, or there is no such attempt. */
    public boolean ended(String alertId, int number, Outcome outcome, String detail, Instant now) {
        if (running != null && running.alertId.equals(alertId) && running.number == number) {
            running = null;
        }
        StoredAlert life = alerts.life(alertId);
        List<Attempt> attempts =
                life == null ? List.of() : life.tracking().recovery().attempts();
        if (number < 1 || number > attempts.size() || !attempts.get(number - 1).awaitsOutcome()) {
            return false;
        }
        change(
                alertId,
                log -> log.ended(number, outcome, outcome == Outcome.DONE ? "" : detail, now),
                TransitionCause.COMMAND,
                attempts.get(number - 1).action(),
                detail,
                now);
        return true;
    }

    /** Begins no further action for an alert. */
    public void handsOff(String alertId, String by, String reason, Instant now) {
        change(
                alertId,
                log -> log.stoppedBy(by),
                TransitionCause.COMMAND,
                by,
                "hands off: no further recovery actions for this alert" + (reason.isEmpty() ? "" : ": " + reason),
                now);
    }

    /** Adds a line to the alert's history, once. */
    private void note(String alertId, String action, String text, Instant now) {
        if (noted.computeIfAbsent(alertId, any -> new HashSet<>()).add(action + text.split(" ", 2)[0])) {
            change(alertId, log -> log, TransitionCause.DEADLINE, action, text, now);
        }
    }

    private void change(
            String alertId,
            UnaryOperator<RecoveryLog> change,
            TransitionCause cause,
            String by,
            String detail,
            Instant now) {
        StoredAlert life = alerts.life(alertId);
        RecoveryLog log = change.apply(life.tracking().recovery());
        alerts.command(life, new Signal.Recover(log, cause, by, by + ": " + detail), now);
    }
}
