package io.tocsin.monitor.plan;

import io.tocsin.model.Alert;
import io.tocsin.model.ChangeKind;
import io.tocsin.model.Notification;
import io.tocsin.model.NotificationState;
import io.tocsin.model.Severity;
import io.tocsin.model.UnknownImpact;
import io.tocsin.oncall.PersonSettings.QuietHours;
import io.tocsin.oncall.Recipients;
import io.tocsin.store.outbox.DeliveryPlan;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** When the receivers of one alert are due, by the delays, quiet hours and intervals of their people. */
final class PersonalTimes {
    private final Alert alert;
    private final Severity severity;
    private final Set<String> names;
    private final Recipients recipients;
    private final Instant now;
    private final boolean anyHour;
    private final Map<String, Duration> addressed;

    /** @param names those that the rules route or escalate the alert to */
    PersonalTimes(Alert alert, Set<String> names, Recipients recipients, Instant now) {
        this(alert, alert.severity(), names, recipients, now);
    }

    /** @param severity how severe the alert is for these names, which decides on their quiet hours */
    PersonalTimes(Alert alert, Severity severity, Set<String> names, Recipients recipients, Instant now) {
        this(alert, severity, names, recipients, now, severity == Severity.CRITICAL);
    }

    private PersonalTimes(
            Alert alert, Severity severity, Set<String> names, Recipients recipients, Instant now, boolean anyHour) {
        this.anyHour = anyHour;
        this.alert = alert;
        this.severity = severity;
        this.names = names;
        this.recipients = recipients;
        this.now = now;
        this.addressed = recipients.of(alert, severity, names, now);
    }

    /** The receivers behind the names. */
    Set<String> addressed() {
        return addressed.keySet();
    }

    /** How long a receiver waits for an acknowledgement. */
    Duration delay(String receiver) {
        return addressed.getOrDefault(receiver, Duration.ZERO);
    }

    /** Whether the person of a receiver is not to be disturbed by the alert now. */
    boolean isQuiet(String receiver) {
        return quietUntil(receiver, now) != null;
    }

    private Instant quietUntil(String receiver, Instant at) {
        QuietHours hours = anyHour ? null : recipients.quietHours(receiver, names.contains(receiver));
        return hours == null || hours.passUnknownImpact() && severity == Severity.WARNING && UnknownImpact.of(alert)
                ? null
                : hours.endAfter(at);
    }

    /**
     * When a notification is due. After quiet hours the ways of a person follow each other as they do at other times.
     *
     * @param waits whether it waits for an acknowledgement
     */
    Instant due(String receiver, boolean waits) {
        Instant due = waits ? now.plus(delay(receiver)) : now;
        Instant morning = waits ? morning(receiver) : quietUntil(receiver, now);
        return morning == null ? due : morning.plus(delay(receiver));
    }

    /** The end of the quiet hours that hold a receiver back now or after its delay; null if none do. */
    Instant morning(String receiver) {
        Instant morning = quietUntil(receiver, now);
        return morning == null ? quietUntil(receiver, now.plus(delay(receiver))) : morning;
    }

    /** The same without quiet hours, for people whom a colleague has asked for. */
    PersonalTimes atAnyHour() {
        return new PersonalTimes(alert, severity, names, recipients, now, true);
    }

    /** When receivers are reminded, after these notifications have been planned; the same map if nothing changes. */
    Map<String, Instant> reminders(Map<String, Instant> before, List<Notification> planned) {
        Map<String, Duration> intervals =
                planned.isEmpty() ? Map.of() : recipients.intervals(alert, severity, names, now);
        if (intervals.isEmpty()) {
            return before;
        }
        Map<String, Instant> after = new HashMap<>(before);
        for (Notification one : planned) {
            Duration every = intervals.get(one.receiver());
            boolean calls = DeliveryPlan.callsForAction(one.change())
                    && DeliveryPlan.standsForOtherChanges(one.reason())
                    && (one.change() != ChangeKind.FELL || isQuiet(one.receiver()));
            if (every != null && calls && one.state() == NotificationState.PENDING) {
                after.put(one.receiver(), one.nextAttemptAt().plus(every));
            }
        }
        return after;
    }
}
