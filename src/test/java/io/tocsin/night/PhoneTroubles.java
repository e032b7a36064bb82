package io.tocsin.night;

import static io.tocsin.night.Span.MINUTE;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;

/** Gives the people of a night a second contact method, lets methods fail, and adds overrides. Whoever does not answer sleeps. */
final class PhoneTroubles {
    private PhoneTroubles() {}

    static Night night(long seed) {
        return addTo(NightGenerator.night(seed));
    }

    static Night addTo(Night night) {
        long seed = night.seed();
        SplittableRandom random = new SplittableRandom(~seed);
        List<Event> events = new ArrayList<>(night.events());
        for (String person : night.installation().people()) {
            List<String> methods = new ArrayList<>(List.of(Installation.phone(person)));
            if (random.nextInt(100) < 60) {
                events.add(new Event.LaterCall(new Span(0, 0), person, random.nextInt(2, 12) * MINUTE));
                methods.add(Installation.call(person));
            }
            int from = random.nextBoolean() ? 0 : random.nextInt(60 * MINUTE);
            int kind = random.nextInt(100);
            for (String method : kind < 30 ? methods : kind < 40 ? methods.subList(0, 1) : List.<String>of()) {
                events.add(new Event.DeadMethod(new Span(from, from + random.nextInt(20, 100) * MINUTE), method));
            }
        }
        night.installation().rotas().forEach((rota, people) -> {
            if (random.nextInt(100) < 30) {
                int from = random.nextInt(5 * MINUTE, 60 * MINUTE);
                Span span = new Span(from, from + random.nextInt(2, 40) * MINUTE);
                events.add(new Event.Takeover(span, rota, people.get(random.nextInt(2))));
            }
        });
        events.sort(Comparator.comparing(event -> event.span().from()));
        return new Night(seed, night.installation(), List.copyOf(events));
    }
}
