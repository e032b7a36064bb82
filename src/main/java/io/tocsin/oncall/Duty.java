package io.tocsin.oncall;

import static com.fasterxml.jackson.annotation.JsonFormat.Shape.ARRAY;

import com.fasterxml.jackson.annotation.JsonFormat;
import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.recipients.RotaOverride;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A time in which a person is on call in a rota.
 *
 * @param from its first instant
 * @param to the first instant after it
 */
@JsonFormat(shape = ARRAY)
public record Duty(String rota, Instant from, Instant to) {
    /** By person, the duties within a time, earliest first. They are as planned, whether the person can be reached or not. */
    public static Map<String, List<Duty>> byPerson(
            Collection<Rota> rotas, List<RotaOverride> takeovers, TimeOff timeOff, Instant from, Instant to) {
        return byPerson(rotas, takeovers, timeOff, person -> true, from, to);
    }

    /**
     * The same where some people are passed over, as they are for pages.
     *
     * @param serves whether a person takes shifts
     */
    public static Map<String, List<Duty>> byPerson(
            Collection<Rota> rotas,
            List<RotaOverride> takeovers,
            TimeOff timeOff,
            Predicate<String> serves,
            Instant from,
            Instant to) {
        Map<String, List<Duty>> duties = new HashMap<>();
        for (Rota rota : rotas) {
            for (Shift shift : new Schedule(rota, takeovers, timeOff, serves).between(from, to)) {
                if (shift.person() != null) {
                    duties.computeIfAbsent(shift.person(), any -> new ArrayList<>())
                            .add(new Duty(rota.name(), shift.from(), shift.to()));
                }
            }
        }
        duties.values().forEach(own -> own.sort(Comparator.comparing(Duty::from).thenComparing(Duty::rota)));
        return duties;
    }

    /** The same with only the duties that people have in place of somebody who is away or passed over. */
    public static Map<String, List<Duty>> coversByPerson(
            Collection<Rota> rotas,
            List<RotaOverride> takeovers,
            TimeOff timeOff,
            Predicate<String> serves,
            Instant from,
            Instant to) {
        Map<String, List<Duty>> usual = byPerson(rotas, takeovers, TimeOff.of(timeOff.holidays()), from, to);
        Map<String, List<Duty>> covers = byPerson(rotas, takeovers, timeOff, serves, from, to);
        covers.replaceAll((person, all) -> without(all, usual.getOrDefault(person, List.of())));
        covers.values().removeIf(List::isEmpty);
        return covers;
    }

    /** The time of a takeover. */
    public static Duty of(RotaOverride takeover) {
        return new Duty(takeover.rota(), takeover.startsAt(), takeover.endsAt());
    }

    /** Whether it has an instant in common with another one of the same rota. */
    public boolean overlaps(Duty other) {
        return rota.equals(other.rota) && from.isBefore(other.to) && other.from.isBefore(to);
    }

    /** The parts of duties that lie within a time. */
    static List<Duty> within(List<Duty> duties, Instant from, Instant to) {
        return duties.stream()
                .map(one ->
                        new Duty(one.rota, one.from.isBefore(from) ? from : one.from, one.to.isAfter(to) ? to : one.to))
                .filter(one -> one.from.isBefore(one.to))
                .toList();
    }

    /** The parts of duties that none of the others covers. */
    static List<Duty> without(List<Duty> duties, List<Duty> others) {
        List<Duty> left = new ArrayList<>();
        for (Duty duty : duties) {
            Instant from = duty.from;
            for (Duty other : others.stream()
                    .filter(duty::overlaps)
                    .sorted(Comparator.comparing(Duty::from))
                    .toList()) {
                if (from.isBefore(other.from)) {
                    left.add(new Duty(duty.rota, from, other.from));
                }
                from = other.to.isAfter(from) ? other.to : from;
            }
            if (from.isBefore(duty.to)) {
                left.add(new Duty(duty.rota, from, duty.to));
            }
        }
        return left;
    }
}
