package io.tocsin.monitor.likely;

import io.tocsin.evaluate.AlertConclusions;
import io.tocsin.evaluate.SessionView;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.GroupLink;
import io.tocsin.monitor.alert.Deadlines;
import io.tocsin.monitor.alert.Decision;
import io.tocsin.monitor.registry.AlertFollower;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.tracking.GroupState;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Knows the members of each group, which alerts are about to page, and which ones {@link AlertGroups} has to look at. Nothing is stored. */
public final class GroupAgenda implements AlertFollower {
    private final SessionView session;
    private final AlertRegistry alerts;

    /** By the id of an alert, which may have resolved, those that follow it or that its acknowledgement covers. */
    private final Map<String, Set<String>> dependents = new HashMap<>();

    private final Set<String> fresh = new LinkedHashSet<>();
    private final Set<String> answered = new HashSet<>();
    private final Set<String> leftOut = new HashSet<>();
    private final Set<String> passedOver = new HashSet<>();
    private final Set<String> withNewCause = new HashSet<>();
    private final Set<String> leftInIncident = new HashSet<>();
    private final Set<String> changed = new HashSet<>();
    private final Deadlines deadlines = new Deadlines();

    /** With the groups of the restored alerts, which are all due to be looked at. */
    public GroupAgenda(SessionView session, AlertRegistry alerts) {
        this.session = session;
        this.alerts = alerts;
        alerts.openLives().forEach(life -> index(null, life));
        alerts.openLives().forEach(life -> changed(life.alert().id()));
    }

    @Override
    public void replaced(StoredAlert before, StoredAlert after) {
        index(before, after);
        if (after != null
                && after.phase().mayNotify()
                && (before == null
                        || !before.phase().mayNotify()
                        || before.alert().severity().compareTo(after.alert().severity()) < 0)) {
            fresh.add(after.alert().id());
        }
        if (after != null
                && before != null
                && before.phase().mayNotify()
                && !after.phase().mayNotify()
                && !after.alert().suppression().isByAlert()
                && !after.alert().acknowledged()) {
            answered.add(after.alert().id());
        }
        if (after == null && before != null) {
            // the rules still know its links
            changed(before.alert().id());
            changed.addAll(session.concluded().likelyConsequences(before.alert().id()));
            deadlines.remove(before.alert().key());
        }
    }

    private void index(StoredAlert before, StoredAlert after) {
        above(before)
                .forEach(id -> dependents.computeIfPresent(
                        id, (any, ids) -> ids.remove(before.alert().id()) && ids.isEmpty() ? null : ids));
        above(after)
                .forEach(id -> dependents
                        .computeIfAbsent(id, any -> new TreeSet<>())
                        .add(after.alert().id()));
    }

    private static List<String> above(StoredAlert life) {
        GroupState.Cover cover = life == null ? null : life.tracking().group().cover();
        return life == null || cover == null && !life.link().follows()
                ? List.of()
                : Stream.of(life.link().leaderId(), cover == null ? null : cover.alertId())
                        .filter(Objects::nonNull)
                        .toList();
    }

    @Override
    public void changed(Decision.Changed change, StoredAlert stored, TransitionCause cause, Instant now) {
        changed(stored.alert().id());
    }

    /** Notes that an alert, its readings, its routes or its links may have changed. */
    public void changed(String alertId) {
        StoredAlert life = alerts.life(alertId);
        if (session.concluded().hasGuessed() || dependents.containsKey(alertId) || life != null && takesPart(life)) {
            changed.add(alertId);
        }
    }

    /** Notes that the findings of a key have changed. That matters only to an alert that counts its readings. */
    public void readingArrived(AlertKey key) {
        StoredAlert life = alerts.life(key);
        if (life != null && life.tracking().group().repair() != null) {
            changed.add(life.alert().id());
        }
    }

    private static boolean takesPart(StoredAlert life) {
        return !life.link().equals(GroupLink.NONE)
                || life.tracking().group().cover() != null
                || life.tracking().group().response() != null;
    }

    /** The alerts to look at: those that have changed, and all whose group or likely cause may change with them. */
    List<StoredAlert> drain() {
        if (changed.isEmpty()) {
            return List.of();
        }
        AlertConclusions concluded = session.concluded();
        Set<String> causes = new HashSet<>();
        Deque<String> next = new ArrayDeque<>(changed);
        while (!next.isEmpty()) {
            String id = next.poll();
            Stream.of(
                            concluded.consequences(id),
                            concluded.likelyConsequences(id),
                            dependents.getOrDefault(id, Set.of()))
                    .flatMap(Set::stream)
                    .filter(changed::add)
                    .forEach(next::add);
            StoredAlert life = alerts.life(id);
            if (life != null && life.tracking().group().response() != null) {
                // its acknowledgement may cover these
                Stream.of(life.link().leaderId(), life.link().causeId())
                        .filter(Objects::nonNull)
                        .forEach(causes::add);
            }
        }
        changed.addAll(causes);
        List<StoredAlert> lives = changed.stream()
                .map(alerts::life)
                .filter(life -> life != null && life.alert().state() != AlertState.PENDING)
                .filter(life -> takesPart(life)
                        || !concluded.likelyLinks(life.alert().id()).isEmpty()
                        || !concluded.likelyConsequences(life.alert().id()).isEmpty())
                .toList();
        changed.clear();
        return lives;
    }

    /** The open alerts that follow one, or that its acknowledgement covers, in the order of their ids. */
    public List<StoredAlert> dependents(String alertId) {
        return dependents.getOrDefault(alertId, Set.of()).stream()
                .map(alerts::life)
                .filter(Objects::nonNull)
                .toList();
    }

    /** The open alerts that have the same leader as one, or their acknowledgement from the same alert. */
    Stream<StoredAlert> siblings(StoredAlert life) {
        return above(life).stream().distinct().flatMap(id -> dependents(id).stream());
    }

    /** Notes that the receivers of an alert are to hear of its pending cause in the step that is being built; returns whether that is new. */
    boolean tellCause(String alertId) {
        return withNewCause.add(alertId);
    }

    /** Whether the receivers of an alert are to hear of its pending cause in the step that is being built. */
    public boolean tellsCause(StoredAlert life) {
        return withNewCause.contains(life.alert().id());
    }

    /** Notes that an alert follows a new leader, while it stays in the incident of one that has resolved. */
    void leftInIncident(String alertId) {
        leftInIncident.add(alertId);
    }

    /** Whether an alert was {@linkplain #leftInIncident left in an incident} in the step that is being built. */
    public boolean isLeftInIncident(StoredAlert life) {
        return leftInIncident.contains(life.alert().id());
    }

    /** Whether an alert has fired, risen or been released in the step that is being built, so that nobody was paged for that yet. */
    public boolean isFresh(StoredAlert life) {
        return fresh.contains(life.alert().id());
    }

    /** The open alerts that are {@linkplain #isFresh fresh}. */
    Stream<StoredAlert> fresh() {
        return fresh.stream().map(alerts::life).filter(Objects::nonNull);
    }

    /** Notes that an alert is acknowledged in the step that is being built. */
    void answered(String alertId) {
        answered.add(alertId);
    }

    /** Whether an alert was acknowledged or silenced in the step that is being built. */
    boolean isJustAnswered(StoredAlert life) {
        return answered.contains(life.alert().id());
    }

    /** Notes that an acknowledgement in the step that is being built has left an alert out; returns whether that is new. */
    boolean leftOut(String alertId) {
        return leftOut.add(alertId);
    }

    /** Notes that the people of a follower acknowledge its leader in the step that is being built, and were not shown the follower. */
    void passOver(String alertId) {
        passedOver.add(alertId);
        changed.add(alertId);
    }

    /** Whether a follower was {@linkplain #passOver passed over} in the step that is being built. */
    boolean isPassedOver(StoredAlert life) {
        return passedOver.contains(life.alert().id());
    }

    /** Notes that an alert is about to page, although it has neither fired nor risen. */
    public void makeFresh(String alertId) {
        fresh.add(alertId);
        changed.add(alertId);
    }

    /** Notes an alert whose notifications were just planned, as it may have begun to wait for a page of its own. */
    public void planned(StoredAlert life, Instant now) {
        Instant since = life.tracking().group().unnamedSince();
        if (since != null && life.tracking().group().repair() == null) {
            reviewAt(
                    life.alert().key(),
                    Collections.max(List.of(since.plus(AlertGroups.UNNAMED_FOR), now.plusSeconds(1))));
        }
    }

    /** The notifications of the step are planned. */
    public void endStep() {
        fresh.clear();
        answered.clear();
        leftOut.clear();
        passedOver.clear();
        withNewCause.clear();
        leftInIncident.clear();
    }

    /** Has an alert looked at again at an instant; null for never. */
    void reviewAt(AlertKey key, Instant at) {
        deadlines.set(key, at);
    }

    /** When {@link #runDeadlines} has to be called next; null if nothing is due. */
    public Instant nextDeadline() {
        return deadlines.next();
    }

    /** Has the next pass look at the alerts whose wait is over. */
    public void runDeadlines(Instant now) {
        deadlines.due(now).stream()
                .map(alerts::life)
                .filter(Objects::nonNull)
                .forEach(life -> changed.add(life.alert().id()));
    }
}
