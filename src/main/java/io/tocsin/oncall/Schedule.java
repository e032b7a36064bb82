package io.tocsin.oncall;

import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.recipients.RotaOverride;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Who is on call in one rota at which time. Any thread may use it. */
public final class Schedule {
    private final Rota rota;
    private final List<LayerShifts> layers;

    /** The schedule before {@link #changedAt}; null if the rota was never changed. */
    private final Schedule former;

    private final Instant changedAt;

    /** The latest last. */
    private final List<RotaOverride> takeovers;

    private final TimeOff timeOff;
    private final Predicate<String> reachable;
    private final Predicate<String> failing;

    /** The last answer of {@link #line}, as long as it holds: in a storm each alert asks. */
    private volatile Line last = new Line(new Shift(null, Instant.MAX, Instant.MAX), List.of(), List.of());

    /**
     * The people of the rota in the order in which they are asked, while that stays the same.
     *
     * @param passedOver those who would be on call, if they could be reached
     * @param next those who can be reached and come after the person on call, without anyone who is away or whose shift is overridden
     */
    private record Line(Shift shift, List<String> passedOver, List<String> next) {}

    /** For one rota without holidays and absences, of which all people can be reached. */
    public Schedule(Rota rota, Collection<RotaOverride> takeovers) {
        this(rota, takeovers, TimeOff.NONE);
    }

    /** For one rota of which all people can be reached. */
    public Schedule(Rota rota, Collection<RotaOverride> takeovers, TimeOff timeOff) {
        this(rota, takeovers, timeOff, person -> true);
    }

    /**
     * For one rota.
     *
     * @param takeovers those of any rota; others are left out
     * @param reachable whether a person has a receiver; others are passed over
     */
    Schedule(Rota rota, Collection<RotaOverride> takeovers, TimeOff timeOff, Predicate<String> reachable) {
        this(rota, takeovers, timeOff, reachable, person -> false);
    }

    /**
     * For one rota in which contact methods fail.
     *
     * @param failing whether a person is not reachable for that reason. The override of such a person still says that another is not there.
     */
    Schedule(
            Rota rota,
            Collection<RotaOverride> takeovers,
            TimeOff timeOff,
            Predicate<String> reachable,
            Predicate<String> failing) {
        this.timeOff = timeOff;
        this.rota = rota;
        this.reachable = reachable;
        this.failing = failing;
        this.layers = rota.layers().stream()
                .map(layer -> new LayerShifts(layer, rota.zone(), timeOff.holidays()))
                .toList();
        this.former = rota.former() == null
                ? null
                : new Schedule(rota.former().rota(), takeovers, timeOff, reachable, failing);
        this.changedAt = former == null ? Instant.MIN : rota.former().until();
        this.takeovers = takeovers.stream()
                .filter(one -> one.rota().equals(rota.name()))
                .sorted(Comparator.comparing(RotaOverride::updatedAt).thenComparing(RotaOverride::id))
                .toList();
    }

    /** Who is on call at an instant; null if no one is. */
    public String at(Instant at) {
        return line(at).shift.person();
    }

    /** Who can be asked after the person on call, in their order. People who are away, or whose shift is overridden, are left out. */
    public List<String> next(Instant at) {
        return line(at).next;
    }

    /** Who would be on call at an instant but cannot be reached, in their order. */
    List<String> passedOver(Instant at) {
        return line(at).passedOver;
    }

    private Line line(Instant at) {
        Line known = last;
        if (at.isBefore(known.shift.from()) || !at.isBefore(known.shift.to())) {
            known = find(at, nextChange(at));
            last = known;
        }
        return known;
    }

    private String find(Instant at) {
        return find(at, at).shift.person();
    }

    private Line find(Instant at, Instant until) {
        if (at.isBefore(changedAt)) {
            return former.find(at, until);
        }
        List<String> all = new ArrayList<>();
        for (int i = takeovers.size() - 1; i >= 0; i--) {
            if (takeovers.get(i).active(at)
                    && reachable.or(failing).test(takeovers.get(i).person())) {
                all.add(takeovers.get(i).person());
            }
        }
        int overrides = all.size();
        for (int i = layers.size() - 1; i >= 0; i--) {
            all.addAll(layers.get(i).inLine(at));
        }
        // each override takes the place of the one before, and the earliest that of the person whose shift it is
        List<String> replaced =
                new ArrayList<>(overrides == 0 ? List.of() : all.subList(1, Math.min(all.size(), overrides + 1)));
        replaced.removeIf(one -> one.equals(all.get(0)));
        // those who have given their shift away are asked after the others, and those who are away are the last resort
        List<String> order = Stream.concat(all.stream().filter(one -> !replaced.contains(one)), replaced.stream())
                .distinct()
                .sorted(Comparator.comparing(one -> timeOff.isAway(one, at)))
                .toList();
        List<String> reached = order.stream().filter(reachable).toList();
        return new Line(
                new Shift(reached.isEmpty() ? null : reached.get(0), at, until),
                order.stream().takeWhile(reachable.negate()).toList(),
                reached.stream()
                        .skip(1)
                        .filter(one -> !replaced.contains(one) && !timeOff.isAway(one, at))
                        .toList());
    }

    /** The next instant after another at which the person may change. */
    Instant nextChange(Instant after) {
        if (after.isBefore(changedAt)) {
            Instant change = former.nextChange(after);
            return change.isBefore(changedAt) ? change : changedAt;
        }
        Instant next = Instant.MAX;
        for (LayerShifts layer : layers) {
            Instant change = layer.nextChange(after);
            next = change.isBefore(next) ? change : next;
        }
        for (RotaOverride one : takeovers) {
            for (Instant change : List.of(one.startsAt(), one.endsAt())) {
                next = change.isAfter(after) && change.isBefore(next) ? change : next;
            }
        }
        for (Absence one : timeOff.absences()) {
            for (Instant change : List.of(one.from(), one.until())) {
                next = change.isAfter(after) && change.isBefore(next) ? change : next;
            }
        }
        return next;
    }

    /** The parts of a time in which the person on call is away, as there is nobody else. */
    public List<Shift> lastResorts(Instant from, Instant to) {
        List<Shift> found = new ArrayList<>();
        for (Instant at = from, end; at.isBefore(to); at = end) {
            end = Collections.min(List.of(nextChange(at), to));
            String person = find(at);
            if (person != null && timeOff.isAway(person, at)) {
                Shift last = found.isEmpty() ? null : found.get(found.size() - 1);
                boolean goesOn =
                        last != null && last.to().equals(at) && last.person().equals(person);
                found.add(new Shift(
                        person, goesOn ? found.remove(found.size() - 1).from() : at, end));
            }
        }
        return found;
    }

    /** Who is on call in a time, without a gap: a shift without a person says that no one is. */
    public List<Shift> between(Instant from, Instant to) {
        List<Shift> shifts = new ArrayList<>();
        Instant at = from;
        while (at.isBefore(to)) {
            String person = find(at);
            Instant end = nextChange(at);
            while (end.isBefore(to) && Objects.equals(find(end), person)) {
                end = nextChange(end);
            }
            shifts.add(new Shift(person, at, end.isBefore(to) ? end : to));
            at = end;
        }
        return shifts;
    }

    /**
     * The same, divided at the regular hand-overs of the rota. Two weeks in a row that a person has through an override, or in place of
     * someone who is away or cannot be reached, are two turns.
     */
    public List<Shift> turns(Instant from, Instant to) {
        return new Schedule(rota, List.of(), TimeOff.of(timeOff.holidays()))
                .between(from, to).stream()
                        .flatMap(regular -> between(regular.from(), regular.to()).stream())
                        .toList();
    }
}
