package io.tocsin.monitor.webhooks;

import io.tocsin.model.AlertKey;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Head;
import io.tocsin.model.Reading;
import io.tocsin.model.Severity;
import io.tocsin.sources.WebhookMessage;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What is known of one key of a webhook. Senders repeat requests, and a retry can overtake a later message, so this decides whether the
 * next message is news. In doubt it is, if it starts an alert, and it is not, if it ends one.
 *
 * @param time the latest time in its bodies, by the clock of the sender; null if none had one
 * @param severity that of its latest start
 * @param receivedAt when its latest message arrived
 * @param lasts for how long after that this state holds; null for no limit
 */
record LatestMessage(AlertKey key, State state, Instant time, Severity severity, Instant receivedAt, Duration lasts) {
    /** The label that marks a stored reading as one of these. Its value is the key. */
    private static final String KEY_LABEL = "__webhook_key__";

    /** A sender's clock may be so far ahead. A time beyond that, such as one in the year 9999, must not shut out later starts. */
    private static final Duration MOST_AHEAD = Duration.ofMinutes(5);

    /** A sender that has missed the response retries for at most so long. It is the longest delivery policy that SNS allows. */
    private static final Duration RETRIES_WITHIN = Duration.ofHours(1);

    enum State {
        /** It has an alert of its own. */
        OPEN,
        /** It has started while its webhook had too many alerts, and is only counted. */
        COUNTED,
        /** Its sender, its duration or an exception has ended it. */
        ENDED,
        /** A person has resolved its alert, although its sender has not ended it. */
        RESOLVED;

        boolean isOver() {
            return this == ENDED || this == RESOLVED;
        }
    }

    /** Whether a message tells of something that happened before this one. */
    boolean isNewerThan(WebhookMessage message) {
        if (time == null || message.time() == null) {
            return false;
        }
        boolean doubted = message.kind() == WebhookMessage.Kind.START && time.isAfter(receivedAt.plus(MOST_AHEAD));
        return message.time().isBefore(doubted ? receivedAt : time);
    }

    /**
     * Whether a start is the one that is known already. After an end it is not, as some senders give an incident that reopens the time
     * of its creation. Neither is a more severe one: Sentry raises a warning to critical under the same time. After a person's
     * resolution, only a retry is: Google reports an error that is back two days later under the time of its first occurrence.
     */
    boolean isRepeatedBy(WebhookMessage start, Instant now) {
        return state != State.ENDED
                && (state != State.RESOLVED || now.isBefore(receivedAt.plus(RETRIES_WITHIN)))
                && time != null
                && time.equals(start.time())
                && start.content().severity().compareTo(severity) <= 0;
    }

    /** When its state ends by itself; null for never. */
    Instant dueAt() {
        return lasts == null ? null : receivedAt.plus(lasts);
    }

    /** The same in a state that holds from now on. */
    LatestMessage in(State other, Instant now, Duration otherLasts) {
        return new LatestMessage(key, other, time, severity, now, otherLasts);
    }

    /** The same in a state that holds for some time after its latest message; null for no limit. */
    LatestMessage lasting(State other, Duration otherLasts) {
        return in(other, receivedAt, otherLasts);
    }

    /** The form in which the store keeps it among the readings that last. It never becomes a fact. */
    Reading stored() {
        Map<String, Object> context = new HashMap<>(Map.of("state", state.name()));
        if (time != null) {
            context.put("time", time.toString());
        }
        if (lasts != null) {
            context.put("lasts", lasts.toString());
        }
        Head head = Head.of(key.cluster(), null, receivedAt, null).labelled(Map.of(KEY_LABEL, key.subject()));
        return new ExternalAlert(head, key.alertType(), severity, key.alertType(), context);
    }

    /** The inverse of {@link #stored}; empty for any other reading. */
    static Optional<LatestMessage> of(Reading stored) {
        if (!(stored instanceof ExternalAlert alert) || !alert.labels().containsKey(KEY_LABEL)) {
            return Optional.empty();
        }
        Map<String, Object> context = alert.context();
        try {
            return Optional.of(new LatestMessage(
                    new AlertKey(
                            alert.cluster(), alert.alertType(), alert.labels().get(KEY_LABEL)),
                    State.valueOf(String.valueOf(context.get("state"))),
                    context.get("time") instanceof String time ? Instant.parse(time) : null,
                    alert.severity(),
                    alert.receivedAt(),
                    context.get("lasts") instanceof String lasts ? Duration.parse(lasts) : null));
        } catch (IllegalArgumentException | DateTimeParseException sentByAnotherSystem) {
            return Optional.empty();
        }
    }
}
