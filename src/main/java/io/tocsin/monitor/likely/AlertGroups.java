package io.tocsin.monitor.likely;

import io.tocsin.evaluate.routes.RowRouting;
import io.tocsin.model.Alert;
import io.tocsin.model.BoundedMap;
import io.tocsin.model.GroupLink;
import io.tocsin.model.Incident;
import io.tocsin.model.Text;
import io.tocsin.monitor.alert.Deadlines;
import io.tocsin.monitor.alert.Signal;
import io.tocsin.monitor.causes.LikelyLinks;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.tracking.GroupState;
import io.tocsin.tracking.LastNotification;
import io.tocsin.tracking.LifecycleState;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Has alerts join and leave their groups once the rules have settled, and gives each its likely cause.
 *
 * <pre>
 * the alert                                               then
 * ------------------------------------------------------  -------------------------------------------------------------
 * is about to page, and {@link Leaders} finds it a leader         it follows that one
 * was shown to somebody who has acknowledged another one  it is acknowledged too
 * has outlasted its leader, or the cause that covers it   it pages after its {@link RepairWait}
 * has a leader that stands for it no longer               it pages at once, and escalates as it would have alone
 * has followed for five minutes, unnamed at PagerDuty     it gets an incident of its own, and goes on following
 * </pre>
 */
public final class AlertGroups {
    /** An incident or a call cannot be told of a further alert quietly, so it is told loudly after this time. */
    static final Duration UNNAMED_FOR = Duration.ofMinutes(5);

    private final AlertRegistry alerts;
    private final GroupAgenda agenda;
    private final LikelyLinks links;
    private final Leaders leaders;
    private final GroupResponses responses;
    private final RepairWait repairs;
    private final CauseNaming naming;
    private final Predicate<String> keepsIncidents;

    /** By the id of an incident whose first alert is over, the follower that has opened it again. After a restart the next one does. */
    private final Map<String, String> reopenedBy = BoundedMap.lastUsed(1000);

    /**
     * For the alerts of one cluster.
     *
     * @param keepsIncidents whether a receiver keeps incidents
     */
    public AlertGroups(
            AlertRegistry alerts,
            GroupAgenda agenda,
            LikelyLinks links,
            Leaders leaders,
            GroupResponses responses,
            RepairWait repairs,
            GroupWording wording,
            Predicate<String> keepsIncidents) {
        this.alerts = alerts;
        this.agenda = agenda;
        this.links = links;
        this.leaders = leaders;
        this.responses = responses;
        this.repairs = repairs;
        this.naming = new CauseNaming(alerts, agenda, links, wording);
        this.keepsIncidents = keepsIncidents;
    }

    /** Handles what has changed or is due, and returns the ids of the alerts that it has changed. The rules have to fire if there are any. */
    public List<String> update(TransitionCause trigger, Instant now) {
        List<String> changed = new ArrayList<>();
        // causes come first; of two alerts that explain each other, the later one comes first and follows
        List<StoredAlert> due = new ArrayList<>(agenda.drain());
        due.sort(Comparator.comparing(links::placeInChain).thenComparing(StoredAlert.OLDEST_FIRST.reversed()));
        for (StoredAlert one : due) {
            String id = one.alert().id();
            StoredAlert before = alerts.life(id);
            if (before != null) {
                review(before, trigger, now);
                StoredAlert after = alerts.life(id);
                if (before.alert().revision() != after.alert().revision()
                        || before.tracking().group().paused()
                                != after.tracking().group().paused()) {
                    changed.add(id);
                }
            }
        }
        return changed;
    }

    private void review(StoredAlert life, TransitionCause trigger, Instant now) {
        String id = life.alert().id();
        GroupState state = life.tracking().group();
        if (!life.alert().acknowledged() && (state.cover() != null || state.response() != null)) {
            store(life.with(state.answered(null, null)));
        }
        if (!life.phase().mayNotify()) {
            store(alone(alerts.life(id), false));
            waitBehindSilence(alerts.life(id), now);
            agenda.reviewAt(life.alert().key(), null);
            return;
        }
        if (agenda.isFresh(life) && !life.alert().acknowledged()) {
            join(alerts.life(id), leaders.forFresh(alerts.life(id), now), true, trigger, now);
        }
        if (!life.alert().acknowledged()) {
            responses.cover(alerts.life(id), now);
        }
        goOn(alerts.life(id), trigger, now);
        naming.nameCause(alerts.life(id), trigger, now);
        Instant tellsAt = naming.tellPendingCause(alerts.life(id), trigger, now);
        tellIfLeftOut(alerts.life(id), trigger, now);
        pageIfUnnamed(alerts.life(id), trigger, now);
        state = alerts.life(id).tracking().group();
        Instant next = Deadlines.earliest(
                state.repair() == null ? null : later(state.repair().until(), now),
                state.unnamedSince() == null ? null : later(state.unnamedSince().plus(UNNAMED_FOR), now));
        agenda.reviewAt(life.alert().key(), Deadlines.earliest(next, tellsAt));
    }

    private static Instant later(Instant at, Instant now) {
        return at.isAfter(now) ? at : null;
    }

    /** Keeps an alert with its leader and under its acknowledgement, or lets it wait, or releases it. */
    private void goOn(StoredAlert life, TransitionCause trigger, Instant now) {
        boolean outlastsCause = outlastsCause(life, now);
        if (!outlastsCause && !life.link().follows()) {
            stopWaiting(life, now);
            return;
        }
        StoredAlert leader = outlastsCause ? null : leaders.forFollower(life, now);
        StoredAlert present = alerts.life(life.link().leaderId());
        if (leader != null) {
            if (present == null && life.link().sharesIncident() && !isInIncident(leader, life)) {
                agenda.leftInIncident(life.alert().id());
            }
            join(
                    isIncidentAnswered(present, life) && leader != present ? alone(life, false) : life,
                    leader,
                    false,
                    trigger,
                    now);
            stopWaiting(alerts.life(life.alert().id()), now);
        } else if (!outlastsCause && (life.alert().acknowledged() || present == null && isStillUnannounced(life))) {
            store(alone(life, false));
        } else if (outlastsCause
                || leaders.isOver(present, life, now)
                || trigger != TransitionCause.RULES && leaders.goesOnLeading(present, life, now)) {
            // in the last case only their link has ended, as when a disk has room again before its alert resolves
            waitOrRelease(life, trigger, now);
        } else if (life.tracking().group().paused()
                && responses.covers(present, life)
                && !responses.spreadsTo(present, life)) {
            // the end of its own acknowledgement pages, whereas a release would put it under that of its leader
            store(alone(life, true));
        } else if (!life.tracking().isNormal()) {
            String why = present.alert().acknowledged() || agenda.isPassedOver(life)
                    ? " was acknowledged without this alert"
                    : " no longer pages for this alert";
            release(
                    life,
                    "the alert that has paged first, " + GroupWording.name(present.alert(), life.alert()) + "," + why,
                    false,
                    trigger,
                    now);
        }
    }

    /** Whether a follower is in the incident of a leader that is silenced or acknowledged, so that nobody is called for that incident. */
    private static boolean isIncidentAnswered(StoredAlert leader, StoredAlert follower) {
        return leader != null
                && follower.link().sharesIncident()
                && !follower.alert().acknowledged()
                && isInIncident(leader, follower)
                && (leader.alert().acknowledged()
                        || !leader.phase().mayNotify()
                                && !leader.alert().suppression().isByAlert());
    }

    /** Whether an alert has its acknowledgement from a cause that is repaired, or that has itself outlasted a repair and pages again. */
    private boolean outlastsCause(StoredAlert life, Instant now) {
        GroupState.Cover cover = life.tracking().group().cover();
        StoredAlert covering = cover == null ? null : alerts.life(cover.alertId());
        return cover != null
                && cover.untilRepair()
                && (leaders.isOver(covering, life, now) || !covering.alert().acknowledged());
    }

    /**
     * The wait after a repair also runs during a silence, so that an alert which has had its time pages when the silence ends. If a cause
     * fails again meanwhile, it counts from the last repair.
     */
    private void waitBehindSilence(StoredAlert life, Instant now) {
        if (!life.alert().suppression().isByAlert()) {
            boolean isRepaired = outlastsCause(life, now)
                    && links.causes(life).stream().allMatch(cause -> leaders.isOver(cause, life, now));
            storeWait(life, isRepaired ? repairs.of(life, now) : null, now);
        }
    }

    /**
     * A leader that ends within the delay of its row has paged nobody, so its follower waits only for its own delay. The same holds for two
     * alerts that are routed to nobody until the hours of a row begin.
     */
    private boolean isStillUnannounced(StoredAlert follower) {
        LifecycleState tracking = follower.tracking();
        return (tracking.schedule().delayEnd() != null
                        || tracking.group().awaitedBy().isEmpty() && !leaders.notifiesSomebody(follower))
                && tracking.schedule().rows().stream()
                        .flatMap(row -> row.names().stream())
                        .noneMatch(tracking.group().awaitedBy()::contains)
                && tracking.heard().stream().allMatch(RowRouting.LOG::equals);
    }

    private void waitOrRelease(StoredAlert life, TransitionCause trigger, Instant now) {
        GroupState.Repair wait = repairs.of(life, now);
        if (RepairWait.isOver(wait, life, now)) {
            release(
                    life,
                    GroupWording.afterRepair(life, alerts.life(life.link().causeId())),
                    life.alert().acknowledged() || !RepairWait.isUnrepairedServer(life),
                    trigger,
                    now);
        } else {
            storeWait(life, wait, now);
        }
    }

    private void stopWaiting(StoredAlert life, Instant now) {
        storeWait(life, null, now);
    }

    private void storeWait(StoredAlert life, GroupState.Repair wait, Instant now) {
        if (!Objects.equals(wait, life.tracking().group().repair())) {
            store(life.with(life.tracking().group().waiting(wait)));
            alerts.schedule(life.alert().key(), now);
        }
    }

    /**
     * Has an alert page by itself, unless it can follow another one that does so now.
     *
     * @param why one line for people
     * @param anew whether its escalation begins at level 0
     */
    public void release(StoredAlert life, String why, boolean anew, TransitionCause trigger, Instant now) {
        String id = life.alert().id();
        alerts.command(
                life.with(life.tracking().group().answered(null, null).waiting(null)),
                new Signal.Release(why, anew, trigger),
                now);
        agenda.makeFresh(id);
        join(alerts.life(id), leaders.forFresh(alerts.life(id), now), true, trigger, now);
    }

    /**
     * Puts an alert behind a leader.
     *
     * @param leader null to have it page by itself
     * @param fresh whether it is about to be announced
     */
    private void join(StoredAlert life, StoredAlert leader, boolean fresh, TransitionCause trigger, Instant now) {
        if (leader == null) {
            store(alone(life, true));
            return;
        }
        GroupState state = life.tracking().group().pausing(leaders.pauses(leader, life));
        // the rules may have withdrawn the link by the time of the repair
        Duration waitAfter = links.waitAfterCause(life);
        state = fresh || waitAfter != null ? state.waitingAfter(waitAfter) : state;
        StoredAlert joined = life.with(fresh ? state.waiting(null) : state)
                .with(life.link().following(leader.alert().id()));
        if (leader.alert().id().equals(life.link().leaderId())) {
            store(joined);
        } else {
            alerts.commandQuietly(
                    joined,
                    new Signal.Reroute(
                            "grouped with " + Incident.name(leader.alert()) + ", which pages for both", trigger),
                    now);
        }
    }

    /**
     * An alert without its leader. It keeps the incident that it shares unless the leader, or a follower that has paged before it, stands for that.
     *
     * @param pages whether it is about to be announced
     */
    private StoredAlert alone(StoredAlert life, boolean pages) {
        GroupLink link = life.link();
        if (!link.follows()) {
            return life;
        }
        String incident = life.alert().incidentId();
        boolean isTaken = Stream.of(link.leaderId(), pages ? reopenedBy.get(incident) : null)
                .map(alerts::life)
                .anyMatch(other -> other != null && isInIncident(other, life));
        boolean mayLeave = link.sharesIncident() && !life.alert().acknowledged();
        if (mayLeave && pages && !isTaken) {
            reopenedBy.put(incident, life.alert().id());
        }
        StoredAlert apart = mayLeave && isTaken ? withOwnIncident(life) : life;
        return apart.with(apart.link().following(null))
                .with(apart.tracking()
                        .group()
                        .pausing(false)
                        .unnamed(null, false)
                        .waiting(null));
    }

    private static boolean isInIncident(StoredAlert other, StoredAlert life) {
        return !other.alert().id().equals(life.alert().id())
                && Objects.equals(other.alert().incidentId(), life.alert().incidentId());
    }

    /** A follower may have opened the shared incident at a receiver of its own, such as that of a team. Its leader then has to end it there. */
    private void leaveToLeader(StoredAlert life) {
        StoredAlert leader = alerts.life(life.link().leaderId());
        if (leader == null || !isInIncident(leader, life)) {
            return;
        }
        LifecycleState old = leader.tracking();
        Set<String> heard = new HashSet<>(old.heard());
        Map<String, LastNotification> words = new HashMap<>(old.paging().lastWords());
        for (String receiver : life.tracking().heard()) {
            if (keepsIncidents.test(receiver) && heard.add(receiver)) {
                words.put(
                        receiver,
                        new LastNotification(
                                LastNotification.Kind.LAPSED, life.alert().severity()));
            }
        }
        if (heard.size() > old.heard().size()) {
            LifecycleState more = old.withReceivers(heard, old.passedOver(), old.reminders())
                    .with(old.paging().withLastWords(words));
            store(new StoredAlert(leader.alert(), more, leader.because()));
        }
    }

    private StoredAlert withOwnIncident(StoredAlert life) {
        leaveToLeader(life);
        Alert alert = life.alert();
        LifecycleState old = life.tracking();
        Set<String> heard = new HashSet<>(old.heard());
        heard.removeIf(keepsIncidents);
        return new StoredAlert(
                alert.in(Incident.of(alert).withId(alert.id()).with(life.link().sharingIncident(false))),
                old.withReceivers(heard, old.passedOver(), old.reminders()),
                life.because());
    }

    /** A follower may have been named only in the message of its cause, which reads as handled once that is silenced, or acknowledged by another team. */
    private void tellIfLeftOut(StoredAlert life, TransitionCause trigger, Instant now) {
        StoredAlert cause = alerts.life(life.link().causeId());
        if (cause != null
                && agenda.isJustAnswered(cause)
                && life.link().follows()
                && !life.alert().acknowledged()
                && agenda.leftOut(life.alert().id())) {
            String why = "its likely cause was " + (cause.alert().acknowledged() ? "acknowledged" : "silenced")
                    + " without it";
            alerts.commandQuietly(life, new Signal.Reroute(why, trigger), now);
        }
    }

    private void pageIfUnnamed(StoredAlert life, TransitionCause trigger, Instant now) {
        GroupState state = life.tracking().group();
        StoredAlert leader = alerts.life(life.link().leaderId());
        if (state.unnamedSince() == null
                || state.unnamedSince().plus(UNNAMED_FOR).isAfter(now)
                || leader == null
                || life.alert().acknowledged()
                || life.tracking().isNormal()) {
            return;
        }
        // after a change of its leader it is still in the incident of the former one, and the last of them takes that
        // over
        boolean mayLeave = life.link().sharesIncident()
                && (isInIncident(leader, life)
                        || alerts.openLives().stream().anyMatch(other -> isInIncident(other, life)));
        StoredAlert apart =
                mayLeave ? withOwnIncident(life) : life.with(life.link().sharingIncident(false));
        String why = "no incident or call has named it for " + Text.duration(UNNAMED_FOR);
        alerts.command(apart.with(state.unnamed(null, true)), new Signal.Reroute(why, trigger), now);
    }

    private void store(StoredAlert life) {
        if (life != alerts.life(life.alert().id())) {
            alerts.replaceAndStore(life);
        }
    }
}
