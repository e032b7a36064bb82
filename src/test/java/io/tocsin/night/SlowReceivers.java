package io.tocsin.night;

import static io.tocsin.night.Span.MINUTE;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Makes the pagers and chats of a night slow, and adds bursts of brief alerts, which share incidents and end while requests run. */
final class SlowReceivers {
    private SlowReceivers() {}

    static Night night(long seed) {
        return addTo(NightGenerator.night(seed));
    }

    static Night addTo(Night night) {
        long seed = night.seed();
        Installation installation = night.installation();
        SplittableRandom random = new SplittableRandom(Long.reverse(seed));
        List<Event> events = new ArrayList<>(night.events());
        for (int burst = random.nextInt(2, 6); burst > 0; burst--) {
            addBurst(events, "Burst" + burst, installation, random);
        }
        List<String> receivers = new ArrayList<>(installation.teamPagers());
        installation.teams().forEach(team -> receivers.add(Installation.chat(team)));
        for (String receiver : receivers) {
            Span span = new Span(0, random.nextInt(30, 90) * MINUTE);
            events.add(new Event.SlowReceiver(span, receiver, random.nextInt(5, 60), random.nextInt(60)));
        }
        events.sort(Comparator.comparing(event -> event.span().from()));
        return new Night(seed, installation, List.copyOf(events));
    }

    private static void addBurst(List<Event> events, String name, Installation installation, SplittableRandom random) {
        String team =
                installation.teams().get(random.nextInt(installation.teams().size()));
        int from = random.nextInt(2 * MINUTE, 40 * MINUTE);
        int until = from + random.nextInt(10, 25);
        for (int pod = random.nextInt(2, 6); pod > 0; pod--) {
            Span span = new Span(from + random.nextInt(10), until + random.nextInt(4));
            Map<String, String> labels = Map.of("severity", "critical", "team", team, "pod", "pod-" + pod);
            events.add(new Event.Firing(span, name, null, labels));
        }
    }
}
