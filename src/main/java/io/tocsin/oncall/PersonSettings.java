package io.tocsin.oncall;

import io.tocsin.model.WayKind;
import io.tocsin.model.WeekTime;
import io.tocsin.oncall.OnCallSettings.Contact;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An entry of {@code oncall.people}.
 *
 * @param phone the number in the format E.164, such as {@code +436601234567}; null if there is none
 * @param contacts the person's ways and receivers, in order, whether they work or not
 * @param quietHours null if there are none
 * @param zone the time zone of the person
 * @param ways the ways whose service is configured
 */
public record PersonSettings(
        String phone, List<Contact> contacts, QuietHours quietHours, ZoneId zone, Set<WayKind> ways) {
    private static final Pattern E164 = Pattern.compile("\\+[1-9]\\d{6,14}");

    public PersonSettings {
        contacts = List.copyOf(contacts);
        ways = Set.copyOf(ways);
    }

    /**
     * A phone number without the blanks, hyphens, slashes and parentheses that people write into it.
     *
     * @throws IllegalArgumentException with what is allowed, and without the text
     */
    public static String number(String text) {
        String number = text.replace("(0)", "").replaceAll("[\\h()./-]", "");
        if (!E164.matcher(number).matches()) {
            throw new IllegalArgumentException(
                    "is not a phone number with its country code; write it like \"+43 660 1234567\"");
        }
        return number;
    }

    /** The same with other quiet hours; null for none. */
    PersonSettings with(QuietHours others) {
        return new PersonSettings(phone, contacts, others, zone, ways);
    }

    /**
     * The hours of each day in which a person is notified of critical alerts only.
     *
     * @param to their end, on the next day if it is earlier than {@code from}
     * @param zone they follow the wall clock there
     */
    public record QuietHours(LocalTime from, LocalTime to, ZoneId zone) {
        private static final String TIME = "(24:00|(?:[01]?\\d|2[0-3]):[0-5]\\d)";
        private static final Pattern HOURS = Pattern.compile(TIME + "\\s*-\\s*" + TIME);

        public QuietHours {
            if (from.equals(to)) {
                throw new IllegalArgumentException("begin and end at " + from + "; write two different times");
            }
        }

        /**
         * The hours in a text such as {@code 22:00-07:00}.
         *
         * @throws IllegalArgumentException with what is allowed
         */
        public static QuietHours parse(String text, ZoneId zone) {
            Matcher parts = HOURS.matcher(text.strip());
            if (!parts.matches()) {
                throw new IllegalArgumentException("expected two times of day, such as \"22:00-07:00\"");
            }
            return new QuietHours(WeekTime.time(parts.group(1)), WeekTime.time(parts.group(2)), zone);
        }

        /** The end of the quiet hours that an instant is in; null if it is in none. */
        public Instant endAfter(Instant at) {
            ZonedDateTime local = at.atZone(zone);
            boolean begun = !local.toLocalTime().isBefore(from);
            boolean ended = !local.toLocalTime().isBefore(to);
            if (from.isBefore(to) ? !begun || ended : !begun && ended) {
                return null;
            }
            return local.toLocalDate()
                    .plusDays(ended ? 1 : 0)
                    .atTime(to)
                    .atZone(zone)
                    .withLaterOffsetAtOverlap()
                    .toInstant();
        }

        /** As {@link #parse} reads them. */
        public String text() {
            return from + "-" + to;
        }
    }
}
