package io.tocsin.monitor.plan;

import io.tocsin.model.AlertState;
import io.tocsin.monitor.plan.Notice.News;
import io.tocsin.monitor.plan.Notice.Occasion;
import io.tocsin.oncall.Recipients;
import io.tocsin.tracking.AffectedTeam;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.Transition;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Says who is to hear of one alert in one step. A receiver gets one notice a step, and as a rule the first row that names it stands:
 *
 * <pre>
 * what has happened                                     who hears of it
 * ----------------------------------------------------  ------------------------------------------------------------
 * the alert is acknowledged, or ends                    all who know it
 * it fires, rises, or its acknowledgement ends          its route, and the names that it has escalated to
 * the default escalation is due                         the same
 * the step of a row is due                              the names in that step
 * it is released                                        its route
 * it falls                                              those on its route who know it
 * it has further consequences                           those on its route who show them in place
 * a reminder is due                                     that contact method
 * the step of an affected team is due                   the names in that step
 * the acknowledgement of a team ends                    that team
 * anything, or nothing at all                           whoever is owed a page by {@link DuePages}
 * a team acknowledges, or somebody silences the alert   whoever {@link ResponseNotices} names
 * </pre>
 *
 * While an alert is suppressed, only its acknowledgement and its end are sent. Its other changes are in the history with the reason. Of an
 * alert that flaps, that holds for its returns and its changes of severity. {@link NewsWording} words the notices.
 */
public final class NotificationPlanner {
    private final Notices notices;
    private final StoredAlert life;
    private final AlertChange change;
    private final Recipients recipients;
    private final Audience own;
    private final Map<String, Audience> due;
    private final NewsWording wording;

    /** Whoever asks for the next person knows that the alert waits for a response, and is not called. */
    private final Predicate<String> hasPassedOn;

    /**
     * For one alert in one step.
     *
     * @param delayed the names in the alert's rows with a delay; for them the alert fires when they first hear of it
     * @param isLeftToTeams as for {@link DuePages}
     */
    public NotificationPlanner(Notices notices, Set<String> delayed, Predicate<StoredAlert> isLeftToTeams) {
        this.notices = notices;
        this.life = notices.life;
        this.change = notices.change;
        this.recipients = notices.recipients;
        this.own = notices.audiences.own();
        this.due = new DuePages(notices, isLeftToTeams).receivers;
        this.wording = new NewsWording(notices, delayed);
        String asker = change.askedBy();
        this.hasPassedOn = receiver -> asker != null && recipients.belongsTo(receiver, asker);
    }

    /** Adds the notices of all rows. */
    public void plan() {
        notices.stopReminders(hasPassedOn.or(any -> change.needsNoAction()));
        // somebody who passes on a warning has yet to hear that it has become critical, but is not rung back at once
        life.tracking().heard().stream()
                .filter(hasPassedOn)
                .filter(one -> due.containsKey(one)
                        || notices.lastWord(one)
                                        .severity()
                                        .compareTo(life.alert().severity())
                                >= 0)
                .forEach(notices::countAsPaged);
        due.keySet().removeIf(hasPassedOn);
        tellOwnRoute();
        if (life.alert().open()) {
            remind();
            tellTeams();
            due.forEach(this::page);
            new ResponseNotices(notices).plan();
        }
    }

    /** Tells the transition to those whom it concerns, and to those on the own route who do not know the alert yet. */
    void tellOwnRoute() {
        Set<String> receivers = new TreeSet<>(concerned());
        // a receiver that is not configured at present must not get, once it is again, what has waited for it
        receivers.removeIf(
                change.needsNoAction()
                        ? recipients::isOnCall
                        : hasPassedOn.or(one -> !recipients.receivers().contains(one)));
        due.keySet().stream().filter(this::isNewOnOwnRoute).forEach(receivers::add);
        receivers.forEach(this::tell);
        if (!change.needsNoAction()) {
            receivers.removeIf(this::isHeldBack);
            notices.countAsTold(own, receivers);
        }
    }

    private Set<String> concerned() {
        Set<String> heard = life.tracking().heard();
        boolean waits =
                life.alert().state() == AlertState.FIRING && !life.alert().escalationPaused();
        if (change.main == null) {
            return Set.of();
        }
        if (change.onlyGrows()) {
            // a further notification would replace one that still waits for an acknowledgement
            return only(
                    onRoute(),
                    one -> waits
                            && notices.kinds.updateInPlace().contains(one)
                            && own.delay(one).isZero());
        }
        return switch (change.main.kind()) {
            case ACKNOWLEDGED, RESOLVED -> heard;
            case ESCALATED ->
                change.stepNames == null
                        ? wholeRoute()
                        : only(own.named(change.stepNames).receivers(), one -> !isOnlyOfTeamsThatResponded(one));
            case ROUTED ->
                waits && change.skippedBy == null ? own.named(notices.routes).receivers() : Set.of();
            // a fall replaces what waits for an acknowledgement only to move that behind the quiet hours
            case FELL ->
                only(
                        onRoute(),
                        one -> isOnDuty(one)
                                && !due.containsKey(one)
                                && (own.delay(one).isZero() || own.isQuiet(one)));
            default -> wholeRoute();
        };
    }

    private Set<String> wholeRoute() {
        Set<String> receivers = only(onRoute(), this::isOnDuty);
        receivers.addAll(own.receivers());
        return receivers;
    }

    /**
     * The receivers that know the alert, without those that do so by a row that applies no longer, or as an affected team. They hear of a
     * change of the severity only if that has ended their row.
     */
    private Set<String> onRoute() {
        Set<String> heard = life.tracking().heard();
        Map<String, Instant> left = life.tracking().schedule().left();
        List<AffectedTeam> teams = life.tracking().affected();
        if (left.isEmpty()
                && teams.isEmpty()
                && life.tracking().schedule().tableRows().isEmpty()) {
            return heard;
        }
        Predicate<String> hasLeftBefore = name -> left.get(name).isBefore(change.main.at());
        Predicate<String> stays = own.receivers()::contains;
        if (change.main.kind() == ChangeKind.RAISED) {
            stays = stays.or(
                    recipients.possibleReceivers(life.alert(), only(left.keySet(), hasLeftBefore.negate()))::contains);
        } else if (change.main.kind() == ChangeKind.FELL) {
            Set<String> gone = only(left.keySet(), hasLeftBefore);
            teams.forEach(team -> gone.addAll(team.route().names()));
            stays = stays.or(Predicate.not(recipients.possibleReceivers(life.alert(), gone)::contains));
        }
        return only(heard, stays);
    }

    /** A person who is no longer on call is only notified of an acknowledgement and of the end. */
    private boolean isOnDuty(String receiver) {
        return !recipients.isPersonal(receiver) || own.receivers().contains(receiver);
    }

    /** The default escalation of an outage also goes to the channels of its servers, but not to that of a team which has acknowledged. */
    private boolean isOnlyOfTeamsThatResponded(String receiver) {
        List<Audience> teams = notices.audiences.teams().stream()
                .filter(one -> one.team().running() && one.receivers().contains(receiver))
                .toList();
        return !own.receivers().contains(receiver)
                && !teams.isEmpty()
                && teams.stream().allMatch(one -> one.team().hasOwnAck());
    }

    private boolean isNewOnOwnRoute(String receiver) {
        return due.containsKey(receiver) && due.get(receiver).team() == null && notices.lastWord(receiver) == null;
    }

    private boolean isHeldBack(String receiver) {
        return change.skippedBy != null && !isNewOnOwnRoute(receiver);
    }

    private void tell(String receiver) {
        News news = wording.ofTransition(receiver);
        if (isHeldBack(receiver)) {
            notices.add(new Notice(receiver, own, news, Occasion.SUPPRESSED).skipped(change.skippedBy.notSent()));
        } else if (recipients.receivers().contains(receiver)
                || notices.kinds.keepIncidents().contains(receiver)) {
            // a removed receiver still gets the ends of its incidents
            boolean isAskedFor = news.kind() == ChangeKind.ESCALATED
                    && change.main.by() != null
                    && own.named(change.main.to()).receivers().contains(receiver);
            notices.add(new Notice(
                    receiver, notices.audiences.of(receiver), news, isAskedFor ? Occasion.REQUEST : Occasion.CHANGE));
        } else {
            notices.add(new Notice(receiver, own, news, Occasion.CHANGE).skipped(receiver + " is not configured"));
        }
    }

    private void remind() {
        boolean waits = life.alert().state() == AlertState.FIRING
                && life.phase().mayEscalate(life.alert().severity());
        for (Transition transition : change.transitions) {
            if (waits && transition.reminder()) {
                Set<String> receivers = only(transition.to(), hasPassedOn.negate());
                receivers.forEach(one -> notices.add(
                        new Notice(one, notices.audiences.waitingFor(one), NewsWording.REMINDER, Occasion.REMINDER)));
                notices.countAsTold(own, receivers);
            }
        }
    }

    private void tellTeams() {
        for (Audience team : notices.audiences.teams()) {
            if (team.team().waitsForAnswer() && life.phase().mayNotify()) {
                change.events.stream().filter(event -> event.concerns(team)).forEach(event -> tell(team, event));
                notices.countAsTold(team, due.keySet());
                notices.countAsTold(team, notices.heard());
            }
        }
    }

    private void tell(Audience team, RouteEvent event) {
        // a receiver that does not know the cause is left to its due page, which says why that concerns it
        Predicate<String> hears = one -> !hasPassedOn.test(one)
                && (event.by() != null || !due.containsKey(one) || notices.lastWord(one) != null);
        if (event.kind() == RouteEvent.Kind.ESCALATED) {
            Audience called = team.named(event.names());
            Occasion occasion = event.by() == null ? Occasion.CHANGE : Occasion.REQUEST;
            notices.add(
                    called, only(called.receivers(), hears), new News(ChangeKind.ESCALATED, event.detail()), occasion);
        } else if (event.kind() == RouteEvent.Kind.RESUMED) {
            Set<String> receivers =
                    only(team.receivers(), hears.and(one -> !own.receivers().contains(one)));
            notices.add(team, receivers, new News(ChangeKind.ACK_EXPIRED, event.detail()), Occasion.CHANGE);
        }
    }

    private void page(String receiver, Audience route) {
        if (!notices.asksForAnswer(receiver)) {
            notices.addPage(new Notice(receiver, route, wording.ofPage(receiver, route), Occasion.CHANGE));
            notices.countAsTold(route, Set.of(receiver));
        }
    }

    private static Set<String> only(Collection<String> names, Predicate<String> which) {
        Set<String> kept = new TreeSet<>(names);
        kept.removeIf(which.negate());
        return kept;
    }
}
