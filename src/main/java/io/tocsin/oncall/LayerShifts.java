package io.tocsin.oncall;

import io.tocsin.oncall.OnCallSettings.Hours;
import io.tocsin.oncall.OnCallSettings.Layer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The shifts of one layer. They follow the wall clock: a hand-over at 09:00 stays at 09:00 when the clocks change. A time that
 * they leave out counts as that much later; of a time that occurs twice, a beginning is the first and the end of hours the
 * second.
 */
final class LayerShifts {
    private final Layer layer;
    private final ZoneId zone;
    private final Turns turns;
    private final Set<LocalDate> holidays;

    /** @param holidays they change when the layer applies, but not whose turn it is */
    LayerShifts(Layer layer, ZoneId zone, Set<LocalDate> holidays) {
        this.holidays = holidays;
        this.layer = layer;
        this.zone = zone;
        this.turns = new Turns(layer);
    }

    /** The person whose shift it is at an instant, then those who stand in; empty if the layer does not apply. */
    List<String> inLine(Instant at) {
        return hasBegun(at) && inHours(at) ? queue(at) : List.of();
    }

    /** Whether an instant is not before a first hand-over that the layer waits for. */
    boolean hasBegun(Instant at) {
        return !layer.begins() || number(at) >= 0;
    }

    private boolean inHours(Instant at) {
        return layer.hours().isEmpty()
                || occurrences(at).stream().anyMatch(one -> !at.isBefore(one.from()) && at.isBefore(one.to()));
    }

    /** The person whose turn runs at an instant, also outside the hours, then those who stand in. */
    List<String> queue(Instant at) {
        List<String> queue = new ArrayList<>();
        if (layer.order() instanceof Order.Continued continued && turn(at) == turn(continued.since())) {
            queue.addAll(continued.running());
            queue.addAll(peopleFrom(continued.next()));
        } else {
            queue.addAll(peopleFrom(position(at)));
        }
        return queue;
    }

    /** The people of the layer in their order, beginning with one of them. */
    private List<String> peopleFrom(int position) {
        List<String> people = new ArrayList<>(layer.people());
        Collections.rotate(people, -position);
        return people;
    }

    /** The position among the people of the one before the person of the next turn. */
    int position(Instant at) {
        long count = layer.order() instanceof Order.Continued continued
                ? continued.next() - 1 + turn(at) - turn(continued.since())
                : layer.order() == Order.Counted.BY_TURNS ? turn(at) : handoverInForce(at);
        return Math.floorMod(count, layer.people().size());
    }

    /** A remnant of hours before the very first turn belongs to that turn. */
    private long turn(Instant at) {
        long turn = turns.after(number(at));
        return layer.begins() ? Math.max(0, turn) : turn;
    }

    /** The last hand-over; outside the hours the last one that began a turn. */
    private long handoverInForce(Instant at) {
        long number = number(at);
        while (!turns.begins(number) && !inHours(at)) {
            number--;
        }
        return number;
    }

    /** The next instant after another at which {@link #inLine} may change. */
    Instant nextChange(Instant after) {
        Instant next = start(number(after) + 1);
        TreeSet<Instant> edges = new TreeSet<>();
        for (Shift one : occurrences(after)) {
            edges.add(one.from());
            edges.add(one.to());
        }
        if (!layer.hours().isEmpty()) {
            // the next holiday may lie beyond the occurrences, and before the next hand-over
            edges.add(after.plus(Hours.KNOWN_AHEAD));
        }
        Instant edge = edges.higher(after);
        return edge != null && edge.isBefore(next) ? edge : next;
    }

    /** How many hand-overs there were since the first; negative before it. */
    private long number(Instant at) {
        long number = layer.every().near(layer.first(), LocalDateTime.ofInstant(at, zone));
        while (start(number).isAfter(at)) {
            number--;
        }
        while (!start(number + 1).isAfter(at)) {
            number++;
        }
        return number;
    }

    private Instant start(long number) {
        return layer.every().handover(layer.first(), number).atZone(zone).toInstant();
    }

    /** When the hours of the layer begin and end, from the day before yesterday until a week later. */
    private List<Shift> occurrences(Instant at) {
        return layer.hours().stream()
                .flatMap(hours -> hours.around(at, zone, holidays).stream())
                .toList();
    }
}
