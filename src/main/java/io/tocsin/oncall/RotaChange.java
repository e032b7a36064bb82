package io.tocsin.oncall;

import io.tocsin.oncall.OnCallSettings.Former;
import io.tocsin.oncall.OnCallSettings.Layer;
import io.tocsin.oncall.OnCallSettings.Rota;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Puts a rota of the configuration in the place of the one in force. In each layer the running shift is left alone, and the
 * person who follows its person in the new list has the next one. A new layer, and one with another date of its first shift,
 * applies as it is written.
 *
 * @param before the rota in force
 * @param after the rota in force from now on; equal to the other if nothing has changed
 */
public record RotaChange(Rota before, Rota after, Instant now) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("EEE yyyy-MM-dd HH:mm", Locale.ROOT);

    /** How long, and how many, former states of a rota are kept: calendars show the previous month. */
    private static final Duration PAST = Duration.ofDays(62);

    private static final int MOST_FORMER = 20;

    /** How far ahead differences are looked for, and how many are named. */
    private static final Duration AHEAD = Duration.ofDays(732);

    private static final int MOST_SHIFTS = 400;
    private static final int MOST_NAMED = 3;

    /** Layers have no names; these tell which one a layer was, the surest first. */
    private static final List<BiPredicate<Layer, Layer>> SAME_LAYER = List.of(
            (one, other) -> sameTimes(one, other) && one.people().equals(other.people()),
            (one, other) -> sameTimes(one, other) && !Collections.disjoint(one.people(), other.people()),
            (one, other) -> one.people().equals(other.people()),
            (one, other) -> !Collections.disjoint(one.people(), other.people()),
            RotaChange::sameTimes);

    /** The change from a rota in force to the one that is configured. */
    public static RotaChange of(Rota inForce, Rota configured, Instant now) {
        List<Layer> layers = new ArrayList<>(configured.layers());
        List<Layer> formerLayers = formerLayers(inForce.layers(), layers);
        for (int i = 0; i < layers.size(); i++) {
            if (formerLayers.get(i) != null) {
                layers.set(i, layers.get(i).with(order(inForce, formerLayers.get(i), configured, layers.get(i), now)));
            }
        }
        boolean same = layers.equals(inForce.layers()) && configured.zone().equals(inForce.zone());
        Former former = new Former(recent(inForce, now, MOST_FORMER - 1), now);
        return new RotaChange(
                inForce, same ? inForce : new Rota(configured.name(), configured.zone(), layers, former), now);
    }

    /** A configured rota as earlier versions, which stored none, had it in force. */
    public static Rota ofEarlierVersion(Rota configured) {
        return new Rota(
                configured.name(),
                configured.zone(),
                configured.layers().stream()
                        .map(layer ->
                                new Turns(layer).atEachHandover() ? layer : layer.with(Order.Counted.BY_HANDOVERS))
                        .toList());
    }

    private static Rota recent(Rota rota, Instant now, int most) {
        Former former = rota.former();
        boolean kept = former != null && most > 0 && former.until().isAfter(now.minus(PAST));
        return new Rota(
                rota.name(),
                rota.zone(),
                rota.layers(),
                kept ? new Former(recent(former.rota(), now, most - 1), former.until()) : null);
    }

    /** For each layer the one that it was; null for a new one. */
    private static List<Layer> formerLayers(List<Layer> before, List<Layer> layers) {
        List<Layer> left = new ArrayList<>(before);
        List<Layer> found = new ArrayList<>(Collections.nCopies(layers.size(), null));
        for (BiPredicate<Layer, Layer> same : SAME_LAYER) {
            for (int i = 0; i < layers.size(); i++) {
                for (int j = 0; found.get(i) == null && j < left.size(); j++) {
                    if (same.test(left.get(j), layers.get(i))) {
                        found.set(i, left.remove(j));
                    }
                }
            }
        }
        return found;
    }

    private static boolean sameTimes(Layer one, Layer other) {
        return one.first().equals(other.first())
                && one.every().equals(other.every())
                && one.begins() == other.begins()
                && one.hours().equals(other.hours());
    }

    private static Order order(Rota inForce, Layer was, Rota configured, Layer layer, Instant now) {
        if (was.order() != Order.Counted.BY_HANDOVERS
                && was.equals(layer.with(was.order()))
                && inForce.zone().equals(configured.zone())) {
            return was.order();
        }
        LayerShifts shifts = new LayerShifts(was, inForce.zone(), Set.of());
        boolean otherDate = layer.begins()
                && !(was.begins()
                        && was.first().toLocalDate().equals(layer.first().toLocalDate()));
        if (otherDate || !shifts.hasBegun(now)) {
            return layer.order();
        }
        List<String> running = shifts.queue(now).stream().distinct().toList();
        return new Order.Continued(now, running, next(was, shifts.position(now), running.get(0), layer.people()));
    }

    /**
     * The position of the person of the next shift: behind the one on call; if that one has left, of the first who was to
     * follow and is still there.
     *
     * @param position of the person before the one who was to follow, in the former layer
     */
    private static int next(Layer was, int position, String onCall, List<String> people) {
        if (people.contains(onCall)) {
            boolean listed = was.people().get(position).equals(onCall);
            return ((listed ? place(was.people(), position, people) : people.indexOf(onCall)) + 1) % people.size();
        }
        for (int i = 1; i <= was.people().size(); i++) {
            int follower = (position + i) % was.people().size();
            if (people.contains(was.people().get(follower))) {
                return place(was.people(), follower, people);
            }
        }
        return 0;
    }

    /** Where an entry of one list is in another; of a name that is listed several times, the second stays the second. */
    private static int place(List<String> before, int position, List<String> people) {
        String name = before.get(position);
        int[] places = IntStream.range(0, people.size())
                .filter(i -> people.get(i).equals(name))
                .toArray();
        return places[Math.min(Collections.frequency(before.subList(0, position), name), places.length - 1)];
    }

    /**
     * Who comes instead of whom, for people; empty if all shifts stay as they were. Takeovers and absences are left out.
     *
     * @param reachable whether a person has a receiver from now on
     */
    public Optional<String> text(Predicate<String> reachable, Set<LocalDate> holidays) {
        if (after.equals(before)) {
            return Optional.empty();
        }
        Predicate<String> stays = person ->
                after.layers().stream().anyMatch(layer -> layer.people().contains(person));
        Schedule was = new Schedule(before, List.of(), TimeOff.of(holidays), reachable.or(stays.negate()));
        Schedule is = new Schedule(after, List.of(), TimeOff.of(holidays), reachable);
        List<String> differences = new ArrayList<>();
        String last = null;
        Instant at = now;
        for (int i = 0; i < MOST_SHIFTS && differences.size() <= MOST_NAMED && at.isBefore(now.plus(AHEAD)); i++) {
            String pair =
                    Objects.equals(is.at(at), was.at(at)) ? null : name(is.at(at)) + " instead of " + name(was.at(at));
            if (pair != null && !pair.equals(last)) {
                differences.add(pair + (at.equals(now) ? " at once" : " from " + time(at)));
            }
            // hours that pause do not make another shift
            last = pair == null && is.at(at) == null ? last : pair;
            at = Collections.min(List.of(was.nextChange(at), is.nextChange(at)));
        }
        if (differences.isEmpty()) {
            return Optional.empty();
        }
        String kept = is.at(now) != null && is.at(now).equals(was.at(now))
                ? is.at(now) + " keeps the running shift; then "
                : "";
        return Optional.of(kept
                + String.join(", ", differences.subList(0, Math.min(MOST_NAMED, differences.size())))
                + (differences.size() > MOST_NAMED ? ", and so on" : "") + " (" + after.zone() + ")");
    }

    private static String name(String person) {
        return person == null ? "no one" : person;
    }

    private String time(Instant at) {
        return TIME.format(at.atZone(after.zone()));
    }
}
