package io.tocsin.oncall.service;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Limit;
import io.tocsin.model.Severity;
import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.OwnContacts;
import io.tocsin.oncall.Recipients;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.store.History;
import io.tocsin.tracking.AlertPhase;
import io.tocsin.tracking.NotificationState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Says where a test page may go at present. Any thread.
 *
 * @param routed gives the names that the rules in force notify
 * @param confirming gives the receivers through which a test page can be confirmed
 */
record TestPageTargets(OnCall onCall, History history, Supplier<Set<String>> routed, Supplier<Set<String>> confirming) {
    /** More are a storm, which is no time for a test. */
    @Limit("unacknowledged alerts up to which test pages are sent")
    private static final int MOST_ALERTS = 1000;

    /** Warnings often stay unacknowledged for weeks, as that of a certificate does. */
    private static final Duration WARNING_WAITS = Duration.ofDays(1);

    /** A reply counts for the SMS of a day, each of which may have been sent an hour after its notification was made. */
    private static final Duration REPLY_COUNTS = Duration.ofHours(25);

    OwnContacts contacts() {
        return new OwnContacts(onCall.get(), routed.get());
    }

    /** The contact methods of a person that get a test page. */
    List<String> methods(String person) {
        return contacts().testable(person, confirming.get());
    }

    /** The same, but none while a page of the person is unanswered. Blocks. */
    List<String> methodsUnlessPaged(String person, Instant now) {
        List<String> methods = methods(person);
        return methods.isEmpty() || isPaged(person, now) ? List.of() : methods;
    }

    /** Whether an alert waits for a response of the person, also if its page is still on its way. Blocks. */
    boolean isPaged(String person, Instant now) {
        Recipients recipients = onCall.get();
        Set<String> receivers =
                recipients.tried(person).stream().map(Contact::receiver).collect(Collectors.toSet());
        History.Page firing = history.alerts(
                new History.Query(Set.of(AlertState.FIRING), Set.of(), null, null, null, null, MOST_ALERTS));
        return firing.next() != null
                || firing.alerts().stream()
                        .filter(alert -> alert.teamAcks().given().stream()
                                .noneMatch(one -> person.equals(
                                        recipients.personMeant(one.ack().by()))))
                        .anyMatch(alert -> AlertPhase.of(alert).mayNotify()
                                ? pages(alert, receivers, now)
                                : takesReply(alert, person, now));
    }

    /** A suppressed alert waits for nobody, but a reply "ack" to the SMS of a test would acknowledge it, and it would never page again. */
    private boolean takesReply(Alert alert, String person, Instant now) {
        String sms = ContactMethodKind.SMS.receiver(person);
        return onCall.get().receivers().contains(sms)
                && history.notifications(alert.id()).stream()
                        .filter(one -> one.receiver().equals(sms) && one.state() != NotificationState.SKIPPED)
                        .anyMatch(one -> one.createdAt().plus(REPLY_COUNTS).isAfter(now));
    }

    private boolean pages(Alert alert, Set<String> receivers, Instant now) {
        return history.notifications(alert.id()).stream()
                .filter(one -> receivers.contains(one.receiver()) && one.state() != NotificationState.SKIPPED)
                .anyMatch(one -> alert.severity() == Severity.CRITICAL
                        || one.createdAt().plus(WARNING_WAITS).isAfter(now));
    }
}
