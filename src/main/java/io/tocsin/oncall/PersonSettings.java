package io.tocsin.oncall;

import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.model.UnknownImpact;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.StoredWays.Choice;
import io.tocsin.platform.time.WeekTime;
import io.tocsin.recipients.ContactMethodKind;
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
 * @param defaults what applies where the person says nothing; {@code contacts} and {@code quietHours} include it
 */
public record PersonSettings(
        String phone,
        List<Contact> contacts,
        QuietHours quietHours,
        ZoneId zone,
        Set<ContactMethodKind> ways,
        Defaults defaults) {
    private static final Pattern E164 = Pattern.compile("\\+[1-9]\\d{6,14}");

    public PersonSettings {
        contacts = List.copyOf(contacts);
        ways = Set.copyOf(ways);
    }

    /**
     * What the section {@code oncall} says for all people.
     *
     * @param callsFor the lowest severity for which a call is made that names none; null for any
     * @param quietHours those of people who name none, whatever their zone; null for none
     */
    public record Defaults(Severity callsFor, QuietHours quietHours) {
        /** Calls are made for any severity, and at any hour. */
        public static final Defaults NONE = new Defaults(null, null);

        /** The lowest severity for a way or receiver that names none; null for any. */
        public Severity least(String receiver) {
            return ContactMethodKind.of(receiver).orElse(null) == ContactMethodKind.CALL ? callsFor : null;
        }

        /** A contact with the severity that applies to it. */
        public Contact applyTo(Contact contact) {
            return contact.least() != null
                    ? contact
                    : new Contact(contact.receiver(), contact.after(), contact.every(), least(contact.receiver()));
        }

        /**
         * The quiet hours that apply to a person in a zone; null for none. Only if there are hours for all, they and those of each
         * person let alerts of {@linkplain UnknownImpact unknown impact} through.
         *
         * @param own null if the person names none
         */
        public QuietHours applyTo(QuietHours own, ZoneId zone) {
            if (quietHours == null) {
                return own;
            }
            QuietHours hours = own == null ? quietHours : own;
            return new QuietHours(hours.from(), hours.to(), zone, true);
        }
    }

    /** What is stored about the person, with the {@link #defaults} where the person's choice says nothing. */
    public StoredWays completed(StoredWays stored) {
        Choice choice = stored.choice();
        if (choice == null) {
            return stored;
        }
        return stored.with(new Choice(
                choice.contacts().stream().map(defaults::applyTo).toList(),
                choice.neverQuiet() ? null : defaults.applyTo(choice.quietHours(), choice.zone()),
                choice.zone(),
                choice.neverQuiet()));
    }

    /**
     * A phone number without the blanks, hyphens, slashes and parentheses that people write into it, and without the invisible
     * direction marks that copying adds.
     *
     * @throws IllegalArgumentException with what is allowed, and without the text
     */
    public static String number(String text) {
        String number = Text.withoutFormatting(text).replace("(0)", "").replaceAll("[\\h()./\\p{Pd}]", "");
        if (!E164.matcher(number).matches()) {
            throw new IllegalArgumentException(
                    "is not a phone number with its country code; write it like \"+43 660 1234567\"");
        }
        return number;
    }

    /** The same with other quiet hours; null for none. */
    PersonSettings with(QuietHours others) {
        return new PersonSettings(phone, contacts, others, zone, ways, defaults);
    }

    /**
     * The hours of each day in which a person is notified of critical alerts only.
     *
     * @param to their end, on the next day if it is earlier than {@code from}
     * @param zone they follow the wall clock there
     * @param passUnknownImpact whether warnings of {@linkplain UnknownImpact unknown impact} come through too
     */
    public record QuietHours(LocalTime from, LocalTime to, ZoneId zone, boolean passUnknownImpact) {
        /** Written instead of hours by who wants none. */
        public static final String NONE = "none";

        private static final String TIME = "(24:00|(?:[01]?\\d|2[0-3]):[0-5]\\d)";
        private static final Pattern HOURS = Pattern.compile(TIME + "\\s*-\\s*" + TIME);

        public QuietHours {
            if (from.equals(to)) {
                throw new IllegalArgumentException("begin and end at " + from + "; write two different times");
            }
        }

        /** Hours that hold back every warning. */
        public QuietHours(LocalTime from, LocalTime to, ZoneId zone) {
            this(from, to, zone, false);
        }

        /**
         * The hours in a text such as {@code 22:00-07:00}.
         *
         * @throws IllegalArgumentException with what is allowed
         */
        public static QuietHours parse(String text, ZoneId zone) {
            Matcher parts = HOURS.matcher(text.strip());
            if (!parts.matches()) {
                throw new IllegalArgumentException("expected two times of day, such as \"22:00-07:00\", or none");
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
