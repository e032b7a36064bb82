package io.tocsin.oncall;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;

/**
 * The exceptions from the weekly pattern that hold in all rotas.
 *
 * @param holidays the dates that count as Sundays
 * @param absences those of all people, perhaps with some that have ended
 */
public record TimeOff(Set<LocalDate> holidays, List<Absence> absences) {
    /** Every week is like the others. */
    public static final TimeOff NONE = new TimeOff(Set.of(), List.of());

    public TimeOff {
        holidays = Set.copyOf(holidays);
        absences = List.copyOf(absences);
    }

    /** Holidays, on which nobody is away. */
    public static TimeOff of(Set<LocalDate> holidays) {
        return new TimeOff(holidays, List.of());
    }

    /** Whether a person is away at an instant. Any other name is not. */
    public boolean isAway(String name, Instant at) {
        for (Absence one : absences) {
            if (one.person().equals(name) && one.includes(at)) {
                return true;
            }
        }
        return false;
    }
}
