package io.tocsin.monitor;

import io.tocsin.evaluate.RuleSession;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SessionSettings;
import io.tocsin.evaluate.SessionView;
import io.tocsin.monitor.alert.Lifecycle;
import io.tocsin.monitor.causes.CauseFinder;
import io.tocsin.monitor.causes.CauseLinks;
import io.tocsin.monitor.causes.ConsequenceWait;
import io.tocsin.monitor.causes.FlappingCauses;
import io.tocsin.monitor.causes.GuessAgenda;
import io.tocsin.monitor.causes.InhibitionExpiry;
import io.tocsin.monitor.causes.LikelyLinks;
import io.tocsin.monitor.causes.SilencedNodes;
import io.tocsin.monitor.causes.SuppressionFinder;
import io.tocsin.monitor.coverage.EndedPlaces;
import io.tocsin.monitor.coverage.SeveralNodes;
import io.tocsin.monitor.escalation.EscalationPlanner;
import io.tocsin.monitor.escalation.OwnRows;
import io.tocsin.monitor.escalation.PagingReview;
import io.tocsin.monitor.escalation.RowDelays;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.monitor.evidence.AlertSenders;
import io.tocsin.monitor.guard.Justifications;
import io.tocsin.monitor.guard.PageGuard;
import io.tocsin.monitor.guard.PromiseExceptions;
import io.tocsin.monitor.likely.AlertGroups;
import io.tocsin.monitor.likely.GroupAgenda;
import io.tocsin.monitor.likely.GroupEndings;
import io.tocsin.monitor.likely.GroupResponses;
import io.tocsin.monitor.likely.GroupWording;
import io.tocsin.monitor.likely.Leaders;
import io.tocsin.monitor.likely.RepairWait;
import io.tocsin.monitor.likely.RouteComparison;
import io.tocsin.monitor.notifications.AlertNotifications;
import io.tocsin.monitor.outage.OutageResponses;
import io.tocsin.monitor.outage.Outages;
import io.tocsin.monitor.pages.ColleaguePages;
import io.tocsin.monitor.readings.HealthReports;
import io.tocsin.monitor.readings.LateReadings;
import io.tocsin.monitor.readings.NodeResolver;
import io.tocsin.monitor.readings.ReadingIntake;
import io.tocsin.monitor.readings.RelabelledAlerts;
import io.tocsin.monitor.readings.Replicas;
import io.tocsin.monitor.readings.SeriesRemoval;
import io.tocsin.monitor.readings.SessionInput;
import io.tocsin.monitor.readings.TelemetryFindings;
import io.tocsin.monitor.readings.TimingWindows;
import io.tocsin.monitor.recovery.RecoveryPlanner;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.monitor.registry.ClusterCounters;
import io.tocsin.monitor.registry.EndedAlerts;
import io.tocsin.monitor.registry.RecentChanges;
import io.tocsin.monitor.registry.ShownAlerts;
import io.tocsin.monitor.responses.Acknowledgements;
import io.tocsin.monitor.responses.AlertResponses;
import io.tocsin.monitor.responses.RequestedEscalations;
import io.tocsin.monitor.responses.ScopeCheck;
import io.tocsin.monitor.settle.AlertAssessor;
import io.tocsin.monitor.settle.AlertDeadlines;
import io.tocsin.monitor.settle.AlertEscalator;
import io.tocsin.monitor.settle.AlertLabels;
import io.tocsin.monitor.settle.AlertSuppressor;
import io.tocsin.monitor.settle.FormerSubjects;
import io.tocsin.monitor.settle.GuardReleases;
import io.tocsin.monitor.settle.GuessReview;
import io.tocsin.monitor.settle.NodeFailures;
import io.tocsin.monitor.settle.SettleLoop;
import io.tocsin.monitor.teams.AffectedTeams;
import io.tocsin.monitor.teams.AlertRouting;
import io.tocsin.monitor.teams.ConsequenceIndex;
import io.tocsin.monitor.teams.TeamAgenda;
import io.tocsin.monitor.teams.TeamResponses;
import io.tocsin.monitor.teams.TeamUpdates;
import io.tocsin.monitor.webhooks.WebhookAlerts;
import io.tocsin.monitor.webhooks.WebhookKeys;
import io.tocsin.oncall.Recipients;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.store.ClusterSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/**
 * Builds the parts of one monitor, from the lowest folder to the highest. Each gets what it needs in its constructor, so this
 * shows which of them uses which. Only the classes beside {@link ClusterMonitor} see it.
 */
final class MonitorParts {
    final ClusterCounters counters = new ClusterCounters();
    final AlertEvidence evidence;
    final AlertSenders senders;
    final EscalationPlanner escalations;
    final RecentChanges changes;
    final AlertRegistry alerts;
    final ShownAlerts shown;
    final SuppressionFinder suppressions;
    final AffectedTeams affected;
    final AlertRouting routing;
    final Outages outages;
    final EndedPlaces endedPlaces;
    final PageGuard guard;
    final RecoveryPlanner recoveries;
    final AlertNotifications notifications;
    final AlertEscalator escalator;
    final AlertSuppressor suppressor;
    final AlertAssessor assessor;
    final AlertDeadlines deadlines;
    final SettleLoop settleLoop;
    final ScopeCheck scopeCheck;
    final AlertResponses responses;
    final ColleaguePages pages;
    final WebhookKeys webhookKeys;
    final WebhookAlerts webhooks;
    final LateReadings late;
    final NodeResolver nodeResolver;
    final Replicas replicas;
    final TelemetryFindings telemetryFindings;
    final SeriesRemoval removal;
    final ReadingIntake intake;

    /**
     * For a session that has the stored sources and readings already.
     *
     * @param startedAt since when the monitor knows all readings
     * @param recipients gives the receivers and people in force
     * @param time gives the instant up to which the monitor has handled everything
     * @param runDueDeadlines has the monitor handle what is due at that instant
     */
    MonitorParts(
            RuleSet rules,
            MonitorSettings settings,
            RuleSession session,
            ClusterSnapshot restored,
            AlertSenders senders,
            Instant startedAt,
            Supplier<Recipients> recipients,
            Supplier<Instant> time,
            Runnable runDueDeadlines) {
        SessionView view = session.view();
        SessionSettings ofSession = settings.session();
        String cluster = settings.cluster();
        Duration ttl = ofSession.defaultTtl();

        // evidence and escalation
        this.senders = senders;
        evidence = new AlertEvidence(rules, view, ofSession, startedAt);
        RowDelays delays = new RowDelays(view, recipients);
        PagingReview paging = new PagingReview(recipients);

        // registry
        shown = new ShownAlerts(session);
        EndedAlerts ended = new EndedAlerts();
        changes = new RecentChanges(restored);
        alerts = new AlertRegistry(
                session, new Lifecycle(rules.hash()), evidence, delays, shown, ended, changes, counters, restored);

        // causes
        InhibitionExpiry expiry = new InhibitionExpiry(evidence);
        FlappingCauses flapping = new FlappingCauses(id -> view.concluded().causes(id), alerts::life, evidence);
        CauseLinks links = new CauseLinks(view, alerts::life, expiry);
        ConsequenceWait wait = new ConsequenceWait(evidence, senders, ended, ttl);
        CauseFinder causes = new CauseFinder(links::causes, alerts::life, wait, flapping);
        GuessAgenda guesses = new GuessAgenda(view, alerts);
        LikelyLinks likely = new LikelyLinks(view, alerts::life, links, causes, flapping, evidence.passes());
        ConsequenceIndex index =
                new ConsequenceIndex(view, alerts::life, causes::isHiddenForEverybody, delays, shown, recipients);
        endedPlaces = new EndedPlaces(restored.interrupted());
        SeveralNodes several =
                new SeveralNodes(alerts, view, this::silences, index::routing, index::acksFor, endedPlaces);
        suppressions = new SuppressionFinder(
                causes,
                likely,
                several,
                guesses,
                new SilencedNodes(session, ofSession, alerts::life, restored.open()),
                settings.silences());

        // likely causes
        GroupAgenda groupAgenda = new GroupAgenda(view, alerts);
        RouteComparison routes = new RouteComparison(view, delays, recipients);
        GroupResponses groupResponses = new GroupResponses(alerts, likely, routes, groupAgenda);
        GroupWording wording = new GroupWording(alerts, view, likely, groupAgenda);
        Leaders leaders = new Leaders(alerts, likely, causes, flapping, routes, groupResponses, groupAgenda);

        // teams
        OwnRows ownRows = new OwnRows(view, groupAgenda::dependents);
        escalations = new EscalationPlanner(view, ownRows, recipients);
        TeamAgenda agenda = new TeamAgenda();
        TeamUpdates updates =
                new TeamUpdates(alerts, view, index, agenda, escalations, delays, suppressions, paging, recipients);
        TeamResponses teamResponses = new TeamResponses(alerts, view, index, updates);
        affected = new AffectedTeams(alerts, view, index, agenda, updates, recipients);
        routing = new AlertRouting(alerts, delays, escalations, affected);

        // outages, recovery and notifications
        outages = new Outages(
                cluster,
                session,
                alerts,
                (node, at) -> suppressions.nodeSilencedUntil(node, at) != null,
                new OutageResponses(suppressions::silences, index::routing, index::acksFor, several),
                restored.interrupted(),
                startedAt);
        recoveries = new RecoveryPlanner(ofSession, settings.recovery(), view, alerts);
        notifications = new AlertNotifications(
                alerts,
                view,
                delays,
                affected,
                groupAgenda,
                wording,
                several,
                routing,
                paging,
                suppressions,
                changes,
                settings.outputs(),
                recipients,
                restored);

        // the loop
        escalator = new AlertEscalator(
                alerts, shown, delays, escalations, ownRows, paging, affected, outages, guesses, groupAgenda);
        suppressor = new AlertSuppressor(alerts, view, shown, suppressions, expiry, flapping, escalator, notifications);
        assessor = new AlertAssessor(
                alerts, session, evidence, new AlertLabels(view, ofSession.topology()), shown, delays, suppressor);
        AlertGroups groups = new AlertGroups(
                alerts,
                groupAgenda,
                likely,
                leaders,
                groupResponses,
                new RepairWait(evidence),
                wording,
                notifications::keepsIncidents);
        guard = new PageGuard(
                alerts,
                new Justifications(
                        view,
                        alerts::life,
                        new PromiseExceptions(view, alerts::life, this::silences),
                        delays,
                        recipients));
        GuardReleases releases = new GuardReleases(cluster, alerts, guard, suppressor, groups, evidence, counters);
        deadlines = new AlertDeadlines(
                alerts, assessor, suppressor, escalator, affected, outages, groupAgenda, guard, notifications);
        NodeFailures nodeFailures = new NodeFailures(session, alerts);
        settleLoop = new SettleLoop(
                cluster,
                session,
                evidence,
                alerts,
                new FormerSubjects(alerts, view, evidence, restored),
                nodeFailures,
                assessor,
                suppressor,
                new GuessReview(alerts, guesses, groupAgenda, groups, suppressor, escalator),
                releases,
                escalator,
                recoveries,
                outages,
                affected,
                notifications,
                counters);
        // the suppressor comes last, as it changes alerts in turn, and the others must have seen this change by then
        GroupEndings endings = new GroupEndings(alerts, view, likely, groupAgenda, evidence);
        List.of(notifications, outages, several, guesses, groupAgenda, endings, guard, releases, suppressor)
                .forEach(alerts::addFollower);

        // responses
        Acknowledgements acknowledgements = new Acknowledgements(
                alerts, teamResponses, outages, several, groupResponses, suppressor, notifications::keepsIncidents);
        RequestedEscalations requested = new RequestedEscalations(
                alerts,
                session,
                shown,
                escalations,
                escalator,
                teamResponses,
                acknowledgements,
                settleLoop,
                recipients);
        scopeCheck = new ScopeCheck(cluster, view, alerts, teamResponses, acknowledgements);
        responses = new AlertResponses(
                alerts,
                view,
                evidence,
                affected,
                teamResponses,
                acknowledgements,
                requested,
                scopeCheck,
                recoveries,
                settleLoop,
                recipients);

        // pages of colleagues
        pages = new ColleaguePages(alerts, evidence, settleLoop, recipients);
        alerts.addFollower(pages);

        // webhooks
        webhookKeys = new WebhookKeys(restored.readings());
        webhooks = new WebhookAlerts(cluster, webhookKeys, alerts, evidence, settleLoop);
        alerts.addFollower(webhooks);

        // readings
        late = new LateReadings(view, session::noteCorrection, ttl, ofSession.staleAfter());
        TimingWindows timings = new TimingWindows(settings.timingWindow());
        nodeResolver = new NodeResolver(view, suppressions::silences);
        SessionInput input = new SessionInput(session, alerts, settleLoop, time);
        telemetryFindings = new TelemetryFindings(cluster, session, evidence, late, nodeResolver, input, time);
        removal = new SeriesRemoval(
                ofSession,
                session,
                evidence,
                alerts,
                changes,
                settleLoop,
                late,
                timings,
                nodeResolver,
                input,
                telemetryFindings,
                runDueDeadlines,
                time);
        replicas = new Replicas(session, alerts, late, input, ofSession.staleAfter(), restored.readings(), time.get());
        intake = new ReadingIntake(
                session,
                evidence,
                alerts,
                senders,
                nodeFailures,
                late,
                timings,
                new HealthReports(view.lookup(), ttl),
                nodeResolver,
                replicas,
                new RelabelledAlerts(session, alerts, suppressor, ttl),
                input,
                telemetryFindings,
                removal,
                counters,
                time);
    }

    private SilenceIndex silences() {
        return suppressions.silences();
    }
}
