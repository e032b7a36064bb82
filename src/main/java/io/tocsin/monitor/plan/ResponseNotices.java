package io.tocsin.monitor.plan;

import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.Incident;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.plan.Notice.News;
import io.tocsin.monitor.plan.Notice.Occasion;
import io.tocsin.oncall.Recipients;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.store.outbox.ChangeFilter;
import io.tocsin.tracking.AlertPhase;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Circumstance;
import io.tocsin.tracking.LastNotification;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tells receivers of a response for which the alert has no transition of its own:
 *
 * <pre>
 * the response                                    who hears of it
 * ----------------------------------------------  ---------------------------------------------------------------------
 * a team acknowledges                             its receivers, unless another route still waits for them
 * all paged teams have acknowledged               all who have yet to hear of a response, with the same exception
 * a silence holds the alert back                  its incidents, and the people whose last word is a page
 * it was given before a team was affected         the least disturbing receivers of that team
 * another team silences the cause                 the same
 * it was given before a label brought a team in   the same, but no incident is opened
 * none, but a cause gives an incident back        that incident
 * </pre>
 *
 * Each goes out as an acknowledgement. Every receiver, also on a member of an earlier release, therefore sends it quietly and calls nobody.
 */
final class ResponseNotices {
    private static final String LOG = "log";

    private final Notices notices;
    private final Alert alert;
    private final AlertChange change;
    private final Audiences audiences;
    private final Recipients recipients;
    private final Set<String> incidents;

    ResponseNotices(Notices notices) {
        this.notices = notices;
        this.alert = notices.life.alert();
        this.change = notices.change;
        this.audiences = notices.audiences;
        this.recipients = notices.recipients;
        this.incidents = notices.kinds.keepIncidents();
    }

    void plan() {
        boolean isSilenced = alert.suppression() != null && alert.suppression().kind() == Suppression.Kind.SILENCE;
        for (Audience team : audiences.teams()) {
            if (team.team().ack() != null) {
                tellLateTeam(team);
                tellAcknowledgedTeam(team);
            }
            if (isSilenced && change.event(team, RouteEvent.Kind.SILENCED) != null) {
                tellSilencedTeam(team);
            }
        }
        if (alert.acknowledged()) {
            tellNewLabel();
        } else if (alert.escalationPaused()) {
            tellPause();
        }
        tellReturnedIncident();
        if (isSilenced && !alert.acknowledged() && change.hasRevision) {
            tellSilence();
        }
    }

    private void tellAcknowledgedTeam(Audience team) {
        RouteEvent event = change.event(team, RouteEvent.Kind.ACKNOWLEDGED);
        if (event != null) {
            Set<String> names = team.team().route().names();
            names.addAll(team.names());
            Set<String> receivers = new TreeSet<>(audiences.receiversSoFar(team.named(names)));
            receivers.retainAll(notices.heard());
            receivers.removeIf(one -> audiences.countsOn(audiences.own(), one) || isAwaited(one, team.severity()));
            notices.stopReminders(receivers::contains);
            notices.add(team, receivers, taken(event.detail(), team.team().ack()), Occasion.CHANGE);
        }
    }

    /** The incident stops ringing, as its alert is still held back. The next page then opens it again. */
    private void tellReturnedIncident() {
        RouteEvent event = change.event(audiences.own(), RouteEvent.Kind.INCIDENT_RETURNED);
        for (String receiver : event == null ? Set.<String>of() : incidents) {
            if (notices.lastWord(receiver) != null) {
                notices.addInPlaceOfSkipped(
                        new Notice(receiver, audiences.own(), taken(event.detail(), null), Occasion.SILENCE));
            }
        }
    }

    private void tellPause() {
        RouteEvent event = change.event(audiences.own(), RouteEvent.Kind.ACKNOWLEDGED);
        if (event != null) {
            Set<String> receivers = unanswered();
            receivers.removeIf(one -> isAwaited(one, alert.severity()));
            notices.stopReminders(receivers::contains);
            News news =
                    taken(event.detail(), new Ack(notices.now, alert.teamAcks().people(), event.detail(), null, false));
            receivers.forEach(one -> notices.add(new Notice(one, audiences.of(one), news, Occasion.CHANGE)));
        }
    }

    /** Whether a team still needs a response from a receiver. Of teams below a severity, the channels do not count. */
    private boolean isAwaited(String receiver, Severity severity) {
        return audiences.teams().stream()
                .filter(team -> team.team().waitsForAnswer() && audiences.countsOn(team, receiver))
                .anyMatch(team -> notices.kinds.expectsAnswer(receiver, recipients)
                        || team.severity().compareTo(severity) >= 0);
    }

    /** Without this, an incident would go on paging, and people whose pages stop could not know whether to get up. */
    private void tellSilence() {
        for (String receiver : unanswered()) {
            Audience route = audiences.of(receiver);
            Notice notice = new Notice(receiver, route, silenced(false), Occasion.SILENCE);
            if (incidents.contains(receiver) || wasPagedUntilNow(receiver, route)) {
                notices.addInPlaceOfSkipped(notice);
            }
        }
    }

    private boolean wasPagedUntilNow(String receiver, Audience route) {
        return notices.lastWord(receiver).kind() == LastNotification.Kind.RINGING
                && recipients.isPersonal(receiver)
                && !recipients.belongsTo(receiver, alert.suppression().by())
                // by the morning the silence may be over
                && !route.isQuiet(receiver)
                && !audiences.hasHandedOver(receiver, notices.lastRoutes, notices.now);
    }

    /** The receivers that know the alert, and whose last word is no response. */
    private Set<String> unanswered() {
        Set<String> receivers = new TreeSet<>(notices.life.tracking().heard());
        receivers.removeIf(one ->
                !recipients.receivers().contains(one) || notices.lastWord(one).isTaken());
        return receivers;
    }

    private void tellLateTeam(Audience team) {
        if (team.team().running()
                && notices.life.phase().mayNotify()
                && change.event(team, RouteEvent.Kind.AFFECTED) != null) {
            Ack ack = team.team().ack();
            tellLatecomers(
                    team.named(team.team().route().receivers()),
                    Set.of(),
                    taken(ack.by() + Incident.TAKEN, ack).stating(Circumstance.of(Circumstance.Kind.TAKEN)),
                    null);
        }
    }

    private void tellNewLabel() {
        RouteEvent event = change.event(audiences.own(), RouteEvent.Kind.RELABELLED);
        if (event != null && notices.life.phase() == AlertPhase.ACTIVE) {
            News news = taken(ChangeFilter.BY_NEW_LABEL + alert.ack().by() + " has acknowledged it", null)
                    .stating(Circumstance.of(Circumstance.Kind.NEW_LABEL));
            tellLatecomers(
                    audiences.own().named(notices.routes),
                    event.names(),
                    news,
                    "the alert is acknowledged, and a new incident would page");
        }
    }

    /**
     * @param former the names of the route that are not new
     * @param whyNoIncident null if an incident may be opened
     */
    private void tellLatecomers(Audience route, Set<String> former, News news, String whyNoIncident) {
        Audience late = route.named(route.names().stream()
                .filter(name -> !former.contains(name) && !notices.heard().contains(name))
                .toList());
        for (String receiver : leastDisturbing(route)) {
            if (late.receivers().contains(receiver) && !notices.heard().contains(receiver)) {
                notices.add(new Notice(receiver, late, news, Occasion.CHANGE)
                        .skipped(incidents.contains(receiver) ? whyNoIncident : null));
            }
        }
        notices.countAsTold(late, notices.heard());
    }

    /** The alerts of the team are consequences of the silenced one, so it would otherwise hear nothing until the silence ends. */
    private void tellSilencedTeam(Audience team) {
        Audience route = team.named(team.team().route().receivers());
        // otherwise a receiver may have been told already, for consequences of another severity
        boolean isNews = team.team().ack() != null
                || change.transitions.stream().anyMatch(one -> one.has(Circumstance.Kind.SILENCED));
        for (String receiver : leastDisturbing(route)) {
            LastNotification word = notices.lastWord(receiver);
            boolean isIncident = incidents.contains(receiver);
            if (word == null || !isIncident && (isNews || !word.isTaken())) {
                News news = silenced(isIncident);
                notices.add(new Notice(receiver, route, news, Occasion.SILENCED_CAUSE));
            }
        }
    }

    /**
     * The later contact methods of a person, and all calls, are there to get a response. An incident can wake somebody too, so it is only for
     * a route that has nothing else.
     */
    private Set<String> leastDisturbing(Audience route) {
        Map<String, String> byPerson = new HashMap<>();
        route.receivers().stream()
                .filter(one ->
                        ContactMethodKind.of(one).orElse(null) != ContactMethodKind.CALL && !incidents.contains(one))
                .sorted(Comparator.comparing(route::delay))
                .forEach(one -> byPerson.putIfAbsent(recipients.personOf(one).orElse(one), one));
        Set<String> receivers = new TreeSet<>(byPerson.values());
        if (receivers.stream().allMatch(LOG::equals)) {
            route.receivers().stream().filter(incidents::contains).forEach(receivers::add);
        }
        return receivers;
    }

    private News silenced(boolean opensIncident) {
        Suppression silence = alert.suppression();
        String more = opensIncident ? "; " + silence.by() + Incident.TAKEN : "";
        return taken(silence.text() + more, new Ack(notices.now, silence.by(), silence.text(), silence.until(), false))
                .stating(Circumstance.of(opensIncident ? Circumstance.Kind.TAKEN : Circumstance.Kind.SILENCED));
    }

    private static News taken(String detail, Ack ack) {
        return new News(ChangeKind.ACKNOWLEDGED, null, detail, ack);
    }
}
