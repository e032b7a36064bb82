package io.tocsin.oncall;

import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.PersonSettings.QuietHours;
import io.tocsin.recipients.ContactMethodKind;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What members share about the ways of a person, beside the configuration.
 *
 * @param choice what was chosen on the page or by a command; null if the configuration applies
 * @param phone the number that a code has confirmed; null if that of the configuration applies
 * @param reports the last word of their services about ways
 * @param failing by name, why a receiver of the person that is no way fails
 */
public record StoredWays(
        Choice choice, String phone, Map<ContactMethodKind, Report> reports, Map<String, String> failing) {
    /** Of a person about whom nothing is stored. */
    public static final StoredWays NONE = new StoredWays(null, null, Map.of());

    public StoredWays {
        reports = Map.copyOf(reports);
        failing = Map.copyOf(failing);
    }

    /** Of a person whose receivers do not fail. */
    public StoredWays(Choice choice, String phone, Map<ContactMethodKind, Report> reports) {
        this(choice, phone, reports, Map.of());
    }

    /**
     * How a person wants to be reached.
     *
     * @param quietHours null if the person names none
     * @param neverQuiet whether the person does not want the quiet hours that apply to all either
     * @param zone the time zone that was chosen with them
     */
    public record Choice(List<Contact> contacts, QuietHours quietHours, ZoneId zone, boolean neverQuiet) {
        public Choice {
            contacts = List.copyOf(contacts);
        }
    }

    /**
     * Whether a way works.
     *
     * @param problem why it does not; null if it does
     * @param number the number that this is about; null for a way that needs none
     */
    public record Report(String problem, String number) {}

    /** The same with another choice; null for none. */
    public StoredWays with(Choice other) {
        return new StoredWays(other, phone, reports, failing);
    }

    /** The same with another report about a way; null for none. */
    public StoredWays with(ContactMethodKind way, Report report) {
        Map<ContactMethodKind, Report> all = new HashMap<>(reports);
        all.compute(way, (any, before) -> report);
        return new StoredWays(choice, phone, all, failing);
    }

    /** The same with the reason for which a receiver that is no way fails; null if it works. */
    public StoredWays withFailure(String receiver, String problem) {
        Map<String, String> all = new HashMap<>(failing);
        all.compute(receiver, (any, before) -> problem);
        return new StoredWays(choice, phone, reports, all);
    }

    /** The same with another number; null for none. */
    public StoredWays withPhone(String other) {
        return new StoredWays(choice, other, reports, failing);
    }
}
