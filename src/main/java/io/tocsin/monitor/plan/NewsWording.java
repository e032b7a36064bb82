package io.tocsin.monitor.plan;

import io.tocsin.model.Alert;
import io.tocsin.monitor.plan.Notice.News;
import io.tocsin.oncall.Recipients;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Circumstance;
import io.tocsin.tracking.LastNotification;
import io.tocsin.tracking.Transition;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Says what a notice tells its receiver, once {@link NotificationPlanner} has decided that it gets one. For one alert in one step. */
final class NewsWording {
    /** For a receiver that does not know the alert, as after a hand-over, the alert begins with it. */
    static final News REMINDER = new News(ChangeKind.FIRED, "reminder: still not acknowledged");

    private static final String NEWLY_ROUTED = "the rules now route the alert to this receiver";
    private static final String AFFECTED = "you are notified because it causes alerts that are routed to you";

    private final Notices notices;
    private final Alert alert;
    private final AlertChange change;
    private final Transition main;
    private final Audience own;
    private final Set<String> delayed;

    /** Worded on first use, as most steps notify no one. */
    private News ofMain;

    /** @param delayed the names in the alert's rows with a delay */
    NewsWording(Notices notices, Set<String> delayed) {
        this.notices = notices;
        this.alert = notices.life.alert();
        this.change = notices.change;
        this.main = change.main;
        this.own = notices.audiences.own();
        this.delayed = delayed;
    }

    /** The transition of the step. Without one, the receiver is new on the route. */
    News ofTransition(String receiver) {
        if (ofMain == null && main == null) {
            ofMain = news(ChangeKind.ROUTED, null, NEWLY_ROUTED).stating(Circumstance.mechanics(NEWLY_ROUTED));
        } else if (ofMain == null) {
            ofMain = ofMainTransition();
        }
        if (notices.lastWord(receiver) != null) {
            return notices.kinds.keepIncidents().contains(receiver) ? toOpenIncident() : ofMain;
        }
        News first = change.onlyGrows()
                ? new News(ChangeKind.ROUTED, NEWLY_ROUTED).stating(Circumstance.mechanics(NEWLY_ROUTED))
                : ofMain;
        return isAfterItsDelay(receiver, first.kind())
                ? news(ChangeKind.FIRED, first.reason(), alert.message())
                : first;
    }

    /** An incident that is open is sent no escalation, so it has to hear of a rise in the same moment as a rise. */
    private News toOpenIncident() {
        return change.transitions.stream()
                .filter(one -> one.kind() == ChangeKind.RAISED && ofMain.kind() == ChangeKind.ESCALATED)
                .findFirst()
                .map(rise ->
                        news(ChangeKind.RAISED, null, rise.detail()).stating(Circumstance.mechanics(rise.detail())))
                .orElse(ofMain);
    }

    /** A page that is due without a transition says how the alert differs from the last word to its receiver. */
    News ofPage(String receiver, Audience route) {
        LastNotification word = notices.lastWord(receiver);
        RouteEvent resumed = change.event(own, RouteEvent.Kind.RESUMED);
        if (resumed != null && own.receivers().contains(receiver)) {
            return new News(ChangeKind.ACK_EXPIRED, resumed.detail());
        }
        boolean hasLapsed = word != null && word.kind() == LastNotification.Kind.LAPSED;
        ChangeReason reason = change.released == null && hasLapsed ? ChangeReason.RELEASED : change.released;
        if (route.team() != null) {
            return new News(
                            ChangeKind.FIRED,
                            reason,
                            Objects.requireNonNullElse(alert.firedMessage(), alert.message()) + " (" + AFFECTED + ")")
                    .stating(new Circumstance(Circumstance.Kind.AFFECTS_TEAM, AFFECTED, ""));
        }
        if (hasLapsed) {
            return news(ChangeKind.FIRED, reason, "the problem is still there, and nobody has acknowledged it");
        }
        if (word.isTaken()) {
            return new News(ChangeKind.ACK_EXPIRED, "no acknowledgement covers all of the problem");
        }
        if (notices.life.tracking().schedule().rise() == null) {
            return news(ChangeKind.FIRED, null, NEWLY_ROUTED).stating(Circumstance.mechanics(NEWLY_ROUTED));
        }
        String rise =
                "from " + word.severity().wire() + " to " + alert.severity().wire();
        return news(ChangeKind.RAISED, null, rise).stating(Circumstance.mechanics(rise));
    }

    /** Whether a change concerns a receiver only because the delay of its row is over. */
    private boolean isAfterItsDelay(String receiver, ChangeKind kind) {
        boolean isForOthers = kind == ChangeKind.ROUTED
                || kind == ChangeKind.ESCALATED
                        && !own.named(main.to()).receivers().contains(receiver);
        return isForOthers && own.named(delayed).receivers().contains(receiver);
    }

    private News news(ChangeKind kind, ChangeReason reason, String text) {
        String detail = text;
        String recovery = notices.life.tracking().recovery().summary(alert, notices.now);
        if (!recovery.isEmpty()) {
            detail += kind == ChangeKind.FIRED ? " (" + recovery + ")" : "; " + recovery;
        }
        List<Circumstance> circumstances = List.of();
        if (change.beginsToFlap && kind != ChangeKind.RESOLVED) {
            boolean escalates = notices.life.phase().mayEscalate(alert.severity());
            String flaps = alert.suppression().text() + ": "
                    + (escalates ? "only its escalation is notified" : "no further notifications")
                    + " until its state is stable";
            detail += " (" + flaps + ")";
            circumstances = List.of(new Circumstance(Circumstance.Kind.FLAPS, flaps, ""));
        }
        return new News(
                kind,
                reason,
                change.needsNoAction() || kind == ChangeKind.ESCALATED ? detail : detail + vacancies(),
                null,
                circumstances);
    }

    private String vacancies() {
        Recipients recipients = notices.recipients;
        List<String> vacant = recipients.unreached(own.names(), notices.now).stream()
                .filter(recipients::isOnCall)
                .toList();
        return vacant.isEmpty() ? "" : " (to " + recipients.text(vacant, notices.now) + ")";
    }

    private News ofMainTransition() {
        // after a suppression, the alert begins now for its receivers
        boolean begins = main.kind() == ChangeKind.ROUTED && !change.onlyGrows();
        String detail = main.kind() == ChangeKind.ESCALATED ? escalation(main) : main.detail();
        Optional<String> atOnce = change.transitions.stream()
                .filter(other -> main.kind() == ChangeKind.FIRED && other.kind() == ChangeKind.ESCALATED)
                .findFirst()
                .map(escalated -> "escalated at once: " + escalation(escalated));
        News news = news(
                begins ? ChangeKind.FIRED : main.kind(),
                main.reason(),
                detail + atOnce.map(text -> " (" + text + ")").orElse(""));
        for (Circumstance one : main.circumstances()) {
            news = news.stating(one);
        }
        // without a return, it tells a stand-in that nobody else is on call
        return atOnce.isPresent() && main.has(Circumstance.Kind.RETURNED)
                ? news.stating(Circumstance.mechanics(atOnce.get()))
                : news;
    }

    /** The reason with its addressees, which it has already if a rota or a person is among them. */
    private String escalation(Transition transition) {
        return transition.to().stream().anyMatch(notices.recipients::isOnCall)
                ? transition.detail()
                : transition.detail() + notices.recipients.addressees(transition.to(), transition.at());
    }
}
