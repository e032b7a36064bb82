package io.tocsin.monitor.notifications;

import io.tocsin.evaluate.SessionView;
import io.tocsin.evaluate.routes.RowRouting;
import io.tocsin.evaluate.routes.RowTarget;
import io.tocsin.model.GroupLink;
import io.tocsin.model.Incident;
import io.tocsin.model.Route;
import io.tocsin.monitor.coverage.SeveralNodes;
import io.tocsin.monitor.escalation.RowDelays;
import io.tocsin.monitor.likely.GroupAgenda;
import io.tocsin.monitor.likely.GroupWording;
import io.tocsin.monitor.plan.Addressing;
import io.tocsin.monitor.plan.AlertChange;
import io.tocsin.monitor.plan.FollowerNotices;
import io.tocsin.monitor.plan.GroupNews;
import io.tocsin.monitor.plan.IncidentTable;
import io.tocsin.monitor.plan.MessageGroups;
import io.tocsin.monitor.plan.Notices;
import io.tocsin.monitor.plan.NotificationPlanner;
import io.tocsin.monitor.plan.PagingUpdate;
import io.tocsin.monitor.plan.ReceiverTraits;
import io.tocsin.monitor.plan.SharedIncidents;
import io.tocsin.monitor.plan.StandIns;
import io.tocsin.monitor.registry.StepBuilder;
import io.tocsin.monitor.teams.AffectedTeams;
import io.tocsin.oncall.Recipients;
import io.tocsin.tracking.AlertPhase;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.GroupState;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.ShownAlert;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.Transition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The stages by which the changes of an alert become notifications; {@link #run} lists them in their order. Before them, the rules
 * have routed and escalated the alert, and {@link io.tocsin.monitor.settle.AlertSuppressor} has said what holds it back. After them, the outbox decides
 * whether a notification is still needed when it falls due. For one cluster.
 */
final class NotificationPipeline {
    private final SessionView session;
    private final RowDelays delays;
    private final AffectedTeams affected;
    private final Function<String, StoredAlert> open;
    private final GroupAgenda groups;
    private final GroupWording wording;
    private final SeveralNodes several;
    private final IncidentTable incidents;
    private final SharedIncidents sharedIncidents;
    private final MessageGroups messageGroups;
    private final Set<String> incidentReceivers;
    private final Set<String> updatingReceivers;

    /** The two sets of receivers are not copied, so that a reload can change them. */
    NotificationPipeline(
            SessionView session,
            RowDelays delays,
            AffectedTeams affected,
            Function<String, StoredAlert> open,
            GroupAgenda groups,
            GroupWording wording,
            SeveralNodes several,
            IncidentTable incidents,
            SharedIncidents sharedIncidents,
            Set<String> incidentReceivers,
            Set<String> updatingReceivers) {
        this.session = session;
        this.delays = delays;
        this.affected = affected;
        this.open = open;
        this.groups = groups;
        this.wording = wording;
        this.several = several;
        this.incidents = incidents;
        this.sharedIncidents = sharedIncidents;
        this.messageGroups = new MessageGroups(incidentReceivers, updatingReceivers);
        this.incidentReceivers = incidentReceivers;
        this.updatingReceivers = updatingReceivers;
    }

    /**
     * Adds the notifications of one alert to a step.
     *
     * @param store replaces the alert by the same one with another incident or other notified receivers
     * @param lastPlanned when the step before this one ended
     */
    void run(
            StepBuilder.ChangedAlert alert,
            StepBuilder step,
            Consumer<StoredAlert> store,
            Recipients recipients,
            OutputSettings outputs,
            Instant lastPlanned,
            Instant now) {
        alert.namePeople(recipients, now);
        List<Transition> transitions = alert.transitions();
        Set<Route> grouping = groupingRoutes(alert.life, recipients, now);
        store.accept(inItsIncident(alert.life, transitions, grouping, now));

        // People: the receivers behind the own route and behind each affected team
        Set<String> routes = delays.routes(alert.life);
        String id = alert.life.alert().id();
        Set<String> stepNames =
                step.stepNames(alert.life, routes, session.concluded().labelSetRows(id));
        AlertChange change = new AlertChange(
                alert.life,
                step.unplanned(transitions),
                step.routeEvents(id),
                stepNames,
                step.hasRevision(alert.life.alert()));
        Notices notices = new Notices(
                alert.life, change, routes, step.lastRoutes(id, routes), recipients, kinds(outputs), lastPlanned, now);

        // News: who is to hear what
        new NotificationPlanner(notices, delays.delayedNames(id), affected::isLeftToTeams).plan();
        if (!transitions.isEmpty() && StandIns.concern(alert.life, recipients)) {
            new StandIns(notices).plan();
        }

        if (groups.tellsCause(alert.life) && alert.life.phase() == AlertPhase.ACTIVE) {
            GroupNews.tellCause(notices);
        }
        GroupNews.tellAwaitedEnd(notices);
        UnaryOperator<StoredAlert> inGroup = asFollower(notices, alert.life, !transitions.isEmpty(), now);
        if (groups.isLeftInIncident(alert.life)
                && alert.life.phase() == AlertPhase.ACTIVE
                && !alert.life.tracking().isNormal()) {
            GroupNews.tellIncident(notices);
        }

        // Timing: personal delays, quiet hours and reminders
        Addressing.Addressed addressed = Addressing.address(
                notices,
                this::changesInPlace,
                one -> outputs.traitsOf(one).filter(),
                (cause, team) -> affected.shownTo(
                        cause, team, cause.open() && cause.node() == null ? wording.effects(alert.life) : List.of()));
        store.accept(mentioning(inGroup.apply(addressed.life()), notices.shownTo(), !transitions.isEmpty(), now));
        groups.planned(alert.life, now);

        // Grouping: one incident and one message for similar alerts
        List<Notification> grouped = sharedIncidents.plan(alert.life, addressed.notifications()).stream()
                .map(one -> addressed.ungrouped().contains(one.receiver()) ? one : messageGroups.plan(one, grouping))
                .toList();

        // Delivery: the outbox gets them when the step is committed
        grouped.forEach(step::send);
        store.accept(PagingUpdate.after(alert.life, notices, grouped));
        if (has(transitions, ChangeKind.RESOLVED)) {
            delays.skipped(alert.life, now).forEach(step::send);
        }
        step.sendReport(alert.life, recipients, now);
    }

    /** Quietens the notices of an alert that follows another one; returns what that changes of the alert. */
    private UnaryOperator<StoredAlert> asFollower(Notices notices, StoredAlert life, boolean hasChanged, Instant now) {
        GroupLink link = life.link();
        if (!link.follows()) {
            return UnaryOperator.identity();
        }
        StoredAlert leader = open.apply(link.leaderId());
        if (leader != null
                && groups.isFresh(life)
                && !groups.isFresh(leader)
                && !leader.tracking().group().mentions().hasNamed(life.alert())) {
            incidents.grew(link.leaderId(), now);
        }
        UnaryOperator<StoredAlert> change =
                new FollowerNotices(notices, leader, open.apply(link.causeId())).plan(hasChanged);
        return planned -> {
            StoredAlert changed = change.apply(planned);
            if (changed.link().sharesIncident() && !link.sharesIncident()) {
                sharedIncidents.share(leader);
            }
            return changed;
        };
    }

    /**
     * The alert that remembers which other alerts its messages to some receivers have named, and when.
     *
     * @param hasChanged false if only its route has changed. Then only a first message about one node is sure to name what fails at present
     */
    private StoredAlert mentioning(StoredAlert life, List<String> receivers, boolean hasChanged, Instant now) {
        if (receivers.isEmpty() && !groups.tellsCause(life)
                || life.alert().incident() == null
                        && !SeveralNodes.isAboutSeveral(life.alert())
                        && life.tracking().group().mentions().named().isEmpty()) {
            return life;
        }
        List<ShownAlert> others = new ArrayList<>(wording.named(life));
        others.addAll(several.named(life, Instant.MAX));
        GroupState state = life.tracking().group().with(wording.stillMentioned(life, others, receivers, now));
        boolean standsForOthers = !others.isEmpty()
                || life.link().follows()
                || life.alert().node() == null && Incident.of(life.alert()).count() > 0;
        boolean isFirstToAll = life.alert().node() != null
                && receivers.stream().noneMatch(state.mentions().messages()::containsKey);
        List<ShownAlert> named =
                (hasChanged || isFirstToAll) && !passesItsPeopleBy(life, receivers) ? others : List.of();
        return standsForOthers
                ? life.with(state.with(state.mentions().after(receivers, named, now)))
                : life.with(state);
    }

    /** Whether people know an alert, but hours or an edit now route it to the log alone. What it names there has been shown to nobody. */
    private boolean passesItsPeopleBy(StoredAlert life, List<String> receivers) {
        Predicate<String> isLog = RowRouting.LOG::equals;
        return !groups.tellsCause(life)
                && receivers.stream().allMatch(isLog)
                && session.concluded().routes(life.alert().id()).stream().allMatch(isLog)
                && life.tracking().escalatedTo().isEmpty()
                && life.tracking().affected().isEmpty()
                && !life.tracking().heard().stream().allMatch(isLog);
    }

    private Set<Route> groupingRoutes(StoredAlert life, Recipients recipients, Instant now) {
        Set<Route> routes = recipients.grouped(
                life.alert(), session.concluded().grouped(life.alert().id()), now);
        if (!life.tracking().affected().isEmpty()) {
            routes.addAll(affected.grouped(life, now));
        }
        // the shortest wait of a receiver applies, and a row without groups has the shortest of all
        for (RowTarget row : session.concluded().targets(life.alert().id())) {
            if (!routes.isEmpty() && row.groupWait().isZero() && !delays.waits(row, life)) {
                Set<String> ungrouped =
                        recipients.of(life.alert(), row.receivers(), now).keySet();
                routes.removeIf(route -> ungrouped.contains(route.receiver()));
            }
        }
        return routes;
    }

    /** The alert as its notifications show it: with its consequences, and in the incident of its group. */
    private StoredAlert inItsIncident(
            StoredAlert life, List<Transition> transitions, Set<Route> grouping, Instant now) {
        if (transitions.isEmpty()) {
            // a route that begins gets its first message now, and a former cause may have become a mere follower since
            // the last one
            return life.alert().node() == null ? life : incidents.withConsequences(life);
        }
        StoredAlert shown = incidents.withConsequences(life);
        // 500 sites that are let go by the alert of their database are still one incident
        boolean hasLeftIncident =
                life.link().causeId() != null || life.tracking().group().waitAfter() != null;
        boolean opens = life.link().follows()
                ? life.tracking().group().overdue()
                : has(transitions, ChangeKind.FIRED) && life.tracking().heard().isEmpty()
                        || hasLeftIncident && groups.isFresh(life);
        boolean joins = !grouping.isEmpty() && opens;
        return sharedIncidents.shared(joins ? sharedIncidents.join(shown, grouping, now) : shown);
    }

    ReceiverTraits kinds(OutputSettings outputs) {
        return new ReceiverTraits(
                incidentReceivers,
                updatingReceivers,
                one -> outputs.traitsOf(one).filter().goesToPhone());
    }

    private boolean changesInPlace(String receiver) {
        return updatingReceivers.contains(receiver) || incidentReceivers.contains(receiver);
    }

    private static boolean has(List<Transition> transitions, ChangeKind kind) {
        return transitions.stream().anyMatch(one -> one.kind() == kind);
    }

    /** How many groups of messages and shared incidents it remembers. */
    int groupCount() {
        return messageGroups.size() + sharedIncidents.size();
    }
}
