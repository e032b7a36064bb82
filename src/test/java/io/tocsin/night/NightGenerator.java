package io.tocsin.night;

import static io.tocsin.night.Installation.chat;
import static io.tocsin.night.Installation.lead;
import static io.tocsin.night.Installation.pager;
import static io.tocsin.night.Installation.rota;
import static io.tocsin.night.Span.MINUTE;

import io.tocsin.night.Installation.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Makes the night of a seed. Installations are small and events close together, so that features meet often. */
final class NightGenerator {
    private static final List<String> TEAMS = List.of("db", "shop", "web");

    /** Everything begins within this time. */
    private static final int BUSY = 50 * MINUTE;

    private final SplittableRandom random;
    private final List<String> teams;
    private final List<Node> nodes = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();

    /** The nodes that something has happened to; further events prefer them. */
    private final List<Node> troubled = new ArrayList<>();

    private NightGenerator(long seed) {
        random = new SplittableRandom(seed);
        teams = TEAMS.subList(0, between(2, 3));
    }

    static Night night(long seed) {
        return night(seed, false);
    }

    /** A night of more servers, of which five or more die together. */
    static Night nightWithOutage(long seed) {
        return night(seed, true);
    }

    private static Night night(long seed, boolean withOutage) {
        NightGenerator generator = new NightGenerator(seed);
        generator.addNodes(withOutage ? 3 : 1);
        List<Row> rows = generator.table();
        if (withOutage) {
            generator.addLargeOutage();
        }
        generator.addTroubles();
        generator.addPeople(rows);
        generator.events.replaceAll(generator::inASecondOfItsOwn);
        generator.events.sort(Comparator.comparing(event -> event.span().from()));
        return new Night(seed, generator.installation(rows), List.copyOf(generator.events));
    }

    /** The manual does not say what holds between an edit or a silence and another event of the same second. */
    private Event inASecondOfItsOwn(Event event) {
        int from = event.span().from();
        while (isTaken(from, event)) {
            from++;
        }
        Span span = new Span(from, from + event.span().length());
        if (event instanceof Event.Edit edit) {
            return new Event.Edit(span, edit.rows());
        }
        return event instanceof Event.Silence silence ? new Event.Silence(span, silence.matchers()) : event;
    }

    private boolean isTaken(int second, Event except) {
        return events.stream()
                .anyMatch(other -> other != except
                        && (other.span().from() == second || other.span().until() == second));
    }

    private void addNodes(int scale) {
        int switches = scale * between(2, 3);
        for (int i = 1, count = scale * between(4, 7); i <= count; i++) {
            String team = any(teams);
            String env = chance(15) ? "test" : "prod";
            nodes.add(new Node("n" + i, team, env, "sw" + between(1, switches), chance(12) ? any(teams) : null));
        }
    }

    private Installation installation(List<Row> rows) {
        List<String> quorum = chance(12) ? List.of("n1", "n2", "n3") : List.of();
        List<Installation.Window> windows =
                chance(15) ? List.of(new Installation.Window(hours(), matchers())) : List.of();
        return new Installation(teams, nodes, quorum, rows, windows, between(5, 90) * MINUTE);
    }

    private List<Row> table() {
        List<Row> rows = new ArrayList<>();
        if (chance(70)) {
            rows.add(new Row(Match.of("env", "test"), null, null, List.of(), List.of(), Row.DEFAULT_GROUP_WAIT, false));
        }
        teams.forEach(team -> rows.addAll(rows(team)));
        if (chance(20)) {
            rows.add(new Row(List.of(), null, null, List.of(Installation.NOC), steps(Installation.OPS), 30, false));
        }
        return rows;
    }

    private List<Row> rows(String team) {
        return switch (between(0, 7)) {
            case 0 -> List.of();
            case 1 -> List.of(row(team, null, null, List.of(chat(team)), chance(50) ? null : steps(team), false));
            case 2 -> List.of(row(team, null, null, List.of(chat(team), pager(team)), steps(team), false));
            case 3, 4 ->
                List.of(
                        row(team, null, null, List.of(chat(team)), chance(30) ? null : List.of(), true),
                        row(
                                team,
                                "critical",
                                null,
                                List.of(chance(60) ? rota(team) : pager(team)),
                                steps(team),
                                false));
            case 5 -> twoSchedules(team);
            default -> officeHours(team);
        };
    }

    /** Two rows that both apply, or one by day and one by night, each with its own repetition. */
    private List<Row> twoSchedules(String team) {
        Span first = chance(50) ? hours() : null;
        Span second = first == null ? null : new Span(first.until(), first.until() + 600 * MINUTE);
        return List.of(
                row(team, null, first, List.of(chat(team)), repeated(chat(team), between(5, 15)), true),
                row(team, null, second, List.of(Installation.NOC), repeated(Installation.NOC, between(20, 60)), false));
    }

    private List<Row> officeHours(String team) {
        Row day = row(team, null, hours(), List.of(chat(team)), chance(20) ? null : steps(team), false);
        return switch (between(0, 2)) {
            case 0 -> List.of(day);
            case 1 -> List.of(day, row(team, null, null, List.of(), List.of(), false));
            default -> List.of(day, row(team, "critical", null, List.of(rota(team)), steps(team), false));
        };
    }

    private Row row(String team, String severity, Span hours, List<String> to, List<Row.Step> steps, boolean goOn) {
        int groupWait = chance(75) ? Row.DEFAULT_GROUP_WAIT : any(List.of(0, 120));
        return new Row(Match.of("team", team), severity, hours, to, steps, groupWait, goOn);
    }

    private List<Row.Step> steps(String team) {
        Row.Step first = new Row.Step(List.of(rota(team)), between(3, 10) * MINUTE, 0);
        List<String> top = chance(50) ? List.of(lead(team)) : List.of(rota(team), lead(team));
        Row.Step second = new Row.Step(top, between(12, 25) * MINUTE, chance(60) ? between(10, 20) * MINUTE : 0);
        return any(List.of(List.of(), List.of(first), List.of(first, second), List.of(first, second)));
    }

    private static List<Row.Step> repeated(String name, int minutes) {
        return List.of(new Row.Step(List.of(name), minutes * MINUTE, minutes * MINUTE));
    }

    /** Hours that begin or end in the busy part of the night, or both. */
    private Span hours() {
        int from = chance(35) ? -60 : between(5, 50);
        return new Span(from * MINUTE, (chance(35) && from > 0 ? 400 : Math.max(from, 0) + between(10, 50)) * MINUTE);
    }

    private void addTroubles() {
        for (int i = between(1, 3); i > 0; i--) {
            Node node = node();
            troubled.add(node);
            Span span = span();
            switch (between(0, 11)) {
                case 0, 1, 2 -> addOutage(span, List.of(node));
                case 3, 4 -> addOutage(span, behindSwitchOf(node));
                case 5 -> addLostExporter(span, node);
                case 6 -> addFullDisk(span, node);
                case 7 -> addFlapping(span.from(), node);
                default -> addFiring(span, node);
            }
        }
    }

    /** Some of its servers may die a little later or stay down longer. It may come back several times, or be followed by a second wave. */
    private void addLargeOutage() {
        List<Node> lost = some(between(5, 7));
        Span span = span();
        switch (between(0, 5)) {
            case 0 -> addOutage(span, lost);
            case 1 -> {
                addOutage(span, lost.subList(0, 2));
                addOutage(new Span(span.from() + between(5, 60), span.until()), lost.subList(2, lost.size()));
            }
            case 2 -> {
                addOutage(new Span(span.from(), span.until() + between(20, 900)), lost.subList(0, between(1, 2)));
                addOutage(span, lost.subList(2, lost.size()));
            }
            case 3 -> {
                int at = span.from();
                for (int left = between(2, 6); left > 0; left--) {
                    Span down = new Span(at, at + (left == 1 && chance(50) ? span.length() : between(60, 120)));
                    events.add(
                            new Event.Outage(down, lost.stream().map(Node::name).toList(), false));
                    at = down.until() + between(45, 120);
                }
            }
            default -> {
                addOutage(span, lost);
                int later = span.from() + between(3, 15) * MINUTE;
                List<Node> others = some(nodes.size()).stream()
                        .filter(node -> !lost.contains(node))
                        .limit(chance(50) ? 1 : 5)
                        .toList();
                addOutage(new Span(later, later + between(2, 20) * MINUTE), others);
            }
        }
    }

    private List<Node> some(int count) {
        List<Node> left = new ArrayList<>(nodes);
        return Stream.generate(() -> left.remove(random.nextInt(left.size())))
                .limit(count)
                .toList();
    }

    private List<Node> behindSwitchOf(Node node) {
        return nodes.stream().filter(one -> one.place().equals(node.place())).toList();
    }

    private void addOutage(Span span, List<Node> lost) {
        if (lost.stream().anyMatch(node -> isGoneNear(span, node))) {
            return;
        }
        List<String> names = lost.stream().map(Node::name).toList();
        troubled.addAll(lost);
        events.add(new Event.Outage(span, names, chance(50)));
        if (chance(40)) {
            addFiring(new Span(Math.max(MINUTE, span.from() + between(-120, 400)), span.until() + 420), any(lost));
        }
        if (chance(20)) {
            Span announced = new Span(span.from() - 30, span.until() + between(-30, 300));
            events.add(new Event.Silence(announced, Match.of("node", names.toArray(String[]::new))));
        }
    }

    private void addLostExporter(Span span, Node node) {
        if (node.appTeam() == null && !isGoneNear(span, node)) {
            events.add(new Event.LostExporter(span, node.name(), chance(60)));
        }
    }

    /** A node is lost in one way at a time. */
    private boolean isGoneNear(Span span, Node node) {
        return events.stream()
                .filter(event ->
                        event instanceof Event.Outage outage && outage.nodes().contains(node.name())
                                || event instanceof Event.LostExporter lost
                                        && lost.node().equals(node.name()))
                .anyMatch(event -> event.span().from() < span.until() + 30
                        && span.from() < event.span().until() + 30);
    }

    private void addFullDisk(Span span, Node node) {
        if (events.stream().noneMatch(Event.FullDisk.class::isInstance)) {
            events.add(new Event.FullDisk(span, node.name(), span.from() + (chance(50) ? 0 : between(30, 1200))));
        }
    }

    private void addFiring(Span span, Node node) {
        events.add(firing(span, node, any(List.of("AppServerDown", "HighErrorRate")), 8000 + events.size()));
    }

    private Event.Firing firing(Span span, Node node, String name, int port) {
        Map<String, String> labels = new HashMap<>();
        labels.put("severity", chance(75) ? "critical" : "warning");
        labels.put("team", chance(40) ? node.team() : any(teams));
        labels.put("job", "service-" + port);
        boolean onNode = chance(85);
        if (onNode) {
            labels.put("instance", node.name() + ":" + port);
        }
        return new Event.Firing(span, name, onNode ? node.name() : null, Map.copyOf(labels));
    }

    /** A service or a server that comes and goes, and in the end may stay away for long. */
    private void addFlapping(int from, Node node) {
        Event.Firing service = chance(70) ? firing(null, node, "CrashLoop", 8000 + events.size()) : null;
        int at = from;
        for (int left = between(3, 6); left > 0; left--) {
            Span span = new Span(at, at + (left == 1 && chance(50) ? between(10, 30) * MINUTE : between(50, 80)));
            if (service != null) {
                events.add(new Event.Firing(span, service.name(), service.node(), service.labels()));
            } else if (!isGoneNear(span, node)) {
                events.add(new Event.Outage(span, List.of(node.name()), false));
            }
            at = span.until() + between(40, 70);
        }
    }

    /** What people do meanwhile. */
    private void addPeople(List<Row> rows) {
        for (int i = chance(35) ? between(1, 2) : 0; i > 0; i--) {
            events.add(new Event.Silence(span(), matchers()));
        }
        for (int i = chance(55) ? between(1, 3) : 0; i > 0; i--) {
            events.add(new Event.Answer(moment(), between(0, 999), chance(20) ? between(3, 15) * MINUTE : 0));
        }
        if (chance(20)) {
            String team = chance(30) ? Installation.OPS : any(teams);
            events.add(new Event.Takeover(span(), rota(team), team + any(List.of("-a", "-b"))));
        }
        if (chance(20)) {
            events.add(new Event.Edit(moment(), edited(rows)));
        }
        if (chance(10)) {
            events.add(new Event.Relabel(moment(), node().name(), any(teams)));
        }
        if (chance(25)) {
            events.add(new Event.Restart(moment()));
        }
    }

    /** The table with other rows for one team, at its end or at its top. */
    private List<Row> edited(List<Row> rows) {
        String team = any(teams);
        List<Row> edited = new ArrayList<>(rows);
        edited.removeIf(row -> row.labels().equals(Match.of("team", team)));
        boolean catchAll =
                !edited.isEmpty() && edited.get(edited.size() - 1).labels().isEmpty();
        edited.addAll(chance(50) ? 0 : edited.size() - (catchAll ? 1 : 0), rows(team));
        return edited;
    }

    private List<Match> matchers() {
        Node node = node();
        return switch (between(0, 6)) {
            case 0, 1 -> Match.of("instance", node.name() + ":9100");
            case 2 -> Match.of("node", node.name());
            case 3 -> Match.of("team", node.team());
            case 4 -> Match.of("switch", node.place());
            case 5 -> Match.of("node", node.name(), any(nodes).name());
            default -> Match.of("alertname", any(List.of("AppServerDown", "InstanceDown", "node_failure")));
        };
    }

    private Node node() {
        return !troubled.isEmpty() && chance(65) ? any(troubled) : any(nodes);
    }

    private Span span() {
        int from = between(2 * MINUTE, BUSY);
        return new Span(from, from + (chance(20) ? between(65, 300) : between(5 * MINUTE, 45 * MINUTE)));
    }

    /** A time at which something else is going on. */
    private Span moment() {
        Span during = events.isEmpty() ? span() : any(events).span();
        int at = between(during.from(), during.until());
        return new Span(at, at);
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
