package io.tocsin.night;

import io.tocsin.model.Alert;
import io.tocsin.night.Transcript.History;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Adds dependencies to a night, and faults that spread along them, while people acknowledge and silence parts of them. */
final class Chains {

    /** What can fail on a server, from the lowest layer up. */
    enum Layer {
        DISK("disk_usage"),
        DATABASE("postgresql_down"),
        CACHE("redis_down"),
        PROXY("haproxy_backend_down"),
        PROBE("component_unhealthy");

        final String alertType;

        Layer(String alertType) {
            this.alertType = alertType;
        }

        /** Null for an alert that has no layer. */
        static Layer of(String alertType) {
            return Stream.of(values())
                    .filter(one -> one.alertType.equals(alertType))
                    .findFirst()
                    .orElse(null);
        }
    }

    private final SplittableRandom random;
    private final List<String> nodes;
    private final List<Event> events;

    private Chains(Night plain, int servers) {
        random = new SplittableRandom(~plain.seed());

        nodes = plain.installation().nodes().stream()
                .map(Installation.Node::name)
                .limit(servers)
                .toList();
        events = new ArrayList<>(plain.events());
        // a server has one disk, so that a problem finds its alert by type
        events.removeIf(Event.FullDisk.class::isInstance);
    }

    static Night night(long seed) {
        return addTo(NightGenerator.night(seed), Integer.MAX_VALUE);
    }

    /** @param servers so many of the first ones take part */
    static Night addTo(Night plain, int servers) {
        Chains chains = new Chains(plain, servers);
        chains.addDependencies();
        List<Event.Outage> outages = plain.all(Event.Outage.class);
        int begin = outages.isEmpty() || chains.chance(50)
                ? chains.random.nextInt(300, 2400)
                : outages.get(0).span().from() + 60;
        chains.addFaults(begin);
        chains.addResponses(begin);
        chains.events.sort(Comparator.comparing(event -> event.span().from()));
        return new Night(plain.seed(), plain.installation(), List.copyOf(chains.events));
    }

    /** Whether an alert says that a label {@code depends_on} is wrong. Nobody corrects that at night, so its messages are left out. */
    static boolean isAboutALabel(Alert alert) {
        return alert.alertType().equals("depends_on_label");
    }

    /** Whether an alert is about a layer, or about the loss of a machine or a site. */
    static boolean mayBeLink(History alert) {
        return Layer.of(alert.type()) != null
                || alert.type().startsWith("node")
                || alert.type().equals("quorum_lost");
    }

    /** Whether the fault of one alert can break what another one is about. */
    static boolean liesBelow(Night night, History cause, History alert) {
        Layer lower = Layer.of(cause.type());
        Layer upper = Layer.of(alert.type());
        if (cause.node() == null || alert.node() == null) {
            return false;
        }
        if (cause.node().equals(alert.node())) {
            return lower != null
                    && upper != null
                    && lower.compareTo(upper) < 0
                    && (lower == Layer.DISK || upper.compareTo(Layer.PROXY) >= 0);
        }
        boolean isWork =
                upper == null ? night.installation().node(alert.node()).isSite() : upper.compareTo(Layer.PROXY) >= 0;
        return isWork && upstream(night, alert.node(), new HashSet<>()).contains(cause.node());
    }

    /** Some nodes, those that depend on them, and all on which any of these depend. */
    static Set<String> linkedWith(Night night, List<String> nodes) {
        Set<String> found = new HashSet<>(nodes);
        for (Event.DependsOn label : night.all(Event.DependsOn.class)) {
            Set<String> chain = upstream(night, label.node(), new HashSet<>(Set.of(label.node())));
            found.addAll(Collections.disjoint(chain, nodes) ? Set.of() : chain);
        }
        return found;
    }

    private static Set<String> upstream(Night night, String node, Set<String> found) {
        for (Event.DependsOn label : night.all(Event.DependsOn.class)) {
            if (label.node().equals(node)) {
                label.upstream().stream().filter(found::add).forEach(next -> upstream(night, next, found));
            }
        }
        return found;
    }

    /** Chance makes chains and circles, and now and then a name is mistyped. */
    private void addDependencies() {
        for (String node : nodes) {
            if (chance(70)) {
                List<String> upstream =
                        chance(70) ? List.of(anyNode()) : List.of(anyNode(), chance(20) ? "unknown" : anyNode());
                events.add(new Event.DependsOn(new Span(0, 0), node, upstream));
            }
        }
    }

    /** Most begin and end together. Some come later, some outlast the repair, and some come and go. */
    private void addFaults(int begin) {
        int repair = begin + random.nextInt(200, 1500);
        for (String node : nodes) {
            for (Layer layer : Layer.values()) {
                if (!chance(layer.compareTo(Layer.PROXY) < 0 ? 15 : 35)) {
                    continue;
                }
                int from = begin + (chance(80) ? random.nextInt(-45, 90) : random.nextInt(90, 900));
                for (int returns = chance(12) ? random.nextInt(2, 7) : 0; returns > 0; returns--) {
                    Span span = new Span(from, from + random.nextInt(40, 100));
                    events.add(new Event.LayerFault(span, node, layer));
                    from = span.until() + random.nextInt(40, 100);
                }
                int until = Math.max(repair, from + 60) + random.nextInt(chance(75) ? 30 : 900);
                events.add(new Event.LayerFault(new Span(from, until), node, layer));
            }
        }
    }

    private void addResponses(int begin) {
        if (chance(50)) {
            events.add(new Event.Answer(soonAfter(begin, 0), random.nextInt(1000), chance(30) ? 240 : 0));
        }
        if (chance(40)) {
            String type = Layer.values()[random.nextInt(Layer.values().length)].alertType;
            events.add(new Event.Silence(
                    soonAfter(begin - 100, random.nextInt(60, 1200)),
                    chance(50) ? Match.of("node", anyNode()) : Match.of("alertname", type)));
        }
        if (chance(20)) {
            events.add(new Event.Restart(soonAfter(begin, 0)));
        }
    }

    private Span soonAfter(int begin, int length) {
        int from = begin + random.nextInt(300);
        return new Span(from, from + length);
    }

    private String anyNode() {
        return nodes.get(random.nextInt(nodes.size()));
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }
}
