package io.tocsin.notify;

import io.tocsin.model.Alert;
import io.tocsin.tracking.Notification;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;

/** A receiver whose every message has the whole state of a group of alerts, as Alertmanager's webhooks do. */
public interface GroupReceiver extends Receiver {
    /**
     * The identity of a group.
     *
     * @param route tells groups with equal labels apart
     * @param labels those that its alerts are grouped by, with their values
     */
    record Group(String route, Map<String, String> labels) {}

    /** The group that an alert joins with its first notification. It stays there until it ends. */
    Group groupOf(Alert alert);

    /** How many of these changes, from the first, fit into one message; at least 1. */
    int fitting(List<Notification> changes);

    /**
     * Delivers the state of a group, once.
     *
     * @param changes the notifications that share the result, each of another alert; not empty
     * @param others the other alerts of the group that are open and not suppressed
     */
    Future<DeliveryResult> deliver(Group group, List<Notification> changes, List<Alert> others);
}
