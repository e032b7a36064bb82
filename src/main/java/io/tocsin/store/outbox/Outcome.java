package io.tocsin.store.outbox;

import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The new state of a notification, after an attempt or without one.
 *
 * @param notification the notification as it was due
 * @param attempt the attempt; null if none was made
 * @param state the new state
 * @param detail why it failed or was skipped; null otherwise
 * @param nextAttemptAt when a pending one is due (null: at once); null otherwise
 */
public record Outcome(
        Notification notification,
        Notification.Attempt attempt,
        NotificationState state,
        String detail,
        Instant nextAttemptAt) {
    /** When the notification is due; null if it waits no more. */
    public Instant due() {
        return state == NotificationState.PENDING
                ? Objects.requireNonNullElse(nextAttemptAt, notification.createdAt())
                : null;
    }

    /** Earlier attempts and this one; once, as a write whose answer got lost is repeated. */
    public List<Notification.Attempt> attemptsAfter(List<Notification.Attempt> earlier) {
        if (attempt == null
                || !earlier.isEmpty() && earlier.get(earlier.size() - 1).equals(attempt)) {
            return earlier;
        }
        List<Notification.Attempt> all = new ArrayList<>(earlier);
        all.add(attempt);
        return all;
    }
}
