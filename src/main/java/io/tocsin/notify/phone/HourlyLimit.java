package io.tocsin.notify.phone;

import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.store.PhoneStore.Waiting;
import io.tocsin.tracking.Notification;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Bounds the calls, or the SMS, that a person gets in an hour. The first message about a critical alert is always sent, and further
 * calls about one are only spaced out.
 */
record HourlyLimit(PhoneSettings.Way way, PhoneLog log, Instant now) {
    private static final Duration HOUR = Duration.ofHours(1);

    /** The time from one call to the next beyond the limit. */
    private static final Duration SPACING = Duration.ofMinutes(5);

    private static final Duration LOOK_AGAIN = Duration.ofMinutes(1);

    /**
     * The result of notifications that get no message now: a retry if they wait for their turn, a skip if they are dropped. Empty if
     * the message may be sent.
     *
     * @param asking those that ask for an answer
     * @param due the alerts that the message would name, with their present severity
     */
    Optional<DeliveryResult> holdsBack(List<Notification> asking, List<Waiting> due) {
        List<Notification> critical = asking.stream()
                .filter(one -> one.alert().severity() == Severity.CRITICAL)
                .toList();
        Stream<String> raised = due.stream()
                .filter(one -> calls() && one.present().severity() == Severity.CRITICAL)
                .map(Waiting::alertId);
        if (counted(HOUR).count() < way.perHour()
                || Stream.concat(critical.stream().map(Notification::alertId), raised)
                        .anyMatch(this::isFirst)) {
            return Optional.empty();
        }
        String why = " after " + allowed() + " within an hour (phone." + (calls() ? "calls" : "sms") + "_per_hour)";
        if (!calls() || critical.isEmpty()) {
            return Optional.of(new DeliveryResult.Skip("held back" + why));
        }
        // the rise of a warning comes after its notification, so that must not wait long
        Duration longest = critical.size() < asking.size() ? LOOK_AGAIN : SPACING;
        return counted(SPACING)
                .map(call -> call.at)
                // a clock that was set back must not stop the calls
                .filter(at -> !at.isAfter(now))
                .max(Comparator.naturalOrder())
                .map(last -> Duration.between(now, last.plus(SPACING)))
                .map(left -> new DeliveryResult.Retry(
                        "waits, as calls are " + Text.duration(SPACING) + " apart" + why,
                        Optional.of(left.compareTo(longest) < 0 ? left : longest),
                        Map.of(),
                        DeliveryResult.Retry.Cause.MESSAGE));
    }

    /** Tells the person that messages are dropped. */
    String notice() {
        return "You have had " + allowed() + " within an hour. Further ones are held back, except "
                + (calls() ? "those about critical alerts." : "the first about a new critical alert.");
    }

    private boolean isFirst(String alertId) {
        return counted(log.messages.stream()).noneMatch(one -> one.isAbout(alertId, Severity.CRITICAL));
    }

    private Stream<PhoneMessage> counted(Duration last) {
        return counted(log.within(last, now));
    }

    /** A call that the network has not connected has neither rung nor cost anything; an SMS is charged either way. */
    private Stream<PhoneMessage> counted(Stream<PhoneMessage> messages) {
        return messages.filter(one -> !calls() || !one.state.failed());
    }

    private boolean calls() {
        return way.way() == ContactMethodKind.CALL;
    }

    private String allowed() {
        return calls() ? Text.counted(way.perHour(), "call") : way.perHour() + " SMS";
    }
}
