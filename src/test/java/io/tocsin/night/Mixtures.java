package io.tocsin.night;

import static io.tocsin.night.Span.MINUTE;

import io.tocsin.night.Installation.Node;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Puts the other generators on top of each other, as pages get lost where features meet. It adds what only makes sense then: probed
 * sites that are lost with what they depend on, stopped exporters whose machines die later, and presses on the buttons of messages.
 */
final class Mixtures {
    private final Random random;
    private final long seed;
    private final List<Event> events;
    private Installation installation;

    private Mixtures(Night night, Random random) {
        this.random = random;
        this.seed = night.seed();
        this.events = new ArrayList<>(night.events());
        this.installation = night.installation();
    }

    static Night night(long seed) {
        Random random = new Random(Long.rotateLeft(seed * 0x9E3779B97F4A7C15L, 37));
        int size = random.nextInt(100);
        Night night = size < 70
                ? NightGenerator.night(seed)
                : size < 95 ? NightGenerator.nightWithOutage(seed) : RespondedOutages.night(seed);
        night = random.nextInt(100) < 75 ? Chains.addTo(night, 4) : night;
        night = switch (random.nextInt(12)) {
            case 0, 1 -> PhoneTroubles.addTo(night);
            case 2, 3 -> Preferences.addTo(night);
            case 4 -> SlowReceivers.addTo(night);
            default -> night;
        };
        night = new Mixtures(night, random).addOwnParts();
        return random.nextInt(100) < 20 ? HandBacks.addTo(night) : night;
    }

    private Night addOwnParts() {
        if (chance(35)) {
            addStoppedExporters();
        }
        if (chance(50)) {
            addSites();
        }
        for (int left = random.nextInt(3); left > 0; left--) {
            press(anyFault().span().from() + between(45, 400));
        }
        if (chance(15)) {
            events.add(new Event.Restart(moment(anyFault().span().from() + between(0, 500))));
        }
        events.sort(Comparator.comparing(event -> event.span().from()));
        return new Night(seed, installation, List.copyOf(events));
    }

    /** Somebody responds to the warning, or to the critical alert that follows it, before some of the machines die. */
    private void addStoppedExporters() {
        Night night = new Night(seed, installation, events);
        List<String> spare = new ArrayList<>(installation.nodes().stream()
                .filter(node -> node.appTeam() == null && !night.isEverLost(node.name()))
                .map(Node::name)
                .filter(node -> !installation.quorum().contains(node))
                .toList());
        if (spare.isEmpty()) {
            return;
        }
        Collections.shuffle(spare, random);
        List<String> stopped = spare.subList(0, Math.min(spare.size(), chance(25) ? 1 : between(5, 7)));
        int from = between(2, 30) * MINUTE + between(0, 59);
        int responded = from + (chance(50) ? between(70, 280) : between(7, 9) * MINUTE);
        int death = responded + between(20, 400);
        int until = death + between(6, 20) * MINUTE;
        stopped.forEach(node -> events.add(new Event.LostExporter(new Span(from, until), node, false)));
        List<String> dead = stopped.subList(0, chance(50) ? stopped.size() : between(1, stopped.size()));
        events.add(new Event.Outage(new Span(death, until), List.copyOf(dead), false));
        if (chance(80)) {
            press(responded);
        }
    }

    /** The sites depend on the node of some fault. They are lost soon after it, for that reason or another, and may outlast it. */
    private void addSites() {
        Event fault = anyFault();
        String upstream = fault instanceof Event.LayerFault layer
                ? layer.node()
                : fault instanceof Event.Outage outage
                        ? outage.nodes().get(0)
                        : installation.nodes().get(0).name();
        String team = chance(70) ? installation.node(upstream).team() : any(installation.teams());
        List<Node> nodes = new ArrayList<>(installation.nodes());
        List<String> lost = new ArrayList<>();
        for (int i = chance(60) ? between(1, 2) : between(4, 6); i > 0; i--) {
            nodes.add(Node.site("site" + i, chance(85) ? team : any(installation.teams())));
            events.add(new Event.DependsOn(new Span(0, 0), "site" + i, List.of(upstream)));
            lost.add("site" + i);
        }
        Night night = new Night(seed, installation, events);
        if (chance(30)) {
            installation.nodes().stream()
                    .map(Node::name)
                    .filter(node -> !night.isEverLost(node))
                    .limit(2)
                    .forEach(lost::add);
        }
        int from = Math.max(2 * MINUTE, fault.span().from() + (chance(60) ? between(-40, 30) : between(30, 280)));
        int until = Math.max(from + 90, fault.span().until()) + (chance(60) ? between(0, 30) : between(5, 15) * MINUTE);
        events.add(new Event.Outage(new Span(from, until), List.copyOf(lost), false));
        installation = new Installation(
                installation.teams(),
                nodes,
                installation.quorum(),
                installation.rows(),
                installation.windows(),
                installation.handover());
    }

    private void press(int at) {
        boolean silences = chance(35);
        events.add(new Event.Press(
                moment(at), silences, random.nextInt(1000), silences || chance(60) ? 0 : between(20, 200)));
    }

    /** The manual does not say what holds between two events of the same second. */
    private Span moment(int second) {
        boolean taken = events.stream()
                .anyMatch(one -> one.span().from() == second || one.span().until() == second);
        return taken ? moment(second + 1) : new Span(second, second);
    }

    private Event anyFault() {
        List<Event> faults = events.stream()
                .filter(event -> Stream.of(
                                Event.Gauge.class, Event.Outage.class, Event.Firing.class, Event.LostExporter.class)
                        .anyMatch(kind -> kind.isInstance(event)))
                .toList();
        return faults.isEmpty() ? new Event.Restart(new Span(10 * MINUTE, 20 * MINUTE)) : any(faults);
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    private int between(int least, int most) {
        return random.nextInt(least, most + 1);
    }

    private <T> T any(List<T> some) {
        return some.get(random.nextInt(some.size()));
    }
}
