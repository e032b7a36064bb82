package io.tocsin.monitor.notifications;

import io.tocsin.evaluate.SessionView;
import io.tocsin.model.Alert;
import io.tocsin.model.Incident;
import io.tocsin.model.Suppression;
import io.tocsin.model.Text;
import io.tocsin.monitor.alert.Deadlines;
import io.tocsin.monitor.alert.Decision;
import io.tocsin.monitor.alert.Signal;
import io.tocsin.monitor.causes.SuppressionFinder;
import io.tocsin.monitor.coverage.SeveralNodes;
import io.tocsin.monitor.escalation.PagingReview;
import io.tocsin.monitor.escalation.RowDelays;
import io.tocsin.monitor.likely.GroupAgenda;
import io.tocsin.monitor.likely.GroupWording;
import io.tocsin.monitor.plan.AlertChange;
import io.tocsin.monitor.plan.DuePages;
import io.tocsin.monitor.plan.IncidentTable;
import io.tocsin.monitor.plan.Notices;
import io.tocsin.monitor.plan.Rerouting;
import io.tocsin.monitor.plan.SharedIncidents;
import io.tocsin.monitor.plan.StandIns;
import io.tocsin.monitor.registry.AlertFollower;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.monitor.registry.RecentChanges;
import io.tocsin.monitor.registry.StepBuilder;
import io.tocsin.monitor.teams.AffectedTeams;
import io.tocsin.monitor.teams.AlertRouting;
import io.tocsin.oncall.Recipients;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.store.ClusterSnapshot;
import io.tocsin.tracking.LifecycleState;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.Transition;
import io.tocsin.tracking.TransitionCause;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Knows when the alerts of one cluster need notifications, and takes them through the {@link NotificationPipeline} at the end of each
 * step. Beside their own changes, these occasions are reminders, hand-overs, changed receivers and the end of a maintenance.
 */
public final class AlertNotifications implements AlertFollower {
    private final AlertRegistry alerts;

    private final SessionView session;
    private final AlertRouting routing;
    private final SuppressionFinder suppressions;
    private final RecentChanges changes;
    private final Reminders reminders;
    private final PagingReview paging;
    private final MaintenanceReports reports;
    private final Supplier<Recipients> recipients;
    private final Set<String> incidentReceivers;
    private final Set<String> updatingReceivers;
    private final IncidentTable incidents;
    private final SharedIncidents sharedIncidents;
    private final BorrowedIncidents borrowed;
    private final NotificationPipeline pipeline;
    private final GroupAgenda groups;
    private final AffectedTeams affected;
    private OutputSettings outputs;
    private Instant lastPlanned;

    public AlertNotifications(
            AlertRegistry alerts,
            SessionView session,
            RowDelays delays,
            AffectedTeams affected,
            GroupAgenda groups,
            GroupWording wording,
            SeveralNodes several,
            AlertRouting routing,
            PagingReview paging,
            SuppressionFinder suppressions,
            RecentChanges changes,
            OutputSettings outputs,
            Supplier<Recipients> recipients,
            ClusterSnapshot restored) {
        this.alerts = alerts;
        this.session = session;
        this.lastPlanned = session.now();

        this.reminders = new Reminders(delays::routes);
        this.paging = paging;
        this.groups = groups;
        this.affected = affected;
        this.routing = routing;
        this.suppressions = suppressions;
        this.changes = changes;
        this.reports = new MaintenanceReports(restored.unreported());
        this.recipients = recipients;
        this.outputs = outputs;
        this.incidentReceivers = new HashSet<>(outputs.incidentReceivers());
        this.updatingReceivers = new HashSet<>(outputs.updatingReceivers());
        this.incidents = new IncidentTable(
                id -> session.concluded().consequences(id), wording::effects, alerts::life, alerts::replaceAndStore);
        this.sharedIncidents = new SharedIncidents(alerts::life, incidentReceivers, restored.open());
        this.borrowed = new BorrowedIncidents(alerts, session, sharedIncidents, incidentReceivers);
        this.pipeline = new NotificationPipeline(
                session,
                delays,
                affected,
                alerts::life,
                groups,
                wording,
                several,
                incidents,
                sharedIncidents,
                incidentReceivers,
                updatingReceivers);
        for (StoredAlert life : restored.open()) {
            reminders.planned(life);
            paging.changed(life);
        }
    }

    /** Plans the notifications of the step that is being built. */
    public void plan(Instant now) {
        incidents.passOn(cause -> notified(cause, now), borrowed::mayPassOn, incidentReceivers, now);
        List<StepBuilder.ChangedAlert> changed = new ArrayList<>(alerts.step().alerts(alerts::life));
        // what a follower is to say depends on what its leader and its cause have said
        changed.sort(Comparator.comparing(one -> one.life.link().follows()
                ? 1 + session.concluded().likelyLinks(one.life.alert().id()).size()
                : 0));
        for (StepBuilder.ChangedAlert alert : changed) {
            rememberNotified(alert, changes.named(alert.life, alert.transitions(), this::nodesBehind, now));
            pipeline.run(
                    alert,
                    alerts.step(),
                    life -> rememberNotified(alert, life),
                    recipients.get(),
                    outputs,
                    lastPlanned,
                    now);
            paging.planned(alert.life, now);
            if (!alert.life.tracking().affected().isEmpty() && DuePages.concern(alert.life)) {
                // the message for a lesser team may have replaced a page that still waited
                paging.changed(alert.life);
            }
        }
        groups.endStep();
        lastPlanned = now;
    }

    /** Whether a receiver keeps incidents, as PagerDuty does. */
    public boolean keepsIncidents(String receiver) {
        return incidentReceivers.contains(receiver);
    }

    /** The nodes that an alert about several lists, or else those of its consequences. */
    private Set<String> nodesBehind(Alert alert) {
        Set<String> nodes = new HashSet<>(session.nodesOf(alert));
        if (nodes.isEmpty()) {
            session.concluded().consequences(alert.id()).stream()
                    .map(alerts::life)
                    .filter(life -> life != null && life.alert().node() != null)
                    .forEach(life -> nodes.add(life.alert().node()));
        }
        return nodes;
    }

    /** The receivers of an open alert, with those of the teams that it affects. */
    private Set<String> notified(Alert alert, Instant now) {
        Set<String> names = new HashSet<>(routing.routes(alerts.life(alert.id())));
        routing.affectedRoutes(alert.id()).values().forEach(names::addAll);
        return recipients.get().of(alert, names, now).keySet();
    }

    /** Stores what planning has added to an alert, such as the receivers that were notified, unless the alert has resolved meanwhile. */
    private void rememberNotified(StepBuilder.ChangedAlert alert, StoredAlert life) {
        if (life == alert.life) {
            return;
        }
        alert.life = life;
        alert.store = true;
        reports.update(life);
        reminders.planned(life);
        alerts.replaceIfOpen(life);
    }

    /**
     * Gives the alerts that need {@link StandIns} or have {@link DuePages} a revision for their notifications; returns whether there were any. Call it when
     * the rules have settled, and fire them afterwards.
     */
    public boolean standIn(TransitionCause cause, Instant now) {
        boolean any = false;
        for (String id : paging.drain()) {
            StoredAlert life = alerts.life(id);
            if (life == null) {
                continue;
            }
            paging.planned(life, now);
            String news = alerts.step().hasStandIns(id) ? null : whyToNotify(life, now);
            if (news != null) {
                Decision.Changed changed = (Decision.Changed)
                        alerts.decide(life, new Signal.Reroute(Text.cut(news, AlertRegistry.LONGEST_NEWS), cause), now);
                alerts.step().standIns(id, changed.transitions());
                alerts.apply(changed, now);
                any = true;
            }
        }
        return any;
    }

    /** Keeps the incidents open that ended causes had taken from alerts which still fail; returns whether the rules have to fire. */
    public boolean returnIncidents(TransitionCause cause, Instant now) {
        return borrowed.giveBack(cause, now);
    }

    private String whyToNotify(StoredAlert life, Instant now) {
        AlertChange onlyARevision = new AlertChange(life, List.of(), List.of(), null, true);
        Notices notices =
                new Notices(life, onlyARevision, routing.routes(life), recipients.get(), pipeline.kinds(outputs), now);
        String news = new StandIns(notices).news();
        return news != null || alerts.step().hasRevision(life.alert())
                ? news
                : new DuePages(notices, affected::isLeftToTeams).news();
    }

    /** Sets which receivers keep incidents and update messages, for the groups of alerts too. */
    public void useReceivers(OutputSettings outputs) {
        this.outputs = outputs;
        incidentReceivers.clear();
        incidentReceivers.addAll(outputs.incidentReceivers());
        updatingReceivers.clear();
        updatingReceivers.addAll(outputs.updatingReceivers());
    }

    /** Has an alert leave removed receivers and go to those that hear of it now. */
    public void reroute(StoredAlert life, Rerouting rerouting, Instant now) {
        if (rerouting.isEmpty()) {
            return;
        }
        List<Transition> transitions = new ArrayList<>(2);
        StoredAlert leaving =
                rerouting.leaving() == null ? life : rerouted(life, rerouting.leaving(), transitions, now);
        StoredAlert arriving = rerouting.after(rerouted(leaving, rerouting.arriving(), transitions, now));
        List<Notification> notifications = new ArrayList<>(rerouting.ends(leaving.alert()));
        notifications.addAll(rerouting.starts(arriving.alert()));
        alerts.step().planned(transitions, sharedIncidents.plan(arriving, notifications));
        reminders.planned(arriving);
        alerts.apply(new Decision.Changed(arriving, transitions, false), now);
    }

    private StoredAlert rerouted(StoredAlert life, String detail, List<Transition> transitions, Instant now) {
        Decision.Changed changed =
                (Decision.Changed) alerts.decide(life, new Signal.Reroute(detail, TransitionCause.COMMAND), now);
        transitions.addAll(changed.transitions());
        return changed.life();
    }

    /** Reports the alerts that ended during a maintenance, if nothing suppresses them any longer. */
    public void reportDue(SilenceIndex silences, Instant now) {
        for (StoredAlert life : reports.due(silences, now)) {
            StoredAlert reported = life.reportingTo(Set.of());
            alerts.storeEnded(reported);
            alerts.step().report(life.alert().id(), life.tracking().reportTo(), now);
        }
    }

    /**
     * Has an alert that ended during a maintenance reported to the receivers of messages that do not know it; returns it as it is
     * to be stored.
     */
    @Override
    public StoredAlert ending(StoredAlert life, Instant now) {
        borrowed.ending(life.alert());
        Suppression suppression = life.alert().suppression();
        if (suppression == null || suppression.kind() != Suppression.Kind.MAINTENANCE) {
            return life;
        }
        Suppression present = suppressions.silence(life.alert(), now);
        Set<String> receivers = recipients.get().withoutPeople(life.alert(), routing.routes(life));
        receivers.removeAll(incidentReceivers);
        receivers.removeAll(life.tracking().heard());
        StoredAlert unreported = life.reportingTo(receivers);
        if (present != null && unreported.unreported() && reports.add(unreported, present.until())) {
            return unreported;
        }
        alerts.step().report(life.alert().id(), receivers, present == null ? now : present.until());
        return life;
    }

    /** The former incident of a consequence went to its cause. Receivers that get no new one now know nothing of the alert. */
    public void forgetFormerIncident(StoredAlert life, Instant now) {
        LifecycleState old = life.tracking();
        Set<String> routed =
                recipients.get().of(life.alert(), routing.routes(life), now).keySet();
        if (Collections.disjoint(routed, incidentReceivers) && borrowed.giveBackTo(life, now)) {
            return;
        }
        Set<String> heard = new HashSet<>(old.heard());
        if (heard.removeIf(one -> incidentReceivers.contains(one) && !routed.contains(one))) {
            alerts.replaceAndStore(new StoredAlert(
                    life.alert(), old.withReceivers(heard, old.passedOver(), old.reminders()), life.because()));
        }
    }

    /** An ended alert that is stored anew, with the receivers that still wait for its report. */
    @Override
    public StoredAlert storedAnew(StoredAlert ended) {
        return reports.update(ended);
    }

    /** A copy of the alerts that ended during a maintenance and wait for the report about it. */
    public List<StoredAlert> unreportedLives() {
        return reports.waiting();
    }

    /** Notes that an alert has become the consequence of another one. */
    public void becameConsequence(StoredAlert consequence, String causeId, Instant now) {
        incidents.join(consequence, causeId, now);
    }

    /** As {@link SharedIncidents#changed}. */
    @Override
    public void replaced(StoredAlert before, StoredAlert after) {
        sharedIncidents.changed(before, after);
    }

    /** Notes that the problem of an alert that flaps or was draining is back, so that the reminders which have waited for it are due. */
    @Override
    public void returned(StoredAlert life) {
        reminders.planned(life);
    }

    /** When {@link #runUpdates} and {@link #runReminders} have to be called next; null if nothing is due. */
    public Instant nextDeadline() {
        return Deadlines.earliest(
                Deadlines.earliest(incidents.nextDue(), reports.nextDue()),
                Deadlines.earliest(reminders.nextDue(), paging.nextDue()));
    }

    /** Begins the reports about maintenance windows and about further consequences that are due. */
    public void runUpdates(Instant now) {
        if (reports.nextDue() != null && !reports.nextDue().isAfter(now)) {
            reportDue(suppressions.silences(), now);
        }
        for (StoredAlert cause : incidents.due(now)) {
            Incident grown = incidents.withConsequences(cause).alert().incident();
            if (grown != null && grown.count() > 0) {
                alerts.apply(alerts.decide(cause, new Signal.MoreConsequences(grown.count(), grown.text()), now), now);
            }
        }
    }

    /** Begins the hand-overs and reminders that are due. Call it after the deadlines of the alerts, which may end them. */
    public void runReminders(Instant now) {
        paging.runDeadlines(alerts.openLives(), now);
        reminders
                .due(alerts.openLives(), recipients.get(), now)
                .forEach((id, remind) -> alerts.command(alerts.life(id), remind, now));
    }

    /** How many groups of messages and shared incidents it remembers. */
    public int groupCount() {
        return pipeline.groupCount();
    }
}
