package io.tocsin.oncall;

import io.tocsin.model.DidYouMean;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.PersonSettings.Defaults;
import io.tocsin.oncall.PersonSettings.QuietHours;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.YamlNode;
import io.tocsin.recipients.ContactMethodKind;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

/** Reads one entry of {@code oncall.people}. */
public final class PersonReader {
    /** The ways of a person whose entry names none. */
    private static final List<Contact> USUAL = List.of(
            new Contact("push", Duration.ZERO),
            new Contact("sms", Duration.ofMinutes(2)),
            new Contact("call", Duration.ofMinutes(5)));

    private final String name;
    private final ConfigSection entry;
    private final Set<ContactMethodKind> available;
    private final Defaults defaults;
    private final List<Contact> expected = new ArrayList<>();

    /** @param available the ways whose service is configured */
    PersonReader(String name, ConfigSection entry, Set<ContactMethodKind> available, Defaults defaults) {
        this.defaults = defaults;
        this.name = name;
        this.entry = entry;
        this.available = available;
    }

    /**
     * The person.
     *
     * @param receivers the names of the configured receivers
     * @param usualZone that of a person whose entry names none
     */
    PersonSettings read(Set<String> receivers, ZoneId usualZone) {
        ZoneId zone =
                entry.has("time_zone") ? entry.byDefault("time_zone", usualZone).value("time_zone") : usualZone;
        String phone = entry.parsed("phone", entry.optional("phone"), PersonSettings::number);
        if (phone != null && available.stream().noneMatch(ContactMethodKind::needsNumber)) {
            entry.warning("phone", "has no effect without the section phone");
        }
        List<Contact> contacts = ways(phone);
        for (Contact contact : contacts("receivers", "receiver")) {
            contacts.add(contact);
            expected.add(contact);
            if (!receivers.contains(contact.receiver())) {
                entry.warning(
                        "receivers",
                        "names " + contact.receiver() + ", which is not a receiver"
                                + DidYouMean.question(contact.receiver(), receivers));
            }
        }
        if (expected.isEmpty()) {
            entry.warning(
                    "receivers",
                    "is empty, so " + name + " is not notified"
                            + (available.isEmpty()
                                    ? ""
                                    : " before setting up a contact method in the web UI, under How to reach me"));
        }
        boolean neverQuiet = QuietHours.NONE.equals(entry.optional("quiet_hours"));
        QuietHours quiet =
                neverQuiet ? null : defaults.applyTo(quietHours(entry, entry.optional("quiet_hours"), zone), zone);
        return new PersonSettings(phone, contacts, quiet, zone, available, defaults);
    }

    /** The hours of the key {@code quiet_hours} in a section; null if it names none. */
    static QuietHours quietHours(ConfigSection section, String written, ZoneId zone) {
        return section.parsed(
                "quiet_hours", written, text -> text.equals(QuietHours.NONE) ? null : QuietHours.parse(text, zone));
    }

    /** The contacts that can be expected to work, as far as the configuration tells; after {@link #read}. */
    List<Contact> expected() {
        return expected;
    }

    private List<Contact> ways(String phone) {
        List<Contact> written = contacts("ways", "way");
        boolean usual = !entry.has("ways");
        entry.checkDistinct("ways", written.stream().map(Contact::receiver).toList());
        List<Contact> ways = new ArrayList<>();
        for (Contact contact : usual ? USUAL : written) {
            ContactMethodKind way = ContactMethodKind.named(contact.receiver()).orElse(null);
            if (way == null) {
                List<String> allowed = USUAL.stream().map(Contact::receiver).toList();
                entry.problem(
                        "ways",
                        contact.receiver() + " is not a contact method" + DidYouMean.hint(contact.receiver(), allowed));
            } else if (available.contains(way)) {
                Contact own = defaults.applyTo(contact.to(way.receiver(name)));
                ways.add(own);
                if (!usual || way.needsNumber() && phone != null) {
                    expected.add(own);
                }
                if (!usual && way.needsNumber() && !entry.has("phone")) {
                    entry.warning(
                            "ways",
                            "names " + way.wire()
                                    + ", which is left out until there is a number: set phone, or confirm one on the page");
                }
            } else if (!usual) {
                entry.warning(
                        "ways",
                        "names " + way.wire() + ", which is not used, as the section "
                                + (way.needsNumber() ? "phone" : "push") + " does not set it up");
            }
        }
        return ways;
    }

    private List<Contact> contacts(String key, String what) {
        return entry.list(key).stream()
                .map(text -> entry.parsed(key, text, one -> Contact.parse(one, what)))
                .filter(Objects::nonNull)
                .toList();
    }

    /** Whether an item in the list {@code ways} or {@code receivers} of a person is written as it should. */
    public static boolean isContact(YamlNode item, boolean way) {
        String text = item instanceof YamlNode.Scalar one && one.text() != null ? one.text() : "";
        try {
            String name = Contact.parse(text, "").receiver();
            return !way
                    || ContactMethodKind.named(name.toLowerCase(Locale.ROOT)).isPresent();
        } catch (IllegalArgumentException invalid) {
            return false;
        }
    }
}
