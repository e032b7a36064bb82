package io.tocsin.cli.sources.add;

import io.tocsin.cli.oncall.WaysCommand;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.PersonSettings.QuietHours;
import io.tocsin.oncall.PersonWays;
import io.tocsin.oncall.StoredWays;
import io.tocsin.oncall.service.PersonResponse;
import io.tocsin.oncall.service.PersonResponse.OfferedMethod;
import io.tocsin.recipients.ContactMethodKind;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Asks the running member what its store has about people, for a command that cannot read that store. */
final class MemberWays {
    private MemberWays() {}

    /** By person; empty unless the member responds for all of them. Blocks. */
    static Optional<Map<String, StoredWays>> ask(RunningMember member, Set<String> people) {
        if (people.isEmpty() && member.ask("/api/v1/members").isEmpty()) {
            return Optional.empty();
        }
        Map<String, StoredWays> ways = new HashMap<>();
        for (String name : people) {
            PersonResponse person =
                    member.ask(WaysCommand.path(name), PersonResponse.class).orElse(null);
            if (person == null) {
                return Optional.empty();
            }
            ways.put(name, stored(person));
        }
        return Optional.of(ways);
    }

    private static StoredWays stored(PersonResponse person) {
        String number = person.phone();
        StoredWays stored =
                new StoredWays(person.chosen() ? choice(person) : null, person.phoneChosen() ? number : null, Map.of());
        for (OfferedMethod offer : person.offered()) {
            String receiver = offer.receiver();
            String problem = offer.problem();
            ContactMethodKind way = ContactMethodKind.of(receiver).orElse(null);
            if (way == null) {
                stored = stored.withFailure(receiver, problem);
            } else if (way.needsNumber() ? number != null : !PersonWays.NO_DEVICE.equals(problem)) {
                stored = stored.with(way, new StoredWays.Report(problem, number));
            }
        }
        return stored;
    }

    private static StoredWays.Choice choice(PersonResponse person) {
        List<Contact> contacts = person.ways().stream()
                .map(way -> new Contact(way.receiver(), way.after(), way.every(), way.minSeverity()))
                .toList();
        ZoneId zone = person.timeZone();
        String quiet = person.quietHours();
        return new StoredWays.Choice(
                contacts, quiet == null ? null : QuietHours.parse(quiet, zone), zone, quiet == null);
    }
}
