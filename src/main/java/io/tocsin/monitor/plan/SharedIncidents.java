package io.tocsin.monitor.plan;

import io.tocsin.model.Alert;
import io.tocsin.model.Incident;
import io.tocsin.model.Route;
import io.tocsin.model.Severity;
import io.tocsin.sources.WebhookAlert;
import io.tocsin.store.outbox.DeliveryPlan;
import io.tocsin.tracking.AffectedTeam;
import io.tocsin.tracking.AlertPhase;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.GroupKey;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredAlert;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Gives the alerts of one type that fire shortly after one another, and a leader with its followers, one incident at the receivers that keep incidents. It is
 * acknowledged once no other alert of it notifies people, and resolved with the last one. No decision takes longer with more alerts
 * in an incident. For one cluster.
 */
public final class SharedIncidents {
    private static final int NAMED = 10;

    private final Function<String, StoredAlert> open;
    private final Set<String> incidentReceivers;

    /** The latest incident that others can join, by alert type and the receivers that have it. */
    private final ExpiringMap<List<Object>, Latest> latest = new ExpiringMap<>(Latest::over);

    /** By the id of each incident that others can join or have joined. */
    private final Map<String, Members> members = new HashMap<>();

    private record Latest(String incident, Severity severity, Instant last, Instant over) {}

    /**
     * What an incident's state depends on, of one of its alerts.
     *
     * @param answered the receivers of the affected teams that have acknowledged it for themselves
     */
    private record Member(Set<String> heard, boolean pages, boolean acknowledged, Set<String> answered) {}

    /** The open alerts of an incident. */
    private static final class Members {
        /** By alert id, the earliest first. */
        private final Map<String, Member> byId = new LinkedHashMap<>();

        /** How many are alike; few entries, however many alerts there are. */
        private final Map<Member, Integer> counts = new HashMap<>();

        /** The receivers at which a silence has acknowledged it, and that have not been paged since. */
        private final Set<String> silencedAt = new HashSet<>();

        private boolean joined;

        /** The id of the cause that has given it back; null if none has. The alert that has it again acknowledges it. */
        private String returnedBy;

        void put(StoredAlert life) {
            Alert alert = life.alert();
            Set<String> answered = life.tracking().affected().stream()
                    .filter(AffectedTeam::hasOwnAck)
                    .flatMap(team -> team.calledNames().stream())
                    .collect(Collectors.toSet());
            Member member = new Member(life.tracking().heard(), pages(alert), alert.acknowledged(), answered);
            uncount(byId.put(alert.id(), member));
            counts.merge(member, 1, Integer::sum);
        }

        void remove(String alertId) {
            uncount(byId.remove(alertId));
        }

        private void uncount(Member member) {
            counts.computeIfPresent(member, (any, count) -> count == 1 ? null : count - 1);
        }

        /** How many alerts beside one meet a condition. */
        int others(String alertId, Predicate<Member> which) {
            Member own = byId.get(alertId);
            int all = counts.entrySet().stream()
                    .filter(alike -> which.test(alike.getKey()))
                    .mapToInt(Map.Entry::getValue)
                    .sum();
            return own != null && which.test(own) ? all - 1 : all;
        }
    }

    /**
     * With the incidents that restored alerts share.
     *
     * @param open an open alert by its id; null if there is none
     * @param incidentReceivers the names of the receivers that keep incidents
     */
    public SharedIncidents(
            Function<String, StoredAlert> open, Set<String> incidentReceivers, Collection<StoredAlert> restored) {
        this.open = open;
        this.incidentReceivers = incidentReceivers;
        for (StoredAlert life : restored) {
            String incident = life.alert().incidentId();
            if (incident != null && !incident.equals(life.alert().id())) {
                members.computeIfAbsent(incident, any -> new Members()).joined = true;
            }
        }
        restored.stream()
                .filter(life -> members.containsKey(life.alert().incidentId()))
                .forEach(life -> members.get(life.alert().incidentId()).put(life));
    }

    /**
     * Has to follow each change of an open alert's state, suppression, incident or notified receivers.
     *
     * @param before the alert until now; null if it is new
     * @param after the alert from now on; null if it is over
     */
    public void changed(StoredAlert before, StoredAlert after) {
        Members group = before == null ? null : members.get(before.alert().incidentId());
        if (group == null || !group.byId.containsKey(before.alert().id())) {
            return;
        }
        if (after != null && before.alert().incidentId().equals(after.alert().incidentId())) {
            group.put(after);
        } else {
            group.remove(before.alert().id());
        }
    }

    /**
     * The same alert, which has fired, in the incident of its group; {@link #plan} has to follow.
     *
     * @param grouped its routes that group
     */
    public StoredAlert join(StoredAlert life, Set<Route> grouped, Instant now) {
        Alert alert = life.alert();
        List<Route> routes = grouped.stream()
                .filter(route -> incidentReceivers.contains(route.receiver()))
                .toList();
        Duration within =
                routes.stream().map(Route::grouping).min(Duration::compareTo).orElse(null);
        // one that opens the incident of its former leader again begins a group too
        boolean isKnown = life.tracking().heard().stream().anyMatch(incidentReceivers::contains);
        if (within == null
                || !life.phase().mayNotifyChanges()
                || isKnown && !life.link().sharesIncident()) {
            return life;
        }
        // at a receiver of its own, the incident can be acknowledged while it goes on elsewhere
        List<Object> key = List.of(routes.stream()
                .map(route -> route.receiver() + "\n" + GroupKey.of(alert, WebhookAlert.group(alert, route.group())))
                .collect(Collectors.toSet()));
        Latest last = latest.get(key);
        Members group = last == null ? null : members.get(last.incident);
        if (group != null
                && !isKnown
                && !last.last.plus(within).isBefore(now)
                && last.severity.compareTo(alert.severity()) >= 0
                && alert.id().equals(alert.incidentId())
                && group.others(alert.id(), Member::pages) > 0) {
            latest.put(key, new Latest(last.incident, last.severity, now, now.plus(within)), now);
            group.joined = true;
            return life.with(alert.in(Incident.of(alert).withId(last.incident)));
        }
        if (alert.incidentId() != null) {
            latest.put(key, new Latest(alert.incidentId(), alert.severity(), now, now.plus(within)), now);
            members.computeIfAbsent(alert.incidentId(), any -> new Members());
        }
        return life;
    }

    /** Notes that another alert is about to join the incident of an open one; {@link #plan} has to follow for that other one. */
    public void share(StoredAlert first) {
        Members group = members.computeIfAbsent(first.alert().incidentId(), any -> new Members());
        group.joined = true;
        group.put(first);
    }

    /** Notes that an alert has got its incident back from a cause, whose end must then leave that incident alone. */
    public void returned(StoredAlert first, String causeId) {
        share(first);
        members.get(first.alert().incidentId()).returnedBy = causeId;
    }

    /** The same alert, which says that its incident is that of others too, if they have joined it. */
    public StoredAlert shared(StoredAlert life) {
        Alert alert = life.alert();
        Members group = alert.incident() == null ? members.get(alert.id()) : null;
        return group != null && group.joined ? life.with(alert.in(Incident.of(alert))) : life;
    }

    /** Whether receivers notify people of an alert that has fired; of one that is over, whether they did until then. */
    private static boolean pages(Alert alert) {
        return !alert.acknowledged()
                && !alert.escalationPaused()
                && AlertPhase.of(alert).mayNotify();
    }

    /** The notifications of one alert in a step, as its incident requires. */
    public List<Notification> plan(StoredAlert life, List<Notification> notifications) {
        Alert alert = life.alert();
        Members group = members.get(alert.incidentId());
        if (group == null) {
            return notifications;
        }
        List<Notification> planned =
                notifications.stream().map(one -> plan(one, group)).toList();
        if (alert.open()) {
            // also a cause, which takes the incident over without joining it
            group.put(life);
        } else if (group.byId.isEmpty()) {
            members.remove(alert.incidentId());
        }
        return planned;
    }

    private Notification plan(Notification one, Members group) {
        if (one.state() != NotificationState.PENDING || !incidentReceivers.contains(one.receiver())) {
            return one;
        }
        if (DeliveryPlan.callsForAction(one.change())) {
            group.silencedAt.remove(one.receiver());
        }
        return switch (one.change()) {
            case FIRED -> namingOthers(one, group);
            case ACKNOWLEDGED, RESOLVED -> answer(one, group);
            default -> one;
        };
    }

    /** Only the alerts that the receiver was notified of count; the incident of another receiver can have more. */
    private static Notification answer(Notification one, Members group) {
        Predicate<Member> heard = member -> member.heard.contains(one.receiver());
        int paging = group.others(
                one.alertId(), heard.and(member -> member.pages && !member.answered.contains(one.receiver())));
        if (one.change() == ChangeKind.ACKNOWLEDGED) {
            // one silence for 300 alerts of an incident is one request, so that other pages do not wait behind it
            boolean done = paging == 0 && one.isSilenceNotice() && !group.silencedAt.add(one.receiver());
            return done
                    ? one.planned(NotificationState.SKIPPED, "the incident is acknowledged already", one.detail(), null)
                    : unlessOpenFor(paging, one);
        }
        int others = group.others(one.alertId(), heard);
        int acknowledged = group.others(one.alertId(), heard.and(Member::acknowledged));
        // An acknowledgement is skipped while another alert pages, which may have been silenced since. If all alerts
        // are
        // acknowledged, the last acknowledgement was sent.
        boolean ackWasSkipped = acknowledged > 0 && !(one.alert().acknowledged() && acknowledged == others);
        if (others > 0
                && paging == 0
                && !one.alertId().equals(group.returnedBy)
                && (pages(one.alert()) || ackWasSkipped)) {
            return one.as(
                    ChangeKind.ACKNOWLEDGED, one.detail() + "; the rest of the incident is acknowledged or suppressed");
        }
        return unlessOpenFor(others, one);
    }

    private static Notification unlessOpenFor(int others, Notification one) {
        String why = "the incident stays open for " + others + (others == 1 ? " other alert" : " other alerts");
        return others == 0 ? one : one.planned(NotificationState.SKIPPED, why, one.detail(), null);
    }

    private Notification namingOthers(Notification one, Members group) {
        int others = group.others(one.alertId(), any -> true);
        if (others == 0) {
            return one;
        }
        String names = group.byId.keySet().stream()
                .filter(id -> !id.equals(one.alertId()))
                .limit(NAMED)
                .map(id -> open.apply(id).alert().subject())
                .collect(Collectors.joining(", "));
        String more = others > NAMED ? " and " + (others - NAMED) + " more" : "";
        String detail = one.detail() + " (" + (others + 1) + Incident.SHARED + names + more + ")";
        return one.spared(true).planned(one.state(), null, detail, one.nextAttemptAt());
    }

    /** How many types of alerts and incidents it remembers. */
    public int size() {
        return latest.size() + members.size();
    }
}
