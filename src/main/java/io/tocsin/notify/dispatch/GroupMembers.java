package io.tocsin.notify.dispatch;

import io.tocsin.model.Alert;
import io.tocsin.notify.GroupReceiver.Group;
import io.tocsin.tracking.AlertPhase;
import io.tocsin.tracking.Notification;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** The open alerts that one {@link io.tocsin.notify.GroupReceiver} knows, by group. Not thread-safe. */
final class GroupMembers {
    private final Function<Alert, Group> grouping;

    /** By alert id; also for alerts whose first notification still waits. */
    private final Map<String, Group> groups = new HashMap<>();

    /** The latest notification of each alert, by group and alert id. */
    private final Map<Group, Map<String, Notification>> members = new HashMap<>();

    /** The alerts that a message about another one has listed since their own last notification. */
    private final Set<String> repeated = new HashSet<>();

    GroupMembers(Function<Alert, Group> grouping) {
        this.grouping = grouping;
    }

    Group groupOf(Notification one) {
        return groups.computeIfAbsent(one.alertId(), id -> grouping.apply(one.alert()));
    }

    /** Begins anew with the notifications that the store has of the alerts that are open at the receiver. */
    void replace(List<Notification> stored) {
        groups.clear();
        members.clear();
        stored.stream()
                .filter(one -> one.alert().open())
                .sorted(Comparator.comparingLong(Notification::revision))
                .forEach(this::update);
        repeated.retainAll(groups.keySet());
    }

    /** Enters or removes the alert of a notification. Whether it is suppressed is not kept, as that changes without notice. */
    void update(Notification one) {
        Group group = groupOf(one);
        Map<String, Notification> known = members.computeIfAbsent(group, any -> new HashMap<>());
        if (!one.alert().open()) {
            known.remove(one.alertId());
            groups.remove(one.alertId());
        } else if (isListed(one.alert())) {
            known.put(one.alertId(), one);
        }
        if (known.isEmpty()) {
            members.remove(group);
        }
    }

    /** Whether messages list an open alert. One that flaps is held back without anybody's wish, so it keeps its group firing. */
    static boolean isListed(Alert alert) {
        return AlertPhase.of(alert).mayNotify();
    }

    /** The members of a group, except for the alerts of some notifications. */
    List<Notification> others(Group group, List<Notification> except) {
        Map<String, Notification> others = new HashMap<>(members.getOrDefault(group, Map.of()));
        except.forEach(one -> others.remove(one.alertId()));
        return List.copyOf(others.values());
    }

    /** Notes that a message about another open alert has listed these. The reminder of that alert will list them again. */
    void repeated(List<Alert> listed) {
        listed.forEach(alert -> repeated.add(alert.id()));
    }

    /** Has each member of a group remind again, as the one whose reminders have listed them may be gone. */
    void remindAll(Group group) {
        members.getOrDefault(group, Map.of()).keySet().forEach(repeated::remove);
    }

    /** Whether an alert was {@link #repeated} since this was last asked. */
    boolean takeRepeated(String alertId) {
        return repeated.remove(alertId);
    }
}
