package io.tocsin.oncall.service;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.tocsin.model.Severity;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.PersonSettings.Defaults;
import io.tocsin.oncall.PersonWays;
import io.tocsin.recipients.ContactMethodKind;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How a person is reached: the response of {@code GET /api/v1/oncall/people/{person}} and of the changes below that path.
 *
 * @param reachable whether a contact method works
 * @param chosen whether the person's choice replaces the configuration
 * @param offered the contact methods that can be chosen
 * @param quietHours like {@code 22:00-07:00}; null for none
 * @param defaultQuietHours those of people without their own; null for none
 * @param phone null without a number
 * @param phoneChosen whether the person has confirmed it, in place of that of the configuration
 * @param pendingPhone null unless a number waits for its code
 * @param test the last one; null before the first
 */
public record PersonResponse(
        String name,
        boolean reachable,
        boolean chosen,
        List<ChosenMethod> ways,
        List<OfferedMethod> offered,
        String quietHours,
        String defaultQuietHours,
        ZoneId timeZone,
        String phone,
        boolean phoneChosen,
        PendingPhone pendingPhone,
        LastTest test,
        @JsonUnwrapped LastReached reached) {
    /**
     * A contact method in force.
     *
     * @param way such as {@code sms}; null for a configured receiver
     * @param problem null if it works
     * @param every null if it is not repeated
     */
    public record ChosenMethod(
            String receiver,
            String way,
            String problem,
            @JsonProperty("after_ms") Duration after,
            @JsonProperty("every_ms") Duration every,
            Severity minSeverity) {}

    /** A contact method that can be chosen, with the lowest severity that it takes by default. */
    public record OfferedMethod(String receiver, String way, String problem, Severity minSeverity) {}

    /** A number to which a code was sent. */
    public record PendingPhone(String phone, Instant expiresAt, int triesLeft, Delivery result) {}

    /** A {@link SendResult}. */
    public record Delivery(String receiver, String way, SendResult.State state, String answer) {
        private static Delivery of(SendResult result) {
            return new Delivery(result.receiver(), wayOf(result.receiver()), result.state(), result.answer());
        }
    }

    /** A test of all contact methods. */
    public record LastTest(Instant at, List<TestResult> results) {}

    /**
     * The test of one contact method.
     *
     * @param respondedAt null until the person has confirmed it
     */
    public record TestResult(@JsonUnwrapped Delivery delivery, boolean asksForResponse, Instant respondedAt) {}

    /** When and by which receiver a page last reached the person, and when a test page was sent that has not; each null for never. */
    public record LastReached(Instant reachedAt, String reachedBy, Instant unansweredTestAt) {
        static LastReached of(PersonDocument document) {
            Optional<Map.Entry<String, Instant>> last = document.lastResponse();
            return new LastReached(
                    last.map(Map.Entry::getValue).orElse(null),
                    last.map(Map.Entry::getKey).orElse(null),
                    document.unansweredTestAt());
        }
    }

    static PersonResponse of(PersonWays stored, PersonDocument document, Instant now) {
        PersonWays person = new PersonWays(
                stored.name(), stored.configured(), stored.configured().completed(stored.stored()));
        Defaults defaults = person.configured().defaults();
        return new PersonResponse(
                person.name(),
                !person.working().isEmpty(),
                person.stored().choice() != null,
                person.contacts().stream().map(one -> chosen(person, one)).toList(),
                person.offered().stream()
                        .map(one -> new OfferedMethod(
                                one, wayOf(one), person.problem(one).orElse(null), orAny(defaults.least(one))))
                        .toList(),
                person.quietHours() == null ? null : person.quietHours().text(),
                defaults.quietHours() == null ? null : defaults.quietHours().text(),
                person.zone(),
                person.number(),
                person.stored().phone() != null,
                pending(document.pending(), now),
                lastTest(document, now),
                LastReached.of(document));
    }

    /** The lowest severity of a contact, which is null for any. */
    static Severity orAny(Severity least) {
        return least == null ? Severity.INFO : least;
    }

    private static String wayOf(String receiver) {
        return ContactMethodKind.of(receiver).map(ContactMethodKind::wire).orElse(null);
    }

    private static ChosenMethod chosen(PersonWays person, Contact one) {
        String problem = person.problem(one.receiver()).orElse(null);
        return new ChosenMethod(
                one.receiver(), wayOf(one.receiver()), problem, one.after(), one.every(), orAny(one.least()));
    }

    private static PendingPhone pending(PendingNumber pending, Instant now) {
        return pending == null || !pending.isOpen(now)
                ? null
                : new PendingPhone(
                        pending.number(),
                        pending.expiresAt(),
                        PendingNumber.MAX_TRIES - pending.wrongTries(),
                        Delivery.of(pending.result()));
    }

    private static LastTest lastTest(PersonDocument document, Instant now) {
        WayTestResults test = document.test();
        if (test == null) {
            return null;
        }
        List<TestResult> results = new ArrayList<>();
        for (SendResult one : test.results()) {
            Instant response = document.responses().get(one.receiver());
            results.add(new TestResult(
                    Delivery.of(one.asOf(test.at(), now)),
                    test.paged().contains(one.receiver()),
                    response == null || response.isBefore(test.at()) ? null : response));
        }
        return new LastTest(test.at(), results);
    }
}
