package io.tocsin.monitor.plan;

import io.tocsin.model.AffectedTeam;
import io.tocsin.model.AlertState;
import io.tocsin.model.ChangeKind;
import io.tocsin.model.Life;
import io.tocsin.model.Notification;
import io.tocsin.model.NotificationState;
import io.tocsin.model.Reason;
import io.tocsin.model.Suppression;
import io.tocsin.model.Tracking;
import io.tocsin.model.Transition;
import io.tocsin.oncall.Recipients;
import io.tocsin.store.outbox.DeliveryPlan;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides which receivers are notified of an alert's changes in one step. Each receiver gets at most one notification a
 * step.
 *
 * <p>While an alert is suppressed, receivers that know it are notified of its acknowledgement and its end. Other
 * notifications are skipped: they are in the history with the reason, and receivers do not count as notified. Of an alert
 * that flaps, receivers are notified of the change with which it begins to flap.
 */
public final class NotificationPlanner {
    /** After a maintenance, receivers of messages are notified this much later, of all alerts in one message. */
    static final Duration SUMMARY_DELAY = Duration.ofSeconds(5);

    private static final String NEWLY_ROUTED = "the rules now route the alert to this receiver";

    private static final Set<ChangeKind> OUTWEIGH_A_FALL =
            EnumSet.of(ChangeKind.ESCALATED, ChangeKind.ACKNOWLEDGED, ChangeKind.ACK_EXPIRED);

    private final Life life;
    private final List<Transition> transitions;

    /** The transition to notify of; null if only the routes have changed. */
    private final Transition main;

    private final Set<String> routes;

    /** The only names that an escalation goes to; null if it goes to all who know the alert. */
    private final Set<String> stepNames;

    private final Recipients recipients;
    private final Instant now;

    /** Whether the alert begins to flap, of which receivers are notified. */
    private final boolean beginsToFlap;

    /** Why the notifications are skipped; null if they are sent. */
    private final Suppression skippedBy;

    /** The names that the rules route or escalate the alert to. */
    private final Set<String> names;

    private final PersonalTimes times;

    /** The receivers that an alert is newly routed to while it flaps. They get a first message, as the others did. */
    private final Set<String> newWhileFlapping;

    private NotificationPlanner(
            Life life,
            List<Transition> transitions,
            Transition main,
            Set<String> routes,
            Set<String> stepNames,
            Recipients recipients,
            Instant now) {
        this.life = life;
        this.transitions = transitions;
        this.main = main;
        this.routes = routes;
        this.stepNames = transitions.stream().allMatch(NotificationPlanner::isOnlyAStep) ? stepNames : null;
        this.recipients = recipients;
        this.now = now;
        Suppression suppression = life.alert().suppression();
        this.beginsToFlap = suppression != null
                && suppression.kind() == Suppression.Kind.FLAPPING
                && transitions.stream().anyMatch(one -> one.at().equals(suppression.since()));
        this.skippedBy = needsNoAction() || beginsToFlap ? null : suppression;
        this.names = new TreeSet<>(routes);
        this.names.addAll(life.tracking().escalatedTo());
        this.times = new PersonalTimes(life.alert(), names, recipients, now);
        boolean flaps = skippedBy != null
                && skippedBy.kind() == Suppression.Kind.FLAPPING
                && life.alert().state() == AlertState.FIRING
                && !life.tracking().isNormal();
        this.newWhileFlapping = flaps ? newlyRouted() : Set.of();
    }

    /**
     * The notifications to send.
     *
     * @param life the alert after the step; its tracking includes the receivers that are notified now
     * @param notifications one for each receiver that is notified
     * @param reminded the receivers whose notification only repeats an earlier one
     */
    public record Plan(Life life, List<Notification> notifications, Set<String> reminded) {
        /** Without reminders. */
        public Plan(Life life, List<Notification> notifications) {
            this(life, notifications, Set.of());
        }
    }

    /**
     * Plans the notifications of one alert.
     *
     * @param life the alert after the step
     * @param transitions what happened to it in the step
     * @param routes the names that the rules route the alert to
     * @param recipients the receivers behind names; any other name is an address that is only displayed
     * @param updatingReceivers names of the receivers that show further consequences in place
     * @param incidentReceivers names of the receivers at which an alert stays open until its end is delivered
     */
    public static Plan plan(
            Life life,
            List<Transition> transitions,
            Set<String> routes,
            Recipients recipients,
            Set<String> updatingReceivers,
            Set<String> incidentReceivers,
            Instant now) {
        return plan(life, transitions, routes, null, Set.of(), recipients, updatingReceivers, incidentReceivers, now);
    }

    /**
     * The same for an alert that rows of tables of routes may have escalated.
     *
     * @param stepNames the names in their steps, to which alone the escalation goes; null if it goes to all who know the alert
     * @param delayed the receivers of its rows with a delay; for them the alert fires when they first hear of it
     */
    public static Plan plan(
            Life life,
            List<Transition> transitions,
            Set<String> routes,
            Set<String> stepNames,
            Set<String> delayed,
            Recipients recipients,
            Set<String> updatingReceivers,
            Set<String> incidentReceivers,
            Instant now) {
        Transition main = transitionToNotify(transitions, life.alert().suppression() != null);
        return main == null && life.alert().state() == AlertState.PENDING
                ? new Plan(life, List.of())
                : new NotificationPlanner(life, transitions, main, routes, stepNames, recipients, now)
                        .plan(delayed, updatingReceivers, incidentReceivers);
    }

    private Plan plan(Set<String> delayed, Set<String> updatingReceivers, Set<String> incidentReceivers) {
        Set<String> receivers = new TreeSet<>(receivers(updatingReceivers));
        receivers.addAll(newWhileFlapping);
        if (needsNoAction()) {
            // a receiver that is not configured at present must not get, once it is again, what has waited for it
            receivers.removeIf(recipients::isOnCall);
        } else {
            receivers.retainAll(recipients.receivers());
        }
        Set<String> reminded = reminded(receivers);
        if (receivers.isEmpty() && reminded.isEmpty()) {
            return new Plan(lifeAfter(Set.of(), List.of()), List.of());
        }
        ChangeKind kind = main == null ? ChangeKind.ROUTED : main.kind();
        if (main != null && kind == ChangeKind.ROUTED && !isGrowth(main)) {
            // the suppression is over: for receivers the alert begins now
            kind = ChangeKind.FIRED;
        }
        String detail = detail(kind, main == null ? NEWLY_ROUTED : reason());
        Set<String> late = announcedLate(delayed, kind);
        List<Notification> notifications = new ArrayList<>(receivers.size());
        for (String receiver : receivers) {
            // there an acknowledgement or end wakes no one, and holding it back would leave the alert standing
            boolean inPlace = updatingReceivers.contains(receiver) || incidentReceivers.contains(receiver);
            Instant due = inPlace && needsNoAction() ? now : due(receiver, kind);
            Notification one = notification(receiver, kind, detail, due, whySkipped(receiver, incidentReceivers));
            notifications.add(
                    one.first() && late.contains(receiver)
                            ? one.as(
                                    ChangeKind.FIRED,
                                    detail(ChangeKind.FIRED, life.alert().message()))
                            : one);
        }
        reminded.forEach(receiver -> notifications.add(reminder(receiver)));
        receivers.addAll(reminded);
        return new Plan(
                lifeAfter(skippedBy == null ? receivers : newWhileFlapping, notifications), notifications, reminded);
    }

    /** The receivers behind delayed names, if a change concerns them only because their delay is over. */
    private Set<String> announcedLate(Set<String> delayed, ChangeKind kind) {
        if (delayed.isEmpty() || kind != ChangeKind.ROUTED && kind != ChangeKind.ESCALATED) {
            return Set.of();
        }
        Set<String> late =
                new HashSet<>(recipients.of(life.alert(), delayed, now).keySet());
        if (kind == ChangeKind.ESCALATED) {
            late.removeAll(recipients.of(life.alert(), main.to(), now).keySet());
        }
        return late;
    }

    /** The receivers that are due to be reminded, unless the step notifies them anyway or has made that unnecessary. */
    private Set<String> reminded(Set<String> notified) {
        Set<String> reminded = new TreeSet<>();
        if (life.alert().state() == AlertState.FIRING && life.alert().suppression() == null) {
            transitions.stream().filter(Transition::reminder).forEach(one -> reminded.addAll(one.to()));
            reminded.removeIf(one -> notified.contains(one) || hasPassedOn(one));
        }
        return reminded;
    }

    /** Whether the person of a receiver has asked for the next person in this step. */
    private boolean hasPassedOn(String receiver) {
        return main != null
                && main.kind() == ChangeKind.ESCALATED
                && main.by() != null
                && recipients.belongsTo(receiver, main.by());
    }

    /** For a receiver that does not know the alert, as after a hand-over, the alert begins now. */
    private Notification reminder(String receiver) {
        boolean first = !life.tracking().heard().contains(receiver);
        return new Notification(
                life.alert(),
                receiver,
                ChangeKind.FIRED,
                "reminder: still not acknowledged",
                first,
                now,
                NotificationState.PENDING,
                null,
                times.due(receiver, first),
                List.of());
    }

    /** The receivers that the transition concerns. */
    private Set<String> receivers(Set<String> updatingReceivers) {
        Set<String> heard = life.tracking().heard();
        boolean firing =
                life.alert().state() == AlertState.FIRING && !life.alert().escalationPaused();
        if (isGrowth(main)) {
            Set<String> receivers = new TreeSet<>(firing ? heard : Set.of());
            receivers.retainAll(updatingReceivers);
            // a further notification would replace one that still waits for an acknowledgement
            receivers.removeIf(one -> !times.delay(one).isZero());
            withoutOtherRoutes(receivers).addAll(firing && skippedBy == null ? newlyRouted() : Set.of());
            return receivers;
        }
        if (main == null || main.kind() == ChangeKind.ROUTED) {
            if (!firing || skippedBy != null) {
                return Set.of();
            }
            return main == null
                    ? newlyRouted()
                    : recipients.of(life.alert(), routes, now).keySet();
        }
        if (needsNoAction()) {
            return heard;
        }
        if (main.kind() == ChangeKind.ESCALATED && stepNames != null) {
            Set<String> receivers = newlyRouted();
            receivers.addAll(recipients.of(life.alert(), stepNames, now).keySet());
            receivers.removeIf(this::hasPassedOn);
            return receivers;
        }
        Set<String> receivers = withoutOtherRoutes(new TreeSet<>(heard));
        // a person who is no longer on call is only notified of an acknowledgement and of the end
        receivers.removeIf(
                one -> recipients.isPersonal(one) && !times.addressed().contains(one));
        if (main.kind() == ChangeKind.FELL) {
            // a fall replaces what waits for an acknowledgement only to move that behind the quiet hours
            receivers.removeIf(one -> !times.delay(one).isZero() && !times.isQuiet(one));
            receivers.addAll(firing && skippedBy == null ? newlyRouted() : Set.of());
        } else {
            receivers.addAll(times.addressed());
        }
        receivers.removeIf(this::hasPassedOn);
        return receivers;
    }

    /**
     * Leaves out the receivers that know the alert by a row that applies no longer, or as an affected team. They hear of a change of the
     * severity only if that has ended their row.
     */
    private Set<String> withoutOtherRoutes(Set<String> receivers) {
        Map<String, Instant> left = life.tracking().schedule().left();
        List<AffectedTeam> teams = life.tracking().affected();
        if (left.isEmpty()
                && teams.isEmpty()
                && life.tracking().schedule().rows().isEmpty()) {
            return receivers;
        }
        Set<String> others = new HashSet<>(receivers);
        if (main.kind() == ChangeKind.RAISED) {
            Set<String> justLeft = new HashSet<>(left.keySet());
            justLeft.removeIf(name -> left.get(name).isBefore(main.at()));
            others.removeAll(recipients.possibleReceivers(life.alert(), justLeft));
        } else if (main.kind() == ChangeKind.FELL) {
            Set<String> gone = new HashSet<>(left.keySet());
            gone.removeIf(name -> !left.get(name).isBefore(main.at()));
            teams.forEach(team -> gone.addAll(team.route().names()));
            others.retainAll(recipients.possibleReceivers(life.alert(), gone));
        }
        others.removeAll(times.addressed());
        receivers.removeAll(others);
        return receivers;
    }

    /** Whether a transition gives no one else than the names in a step anything to hear of. */
    private static boolean isOnlyAStep(Transition one) {
        return one.kind() == ChangeKind.ESCALATED
                || !one.kind().told()
                || one.recovery()
                || one.reminder()
                || isGrowth(one);
    }

    /**
     * The routed receivers that do not know the alert. Those of a rota do not count if a person of it was notified: a hand-over
     * alone notifies no one.
     */
    private Set<String> newlyRouted() {
        Set<String> heard = life.tracking().heard();
        Set<String> unheard = new TreeSet<>(routes);
        unheard.removeIf(name -> recipients.isOnCall(name) && heard.contains(name));
        Set<String> receivers =
                new TreeSet<>(recipients.of(life.alert(), unheard, now).keySet());
        receivers.removeAll(heard);
        return receivers;
    }

    /** Whether the transition needs no action, so that receivers that know the alert are notified in any case. */
    private boolean needsNoAction() {
        return main != null && !DeliveryPlan.callsForAction(main.kind());
    }

    private Instant due(String receiver, ChangeKind kind) {
        boolean known = life.tracking().heard().contains(receiver);
        // an escalation or a rise does not postpone what an earlier change has not sent yet
        boolean waits = !needsNoAction() && !(known && (kind == ChangeKind.ESCALATED || kind == ChangeKind.RAISED));
        boolean askedFor = kind == ChangeKind.ESCALATED
                && main.by() != null
                && recipients.of(life.alert(), main.to(), now).containsKey(receiver);
        return (askedFor ? times.atAnyHour() : times).due(receiver, waits);
    }

    /** A receiver that may still have waited for the acknowledgement gets it only if it was notified before. */
    private boolean isRouted(String receiver, ChangeKind kind) {
        return times.addressed().contains(receiver)
                && (kind != ChangeKind.ACKNOWLEDGED || times.delay(receiver).isZero() && !times.isQuiet(receiver));
    }

    private Notification notification(String receiver, ChangeKind kind, String detail, Instant due, String skipped) {
        boolean known = life.tracking().heard().contains(receiver);
        // further consequences are no news for a receiver to which the alert is routed in the same step
        boolean onlyRouted = main == null || isGrowth(main) && !known;
        boolean absent = !recipients.receivers().contains(receiver);
        return new Notification(
                life.alert(),
                receiver,
                kind,
                onlyRouted ? null : main.reason(),
                onlyRouted && main != null ? NEWLY_ROUTED : detail,
                !known,
                false,
                isRouted(receiver, kind),
                skippedBy != null && !newWhileFlapping.contains(receiver),
                now,
                skipped == null ? NotificationState.PENDING : NotificationState.SKIPPED,
                skipped == null && absent && !DeliveryPlan.callsForAction(kind)
                        ? DeliveryPlan.RECEIVER_ABSENT
                        : skipped,
                skipped == null ? due : null,
                List.of());
    }

    /** Why a receiver's notification is skipped; null if it is sent. A removed receiver still gets the ends of its incidents. */
    private String whySkipped(String receiver, Set<String> incidentReceivers) {
        if (!recipients.receivers().contains(receiver) && !incidentReceivers.contains(receiver)) {
            return receiver + " is not configured";
        }
        return skippedBy == null || newWhileFlapping.contains(receiver) ? null : skippedBy.notSent();
    }

    /** The alert that remembers the receivers that are notified, when they are reminded, and the names that lead to none. */
    private Life lifeAfter(Set<String> notified, List<Notification> notifications) {
        Tracking old = life.tracking();
        Map<String, Instant> reminders = needsNoAction() ? Map.of() : times.reminders(old.reminders(), notifications);
        if (reminders.keySet().stream().anyMatch(this::hasPassedOn)) {
            reminders = new HashMap<>(reminders);
            reminders.keySet().removeIf(this::hasPassedOn);
        }
        Set<String> heard = new HashSet<>(notified);
        if (!notified.isEmpty() && !needsNoAction()) {
            names.stream()
                    .filter(recipients::isOnCall)
                    .filter(name -> !Collections.disjoint(
                            recipients.of(life.alert(), Set.of(name), now).keySet(), notified))
                    .forEach(heard::add);
        }
        Set<String> unreached =
                life.alert().state() == AlertState.PENDING ? Set.of() : recipients.unreached(routes, now);
        if (old.heard().containsAll(heard)
                && old.passedOver().containsAll(unreached)
                && old.reminders().equals(reminders)) {
            return life;
        }
        heard.addAll(old.heard());
        Set<String> passedOver = new TreeSet<>(old.passedOver());
        passedOver.addAll(unreached);
        return new Life(life.alert(), old.withReceivers(heard, passedOver, reminders), life.because());
    }

    private String detail(ChangeKind kind, String reason) {
        String detail = withRecovery(reason, kind, life.tracking().recovery().summary(life.alert(), now));
        if (beginsToFlap && kind != ChangeKind.RESOLVED) {
            detail +=
                    " (" + life.alert().suppression().text() + ": no further notifications until its state is stable)";
        }
        if (needsNoAction() || kind == ChangeKind.ESCALATED) {
            return detail;
        }
        List<String> vacant = recipients.unreached(names, now).stream()
                .filter(recipients::isOnCall)
                .toList();
        return vacant.isEmpty() ? detail : detail + " (to " + recipients.text(vacant, now) + ")";
    }

    private String reason() {
        if (main.kind() == ChangeKind.ESCALATED) {
            return escalation(main);
        }
        return transitions.stream()
                .filter(other -> main.kind() == ChangeKind.FIRED && other.kind() == ChangeKind.ESCALATED)
                .findFirst()
                .map(escalated -> main.detail() + " (escalated at once: " + escalation(escalated) + ")")
                .orElse(main.detail());
    }

    /** The reason with all addressees, as some of them may be no configured receivers. */
    private String escalation(Transition transition) {
        return transition.to().isEmpty() || transition.to().stream().anyMatch(recipients::isOnCall)
                ? transition.detail()
                : transition.detail() + "; to " + String.join(", ", transition.to());
    }

    private static String withRecovery(String detail, ChangeKind kind, String recovery) {
        if (recovery.isEmpty()) {
            return detail;
        }
        return kind == ChangeKind.FIRED ? detail + " (" + recovery + ")" : detail + "; " + recovery;
    }

    /**
     * The notifications of an alert that fired and was back to normal during a maintenance. They count as created when they are
     * due: until then they are no backlog.
     *
     * @param life the alert after its end
     * @param receivers names of the receivers to notify
     * @param over when nothing suppresses the alert any longer
     */
    public static List<Notification> afterMaintenance(Life life, Set<String> receivers, Instant over) {
        Suppression maintenance = life.alert().suppression();
        Instant at = summaryAt(over);
        return receivers.stream()
                .sorted()
                .map(receiver -> new Notification(
                        life.alert(),
                        receiver,
                        ChangeKind.RESOLVED,
                        Reason.DURING_MAINTENANCE,
                        Suppression.DURING + maintenance.id() + ": "
                                + life.alert().resolution().because(),
                        true,
                        false,
                        true,
                        false,
                        at,
                        NotificationState.PENDING,
                        null,
                        at,
                        List.of()))
                .toList();
    }

    /** When the message about a maintenance is due that is over at an instant. */
    static Instant summaryAt(Instant over) {
        return over.truncatedTo(ChronoUnit.SECONDS).plus(SUMMARY_DELAY);
    }

    /** The transition to notify of: the last one that receivers are notified of, unless an earlier one outweighs it. */
    private static Transition transitionToNotify(List<Transition> transitions, boolean suppressed) {
        Transition main = null;
        for (Transition transition : transitions) {
            if (transition.kind().told()
                    && !transition.recovery()
                    && !transition.reminder()
                    && (main == null || isGrowth(main) || !outweighs(main, transition, suppressed))) {
                main = transition;
            }
        }
        return main;
    }

    /** Whether the earlier kind has to be announced, because the later one reaches fewer receivers or does not imply it. */
    private static boolean outweighs(Transition earlier, Transition later, boolean suppressed) {
        return earlier.kind() == ChangeKind.FIRED && later.kind() != ChangeKind.RESOLVED
                || earlier.kind() == ChangeKind.RAISED && later.kind() == ChangeKind.ROUTED && suppressed
                || later.kind() == ChangeKind.FELL && OUTWEIGH_A_FALL.contains(earlier.kind())
                || isGrowth(later);
    }

    /** Whether only the number of consequences has changed. */
    private static boolean isGrowth(Transition transition) {
        return transition != null && transition.reason() == Reason.CONSEQUENCES;
    }

    /**
     * The same notification; that of an answer counts as sent to the receiver that it came from.
     *
     * @param answeredAt the receiver at whose service a person has answered the alert in this step; null if there is none
     */
    public static Notification withoutEcho(Notification one, String answeredAt) {
        if (DeliveryPlan.callsForAction(one.change()) || !one.receiver().equals(answeredAt)) {
            return one;
        }
        Notification.Attempt none =
                new Notification.Attempt(one.createdAt(), 0, "sent", "not sent: it was answered there");
        return one.after(List.of(none), NotificationState.SENT, null, null);
    }

    /** An escalation that says who is on call, if it goes to a rota; the same otherwise. */
    public static Transition withPeople(Transition transition, Recipients recipients, Instant now) {
        return transition.to().isEmpty() || transition.to().stream().noneMatch(recipients::isOnCall)
                ? transition
                : transition.saying(transition.detail() + "; to " + recipients.text(transition.to(), now));
    }
}
