package io.tocsin.night;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;

/** Adds to a night that several people acknowledge an outage, and that people change their minds, some in the same second. */
final class HandBacks {
    private HandBacks() {}

    static Night night(long seed) {
        return addTo(NightGenerator.night(seed));
    }

    static Night addTo(Night night) {
        long seed = night.seed();
        SplittableRandom random = new SplittableRandom(Long.rotateLeft(seed, 17));
        List<Event> events = new ArrayList<>(night.events());
        for (Event.Outage outage : night.all(Event.Outage.class)) {
            for (int i = random.nextInt(outage.nodes().size() > 1 ? 6 : 2); i > 0; i--) {
                int at = outage.span().from()
                        + random.nextInt(Math.min(outage.span().length(), 10 * Span.MINUTE));
                events.add(new Event.Answer(new Span(at, at), random.nextInt(1000), 0));
            }
        }
        for (Event event : List.copyOf(events)) {
            while (event instanceof Event.Answer && random.nextInt(100) < 45) {
                events.add(after(event.span().from(), random));
            }
        }
        events.sort(Comparator.comparing(event -> event.span().from()));
        return new Night(seed, night.installation(), List.copyOf(events));
    }

    private static Event after(int answered, SplittableRandom random) {
        int at = answered + (random.nextInt(10) == 0 ? 0 : random.nextInt(12 * Span.MINUTE));
        Event.HandBack.Kind[] kinds = Event.HandBack.Kind.values();
        return new Event.HandBack(
                new Span(at, at),
                kinds[random.nextInt(kinds.length)],
                random.nextInt(1000),
                random.nextInt(8) * Span.MINUTE);
    }
}
