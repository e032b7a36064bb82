package io.tocsin.monitor.lane;

import io.tocsin.model.Alert;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.alert.Decision;
import io.tocsin.monitor.alert.Lifecycle;
import io.tocsin.monitor.alert.Signal;
import io.tocsin.store.Transaction;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Ends an alert once more whose end the database has lost, and which the monitor no longer holds. Its incidents are resolved again,
 * as that does no harm and the first resolve may not have been sent. Other receivers get no second message. Immutable.
 */
final class LostEnds {
    private static final String REASON = "it had ended before the database went back";

    private final long epoch;
    private final Set<String> incidentReceivers;
    private final Set<String> openIncidents;
    private final Instant now;

    /** Takes what it needs of the monitor's present state. */
    LostEnds(ClusterMonitor monitor, Instant now) {
        this.epoch = monitor.epoch();
        this.incidentReceivers = Set.copyOf(monitor.outputs().incidentReceivers());
        this.openIncidents =
                monitor.openAlerts().stream().map(Alert::incidentId).collect(Collectors.toSet());
        this.now = now;
    }

    /** The transaction that ends a stored alert. */
    Transaction end(StoredAlert stored) {
        Decision.Changed ended = (Decision.Changed) new Lifecycle(stored.alert().ruleHash())
                .decide(stored, new Signal.Gone(TransitionCause.RESTORE, REASON, null), now);
        Alert alert = ended.life().alert();
        boolean endsIncident = alert.incidentId() != null && !openIncidents.contains(alert.incidentId());
        List<Notification> resolves = stored.tracking().heard().stream()
                .filter(receiver -> endsIncident && incidentReceivers.contains(receiver))
                .map(receiver -> new Notification(
                        alert,
                        receiver,
                        ChangeKind.RESOLVED,
                        REASON,
                        false,
                        now,
                        NotificationState.PENDING,
                        null,
                        now,
                        List.of()))
                .toList();
        Transaction.Change change = new Transaction.Change(ended.life(), ended.transitions(), ended.discarded());
        return new Transaction(
                alert.cluster(),
                epoch,
                now,
                List.of(change),
                resolves,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                0,
                List.of(),
                List.of());
    }
}
