package io.tocsin.night;

import static io.tocsin.night.Span.MINUTE;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Gives the people of a night quiet hours and contact methods that wait, repeat or take only critical alerts. Rows name people more
 * often and get delays, outsiders cover shifts, and outages have more consequences, so that all this meets on both kinds of route.
 */
final class Preferences {
    private static final Span ALL_NIGHT = new Span(0, 0);

    private final Installation installation;
    private final SplittableRandom random;
    private final List<Event> events;

    private Preferences(Night night) {
        installation = night.installation();
        random = new SplittableRandom(Long.reverseBytes(night.seed()));
        events = new ArrayList<>(night.events());
    }

    static Night night(long seed) {
        return addTo(NightGenerator.night(seed));
    }

    static Night addTo(Night plain) {
        return new Preferences(plain).vary(plain);
    }

    private Night vary(Night plain) {
        boolean methodsFail = chance(15);
        installation.people().forEach(person -> addPerson(person, methodsFail));
        installation.rotas().keySet().forEach(this::addCover);
        plain.all(Event.Outage.class).forEach(this::addConsequences);
        events.replaceAll(
                event -> event instanceof Event.Edit edit ? new Event.Edit(edit.span(), varied(edit.rows())) : event);
        events.sort(Comparator.comparing(event -> event.span().from()));
        return new Night(plain.seed(), installation.with(varied(installation.rows())), List.copyOf(events));
    }

    private void addPerson(String person, boolean methodsFail) {
        List<Event.ContactMethod> methods = new ArrayList<>();
        methods.add(method(Installation.phone(person), 0, chance(10)));
        if (chance(60)) {
            methods.add(method(Installation.call(person), chance(40) ? 0 : minutes(1, 8), chance(60)));
        }
        if (chance(40)) {
            methods.add(new Event.ContactMethod(ALL_NIGHT, Installation.ownPager(person), 0, 0, chance(20)));
        }
        events.addAll(methods);
        if (chance(60)) {
            int from = chance(40) ? 0 : duringAnOutage();
            events.add(new Event.QuietHours(new Span(from, from + minutes(20, 70)), person));
        }
        if (methodsFail && chance(40)) {
            Span dead = new Span(0, minutes(20, 100));
            methods.stream()
                    .filter(one -> !Installation.isPager(one.receiver()) && chance(80))
                    .forEach(one -> events.add(new Event.DeadMethod(dead, one.receiver())));
        }
    }

    /** A full minute in an outage, so that the outage begins before quiet hours and ends in them. */
    private int duringAnOutage() {
        Span span = events.stream()
                .filter(Event.Outage.class::isInstance)
                .map(Event::span)
                .findFirst()
                .orElse(new Span(0, 60 * MINUTE));
        return minutes(span.from() / MINUTE, span.until() / MINUTE);
    }

    private Event.ContactMethod method(String receiver, int after, boolean onlyCritical) {
        return new Event.ContactMethod(ALL_NIGHT, receiver, after, chance(50) ? minutes(4, 12) : 0, onlyCritical);
    }

    private void addCover(String rota) {
        if (chance(35)) {
            int from = random.nextInt(MINUTE, 60 * MINUTE);
            events.add(new Event.Takeover(new Span(from, from + minutes(5, 60)), rota, any(installation.people())));
        }
    }

    private void addConsequences(Event.Outage outage) {
        String team = any(installation.teams());
        for (int left = outage.span().length() < 5 * MINUTE ? 0 : random.nextInt(3); left > 0; left--) {
            String node = any(outage.nodes());
            int port = 8000 + events.size();
            Map<String, String> labels = Map.of(
                    "severity",
                    chance(50) ? "critical" : "warning",
                    "team",
                    team,
                    "job",
                    "service-" + port,
                    "instance",
                    node + ":" + port);
            int from = outage.span().from() + random.nextInt(outage.span().length() / 2);
            events.add(new Event.Firing(new Span(from, outage.span().until() + 30), "QueueStuck", node, labels));
        }
    }

    private List<Row> varied(List<Row> rows) {
        return rows.stream()
                .map(row -> row.receivers().isEmpty() ? row : varied(row))
                .toList();
    }

    private Row varied(Row row) {
        Set<String> receivers = new LinkedHashSet<>(row.receivers());
        for (String team : installation.teams()) {
            if (row.labels().equals(Match.of("team", team)) && chance(70)) {
                receivers.add(chance(85) ? Installation.rota(team) : Installation.lead(team));
            }
        }
        return new Row(
                row.labels(),
                row.severity(),
                row.hours(),
                List.copyOf(receivers),
                row.steps(),
                row.groupWait(),
                row.continues(),
                chance(20) ? minutes(1, 5) : 0,
                chance(20) ? any(List.of("none", "switch")) : "",
                row.unless(),
                row.zone());
    }

    private int minutes(int least, int most) {
        return random.nextInt(least, most + 1) * MINUTE;
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    private <T> T any(List<T> some) {
        return some.get(random.nextInt(some.size()));
    }
}
