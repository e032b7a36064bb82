package io.tocsin.monitor.plan;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.oncall.Recipients;
import io.tocsin.store.outbox.ChangeFilter;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.LastNotification;
import io.tocsin.tracking.LifecycleState;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What changed receivers mean for an alert that has fired: those that hear of it now are told, and removed ones are left.
 *
 * <ul>
 *   <li>A removed receiver with incidents gets an end, unless another receiver goes on with the same incident.
 *   <li>What waits for a removed receiver of messages is skipped if another receiver is told instead, and is sent otherwise.
 * </ul>
 *
 * The alert changes twice: it leaves the removed receivers, then it goes to the others. So no revision has both an end and a start,
 * also if a receiver is configured again. {@code DeliveryPlan.leavesReceiver} tells such an end from that of an alert.
 */
public final class Rerouting {
    private final StoredAlert life;
    private final Recipients recipients;
    private final Instant now;

    /** The removed receivers that know the alert, and that it leaves. */
    private final Map<String, RemovedReceiver> left = new TreeMap<>();

    private final Set<String> heard;
    private final Map<String, Instant> reminders;
    private final List<Notification> starts = new ArrayList<>();

    /**
     * Decides for one alert.
     *
     * @param routes the names that the rules route it to
     * @param recipients the receivers in force
     * @param removed by name
     */
    public Rerouting(
            StoredAlert life,
            Set<String> routes,
            Recipients recipients,
            Map<String, RemovedReceiver> removed,
            Instant now) {
        this.life = life;
        this.recipients = recipients;
        this.now = now;
        this.heard = new HashSet<>(life.tracking().heard());
        this.reminders = new HashMap<>(life.tracking().reminders());
        heard.stream()
                .filter(name ->
                        removed.containsKey(name) && !recipients.receivers().contains(name))
                .forEach(name -> left.put(name, removed.get(name)));
        left.forEach(this::continueTakenIncident);
        Set<String> names = new TreeSet<>(routes);
        if (!left.isEmpty()) {
            life.tracking().escalatedTo().stream().filter(recipients::knows).forEach(names::add);
        }
        if (life.alert().state() == AlertState.FIRING) {
            announce(names);
        }
        if (!left.isEmpty()) {
            follow(names);
            left.values().forEach(this::continueIncident);
        }
        left.values().removeIf(one -> !one.keepsIncidents() && starts.isEmpty());
        heard.removeAll(left.keySet());
        reminders.keySet().removeAll(left.keySet());
    }

    /** A trigger would wake nobody at an incident that is acknowledged, so its new name learns of that first. A page that is due follows. */
    private void continueTakenIncident(String name, RemovedReceiver removed) {
        boolean isTaken =
                LastNotification.of(life, name).isTaken() && !life.alert().acknowledged();
        if (isTaken && !removed.sameIncidents().isEmpty() && Collections.disjoint(removed.sameIncidents(), heard)) {
            String receiver = Collections.min(removed.sameIncidents());
            heard.add(receiver);
            starts.add(notification(life.alert(), receiver, ChangeKind.ACKNOWLEDGED, startDetail(), false));
        }
    }

    /** Tells a firing alert to the receivers that do not know it. */
    private void announce(Set<String> names) {
        Set<String> known = new HashSet<>(heard);
        if (left.values().stream().anyMatch(RemovedReceiver::personal)) {
            // otherwise a rota counts as told, whoever is on call by now
            known.removeIf(recipients::isOnCall);
        }
        AlertChange nothing = new AlertChange(life, List.of(), List.of(), null, false);
        Notices notices = new Notices(knownTo(life, known), nothing, names, recipients, ReceiverTraits.CHATS, now);
        new NotificationPlanner(notices, Set.of(), any -> false).tellOwnRoute();
        Addressing.Addressed plan =
                Addressing.address(notices, any -> false, any -> ChangeFilter.MESSAGES, (cause, team) -> cause);
        heard.addAll(plan.life().tracking().heard());
        reminders.putAll(plan.life().tracking().reminders());
        plan.notifications().forEach(one -> starts.add(one.as(ChangeKind.FIRED, startDetail())));
    }

    /** Has receivers follow an alert that calls for no action at present, so that they are told of its end. */
    private void follow(Set<String> names) {
        Alert alert = life.alert();
        Set<String> continuing = new HashSet<>();
        left.values().forEach(one -> continuing.addAll(one.sameIncidents()));
        Set<String> shared = recipients.withoutPeople(life.alert(), names);
        for (String receiver : recipients.of(life.alert(), names, now).keySet()) {
            boolean hasIncident = continuing.contains(receiver);
            boolean told =
                    alert.acknowledged() && (hasIncident || shared.contains(receiver) && alert.suppression() == null);
            if ((told || hasIncident) && heard.add(receiver) && told) {
                starts.add(notification(alert, receiver, ChangeKind.ACKNOWLEDGED, startDetail(), !hasIncident));
            }
        }
    }

    /** Continues an incident under the same key even if no route leads there, as while a table still has the former name. */
    private void continueIncident(RemovedReceiver removed) {
        if (removed.sameIncidents().isEmpty() || !Collections.disjoint(removed.sameIncidents(), heard)) {
            return;
        }
        Alert alert = life.alert();
        String receiver = Collections.min(removed.sameIncidents());
        heard.add(receiver);
        // what has waited for the removed receiver is skipped, so the present state is sent again
        if (alert.acknowledged()) {
            starts.add(notification(alert, receiver, ChangeKind.ACKNOWLEDGED, startDetail(), false));
        } else if (alert.suppression() == null) {
            starts.add(notification(alert, receiver, ChangeKind.FIRED, startDetail(), true));
        }
    }

    /** Whether nothing changes for the alert. */
    public boolean isEmpty() {
        return left.isEmpty() && starts.isEmpty();
    }

    /** The detail of the first change; null if the alert leaves no receiver. */
    public String leaving() {
        if (left.isEmpty()) {
            return null;
        }
        String names = String.join(", ", left.keySet());
        return (left.size() == 1 ? "receiver " + names + " was" : "receivers " + names + " were")
                + " removed from the configuration";
    }

    /** The detail of the second change. */
    public String arriving() {
        List<String> told = starts.stream().map(Notification::receiver).toList();
        return told.isEmpty()
                ? "no further receiver is told of it"
                : "the changed configuration routes it to " + String.join(", ", told);
    }

    private String startDetail() {
        return left.isEmpty() ? "the changed configuration routes the alert to this receiver" : leaving();
    }

    /** The notifications of the first change, after which the alert is this. */
    public List<Notification> ends(Alert leaving) {
        List<Notification> ends = new ArrayList<>();
        left.forEach((name, removed) -> {
            String note = "receiver " + name + " was removed from the configuration; the alert is still open";
            Notification end = notification(leaving, name, ChangeKind.RESOLVED, note, false);
            String skipped = !removed.keepsIncidents()
                    ? name + " is not configured"
                    : Collections.disjoint(removed.sameIncidents(), heard)
                            ? null
                            : "the incident goes on at " + String.join(", ", new TreeSet<>(removed.sameIncidents()));
            // one that is skipped supersedes all that waits
            ends.add(skipped == null ? end : end.planned(NotificationState.SKIPPED, skipped, note, null));
        });
        return ends;
    }

    /** The notifications of the second change, after which the alert is this. */
    public List<Notification> starts(Alert arriving) {
        return starts.stream().map(one -> one.with(arriving)).toList();
    }

    /** The alert after both changes, with the receivers that know it from now on. */
    public StoredAlert after(StoredAlert arriving) {
        return LastWords.rerouted(life, knownTo(arriving, heard), starts, recipients);
    }

    private Notification notification(Alert alert, String receiver, ChangeKind change, String detail, boolean first) {
        return Addressing.atOnce(alert, new Notice(receiver, new Notice.News(change, detail)), first, now);
    }

    private StoredAlert knownTo(StoredAlert alert, Set<String> receivers) {
        LifecycleState old = alert.tracking();
        Set<String> passedOver = new HashSet<>(old.passedOver());
        passedOver.removeAll(receivers);
        return new StoredAlert(alert.alert(), old.withReceivers(receivers, passedOver, reminders), alert.because());
    }
}
