package io.tocsin.night;

import static io.tocsin.night.Span.MINUTE;

import io.tocsin.night.Installation.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Adds faults that come and go to a night, as causes and as consequences, with exceptions, series that end, and people who respond to
 * old messages. Play these nights with the {@linkplain SiteRules user's rules}.
 */
final class Rhythms {
    private static final Span ALL_NIGHT = new Span(0, 0);

    /** A dead node raises its alert after about this many seconds. */
    private static final int NODE_HOLD = 40;

    private final Installation installation;
    private final SplittableRandom random;
    private final List<Event> events;

    /** The spans of the faults that were added. */
    private final List<Span> faults = new ArrayList<>();

    private Rhythms(Night night, SplittableRandom random) {
        this.installation = night.installation();
        this.random = random;
        this.events = new ArrayList<>(night.events());
    }

    /** Most nights have no preferences, so that the strictest invariants check them. */
    static Night night(long seed) {
        SplittableRandom random = new SplittableRandom(Long.rotateLeft(seed, 29));
        Night base = random.nextInt(8) == 0 ? Preferences.night(seed) : NightGenerator.night(seed);
        Night night = new Rhythms(base, random).addTo(base);
        return random.nextInt(4) == 0 ? HandBacks.addTo(night) : night;
    }

    private Night addTo(Night night) {
        if (chance(40)) {
            events.removeIf(event -> event instanceof Event.Outage || event instanceof Event.LostExporter);
        }
        int first = between(0, 9);
        addTrouble(first);
        int second = between(0, 29);
        if (second < 10 && second / 2 != first / 2) {
            addTrouble(second);
        }
        addPeople();
        events.add(new Event.SteadyScrapes(ALL_NIGHT, 30));
        // the manual does not say what holds between an edit or a silence and another event of the same second
        events.removeIf(event -> (event instanceof Event.Edit || event instanceof Event.Silence)
                && faults.stream()
                        .anyMatch(span -> span.from() == event.span().from()
                                || span.until() == event.span().from()));
        events.sort(Comparator.comparing(event -> event.span().from()));
        return new Night(night.seed(), installation, List.copyOf(events));
    }

    private void addTrouble(int kind) {
        Node node = any(installation.nodes());
        switch (kind) {
            case 0, 1 -> addFirings("CheckoutFails", node, rhythm(hold("CheckoutFails", 0)));
            case 2, 3 -> addBacklog(node);
            case 4 -> addOutages(List.of(node));
            case 5 -> addOutages(chance(50) ? List.of(node) : behindSwitchOf(node));
            case 6, 7 -> addUsersCause(any(SiteRules.LINKS.subList(0, 2)), node);
            case 8 -> addRaid(node);
            default -> addFillingDisk(node);
        }
    }

    /** When a fault is present whose alert has a hold of some seconds. */
    private List<Span> rhythm(int hold) {
        int[] downAndUp = switch (between(0, 9)) {
            case 0 -> new int[] {2 * MINUTE, MINUTE};
            case 1 -> new int[] {4 * MINUTE, MINUTE};
            case 2 -> new int[] {100, 50};
            case 3, 4 -> new int[] {hold + between(1, 12), between(35, 4 * MINUTE)};
            case 5 -> new int[] {hold + between(20, 60), between(140, 200)};
            case 6 -> new int[] {hold + between(30, 3 * MINUTE), Episodes.RETURN - hold + between(-30, 90)};
            case 7 -> new int[] {hold + between(30, 4 * MINUTE), 60 * MINUTE};
            default -> new int[] {between(30, 10 * MINUTE), between(35, 10 * MINUTE)};
        };
        int jitter = chance(50) ? 0 : between(1, 20);
        int at = between(2 * MINUTE, 30 * MINUTE);
        int end = at + between(15, 45) * MINUTE;
        List<Span> spans = new ArrayList<>();
        while (spans.size() < 2 || at < end && spans.size() < 20) {
            Span span = new Span(at, at + downAndUp[0] + between(0, jitter));
            spans.add(span);
            at = span.until() + downAndUp[1] + between(0, jitter);
        }
        if (downAndUp[1] < Episodes.RETURN && chance(20)) {
            spans.add(new Span(at, at + between(10, 20) * MINUTE));
        }
        faults.addAll(spans);
        return spans;
    }

    private List<Span> once(int from, int until) {
        faults.add(new Span(from, until));
        return List.of(new Span(from, until));
    }

    /** When a consequence is present: as a separate fault, with its cause and lagging by less than a minute, or in its own rhythm. */
    private List<Span> beside(List<Span> cause, int hold) {
        int last = cause.get(cause.size() - 1).until();
        return switch (between(0, 4)) {
            case 0, 1, 2 -> once(between(cause.get(0).from() - MINUTE, last - 1), last + between(1, 20) * MINUTE);
            case 3 -> following(cause);
            default -> rhythm(hold);
        };
    }

    private List<Span> following(List<Span> cause) {
        int late = between(1, 70);
        int lag = between(1, 55);
        List<Span> spans = new ArrayList<>();
        for (Span span : cause) {
            int free = spans.isEmpty() ? 0 : spans.get(spans.size() - 1).until() + 5;
            if (free <= span.from() + late && late < span.length()) {
                spans.add(new Span(span.from() + late, span.until() + lag));
            }
        }
        faults.addAll(spans);
        return spans;
    }

    /** The hold of a type in seconds, which an exception sets in some nights. */
    private int hold(String type, int usual) {
        if (chance(65)) {
            return usual;
        }
        int hold = any(List.of(0, 30, 2 * MINUTE, 5 * MINUTE));
        events.add(new Event.RuleException(ALL_NIGHT, type, null, hold));
        return hold;
    }

    private void addFirings(String name, Node node, List<Span> spans) {
        int port = 9000 + events.size() % 100;
        Map<String, String> labels = new HashMap<>();
        labels.put("severity", chance(80) ? "critical" : "warning");
        labels.put("team", chance(40) ? node.team() : any(installation.teams()));
        labels.put("job", "service-" + port);
        labels.put("instance", node.name() + ":" + port);
        spans.forEach(span -> events.add(new Event.Firing(span, name, node.name(), Map.copyOf(labels))));
    }

    private void addBacklog(Node node) {
        if (chance(60)) {
            events.add(new Event.RuleException(ALL_NIGHT, SiteRules.BACKLOG, any(List.of(2, 4, 8, 12, 32)), null));
        }
        int hold = hold(SiteRules.BACKLOG, MINUTE);
        List<Span> spans = rhythm(hold);
        if (chance(30)) {
            addFirings("BrokerBusy", any(installation.nodes()), spans);
            spans = beside(spans, hold);
        }
        addBacklog(node, spans);
    }

    private void addBacklog(Node node, List<Span> spans) {
        boolean leaves = chance(25);
        if (events.stream().noneMatch(Event.Backlog.class::isInstance)) {
            spans.forEach(span -> events.add(new Event.Backlog(span, node.name(), leaves)));
        }
    }

    private List<Node> behindSwitchOf(Node node) {
        return installation.nodes().stream()
                .filter(one -> one.place().equals(node.place()))
                .toList();
    }

    private void addOutages(List<Node> lost) {
        List<String> names = lost.stream().map(Node::name).toList();
        if (names.stream().anyMatch(this::hasRaid)) {
            return;
        }
        spare(names);
        int hold = names.size() == 1 && installation.quorum().isEmpty() && chance(30) ? hold("node_failure", 0) : 0;
        List<Span> spans = rhythm(NODE_HOLD + hold);
        boolean prometheus = chance(30);
        spans.forEach(span -> events.add(new Event.Outage(span, names, prometheus)));
        if (chance(60)) {
            addFirings("LoginFails", any(lost), beside(spans, 0));
        }
        if (chance(30)) {
            addBacklog(any(lost), beside(spans, MINUTE));
        }
    }

    /** Takes the other outages of some nodes out of the night, as a node is lost in one way at a time. */
    private void spare(List<String> names) {
        events.removeIf(event ->
                event instanceof Event.Outage outage && outage.nodes().stream().anyMatch(names::contains)
                        || event instanceof Event.LostExporter lost && names.contains(lost.node()));
    }

    private boolean hasRaid(String node) {
        return events.stream()
                .anyMatch(event ->
                        event instanceof Event.DegradedRaid raid && raid.node().equals(node));
    }

    private void addUsersCause(SiteRules.Link link, Node node) {
        int from = between(2 * MINUTE, 30 * MINUTE);
        List<Span> spans;
        if (chance(30)) {
            // the cause may stay pending for as long as it lasts
            events.add(new Event.RuleException(ALL_NIGHT, link.cause(), null, any(List.of(0, 3, 20, 720)) * MINUTE));
            spans = once(from, from + between(5, 40) * MINUTE);
        } else {
            spans = rhythm(hold(link.cause(), 0));
        }
        addFirings(link.cause(), node, spans);
        for (int i = between(1, 2); i > 0; i--) {
            addFirings(link.consequence(), any(installation.nodes()), beside(spans, 0));
        }
    }

    /** Mostly, the array leaves the page after its alert has fired, and sometimes with a reboot. */
    private void addRaid(Node node) {
        spare(List.of(node.name()));
        int from = between(2 * MINUTE, 30 * MINUTE);
        int leaves = from + between(3 * MINUTE, 15 * MINUTE);
        List<Span> span = once(from, leaves + between(6, 30) * MINUTE);
        events.add(new Event.DegradedRaid(span.get(0), node.name(), chance(80) ? leaves : Span.NEVER));
        if (chance(50)) {
            Span reboot = once(leaves, leaves + between(30, 4 * MINUTE)).get(0);
            events.add(new Event.Outage(reboot, List.of(node.name()), false));
        }
        if (chance(40)) {
            addFirings("SlowWrites", node, beside(span, 0));
        }
    }

    private void addFillingDisk(Node node) {
        int from = between(2 * MINUTE, 20 * MINUTE);
        events.add(new Event.FillingDisk(
                once(from, from + between(20, 40) * MINUTE).get(0), node.name()));
        if (chance(70)) {
            events.add(new Event.RuleException(ALL_NIGHT, "disk_usage", null, 12 * 60 * MINUTE));
        }
    }

    /** People respond, hand back and restart Tocsin while a fault is there, and between two returns. */
    private void addPeople() {
        if (faults.isEmpty()) {
            return;
        }
        if (chance(25)) {
            int at = during(any(faults));
            events.add(new Event.Answer(new Span(at, at), between(0, 999), chance(30) ? between(2, 10) * MINUTE : 0));
            if (chance(50)) {
                int later = Math.max(at + 1, during(any(faults)));
                events.add(new Event.HandBack(
                        new Span(later, later), any(List.of(Event.HandBack.Kind.values())), between(0, 999), MINUTE));
            }
        }
        if (chance(30)) {
            int at = any(faults).until() + between(1, 3 * MINUTE);
            events.add(new Event.LateAnswer(new Span(at, at), between(0, 999)));
        }
        if (chance(25) && events.stream().noneMatch(Event.Restart.class::isInstance)) {
            int at = any(faults).until() + between(-20, 60);
            events.add(new Event.Restart(new Span(at, at)));
        }
    }

    private int during(Span span) {
        return between(span.from(), span.until() - 1);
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
