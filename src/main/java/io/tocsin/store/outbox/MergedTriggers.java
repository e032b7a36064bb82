package io.tocsin.store.outbox;

import io.tocsin.model.Incident;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Makes one event of the triggers of an incident that would otherwise wait for a receiver's rate limit. One trigger is sent, and the
 * others count as sent once the receiver has accepted it. If it fails they go on waiting, so merging loses no page.
 */
public final class MergedTriggers {
    /** As many as the owner of a cluster gives the present state of at once. Further ones become the next event. */
    static final int MOST = 5000;

    /** A cause says more than its consequences, and the latest trigger of a group counts the alerts before it. */
    private static final Comparator<Notification> SAYS_MOST_FIRST = Comparator.comparing(
                    (Notification one) -> one.alert().severity())
            .thenComparing(MergedTriggers::opensAgain)
            .thenComparing(MergedTriggers::raises)
            .thenComparing(one -> one.attempts().isEmpty())
            .thenComparing(one -> Incident.of(one.alert()).count())
            .thenComparing(Notification::createdAt)
            .reversed();

    private MergedTriggers() {}

    /**
     * The events for some notifications. The first notification of each is the one to send, and has its highest severity.
     *
     * @param due as a {@link DeliveryQueue} that takes turns has handed them out together, so that no acknowledgement or resolve
     *     of an incident lies between its triggers
     */
    public static List<List<Notification>> of(List<Notification> due) {
        Map<Object, List<Notification>> byIncident = new LinkedHashMap<>();
        for (Notification one : due) {
            String incident = incidentOf(one);
            byIncident
                    .computeIfAbsent(incident == null ? OutboxRow.Key.of(one) : incident, any -> new ArrayList<>())
                    .add(one);
        }
        return byIncident.values().stream().map(MergedTriggers::event).toList();
    }

    /** Leaves a trigger for the next event if it asks for more than the one that is sent, as a warning does that opens again. */
    private static List<Notification> event(List<Notification> triggers) {
        triggers.sort(SAYS_MOST_FIRST);
        Notification sent = triggers.get(0);
        return triggers.stream()
                .filter(one -> opensAgain(sent) || !opensAgain(one))
                .filter(one -> raises(sent) || !raises(one))
                .toList();
    }

    /** The incident in which a notification can be merged; null if it is no plain trigger. */
    static String incidentOf(Notification one) {
        return DeliveryPlan.callsForAction(one.change()) ? one.alert().incidentId() : null;
    }

    /** Whether a trigger has to notify people although its incident may be acknowledged. */
    static boolean opensAgain(Notification one) {
        return one.change() != ChangeKind.FELL
                && (one.answered() || one.change() == ChangeKind.ACK_EXPIRED || one.followsPause());
    }

    /** Opsgenie needs a request of its own to change the priority. */
    private static boolean raises(Notification one) {
        return one.change() == ChangeKind.RAISED && !one.first();
    }
}
