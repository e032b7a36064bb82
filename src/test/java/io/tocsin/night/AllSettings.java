package io.tocsin.night;

import io.tocsin.recipients.ContactMethodKind;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Combines {@link HandBacks} with {@link Preferences}. Rows get exceptions and time zones, and people get time zones, push, SMS and
 * calls. A quarter of the nights have no preferences, so that the strictest invariants check the rows.
 */
final class AllSettings {
    /** In the last two, midnight is at 03:30 and 04:00 of the night. */
    private static final List<ZoneId> ZONES = Stream.of(
                    "Asia/Kathmandu", "America/Los_Angeles", "America/St_Johns", "America/Halifax")
            .map(ZoneId::of)
            .toList();

    private final Installation installation;
    private final SplittableRandom random;
    private final List<Event> events;

    private AllSettings(Night night, SplittableRandom random) {
        this.installation = night.installation();
        this.random = random;
        this.events = new ArrayList<>(night.events());
    }

    static Night night(long seed) {
        SplittableRandom random = new SplittableRandom(Long.rotateLeft(seed, 41));
        Night night = HandBacks.addTo(random.nextInt(4) == 0 ? NightGenerator.night(seed) : Preferences.night(seed));
        return new AllSettings(night, random).addTo(night);
    }

    private Night addTo(Night night) {
        // with methods that fail, only the ends of alerts would be checked
        events.removeIf(Event.DeadMethod.class::isInstance);
        for (Event.QuietHours hours : night.all(Event.QuietHours.class)) {
            events.add(new Event.Abroad(new Span(0, 0), hours.person(), any(ZONES)));
        }
        installation.people().stream().filter(person -> random.nextInt(4) > 0).forEach(this::useWays);
        events.replaceAll(
                event -> event instanceof Event.Edit edit ? new Event.Edit(edit.span(), varied(edit.rows())) : event);
        events.sort(Comparator.comparing(event -> event.span().from()));
        return new Night(night.seed(), installation.with(varied(installation.rows())), List.copyOf(events));
    }

    private void useWays(String person) {
        ContactMethodKind first = any(List.of(ContactMethodKind.PUSH, ContactMethodKind.SMS));
        ContactMethodKind second = first == ContactMethodKind.PUSH && random.nextBoolean()
                ? ContactMethodKind.SMS
                : ContactMethodKind.CALL;
        replace(Installation.phone(person), first.receiver(person));
        replace(Installation.call(person), second.receiver(person));
    }

    private void replace(String receiver, String way) {
        events.replaceAll(event ->
                event instanceof Event.ContactMethod one && one.receiver().equals(receiver)
                        ? new Event.ContactMethod(one.span(), way, one.after(), one.every(), one.onlyCritical())
                        : event);
    }

    private List<Row> varied(List<Row> rows) {
        return rows.stream().map(this::varied).toList();
    }

    private Row varied(Row row) {
        List<List<Match>> unless = new ArrayList<>();
        while (random.nextInt(100) < 35) {
            unless.add(exception());
        }
        // a table is refused if an exception leaves nothing of its row
        List<Match> given = new ArrayList<>(row.labels());
        if (row.severity() != null) {
            given.addAll(Match.of("severity", row.severity()));
        }
        unless.removeIf(given::containsAll);
        return row.with(unless, row.hours() == null ? null : any(ZONES));
    }

    private List<Match> exception() {
        Installation.Node node = any(installation.nodes());
        return any(List.of(
                Match.of("node", node.name()),
                Match.of("env", node.env()),
                Match.of("alertname", "disk_usage", "QueueStuck"),
                List.of(new Match("team", List.of(node.team())), new Match("severity", List.of("warning")))));
    }

    private <T> T any(List<T> some) {
        return some.get(random.nextInt(some.size()));
    }
}
