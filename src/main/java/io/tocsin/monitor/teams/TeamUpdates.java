package io.tocsin.monitor.teams;

import io.tocsin.evaluate.AlertConclusions;
import io.tocsin.evaluate.SessionView;
import io.tocsin.evaluate.routes.RowTarget;
import io.tocsin.model.Alert;
import io.tocsin.model.Incident;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.monitor.alert.Deadlines;
import io.tocsin.monitor.alert.Decision;
import io.tocsin.monitor.alert.Signal;
import io.tocsin.monitor.causes.SuppressionFinder;
import io.tocsin.monitor.escalation.AnswerSource;
import io.tocsin.monitor.escalation.EscalationPlanner;
import io.tocsin.monitor.escalation.PagingReview;
import io.tocsin.monitor.escalation.RowDelays;
import io.tocsin.monitor.escalation.StepProgress;
import io.tocsin.monitor.plan.RouteEvent;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.oncall.PersonSettings;
import io.tocsin.oncall.Recipients;
import io.tocsin.silence.AccountScope;
import io.tocsin.silence.Silence;
import io.tocsin.tracking.AffectedTeam;
import io.tocsin.tracking.EscalationSchedule;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Changes the teams of one cause at a time: begins and stops them as their consequences come and go, escalates them, and stores the
 * result with the cause. A team whose people all hear of the cause by its own route is none.
 */
public final class TeamUpdates {
    private static final int LONGEST_DETAIL = 600;

    /** A team at this level or above escalates once in an instant at most, whatever its rules say. */
    private static final int LEVELS_AT_ONCE = 20;

    private final AlertRegistry alerts;
    private final SessionView session;
    private final ConsequenceIndex index;
    private final TeamAgenda agenda;
    private final EscalationPlanner escalations;
    private final RowDelays delays;
    private final SuppressionFinder suppressions;
    private final PagingReview paging;
    private final Supplier<Recipients> recipients;

    private final SharedCauses shared;

    public TeamUpdates(
            AlertRegistry alerts,
            SessionView session,
            ConsequenceIndex index,
            TeamAgenda agenda,
            EscalationPlanner escalations,
            RowDelays delays,
            SuppressionFinder suppressions,
            PagingReview paging,
            Supplier<Recipients> recipients) {
        this.alerts = alerts;
        this.session = session;
        this.index = index;
        this.agenda = agenda;
        this.escalations = escalations;
        this.delays = delays;
        this.suppressions = suppressions;
        this.paging = paging;
        this.recipients = recipients;
        this.shared = new SharedCauses(session, index, delays, alerts::openLives, recipients);
    }

    /** Begins a change of the teams of a cause. Nothing happens until it is stored. */
    Update of(StoredAlert cause, Instant now) {
        return new Update(cause, now);
    }

    /** Stores the teams of a cause. What they are told is noted in the step, so its own route hears nothing of it. */
    private void teamsChanged(StoredAlert cause, Signal.Teams signal, Instant now) {
        Decision.Changed changed = (Decision.Changed) alerts.decide(cause, signal, now);
        alerts.step().planned(changed.transitions(), List.of());
        alerts.apply(changed, signal.cause(), now);
        paging.changed(changed.life());
    }

    /** Whether a scope allows all of some alerts, which may have resolved lately. */
    boolean areAllowed(Collection<String> alertIds, AccountScope scope) {
        return alertIds.stream().allMatch(id -> {
            StoredAlert life = alerts.life(id) == null ? alerts.latestOfEpisode(id, session.now()) : alerts.life(id);
            return life != null && scope.allows(life.alert());
        });
    }

    static String names(Collection<AffectedTeam> teams) {
        return String.join(", ", AffectedTeam.names(teams));
    }

    private static Set<String> stepNames(RowTarget row) {
        return row.steps().stream().flatMap(step -> step.to().stream()).collect(Collectors.toSet());
    }

    /** One change of the teams of one cause. */
    final class Update {
        private final StoredAlert cause;
        private final Alert alert;
        private final Instant now;
        final Map<String, AffectedTeam> teams = new LinkedHashMap<>();
        final List<String> details = new ArrayList<>();
        boolean handsOn;
        private final Set<String> ownRows = new HashSet<>();

        /** The names that rules escalate the cause itself to, so far and next. */
        private final Set<String> ownLadder;

        private final Set<String> ownReceivers;
        private EscalationSchedule ownSchedule;
        private boolean paused;
        private Instant next;

        Update(StoredAlert cause, Instant now) {
            this.cause = cause;
            this.alert = cause.alert();
            this.now = now;
            this.paused = alert.escalationPaused();
            this.ownSchedule = cause.tracking().schedule();
            cause.tracking().affected().forEach(team -> teams.put(team.key(), team));
            ownReceivers = index.resolve(alert, delays.routes(cause));
            if (cause.tracking().history().flapsAndIsClear()) {
                // its own route tells no one new until the problem is back, which its consequences cannot wait for
                ownReceivers.retainAll(cause.tracking().heard());
            }
            // a ladder that rows have replaced meanwhile calls no one again
            ownLadder = new HashSet<>(
                    session.concluded().keepsShippedEscalation(alert.id())
                            ? cause.tracking().escalatedTo()
                            : Set.of());
            for (RowTarget row : session.concluded().targetsAndSteps(alert.id())) {
                ownRows.add(row.key());
                row.steps().forEach(step -> step.to().forEach(ownLadder::remove));
            }
            // a team does not wait for a ladder that the delay of the cause holds back
            Instant announced = escalations.afterDelays(escalations.of(cause));
            if (announced == null || !announced.isAfter(now)) {
                session.concluded().escalations(alert.id()).forEach(one -> ownLadder.addAll(one.to()));
            }
        }

        void run() {
            boolean announced = cause.phase().mayNotify();
            Set<String> running = new HashSet<>();
            List<AffectedTeam> begun = new ArrayList<>();
            RunningSteps steps = new RunningSteps(alerts, index, escalations, cause, now);
            for (ConsequenceIndex.Team members : index.teams(alert.id())) {
                AffectedTeam stored = teams.get(members.key);
                StoredAlert sample = index.sample(
                        members, stored == null ? null : stored.route().consequenceId());
                boolean runs = stored != null && stored.running();
                AffectedTeam.TeamRoute route = route(members, sample.alert(), stored);
                AffectedTeam before = runs ? stored : predecessor(members.key, route);
                if (announced && route.severity() == alert.severity()) {
                    ownSchedule = steps.scheduleOfCause(ownSchedule, members);
                }
                if (!announced
                        || !isNeeded(members, route)
                        || before == null && sample.tracking().isNormal()) {
                    index.show(sample.alert().id(), 0);
                    tellOfSilence(members, route, stored);
                    continue;
                }
                AffectedTeam team = steps.withInheritedTimes(
                        before == null ? steps.begin(members, route) : before.as(members.key, route), members);
                if (!runs) {
                    if (before == null) {
                        team = withFormerRowsOfCause(team);
                        team = team.with(escalations.afterGap(team.schedule(), sample.alert(), now));
                        team = steps.withLateSteps(
                                team,
                                sample,
                                rows(route.consequenceId()).stream()
                                        .filter(RowTarget::ofRule)
                                        .toList());
                    }
                    team = withEarlierAck(
                            withSharedRows(
                                    team,
                                    team.schedule().rows(),
                                    cause.tracking().affected()),
                            stored);
                    begun.add(team);
                }
                Set<String> called = team.calledNames();
                team = steps.withStepsOfJoined(team, members, runs && members.stored == null);
                team = steps.withSparedNames(team, members);
                // the people of a step that was taken under another alert have yet to hear of this one
                if (before == null || team.level() > before.level() || !called.containsAll(team.calledNames())) {
                    tell(team, RouteEvent.Kind.AFFECTED, null);
                }
                running.add(members.key);
                teams.put(members.key, answered(team));
            }
            if (announced || !alert.suppression().isByAlert()) {
                for (ConsequenceIndex.Team members : index.teams(alert.id())) {
                    members.inherited = null;
                    // a warning keeps its steps for when it is critical again
                    members.joined.removeIf(id -> alerts.life(id).alert().severity() == Severity.CRITICAL);
                }
            }
            teams.replaceAll((key, team) -> running.contains(key) ? team : stopped(team, announced));
            if (!begun.isEmpty()) {
                details.add("its consequences affect " + names(begun));
                shareNewRows(begun);
            }
            for (String key : List.copyOf(teams.keySet())) {
                if (running.contains(key)) {
                    teams.put(key, advance(teams.get(key)));
                }
            }
            if (announced) {
                pauseOrResume();
            }
            agenda.reviewAt(alert.key(), next);
        }

        /**
         * Tells a team once that an account with matchers has silenced the cause, unless the team is that account's own. The team is stored
         * with the time of that, so that neither a further consequence nor a restart repeats the message. A later or an edited silence has another end,
         * and is told anew.
         */
        private void tellOfSilence(ConsequenceIndex.Team members, AffectedTeam.TeamRoute route, AffectedTeam stored) {
            Silence silence = suppressions.silences().ofLimitedAccount(alert.suppression());
            if (silence == null
                    || stored != null
                            && !stored.running()
                            && !stored.levelSince().isBefore(alert.suppression().since())
                            && !stored.levelSince().isBefore(silence.startsAt())
                            && !stored.levelSince().isBefore(silence.updatedAt())
                    || areAllowed(
                            members.consequences,
                            AccountScope.of(silence.createdBy(), List.of(silence.accountMatchers())))) {
                return;
            }
            AffectedTeam team = stored == null ? AffectedTeam.begin(members.key, route, now) : stored;
            teams.put(members.key, team.as(members.key, route).stoppedSince(now));
            details.add("its silence also holds back the alerts of " + names(List.of(teams.get(members.key))));
            tell(team, RouteEvent.Kind.SILENCED, null);
        }

        /** A team that stops, or goes on under another key, has not taken the steps whose notices were still to be planned. */
        private AffectedTeam asNotified(AffectedTeam team) {
            return alerts.step()
                    .asNotified(alert.id(), team.key(), StepProgress.of(team))
                    .applyTo(team);
        }

        /**
         * A team without consequences keeps its acknowledgement until that expires, and is not told then.
         *
         * @param announced whether the cause may notify
         */
        private AffectedTeam stopped(AffectedTeam team, boolean announced) {
            if (team.hasOwnAck() && team.ack().hasExpired(now)) {
                details.add("acknowledgement by " + team.ack().by() + " expired for " + names(List.of(team)));
                return team.stopped().resumed(now);
            }
            next = Deadlines.earliest(next, team.hasOwnAck() ? team.ack().expiresAt() : null);
            // a return of the cause may first wait for a pending cause of its own, and still goes on with its teams
            boolean waits = !announced && !team.running() && alert.suppression().isByAlert();
            if (team.ack() != null || !announced && !waits) {
                return team.stopped();
            }
            return team.running() ? asNotified(team).interrupted(now) : team;
        }

        /** Follows {@link SharedCauses}. A pause does not end while the problem of the cause is gone. */
        private void pauseOrResume() {
            SharedCauses.Turn turn = shared.turn(cause, teams, now);
            next = Deadlines.earliest(next, shared.nextPage(alert, teams, now));
            if (paused == (turn == SharedCauses.Turn.NOBODY) || paused && isOverForOwnRoute()) {
                return;
            }
            paused = !paused;
            if (alert.acknowledged()) {
                return;
            }
            String detail = switch (turn) {
                case NOBODY -> "escalation paused, as all paged teams have acknowledged";
                case TEAM -> "escalation resumed, as an affected team has yet to acknowledge";
                case OWN_ROUTE -> "escalation resumed, as the affected teams no longer cover all of the problem";
            };
            details.add(detail);
            RouteEvent.Kind kind = paused ? RouteEvent.Kind.ACKNOWLEDGED : RouteEvent.Kind.RESUMED;
            alerts.step().routeEvent(alert.id(), new RouteEvent(null, kind, detail));
        }

        boolean isLeftToTeams() {
            return shared.turn(cause, teams, now) != SharedCauses.Turn.OWN_ROUTE && !shared.lacksATeam(alert, teams);
        }

        /** As {@link #isOverFor}, with the critical consequences that have no team. */
        private boolean isOverForOwnRoute() {
            return cause.tracking().history().flapsAndIsClear()
                    ? !shared.lacksATeam(alert, teams)
                    : cause.tracking().isNormal();
        }

        private AffectedTeam.TeamRoute route(ConsequenceIndex.Team members, Alert sample, AffectedTeam stored) {
            Set<String> inSteps = new HashSet<>(members.firstEscalation);
            session.concluded().targetsAndSteps(sample.id()).forEach(row -> inSteps.addAll(stepNames(row)));
            Set<String> stepNames = index.resolve(sample, inSteps);
            if (stored != null) {
                stepNames.addAll(stored.schedule().escalated().keySet());
            }
            Set<String> receivers = index.resolve(sample, delays.routes(alerts.life(sample.id())));
            return new AffectedTeam.TeamRoute(sample.id(), sample.severity(), receivers, stepNames);
        }

        /** Whether a team has receivers or steps that the cause's own route lacks. */
        private boolean isNeeded(ConsequenceIndex.Team members, AffectedTeam.TeamRoute route) {
            return !ownReceivers.containsAll(route.receivers())
                    || escalatesByRules(members)
                    || rows(route.consequenceId()).stream()
                            .anyMatch(row -> !row.steps().isEmpty());
        }

        private boolean escalatesByRules(ConsequenceIndex.Team members) {
            // a ladder that has begun goes on at its own pace, also when the cause's own one reaches the same names
            AffectedTeam team = teams.get(members.key);
            boolean begun = team != null
                    && team.running()
                    && team.level() > team.schedule().ladder().behind();
            Set<String> first = members.firstEscalation;
            Alert sample = alerts.life(members.consequences.first()).alert();
            boolean cannotWait = (members.escalatesAtOnce || isDeserted(sample))
                    && !cause.tracking().escalatedTo().containsAll(first);
            // the ladder of the cause calls no second person of this team
            AlertConclusions concluded = session.concluded();
            boolean widens = !first.isEmpty()
                    && !concluded.nextOfRows(alert.id()).containsAll(concluded.nextOfRows(sample.id()));
            return !alert.acknowledged()
                    && (begun
                            || cannotWait
                            || widens
                            || !ownLadder.containsAll(first)
                            || !leadAlike(first, alert, sample));
        }

        /** Whether the default escalation stands in at once for a critical consequence, as none of its own people can be reached. */
        private boolean isDeserted(Alert sample) {
            return recipients.get().hasFailures()
                    && sample.severity() == Severity.CRITICAL
                    && recipients
                            .get()
                            .leadOnlyToUnreachable(session.concluded().routes(sample.id()), now);
        }

        private List<RowTarget> rows(String consequenceId) {
            Alert sample = alerts.life(consequenceId).alert();
            return session.concluded().targetsAndSteps(consequenceId).stream()
                    .filter(row -> !ownRows.contains(row.key()) || !leadAlike(stepNames(row), alert, sample))
                    .toList();
        }

        /** Whether names reach for one alert all whom they reach for another. They may not if a label chooses their target. */
        private boolean leadAlike(Set<String> names, Alert one, Alert other) {
            return index.resolve(one, names).containsAll(index.resolve(other, names));
        }

        /**
         * The team that a new one continues, as hours or an edit have given its consequences another route; null if there is none. Of
         * several, one that no one has acknowledged for.
         */
        private AffectedTeam predecessor(String key, AffectedTeam.TeamRoute route) {
            return cause.tracking().affected().stream()
                    .filter(team -> team.running()
                            && team.route().severity().compareTo(route.severity()) >= 0
                            && key.equals(index.keyOf(team.route().consequenceId())))
                    // other people may have consequences of their own, which that acknowledgement does not cover
                    .filter(team ->
                            !team.hasOwnAck() || team.route().receivers().equals(route.receivers()))
                    .min(Comparator.comparing(AffectedTeam::hasOwnAck))
                    .map(this::asNotified)
                    .orElse(null);
        }

        /**
         * A row keeps its schedule: a team joins those of its rows that run for other consequences, unless it is more severe.
         *
         * @param kept the rows that go on at the team's own pace
         */
        private AffectedTeam withSharedRows(
                AffectedTeam team, List<EscalationSchedule.Row> kept, List<AffectedTeam> others) {
            Set<String> lacking = new HashSet<>();
            rows(team.route().consequenceId()).forEach(row -> lacking.add(row.key()));
            kept.forEach(row -> lacking.remove(row.key()));
            Alert sample = alerts.life(team.route().consequenceId()).alert();
            EscalationSchedule schedule = team.schedule();
            for (AffectedTeam other : others) {
                if (other.waitsForAnswer()
                        && other.route().severity().compareTo(team.route().severity()) >= 0) {
                    for (EscalationSchedule.Row row : other.schedule().rows()) {
                        if (other.route().names().containsAll(index.resolve(sample, row.names()))
                                && lacking.remove(row.key())) {
                            List<EscalationSchedule.Row> rest = schedule.rows().stream()
                                    .filter(one -> !one.key().equals(row.key()))
                                    .toList();
                            schedule = schedule.withRows(rest).joining(row, other.schedule());
                        }
                    }
                }
            }
            return team.with(schedule);
        }

        /** A row that has applied to the cause itself keeps its times, as when a server of another team joins an outage. */
        private AffectedTeam withFormerRowsOfCause(AffectedTeam team) {
            EscalationSchedule former = alerts.step().formerSchedule(alert.id());
            EscalationSchedule schedule = team.schedule();
            for (RowTarget target : rows(team.route().consequenceId())) {
                EscalationSchedule.Row row = former.row(target.key());
                if (row != null
                        && !row.waits()
                        && !row.isOfRule()
                        && !ownRows.contains(row.key())
                        && schedule.row(row.key()) == null) {
                    schedule = schedule.joining(row, former);
                }
            }
            return team.with(schedule);
        }

        /** A row that an edit gives several teams at once has one schedule too, that of the team which was affected first. */
        private void shareNewRows(List<AffectedTeam> begun) {
            List<AffectedTeam> earlier = new ArrayList<>();
            begun.sort(Comparator.comparing(team -> StepProgress.of(team).origin()));
            for (AffectedTeam one : begun) {
                AffectedTeam team =
                        withSharedRows(teams.get(one.key()), one.schedule().rows(), earlier);
                teams.put(team.key(), team);
                if (StepProgress.of(team).origin().isBefore(now)) {
                    earlier.add(followingRows(team));
                }
            }
        }

        private AffectedTeam followingRows(AffectedTeam team) {
            StoredAlert sample = alerts.life(team.route().consequenceId());
            return team.with(escalations.follow(progress(team, index.team(alert.id(), team.key()), sample), now));
        }

        /** An acknowledgement also holds for later consequences of the same people, unless these are more severe. */
        private AffectedTeam withEarlierAck(AffectedTeam team, AffectedTeam stored) {
            AffectedTeam.TeamRoute route = team.route();
            return cause.tracking().affected().stream()
                    .filter(other -> other.hasOwnAck()
                            && !other.ack().hasExpired(now)
                            && other.route().severity().compareTo(route.severity()) >= 0
                            && (other.equals(stored)
                                    || other.ackedFrom().contains(AffectedTeam.THIS_TEAM)
                                            && isPartOf(route, other.route())
                                    || AnswerSource.leadTo(
                                            route.names(), other.ackedFrom(), alert, recipients.get(), now)))
                    .findFirst()
                    .map(other -> team.acknowledged(other.ack(), other.ackedFrom()))
                    .orElse(team);
        }

        /** Whether a route is that of the same team, perhaps with fewer steps, as for its warnings. */
        private static boolean isPartOf(AffectedTeam.TeamRoute route, AffectedTeam.TeamRoute other) {
            return other.receivers().equals(route.receivers()) && other.names().containsAll(route.names());
        }

        /** Applies the acknowledgement of the whole cause, and the end of either kind. */
        private AffectedTeam answered(AffectedTeam team) {
            if (team.hasOwnAck() && (!team.ack().hasExpired(now) || isOverFor(team))) {
                next = Deadlines.earliest(
                        next, team.ack().hasExpired(now) ? null : team.ack().expiresAt());
                return team;
            }
            if (alert.acknowledged()) {
                return team.acknowledged(alert.ack(), Set.of());
            }
            if (team.ack() == null) {
                return team;
            }
            String detail =
                    "acknowledgement by " + team.ack().by() + (team.ack().hasExpired(now) ? " expired" : " has ended");
            tell(team, RouteEvent.Kind.RESUMED, detail);
            if (team.hasOwnAck()) {
                details.add(detail + " for " + names(List.of(team)));
            }
            return resumed(team);
        }

        /** Whether the problem is gone for a team. A cause that flaps stays open too long for a present consequence to wait. */
        boolean isOverFor(AffectedTeam team) {
            StoredAlert sample = team.running() ? alerts.life(team.route().consequenceId()) : null;
            return cause.tracking().history().flapsAndIsClear()
                    ? sample == null || sample.tracking().isNormal()
                    : cause.tracking().isNormal();
        }

        /** A team whose acknowledgement has ended. Its steps count from now, except in rows that have gone on for other teams. */
        AffectedTeam resumed(AffectedTeam before) {
            AffectedTeam team = before.resumed(now);
            return team.running() && alerts.life(team.route().consequenceId()) != null
                    ? withSharedRows(team, List.of(), cause.tracking().affected())
                    : team;
        }

        /** Follows the rows of a running team, and escalates it by one level if that is due. */
        private AffectedTeam advance(AffectedTeam before) {
            ConsequenceIndex.Team members = index.team(alert.id(), before.key());
            StoredAlert sample = alerts.life(before.route().consequenceId());
            AffectedTeam team = followingRows(before);
            if (sample.tracking().isNormal()
                    || index.show(sample.alert().id(), escalations.levelForRules(progress(team, members, sample)))) {
                return team;
            }
            EscalationPlanner.Progress progress = progress(team);
            if (progress == null) {
                return team;
            }
            EscalationPlanner.Plan plan = escalations.plan(progress, now, true);
            if (plan.due() != null
                    && team.level() >= LEVELS_AT_ONCE
                    && team.levelSince().equals(now)) {
                next = Deadlines.earliest(next, now.plusSeconds(60));
            } else if (plan.due() != null) {
                return escalate(team, plan.due());
            }
            next = Deadlines.earliest(next, plan.next());
            return team;
        }

        /** Null if the team does not escalate at present. */
        EscalationPlanner.Progress progress(AffectedTeam team) {
            return cause.phase().mayEscalate(team.route().severity()) ? waitingProgress(team) : null;
        }

        /** Null if the team does not wait for a response. */
        EscalationPlanner.Progress waitingProgress(AffectedTeam team) {
            ConsequenceIndex.Team members = index.team(alert.id(), team.key());
            StoredAlert sample = alerts.life(team.route().consequenceId());
            return members == null || sample == null || !team.waitsForAnswer() ? null : progress(team, members, sample);
        }

        private EscalationPlanner.Progress progress(
                AffectedTeam team, ConsequenceIndex.Team members, StoredAlert sample) {
            return new EscalationPlanner.Progress(
                    sample,
                    rows(sample.alert().id()),
                    escalatesByRules(members),
                    team.level(),
                    team.levelSince(),
                    team.schedule().withRise(sample.tracking().schedule().rise()),
                    team.schedule().escalated().keySet(),
                    cause.tracking().isNormal() || sample.tracking().isNormal());
        }

        /** A name that another route has escalated to since the team's last level is not notified again. */
        AffectedTeam escalate(AffectedTeam team, EscalationPlanner.Level level) {
            alerts.step().escalatesFrom(alert.id(), team.key(), StepProgress.of(team));
            Signal.Escalate signal = level.signal();
            Alert sample = alerts.life(team.route().consequenceId()).alert();
            EscalationSchedule after =
                    signal.schedule().withEscalated(team.schedule().escalated());
            Set<String> to = new TreeSet<>();
            Set<String> names = index.resolve(sample, level.names());
            for (String name : names) {
                Instant elsewhere = signal.by() == null ? escalatedElsewhere(name, team) : null;
                after = after.escalatedTo(List.of(name), elsewhere == null ? now : elsewhere);
                if (elsewhere == null) {
                    to.add(name);
                }
            }
            if (!to.isEmpty()) {
                String detail = signal.reason(team.level()) + recipients.get().addressees(to, now);
                alerts.step()
                        .routeEvent(
                                alert.id(),
                                new RouteEvent(team.key(), RouteEvent.Kind.ESCALATED, to, detail, signal.by()));
                details.add("escalated for " + Incident.name(sample) + ": " + detail);
                handsOn |= signal.by() != null;
                alerts.step().escalatedForTeam(alert.id(), level.rules());
            } else if (!names.isEmpty() && team.schedule().escalated().keySet().containsAll(names)) {
                Instant called = Collections.min(
                        names.stream().map(after.escalated()::get).toList());
                after = repeatedAt(called, after, team, level);
            }
            agenda.review(alert.id());
            return team.escalated(after, now);
        }

        /**
         * The schedule after a repetition that another route has made earlier. The next one counts from then, so that it is not late if that
         * route stops. A row keeps its times while another of its steps is still to come.
         */
        private EscalationSchedule repeatedAt(
                Instant called, EscalationSchedule after, AffectedTeam team, EscalationPlanner.Level level) {
            EscalationSchedule moved = after.withRows(after.rows().stream()
                    .map(row -> !row.equals(team.schedule().row(row.key())) && onlyRepeats(row, team, level.names())
                            ? row.done(row.doneMillis(), called)
                            : row)
                    .toList());
            return level.onlyRows()
                    ? moved
                    : moved.with(new EscalationSchedule.Ladder(after.ladder().behind(), called));
        }

        private boolean onlyRepeats(EscalationSchedule.Row row, AffectedTeam team, List<String> names) {
            return rows(team.route().consequenceId()).stream()
                    .filter(target -> target.key().equals(row.key()))
                    .flatMap(target -> target.steps().stream())
                    .allMatch(step -> step.after().toMillis() <= row.doneMillis()
                            && (step.every().isZero() || names.containsAll(step.to())));
        }

        /** Whether the step of another team stands for one's own. A lesser one may leave contact methods out, or wait for the morning. */
        private boolean reachesAsWell(String name, Severity other, Severity own) {
            if (other.compareTo(own) >= 0) {
                return true;
            }
            Recipients present = recipients.get();
            Set<String> reached = present.of(alert, other, List.of(name), now).keySet();
            return present.of(alert, own, List.of(name), now).entrySet().stream()
                    .allMatch(method -> {
                        PersonSettings.QuietHours hours = present.quietHours(
                                method.getKey(), method.getKey().equals(name));
                        return reached.contains(method.getKey())
                                && (hours == null
                                        || hours.endAfter(now) == null
                                                && hours.endAfter(now.plus(method.getValue())) == null);
                    });
        }

        private Instant escalatedElsewhere(String name, AffectedTeam team) {
            List<EscalationSchedule> others =
                    new ArrayList<>(List.of(cause.tracking().schedule()));
            teams.values().stream()
                    .filter(other -> other.ack() == null && !other.key().equals(team.key()))
                    .filter(other -> reachesAsWell(
                            name, other.route().severity(), team.route().severity()))
                    .forEach(other -> others.add(other.schedule()));
            return others.stream()
                    .map(other -> other.escalated().getOrDefault(name, Instant.MIN))
                    .filter(at -> at.isAfter(team.levelSince()))
                    .max(Instant::compareTo)
                    .orElse(null);
        }

        void tell(AffectedTeam team, RouteEvent.Kind kind, String detail) {
            alerts.step().routeEvent(alert.id(), new RouteEvent(team.key(), kind, detail));
        }

        void store(TransitionCause trigger) {
            index.teams(alert.id()).forEach(members -> members.stored = teams.get(members.key));
            StoredAlert life = cause;
            if (!ownSchedule.equals(cause.tracking().schedule())) {
                life = alerts.preview(cause, new Signal.Reschedule(ownSchedule), now);
                details.add("its steps count from when an earlier cause has affected the same people");
            }
            List<AffectedTeam> after = List.copyOf(teams.values());
            if (life != cause
                    || !after.equals(cause.tracking().affected())
                    || !AffectedTeam.acks(after, paused).equals(alert.teamAcks())) {
                String detail = details.isEmpty() ? null : Text.cut(String.join("; ", details), LONGEST_DETAIL);
                teamsChanged(life, new Signal.Teams(after, paused, trigger, detail, handsOn), now);
            }
        }
    }
}
