package io.tocsin.night;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.night.Chains.Layer;
import io.tocsin.night.Installation.Node;
import io.tocsin.night.Transcript.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** For the tests of the judges: plays a night that passes, and then breaks its transcript. */
abstract class BrokenTranscripts {
    static final int END = 3000;
    static final Span ALL_NIGHT = new Span(0, 0);

    /** The first 12 belong to the team db, and the other 8 to shop. Only n12 and n13 share a switch. */
    private static final List<Node> NODES = IntStream.rangeClosed(1, 20)
            .mapToObj(i -> new Node("n" + i, i <= 12 ? "db" : "shop", "prod", "sw" + (i == 13 ? 112 : 100 + i), null))
            .toList();

    /** Its rules stay loaded, as the subclasses run at the same time. */
    private static final Simulation SIMULATION = new Simulation();

    final List<Row> rows = new ArrayList<>();
    final List<Event> events = new ArrayList<>();
    List<String> quorum = List.of();

    void row(String team, String receivers, Row.Step... steps) {
        rows.add(new Row(
                Match.of("team", team),
                null,
                null,
                List.of(receivers.split(" ")),
                List.of(steps),
                Row.DEFAULT_GROUP_WAIT,
                false));
    }

    static Row.Step step(String name, int after, int every) {
        return new Row.Step(List.of(name), after, every);
    }

    void die(int from, int until, String... nodes) {
        events.add(new Event.Outage(new Span(from, until), List.of(nodes), false));
    }

    void fails(int from, int until, String node, Layer layer) {
        events.add(new Event.LayerFault(new Span(from, until), node, layer));
    }

    /** A critical alert of Prometheus about n1. */
    void fires(int from, int until, String name, String team) {
        events.add(new Event.Firing(new Span(from, until), name, "n1", Map.of("team", team, "severity", "critical")));
    }

    void acknowledges(int at, String receiver, int lasts) {
        events.add(new Event.Answer(new Span(at, at), 0, lasts));
        events.add(new Event.Chosen(new Span(at, at), receiver, null));
    }

    static Predicate<Message> to(String receiver) {
        return one -> one.receiver().equals(receiver);
    }

    static Predicate<Message> about(String alert) {
        return one -> one.alert().toString().startsWith(alert);
    }

    static Predicate<Message> between(int from, int until) {
        return one -> from <= one.at() && one.at() < until;
    }

    static Consumer<Transcript> without(Predicate<Message> lost) {
        return played -> played.messages.removeIf(lost);
    }

    static Consumer<Transcript> later(int seconds, Predicate<Message> late) {
        return played -> played.messages.replaceAll(one -> late.test(one) ? copy(one, one.receiver(), seconds) : one);
    }

    /** Sends the first message of a kind once more, some seconds later. */
    static Consumer<Transcript> again(Predicate<Message> kind, String receiver, int seconds) {
        return played -> played.messages.add(
                copy(played.messages.stream().filter(kind).findFirst().orElseThrow(), receiver, seconds));
    }

    private static Message copy(Message one, String receiver, int later) {
        return new Message(
                one.at() + later,
                one.decidedAt() + later,
                receiver,
                one.alert(),
                one.sent(),
                one.thread(),
                one.shown());
    }

    /** A kept night at a site whose default rota gets no first page, which could be taken for the step that a test removes. */
    static Night whereTheRotaWaits(String name) {
        return KeptNights.read(name).with(List.of(new Event.RotaWaits(ALL_NIGHT)));
    }

    /** The night passes as it is played, and has a kind of violation after a fault. */
    void assertFinds(String kind, Consumer<Transcript> fault) {
        Installation installation = new Installation(List.of("db", "shop"), NODES, quorum, rows, List.of(), 2 * END);
        assertFinds(new Night(0, installation, List.of()).with(events), kind, fault);
    }

    static void assertFinds(Night night, String kind, Consumer<Transcript> fault) {
        Transcript played = SIMULATION.play(night);
        assertThat(Invariant.violations(night, played))
                .as(() -> TranscriptText.of(played))
                .isEmpty();
        fault.accept(played);
        played.messages.sort(Comparator.comparing(Message::at));
        assertThat(Invariant.violations(night, played))
                .as(() -> TranscriptText.of(played))
                .map(Violation::kind)
                .contains(kind);
    }
}
