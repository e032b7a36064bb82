package io.tocsin.notify.webpush;

import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.DeliveryResult.Retry;
import io.tocsin.tracking.Notification;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Sums up how one message fared at the devices of a person. A further attempt leaves out the devices that have it. */
final class DeviceResults {
    /** In the progress of an attempt: the ids of the devices whose service has accepted the message. Stored in databases. */
    private static final String ACCEPTED = "devices";

    private final Set<String> accepted = new TreeSet<>();
    private final List<Retry> retries = new ArrayList<>();
    private final List<String> texts = new ArrayList<>();
    private DeliveryResult unsent;
    private boolean refused;

    /** Begins with the devices that have accepted each of these notifications in an earlier attempt. */
    DeviceResults(List<Notification> notifications) {
        notifications.stream().limit(1).forEach(first -> accepted.addAll(acceptedBy(first)));
        notifications.forEach(one -> accepted.retainAll(acceptedBy(one)));
    }

    private static List<String> acceptedBy(Notification one) {
        return one.progress(ACCEPTED).stream()
                .flatMap(ids -> List.of(ids.split(" ")).stream())
                .toList();
    }

    boolean has(Device device) {
        return accepted.contains(device.id());
    }

    void add(Device device, DeliveryResult result) {
        texts.add(device.name() + ": " + result.text());
        if (result instanceof DeliveryResult.Delivered) {
            accepted.add(device.id());
        } else if (result instanceof Retry retry) {
            retries.add(retry);
        } else if (result instanceof DeliveryResult.Unsent) {
            unsent = result;
        } else if (result instanceof DeliveryResult.GiveUp) {
            refused = true;
        }
    }

    /** Delivered once a device has the message and none can still get it. One that waits holds no other message back. */
    DeliveryResult result() {
        if (unsent != null) {
            return unsent;
        }
        String text = texts.isEmpty() ? "accepted before" : String.join("; ", texts);
        if (retries.isEmpty() && !accepted.isEmpty()) {
            return new DeliveryResult.Delivered(text);
        }
        if (retries.isEmpty()) {
            // expired subscriptions are no failure of the receiver, which would stay an open alert
            return refused ? new DeliveryResult.GiveUp(text) : new DeliveryResult.Skip(text);
        }
        Retry soonest = retries.stream()
                .min(Comparator.comparing(retry -> retry.after().orElse(Duration.ZERO)))
                .orElseThrow();
        return accepted.isEmpty()
                ? new Retry(text, soonest.after(), Map.of(), soonest.cause())
                : new Retry(
                        text,
                        soonest.after(),
                        Map.of(ACCEPTED, String.join(" ", accepted), Notification.Attempt.PARTLY_DELIVERED, "true"),
                        Retry.Cause.MESSAGE);
    }
}
