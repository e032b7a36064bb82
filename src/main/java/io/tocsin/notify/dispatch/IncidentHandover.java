package io.tocsin.notify.dispatch;

import io.tocsin.store.outbox.DeliveryPlan;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Lets a renamed receiver end the incidents that were opened under its former names. Each name has a queue of its own, which knows
 * neither what the others have sent nor what they are sending. For one dispatcher, on its event loop.
 */
final class IncidentHandover {
    /** The incidents of the triggers that this dispatcher is sending, by alert id. The dispatchers of later names read it. */
    private final Map<String, String> triggering = new ConcurrentHashMap<>();

    private Supplier<List<IncidentHandover>> formerNames = List::of;

    void follow(Supplier<List<IncidentHandover>> former) {
        formerNames = former;
    }

    /** Notes the triggers among notifications that are about to be sent, and returns the notifications as they are to be sent. */
    List<Notification> begin(List<Notification> due) {
        due.stream()
                .filter(one -> DeliveryPlan.triggers(one) && one.alert().incidentId() != null)
                .forEach(one -> triggering.put(one.alertId(), one.alert().incidentId()));
        // such an event would be skipped as this name has opened nothing; the service ignores it if no other name has
        // either
        return due.stream()
                .map(one -> one.first() && answers(one) && !formerNames.get().isEmpty()
                        ? one.following(false, one.answered())
                        : one)
                .toList();
    }

    /** The notification of an alert is no longer being sent. */
    void ended(String alertId) {
        triggering.remove(alertId);
    }

    /** Only the notifications of these alerts are still being sent. */
    void keepOnly(Set<String> alertIds) {
        triggering.keySet().retainAll(alertIds);
    }

    /** Whether a resolve or acknowledgement could arrive before a trigger that is being sent under a former name. */
    boolean overtakes(Notification one) {
        String incident = one.alert().incidentId();
        return answers(one)
                && incident != null
                && formerNames.get().stream().anyMatch(former -> former.triggering.containsValue(incident));
    }

    private static boolean answers(Notification one) {
        return one.change() == ChangeKind.RESOLVED || one.change() == ChangeKind.ACKNOWLEDGED;
    }
}
