package io.tocsin.night;

import static io.tocsin.night.Span.MINUTE;

import io.tocsin.night.Chains.Layer;
import io.tocsin.night.Installation.Node;
import io.tocsin.night.ShortHistory.Move;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Installations that are small enough to play every {@link ShortHistory} of their moves. */
enum SmallSite {
    /** A team has a row with hours, outside of which its alerts go to nobody. */
    HOURS(
            Match.of("node", "n1"),
            Move.DISK,
            Move.SERVER,
            Move.HOURS,
            Move.SILENCE,
            Move.ACK,
            Move.BRIEF_ACK,
            Move.RESTART),
    /** Two teams have a server each behind one switch, and shop runs an application on that of db. */
    SWITCH(
            Match.of("team", "db"),
            Move.SWITCH,
            Move.SERVER,
            Move.APPLICATION,
            Move.SILENCE,
            Move.DB_BUTTON,
            Move.SHOP_BUTTON,
            Move.RESTART),
    /** A site depends on a cache, and a database of the same team has nothing to do with either. */
    CHAIN(
            Match.of("alertname", "redis_down"),
            Move.CACHE,
            Move.SITE,
            Move.UNRELATED,
            Move.SILENCE,
            Move.ACK,
            Move.DB_BUTTON,
            Move.RESTART);

    private static final List<Node> NODES = List.of(
            new Node("n1", "db", "prod", "sw1", null),
            new Node("n2", "shop", "prod", "sw1", null),
            new Node("n3", "db", "prod", "sw2", null),
            new Node("n4", "db", "prod", "sw3", null));

    private final List<Match> silenced;
    private final List<Move> moves;

    SmallSite(List<Match> silenced, Move... moves) {
        this.silenced = silenced;
        this.moves = List.of(moves);
    }

    /** The nights of up to so many moves, the shortest first, by names such as {@code hours.disk-hours-disk}. */
    Map<String, Night> nights(int longest) {
        Map<String, Night> nights = new LinkedHashMap<>();
        ShortHistory.all(moves, longest)
                .forEach(one -> nights.put((this + "." + one).toLowerCase(Locale.ROOT), night(one)));
        return nights;
    }

    private Night night(ShortHistory history) {
        Span hours = history.times(Move.HOURS).isEmpty()
                ? null
                : new Span(history.time(Move.HOURS, 0), history.time(Move.HOURS, 1)).restOfTheDay();
        List<Row> rows = new ArrayList<>(List.of(row("db", hours), row("shop", null)));
        if (hours != null) {
            rows.add(new Row(Match.of("team", "db"), null, null, List.of(), List.of(), Row.DEFAULT_GROUP_WAIT, false));
        }
        Installation installation =
                new Installation(List.of("db", "shop"), NODES, List.of(), rows, List.of(), 120 * MINUTE);
        return new Night(0, installation, faults(history)).with(responses(history));
    }

    private static Row row(String team, Span hours) {
        List<String> receivers = List.of(Installation.chat(team), Installation.pager(team));
        List<Row.Step> steps = List.of(new Row.Step(List.of(Installation.rota(team)), 4 * MINUTE, 0));
        return new Row(Match.of("team", team), null, hours, receivers, steps, Row.DEFAULT_GROUP_WAIT, false);
    }

    private List<Event> faults(ShortHistory history) {
        List<Event> events = new ArrayList<>();
        if (!history.times(Move.DISK).isEmpty()) {
            Span span = new Span(history.time(Move.DISK, 0), history.time(Move.DISK, 2));
            events.add(new Event.FullDisk(span, "n1", history.time(Move.DISK, 1)));
        }
        history.spans(Move.SWITCH, Move.SERVER)
                .forEach(span -> events.add(new Event.Outage(span, List.of("n1"), false)));
        history.spans(Move.SWITCH).forEach(span -> events.add(new Event.Outage(span, List.of("n2"), false)));
        Map<String, String> labels = Map.of("team", "shop", "severity", "critical");
        history.spans(Move.APPLICATION)
                .forEach(span -> events.add(new Event.Firing(span, "AppServerDown", "n1", labels)));
        history.spans(Move.CACHE).forEach(span -> events.add(new Event.LayerFault(span, "n1", Layer.CACHE)));
        history.spans(Move.SITE).forEach(span -> events.add(new Event.LayerFault(span, "n3", Layer.PROBE)));
        history.spans(Move.UNRELATED).forEach(span -> events.add(new Event.LayerFault(span, "n4", Layer.DATABASE)));
        history.times(Move.RESTART).forEach(at -> events.add(new Event.Restart(moment(at))));
        if (this == CHAIN) {
            events.add(new Event.DependsOn(moment(0), "n3", List.of("n1")));
        }
        return events;
    }

    /** Each is to the oldest message that waits for one. */
    private List<Event> responses(ShortHistory history) {
        List<Event> events = new ArrayList<>();
        history.spans(Move.SILENCE).forEach(span -> events.add(new Event.Silence(span, silenced)));
        for (Span span : history.spans(Move.ACK)) {
            events.add(new Event.Answer(moment(span.from()), 0, 0));
            if (span.until() < history.end()) {
                events.add(new Event.HandBack(moment(span.until()), Event.HandBack.Kind.WITHDRAW, 0, 0));
            }
        }
        history.times(Move.BRIEF_ACK).forEach(at -> events.add(new Event.Answer(moment(at), 0, 3 * MINUTE)));
        history.times(Move.DB_BUTTON).forEach(at -> events.addAll(press("db-chat", at)));
        history.times(Move.SHOP_BUTTON).forEach(at -> events.addAll(press("shop-chat", at)));
        return events;
    }

    private static List<Event> press(String chat, int at) {
        return List.of(new Event.Press(moment(at), false, 0, 0), new Event.Chosen(moment(at), chat, null));
    }

    private static Span moment(int at) {
        return new Span(at, at);
    }
}
