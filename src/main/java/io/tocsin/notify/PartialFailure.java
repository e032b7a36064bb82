package io.tocsin.notify;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.tracking.Notification;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The response of a gateway, such as Apprise, that some of its services have failed, without saying which or how many. Each retry
 * repeats the message at those that work, so there are only two, and a newer message about the alert replaces them. All services
 * may have failed, however, so an unacknowledged critical alert goes on being retried slowly.
 */
public final class PartialFailure {
    /** A name in the progress of an attempt. Stored in databases. */
    private static final String MARK = "partial_failure";

    private static final List<Duration> FIRST_PAUSES = List.of(Duration.ofSeconds(5), Duration.ofSeconds(30));
    private static final Duration CRITICAL_PAUSE = Duration.ofMinutes(15);

    private PartialFailure() {}

    /** The result of such an attempt; {@code response} is for the alert's history. Other messages do not wait for it. */
    public static DeliveryResult of(String response) {
        return new DeliveryResult.Retry(
                response,
                Optional.empty(),
                Map.of(MARK, "true", Notification.Attempt.PARTLY_DELIVERED, "true"),
                DeliveryResult.Retry.Cause.MESSAGE);
    }

    /** Whether a result is marked as a partial failure. */
    public static boolean is(DeliveryResult result) {
        return result.progress().containsKey(MARK);
    }

    /** How many earlier attempts of a notification ended so. */
    public static int count(Notification notification) {
        return notification.progress(MARK).size();
    }

    /** How long a notification waits after one more such attempt; empty if it is not tried again. */
    public static Optional<Duration> pause(Notification notification) {
        int earlier = count(notification);
        if (earlier < FIRST_PAUSES.size()) {
            return Optional.of(FIRST_PAUSES.get(earlier));
        }
        Alert alert = notification.alert();
        return alert.severity() == Severity.CRITICAL && alert.state() == AlertState.FIRING
                ? Optional.of(CRITICAL_PAUSE)
                : Optional.empty();
    }
}
