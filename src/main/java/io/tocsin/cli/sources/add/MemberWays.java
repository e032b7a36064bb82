package io.tocsin.cli.sources.add;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.oncall.WaysCommand;
import io.tocsin.cli.output.Json;
import io.tocsin.model.Severity;
import io.tocsin.model.WayKind;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.PersonSettings.QuietHours;
import io.tocsin.oncall.PersonWays;
import io.tocsin.oncall.StoredWays;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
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
            JsonNode person = member.ask(WaysCommand.path(name));
            if (!person.has("chosen")) {
                return Optional.empty();
            }
            ways.put(name, stored(person));
        }
        return Optional.of(ways);
    }

    private static StoredWays stored(JsonNode person) {
        String number = person.path("phone").textValue();
        StoredWays stored = new StoredWays(
                person.path("chosen").asBoolean() ? choice(person) : null,
                person.path("phone_chosen").asBoolean() ? number : null,
                Map.of());
        for (JsonNode offer : person.path("offered")) {
            String receiver = Json.text(offer, "receiver");
            String problem = offer.path("problem").textValue();
            WayKind way = WayKind.of(receiver).orElse(null);
            if (way == null) {
                stored = stored.withFailure(receiver, problem);
            } else if (way.needsNumber() ? number != null : !PersonWays.NO_DEVICE.equals(problem)) {
                stored = stored.with(way, new StoredWays.Report(problem, number));
            }
        }
        return stored;
    }

    private static StoredWays.Choice choice(JsonNode person) {
        List<Contact> contacts = new ArrayList<>();
        for (JsonNode way : person.path("ways")) {
            contacts.add(new Contact(
                    Json.text(way, "receiver"),
                    Duration.ofMillis(way.path("after_ms").asLong()),
                    way.hasNonNull("every_ms")
                            ? Duration.ofMillis(way.path("every_ms").asLong())
                            : null,
                    Severity.ofWord(Json.text(way, "min_severity")).orElse(null)));
        }
        ZoneId zone = ZoneId.of(Json.text(person, "time_zone"));
        String quiet = person.path("quiet_hours").textValue();
        return new StoredWays.Choice(
                contacts, quiet == null ? null : QuietHours.parse(quiet, zone), zone, quiet == null);
    }
}
