package io.tocsin.monitor.registry;

import io.tocsin.evaluate.RuleSession;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.Escalation;
import io.tocsin.monitor.alert.Deadlines;
import io.tocsin.monitor.alert.Decision;
import io.tocsin.monitor.alert.Lifecycle;
import io.tocsin.monitor.alert.Signal;
import io.tocsin.monitor.escalation.RowDelays;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.store.ClusterSnapshot;
import io.tocsin.tracking.ActiveFinding;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.StoredFinding;
import io.tocsin.tracking.Transition;
import io.tocsin.tracking.TransitionCause;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The open alerts of one cluster, and the only place that changes them. It passes signals to {@link Lifecycle} and applies its decisions:
 * the rules see the changed alert, its next deadline is set, the change is recorded for the {@link Step}, and each {@link AlertFollower}
 * is told.
 */
public final class AlertRegistry {
    /** The most characters of a line in the history that only says who is notified. */
    public static final int LONGEST_NEWS = 1000;

    /** Alerts whose figures are stored when the monitor closes; more would delay the next owner. */
    private static final int MAX_STORED_AT_CLOSE = 2000;

    private final RuleSession session;
    private final AlertEvidence evidence;
    private final ClusterCounters counters;
    private final Map<AlertKey, StoredAlert> open = new HashMap<>();
    private final Map<String, AlertKey> keysById = new HashMap<>();

    private final AlertNumbers numbers;

    /** Alerts resolved by hand while their finding stood: they do not open again until it is gone or gets worse. */
    private final Map<AlertKey, StoredAlert> muted = new HashMap<>();

    /** When the figures of open alerts changed that are not stored with them; the next change of an alert stores them. */
    private final Map<AlertKey, Instant> unstoredFigures = new LinkedHashMap<>();

    private final ShownAlerts shown;
    private final EndedAlerts ended;
    private final Episodes episodes;
    private final RecentChanges changes;
    private final Deadlines deadlines = new Deadlines();
    private final RowDelays delays;
    private final List<AlertFollower> followers = new ArrayList<>();
    private Lifecycle lifecycle;

    private StepBuilder step = new StepBuilder();

    /** The step before it. */
    private StepBuilder finished = step;

    /** Restores the alerts of a cluster, and makes the open ones facts. */
    public AlertRegistry(
            RuleSession session,
            Lifecycle lifecycle,
            AlertEvidence evidence,
            RowDelays delays,
            ShownAlerts shown,
            EndedAlerts ended,
            RecentChanges changes,
            ClusterCounters counters,
            ClusterSnapshot restored) {
        this.session = session;
        this.lifecycle = lifecycle;
        this.evidence = evidence;
        this.delays = delays;
        this.shown = shown;
        this.ended = ended;
        this.changes = changes;
        this.counters = counters;
        this.numbers = new AlertNumbers(restored.lives(), restored.lifeFloor());
        this.episodes = new Episodes(open::get, restored);
        for (ClusterSnapshot.Fired one : restored.fired()) {
            session.countFiring(one.key(), one.node(), one.at());
            if (one.ended() != null) {
                ended.restore(one.key(), one.severity(), one.at(), one.ended());
            }
        }
        restored.interrupted().stream()
                .sorted(Comparator.comparing(life -> life.tracking().life()))
                .forEach(ended::restore);
        for (StoredAlert life : restored.muted()) {
            muted.put(life.alert().key(), life);
        }
        for (StoredAlert stored : restored.open()) {
            StoredAlert life = stored.withSentLabels();
            open.put(life.alert().key(), life);
            keysById.put(life.alert().id(), life.alert().key());
            shown.show(life.alert());
        }
    }

    /** Tells a part of every change from now on, after the parts that were added before it. */
    public void addFollower(AlertFollower follower) {
        followers.add(follower);
    }

    /** Sets the lifecycle that decides from now on. */
    public void useLifecycle(Lifecycle other) {
        lifecycle = other;
    }

    /** Returns the step that was being built, and begins the next one. Plan its notifications first. */
    public StepBuilder finishStep(Instant now) {
        finished = step;
        step = new StepBuilder();
        ended.endStep();
        episodes.expire(now, counters);
        changes.expire(now);
        return finished;
    }

    /** The earliest deadline of an alert, such as the end of its hold or its next escalation; null if none has one. */
    public Instant nextDeadline() {
        return deadlines.next();
    }

    /** Returns the keys whose deadline has passed, earliest first. Each gets its next one when it is {@linkplain #schedule scheduled}. */
    public List<AlertKey> takeDue(Instant now) {
        return deadlines.due(now);
    }

    /**
     * The escalations that the last finished step has carried out for an alert, each with the name of its rule or row. Those of an
     * affected team have the id of one of its consequences.
     */
    public Map<Escalation, String> lastEscalations(String alertId) {
        return finished.escalations(alertId);
    }

    /** Replaces an open alert whose incident changed, and has it stored. */
    public void replaceAndStore(StoredAlert life) {
        replaced(open.put(life.alert().key(), life), life);
        record(life, List.of(), false);
    }

    /** The step that is being built. */
    public StepBuilder step() {
        return step;
    }

    /** Replaces an alert by the same one with other notified receivers, unless it has resolved meanwhile. */
    public void replaceIfOpen(StoredAlert life) {
        StoredAlert old = open.get(life.alert().key());
        if (old != null
                && old.alert().id().equals(life.alert().id())
                && life.alert().open()) {
            replaced(open.put(life.alert().key(), life), life);
        }
    }

    /** The open alert with this id; null if there is none. */
    public StoredAlert life(String alertId) {
        AlertKey key = keysById.get(alertId);
        return key == null ? null : open.get(key);
    }

    /** See {@link Episodes#latest}. */
    public StoredAlert latestOfEpisode(String alertId, Instant now) {
        return episodes.latest(alertId, now);
    }

    /** The resolved alert from which a pending one takes over if it fires now; null if there is none. */
    public StoredAlert earlierOf(StoredAlert pending, Instant now) {
        return episodes.earlier(pending.alert().key(), now);
    }

    /** A copy of the resolved alerts whose escalation waits for a return. */
    public List<StoredAlert> interruptedLives() {
        return episodes.waiting().stream().filter(StoredAlert::isInterrupted).toList();
    }

    /** A copy of the resolved alerts that a return {@linkplain StoredAlert#mayBeContinued() may continue}. */
    public List<StoredAlert> continuableLives() {
        return episodes.waiting();
    }

    /** Passes a response to a resolved alert whose escalation waits for a return; returns the alert after it. */
    public StoredAlert respondBetweenReturns(StoredAlert ended, Signal signal, Instant now) {
        StoredAlert after = storedAnew(preview(ended, signal, now));
        episodes.changed(after);
        storeEnded(after);
        return after;
    }

    /** Why an alert that is not open has ended; null if it is unknown here. */
    public String endReason(String alertId) {
        return ended.reason(alertId);
    }

    /**
     * The alerts that say something else than is stored of them.
     *
     * @param since only those whose figures changed at this instant or later; null for all
     */
    public List<Alert> withUnstoredFigures(Instant since) {
        return unstoredFigures.entrySet().stream()
                .filter(one -> since == null || !one.getValue().isBefore(since))
                .map(one -> open.get(one.getKey()).alert())
                .toList();
    }

    /** Adds the figures that are not stored yet to the step, so that a restart goes on with them; the most severe first. */
    public void storeFigures() {
        List.copyOf(unstoredFigures.keySet()).stream()
                .map(open::get)
                .sorted(Comparator.comparing((StoredAlert life) -> life.alert().severity())
                        .reversed())
                .limit(MAX_STORED_AT_CLOSE)
                .forEach(life -> record(life, List.of(), false));
    }

    /** The open alert of a key; null if there is none. */
    public StoredAlert life(AlertKey key) {
        return open.get(key);
    }

    /** The open alerts, pending ones included. */
    public Collection<StoredAlert> openLives() {
        return open.values();
    }

    /** A copy of the open alerts by key. */
    public Map<AlertKey, StoredAlert> byKey() {
        return Map.copyOf(open);
    }

    /** How many alerts each key has had, where that is more than {@link #lifeFloor}. */
    public Map<AlertKey, Long> lifeNumbers() {
        return numbers.counters();
    }

    /** As {@link ClusterSnapshot#lifeFloor}. */
    public long lifeFloor() {
        return numbers.floor();
    }

    /** Forgets how many alerts keys have had, if that is due; the step says so. */
    public void forgetLifeNumbers(Instant now) {
        step.lifeFloor(numbers.forget(now));
    }

    /** A copy of the keys that were resolved by hand and do not open again yet. */
    public Set<AlertKey> mutedKeys() {
        return Set.copyOf(muted.keySet());
    }

    /** A copy of the alerts that were resolved by hand and whose keys do not open again yet. */
    public List<StoredAlert> mutedLives() {
        return List.copyOf(muted.values());
    }

    /** Whether all readings that support an open alert are known and fresh. */
    public boolean onFreshReadings(AlertKey key) {
        StoredAlert life = open.get(key);
        return life != null
                && life.because().stream().allMatch(because -> because.omitted() == 0)
                && session.view().lookup().allFresh(AlertEvidence.facts(life));
    }

    /** The alert of a key that was resolved by hand and keeps it muted, else the open one; null if there is neither. */
    public StoredAlert mutedOrOpen(AlertKey key) {
        return muted.getOrDefault(key, open.get(key));
    }

    /** Replaces the muted or open alert of a key by the same alert under another key. */
    public void move(AlertKey former, StoredAlert renamed) {
        AlertKey key = renamed.alert().key();
        if (muted.containsKey(former)) {
            muted.remove(former);
            muted.put(key, renamed);
        } else {
            StoredAlert before = open.remove(former);
            followers.forEach(follower -> follower.leftKey(before));
            unstoredFigures.remove(former);
            deadlines.remove(former);
            session.awaited().stop(former);
            session.view().sources().kept().remove(former);
            open.put(key, renamed);
            keysById.put(renamed.alert().id(), key);
            episodes.changed(renamed);
            shown.show(renamed.alert());
        }
        record(renamed, List.of(), false);
    }

    /** Goes on with a muted or open alert whose series have other labels, and so maybe under another key. */
    public void continueAs(StoredAlert before, StoredAlert after, Instant now) {
        step.labelsChange(before.alert().id(), delays.routes(before));
        move(before.alert().key(), after);
        if (after.alert().state() == AlertState.PENDING
                && !after.alert().key().equals(before.alert().key())) {
            numbers.retire(before.alert().key(), before.tracking().life());
        }
        if (after.alert().open()) {
            replaced(before, after);
            schedule(after.alert().key(), now);
        }
    }

    /** What a signal would make of an alert. Nothing is changed. */
    public StoredAlert preview(StoredAlert life, Signal signal, Instant now) {
        return lifecycle.decide(life, signal, now) instanceof Decision.Changed changed ? changed.life() : life;
    }

    /** Passes a command to an alert whose change is only for the history, and notifies nobody. */
    public void commandQuietly(StoredAlert life, Signal signal, Instant now) {
        if (command(life, signal, now) instanceof Decision.Changed changed) {
            step.planned(changed.transitions(), List.of());
        }
    }

    /** Passes a command to an alert; the decision is already applied. */
    public Decision command(StoredAlert life, Signal signal, Instant now) {
        Decision decision = lifecycle.decide(life, signal, now);
        apply(decision, now);
        return decision;
    }

    /**
     * Resolves an alert by hand, removes the stale readings that support it, and mutes its key while findings remain.
     */
    public Decision resolve(StoredAlert life, Signal.Resolve signal, Instant now) {
        AlertKey key = life.alert().key();
        Decision decision = lifecycle.decide(life, signal, now);
        if (decision instanceof Decision.Changed changed) {
            session.view().sources().kept().remove(key);
            List.copyOf(evidence.standing(key)).forEach(session.removal()::removeStaleFacts);
            apply(decision, now);
            muted.put(key, changed.life());
        }
        return decision;
    }

    /** Ends the alerts whose node or series is gone; returns them. */
    public List<Alert> end(Predicate<StoredAlert> which, Signal.Gone gone, Instant now) {
        List<Alert> resolved = new ArrayList<>();
        for (StoredAlert life : List.copyOf(open.values())) {
            if (which.test(life) && lifecycle.decide(life, gone, now) instanceof Decision.Changed changed) {
                apply(changed, now);
                resolved.add(changed.life().alert());
            }
        }
        return resolved;
    }

    /** Whether the key was resolved by hand and no finding is worse than it was then. */
    public boolean isMuted(AlertKey key, List<ActiveFinding> standing) {
        StoredAlert resolved = muted.get(key);
        return resolved != null
                && standing.stream()
                        .allMatch(one -> one.finding()
                                        .severity()
                                        .compareTo(resolved.alert().severity())
                                <= 0);
    }

    /** Lets a key open again if it has no findings. */
    public void unmuteIfClear(AlertKey key, Instant now) {
        if (evidence.standing(key).isEmpty()) {
            unmute(key, now);
        }
    }

    /**
     * Reassesses the key of an alert that was just resolved by hand when the hold of a worse finding ends. A silent node sends no
     * reading that would do so, and its page would never come.
     *
     * @param before the alert as it was open
     */
    public void reassessIfWorse(StoredAlert before, Instant now) {
        AlertKey key = before.alert().key();
        List<ActiveFinding> standing = evidence.standing(key);
        Instant holdEnd = Lifecycle.nextHoldEnd(before, standing, now);
        if (holdEnd != null && muted.containsKey(key) && !isMuted(key, standing)) {
            deadlines.set(key, holdEnd);
        }
    }

    /** Reassesses the muted keys at an instant; those without findings by then are clear. */
    public void reassessMuted(Instant at) {
        muted.keySet().forEach(key -> deadlines.set(key, at));
    }

    /** Lets a key open again, if it was resolved by hand. */
    public void unmute(AlertKey key, Instant now) {
        StoredAlert resolved = muted.remove(key);
        if (resolved != null) {
            record(storedAnew(resolved.clear(now)), List.of(), false);
        }
    }

    /** Has an alert that is over stored anew. */
    public void storeEnded(StoredAlert life) {
        muted.computeIfPresent(
                life.alert().key(),
                (key, old) -> old.alert().id().equals(life.alert().id()) ? life : old);
        store(life);
    }

    /**
     * Has all alerts stored whose times still run, so that a restart after a jump of the clock finds them as they were moved.
     *
     * @param beforeJump the former registry, as the history keeps the times at which its resolved alerts have fired
     */
    public void storeAgain(AlertRegistry beforeJump) {
        List.copyOf(open.values()).forEach(this::store);
        Map<String, Alert> resolved = new HashMap<>();
        beforeJump.continuableLives().forEach(life -> resolved.put(life.alert().id(), life.alert()));
        continuableLives().stream()
                .filter(life -> resolved.containsKey(life.alert().id()))
                .forEach(life -> store(life.with(resolved.get(life.alert().id()))));
    }

    /** Has an alert stored as it is, although no transition has changed it. */
    public void store(StoredAlert life) {
        record(life, List.of(), false);
    }

    /** Stores when a firing alert reaches its next level; null for never. */
    public void planEscalation(StoredAlert life, Instant next, Instant now) {
        StoredAlert planned = life.with(life.alert().planned(next));
        open.put(life.alert().key(), planned);
        store(planned);
        schedule(life.alert().key(), now);
    }

    private void replaced(StoredAlert before, StoredAlert after) {
        for (AlertFollower follower : followers) {
            follower.replaced(before, after);
        }
    }

    private StoredAlert storedAnew(StoredAlert over) {
        StoredAlert life = over;
        for (AlertFollower follower : followers) {
            life = follower.storedAnew(life);
        }
        return life;
    }

    /** Adds an alert to the step, with the transitions that have led to it. */
    private void record(StoredAlert life, List<Transition> transitions, boolean discarded) {
        unstoredFigures.remove(life.alert().key());
        changes.note(life.alert());
        step.changed(life, transitions, discarded);
    }

    /** Goes on with the present figures of an alert. They are not stored by themselves, as they change with each reading. */
    private void refresh(StoredAlert life, Instant now) {
        AlertKey key = life.alert().key();
        StoredAlert before = open.get(key);
        if (before == null || before == life) {
            return;
        }
        open.put(key, life);
        changes.note(life.alert());
        if (!step.refreshed(life)
                && !before.alert().symptom().equals(life.alert().symptom())) {
            // newest last
            unstoredFigures.remove(key);
            unstoredFigures.put(key, now);
        }
    }

    /** What a signal would do to an alert; {@link #apply} carries it out. */
    public Decision decide(StoredAlert life, Signal signal, Instant now) {
        return lifecycle.decide(life, signal, now);
    }

    /** What its findings would do to an open alert, which may take over the escalation of an earlier one. */
    public Decision decideOnFindings(StoredAlert life, Signal.Findings findings, Instant now) {
        return lifecycle.decide(life, findings, episodes.earlier(life.alert().key(), now), now);
    }

    /** The alert that findings would open for a key without one. */
    public Decision decideToOpen(AlertKey key, Signal.Findings findings, Instant now) {
        Lifecycle.Predecessors predecessors = new Lifecycle.Predecessors(
                numbers.next(key), ended.lapsedRevision(key), ended.history(key, now), episodes.earlier(key, now));
        return lifecycle.open(key, predecessors, findings, now);
    }

    /** Applies a decision. If it has no transitions, a suppression that changes with it counts as caused by a reading. */
    public void apply(Decision decision, Instant now) {
        apply(decision, TransitionCause.READING, now);
    }

    /** Applies a decision; {@code cause} is that of a changed suppression if the decision has no transitions. */
    public void apply(Decision decision, TransitionCause cause, Instant now) {
        if (decision instanceof Decision.NothingToStore nothing) {
            refresh(nothing.life(), now);
        }
        if (!(decision instanceof Decision.Changed changed)) {
            return;
        }
        StoredAlert life = changed.life();
        Alert alert = life.alert();
        AlertKey key = alert.key();
        if (changed.discarded() || !alert.open()) {
            replaced(open.remove(key), null);
            keysById.remove(alert.id());
            shown.ended(alert.id());
            deadlines.remove(key);
            session.awaited().stop(key);
            session.view().sources().kept().remove(key);
            for (AlertFollower follower : followers) {
                life = follower.ending(life, now);
            }
            if (!changed.discarded()) {
                step.endsWithRoutes(alert.id(), delays.routes(life));
            }
            session.put(alert);
            ended.add(life, changed.discarded(), now);
        } else {
            StoredAlert before = open.put(key, life);
            replaced(before, life);
            keysById.put(alert.id(), key);
            ended.reopened(alert.id());
            // what became due while the problem was gone follows from the conclusions about the alert
            boolean isBack = before != null
                    && before.tracking().isNormal()
                    && !life.tracking().isNormal();
            if (!changed.transitions().isEmpty() || isBack) {
                shown.show(alert);
            }
            // bursts may have the rhythm in which a held reminder is looked at, and would then never meet it
            if (isBack && (life.phase().flaps() || before.tracking().clearSince() == null)) {
                followers.forEach(follower -> follower.returned(changed.life()));
            }
            if (alert.state() != AlertState.PENDING) {
                numbers.fired(key, life.tracking().life());
            }
            schedule(key, now);
        }
        if (!changed.discarded()) {
            episodes.changed(life);
        }
        record(life, changed.transitions(), changed.discarded());
        for (Transition transition : changed.transitions()) {
            counters.countTransition(transition.kind());
            if (transition.kind() == ChangeKind.FIRED && !life.phase().flaps()) {
                session.countFiring(key, alert.node(), transition.at());
            }
        }
        for (AlertFollower follower : followers) {
            follower.changed(changed, life, cause, now);
        }
    }

    /** Sets the alert's next deadline, and the missing readings whose return reassesses it. */
    public void schedule(AlertKey key, Instant now) {
        StoredAlert life = open.get(key);
        if (life == null) {
            return;
        }
        session.view().sources().kept().put(life);
        deadlines.plan(key, evidence.nextDeadline(life, now), now);
        List<StoredFinding> awaited = evidence.awaited(life, now);
        if (awaited.isEmpty()) {
            session.awaited().stop(key);
        } else {
            session.awaited().await(key, awaited);
        }
    }
}
