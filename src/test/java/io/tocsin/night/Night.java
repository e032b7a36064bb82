package io.tocsin.night;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * An installation, what happens to it, and so what is true at each second.
 *
 * @param events in the order of their beginnings
 */
record Night(long seed, Installation installation, List<Event> events) {
    /** After the last event, alerts that flap need this long to become calm. */
    private static final int CALM = 30 * Span.MINUTE;

    /** Prometheus sends {@code InstanceDown} this long after a target is gone. */
    private static final int PROMETHEUS_HOLD = 70;

    int end() {
        int last = 0;
        for (Event event : events) {
            last = Math.max(last, event.span().until());
        }
        return last + CALM;
    }

    /** The same night with further events. */
    Night with(List<? extends Event> more) {
        List<Event> all = new ArrayList<>(events);
        all.addAll(more);
        all.sort(Comparator.comparing(event -> event.span().from()));
        return new Night(seed, installation, List.copyOf(all));
    }

    Night without(Class<? extends Event> kind) {
        return new Night(
                seed,
                installation,
                events.stream().filter(one -> !kind.isInstance(one)).toList());
    }

    <E extends Event> List<E> all(Class<E> kind) {
        List<E> found = new ArrayList<>();
        for (Event event : events) {
            if (kind.isInstance(event)) {
                found.add(kind.cast(event));
            }
        }
        return found;
    }

    /** Whether people have second contact methods or failing ones. */
    boolean hasPhoneTroubles() {
        return events.stream().anyMatch(event -> event instanceof Event.LaterCall || event instanceof Event.DeadMethod);
    }

    boolean isEverSlow(String receiver) {
        for (Event event : events) {
            if (event instanceof Event.SlowReceiver slow && slow.receiver().equals(receiver)) {
                return true;
            }
        }
        return false;
    }

    /** Null if the receiver answers at once. */
    Event.SlowReceiver slowness(String receiver, int at) {
        for (Event event : events) {
            if (event instanceof Event.SlowReceiver slow
                    && slow.receiver().equals(receiver)
                    && slow.span().contains(at)) {
                return slow;
            }
        }
        return null;
    }

    /** The contact methods of a person, in their order. */
    List<String> methods(String person) {
        return all(Event.LaterCall.class).stream().anyMatch(one -> one.person().equals(person))
                ? List.of(Installation.phone(person), Installation.call(person))
                : List.of(Installation.phone(person));
    }

    boolean refuses(String receiver, int at) {
        return all(Event.DeadMethod.class).stream()
                .anyMatch(
                        dead -> dead.receiver().equals(receiver) && dead.span().contains(at));
    }

    boolean isDead(String node, int at) {
        for (Event event : events) {
            if (event instanceof Event.Outage outage
                    && outage.span().contains(at)
                    && outage.nodes().contains(node)) {
                return true;
            }
        }
        return false;
    }

    /** Whether the exporter of a node answers. */
    boolean reports(String node, int at) {
        for (Event event : events) {
            if (event instanceof Event.LostExporter lost
                    && lost.span().contains(at)
                    && lost.node().equals(node)) {
                return false;
            }
        }
        return !isDead(node, at);
    }

    /** How late timers fire. */
    Duration lateness() {
        return Duration.ofMillis(all(Event.LateClock.class).stream()
                .mapToInt(Event.LateClock::millis)
                .sum());
    }

    /** When something was planned or sent. A late timer counts for the second for which it was set. */
    int second(Instant instant) {
        return Span.second(instant.minus(lateness()));
    }

    boolean repeatsAlerts() {
        return events.stream().anyMatch(Event.SteadyScrapes.class::isInstance);
    }

    boolean isEverLost(String node) {
        return events.stream()
                .anyMatch(event ->
                        event instanceof Event.Outage outage && outage.nodes().contains(node)
                                || event instanceof Event.LostExporter lost
                                        && lost.node().equals(node));
    }

    /** The seconds of a type's hold, which an exception may have changed. */
    int hold(String type, int usual) {
        for (Event event : events) {
            if (event instanceof Event.RuleException row && row.type().equals(type) && row.hold() != null) {
                return row.hold();
            }
        }
        return usual;
    }

    int backlogLimitMib() {
        return all(Event.RuleException.class).stream()
                .filter(row -> row.limitMib() != null)
                .mapToInt(Event.RuleException::limitMib)
                .findFirst()
                .orElse(SiteRules.BACKLOG_LIMIT_MIB);
    }

    /** The labels of the scrape targets of a node; the first is the exporter of the machine. */
    List<Map<String, String>> targets(String name, int at) {
        Installation.Node node = installation.node(name);
        String team = node.team();
        for (Event event : events) {
            if (event instanceof Event.Relabel change
                    && change.span().from() <= at
                    && change.node().equals(name)) {
                team = change.team();
            }
        }
        Map<String, String> machine = new HashMap<>(Map.of(
                "job", "node", "instance", name + ":9100", "team", team, "env", node.env(), "switch", node.place()));
        if (node.isSite()) {
            machine.keySet().retainAll(List.of("team", "env"));
        }
        for (Event event : events) {
            if (event instanceof Event.DependsOn label && label.node().equals(name)) {
                machine.put("depends_on", String.join(",", label.upstream()));
            }
        }
        return node.appTeam() == null
                ? List.of(machine)
                : List.of(machine, Map.of("job", "app", "instance", name + ":8080", "team", node.appTeam()));
    }

    /** The alerts of Prometheus, with those about targets that are down. */
    List<Event.Firing> firings() {
        List<Event.Firing> firings = all(Event.Firing.class);
        for (Event event : events) {
            if (event instanceof Event.Outage outage && outage.prometheus()) {
                outage.nodes().forEach(node -> addInstanceDown(firings, node, outage.span()));
            } else if (event instanceof Event.LostExporter lost && lost.prometheus()) {
                addInstanceDown(firings, lost.node(), lost.span());
            }
        }
        return firings;
    }

    private void addInstanceDown(List<Event.Firing> firings, String node, Span down) {
        if (down.length() > PROMETHEUS_HOLD) {
            Map<String, String> labels =
                    new HashMap<>(targets(node, down.from()).get(0));
            labels.put("severity", "critical");
            Span span = new Span(down.from() + PROMETHEUS_HOLD, down.until() + 10);
            firings.add(new Event.Firing(span, "InstanceDown", node, labels));
        }
    }

    List<Row> table(int at) {
        List<Row> rows = installation.rows();
        for (Event event : events) {
            if (event instanceof Event.Edit edit && edit.span().from() <= at) {
                rows = edit.rows();
            }
        }
        return rows;
    }
}
