package io.tocsin.report;

import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.store.kept.SentMessage;
import java.time.DayOfWeek;
import java.time.ZoneId;
import java.time.ZonedDateTime;

/**
 * A message as its reader has experienced it. Most are pages, which ask for a response; {@link #woke} tells them from the others.
 *
 * @param zone that of its person
 */
record Page(SentMessage message, ZoneId zone) {
    private static final int EVENING = 22;
    private static final int MORNING = 7;

    /** Whether it asked for a response and has arrived, or at least has rung. */
    boolean woke() {
        return message.kind() == SentMessage.Kind.PAGE && message.outcome() != SentMessage.Outcome.FAILED;
    }

    ZonedDateTime localTime() {
        return message.at().atZone(zone);
    }

    /** Whether it was sent between 22:00 and 07:00 by the person's clock. */
    boolean atNight() {
        int hour = localTime().getHour();
        return hour >= EVENING || hour < MORNING;
    }

    /** Whether it was sent on the person's Saturday or Sunday. */
    boolean atWeekend() {
        return localTime().getDayOfWeek().compareTo(DayOfWeek.SATURDAY) >= 0;
    }

    /** The person, or else the receiver. */
    String addressee() {
        return message.person() == null ? message.receiver() : message.person();
    }

    /** {@code push}, {@code sms} or {@code call}, or else the name of the receiver. */
    String method() {
        return ContactMethodKind.of(message.receiver())
                .map(ContactMethodKind::wire)
                .orElse(message.receiver());
    }
}
