package io.tocsin.oncall;

import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.PersonSettings.QuietHours;
import io.tocsin.recipients.ContactMethodKind;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a person is reached at present: what is stored wins over the configuration.
 *
 * @param name the person's name
 */
public record PersonWays(String name, PersonSettings configured, StoredWays stored) {
    /** The problem of push for a person without a device. */
    public static final String NO_DEVICE = "is not switched on on any device";

    /** The number that counts; null if there is none. */
    public String number() {
        return stored.phone() == null ? configured.phone() : stored.phone();
    }

    /** The ways and receivers that the person wants, whether they work or not. */
    public List<Contact> contacts() {
        return stored.choice() == null ? configured.contacts() : stored.choice().contacts();
    }

    /** The quiet hours; null if there are none. */
    public QuietHours quietHours() {
        return stored.choice() == null
                ? configured.quietHours()
                : stored.choice().quietHours();
    }

    /** The time zone of the quiet hours. */
    public ZoneId zone() {
        return stored.choice() == null ? configured.zone() : stored.choice().zone();
    }

    /** The names of the receivers that the person can choose from: the ways that are set up, then those of the configuration. */
    public List<String> offered() {
        return Stream.concat(
                        configured.ways().stream().sorted().map(way -> way.receiver(name)),
                        configured.contacts().stream()
                                .map(Contact::receiver)
                                .filter(one -> !ContactMethodKind.isWay(one)))
                .distinct()
                .toList();
    }

    /** Why a way or receiver cannot reach the person; empty if nothing speaks against it. */
    public Optional<String> problem(String receiver) {
        ContactMethodKind way = ContactMethodKind.of(receiver).orElse(null);
        if (!offered().contains(receiver)) {
            return Optional.of(way == null ? "is no longer a receiver of " + name : "is not set up on this server");
        }
        if (way == null) {
            return Optional.ofNullable(stored.failing().get(receiver));
        }
        StoredWays.Report report = stored.reports().get(way);
        if (!way.needsNumber()) {
            return report == null ? Optional.of(NO_DEVICE) : Optional.ofNullable(report.problem());
        }
        if (number() == null) {
            return Optional.of("needs a confirmed phone number");
        }
        return report != null && number().equals(report.number())
                ? Optional.ofNullable(report.problem())
                : Optional.empty();
    }

    /**
     * The contacts that work. If the earliest ones do not, the others move up by as much, so that the person does not wait for a
     * way that reaches no one. A person who has set up nothing keeps the times of the configuration, as everyone has ways by default.
     */
    public List<Contact> working() {
        List<Contact> working = contacts().stream()
                .filter(one -> problem(one.receiver()).isEmpty())
                .toList();
        boolean untouched = stored.equals(StoredWays.NONE) && number() == null;
        Duration lost = untouched ? Duration.ZERO : earliest(working).minus(earliest(contacts()));
        return working.stream().map(one -> one.waiting(one.after().minus(lost))).toList();
    }

    /**
     * The contacts that have reported a failure, each with its {@link #problem}, in the person's order. Those that were never set up
     * are not among them.
     */
    public Map<Contact, String> failing() {
        Map<Contact, String> failing = new LinkedHashMap<>();
        for (Contact contact : contacts()) {
            ContactMethodKind way = ContactMethodKind.of(contact.receiver()).orElse(null);
            boolean reported =
                    way == null || stored.reports().containsKey(way) && (!way.needsNumber() || number() != null);
            if (reported && offered().contains(contact.receiver())) {
                problem(contact.receiver()).ifPresent(problem -> failing.put(contact, problem));
            }
        }
        return failing;
    }

    private static Duration earliest(List<Contact> contacts) {
        return contacts.stream()
                .map(Contact::after)
                .min(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }
}
