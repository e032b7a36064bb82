package io.tocsin.silence;

import io.tocsin.labels.LabelMatcher;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;

/**
 * A maintenance window that recurs: the entry {@code maintenance.NAME} of the configuration. It follows the wall clock of
 * its zone. A time that a change of clocks leaves out counts as that much later; of a time that occurs twice, the
 * beginning is the first and the end the second.
 *
 * @param days the days on which it begins, whether they are holidays or not
 * @param from when it begins
 * @param to when it ends, on the next day unless that is later than {@code from}
 * @param matchers which alerts it suppresses
 * @param comment the reason; may be empty
 * @param holidays the further dates on which it begins; null unless it names {@code holiday}
 */
public record MaintenanceSettings(
        String name,
        Set<DayOfWeek> days,
        LocalTime from,
        LocalTime to,
        ZoneId zone,
        List<LabelMatcher> matchers,
        String comment,
        Set<LocalDate> holidays) {
    /** Checks the matchers too; throws {@link IllegalArgumentException}. */
    public MaintenanceSettings {
        if (days.isEmpty() && holidays == null) {
            throw new IllegalArgumentException("days: is empty; name at least one");
        }
        days = Set.copyOf(days);
        holidays = holidays == null ? null : Set.copyOf(holidays);
        matchers = List.copyOf(matchers);
        MatcherSet.of(matchers);
    }

    /**
     * One occurrence.
     *
     * @param from its first instant
     * @param to the first instant after it
     */
    public record Occurrence(Instant from, Instant to) {}

    /** The occurrence at an instant; null if there is none. */
    Occurrence at(Instant now) {
        LocalDate today = now.atZone(zone).toLocalDate();
        for (int daysAgo = 0; daysAgo <= 2; daysAgo++) {
            Occurrence one = on(today.minusDays(daysAgo));
            if (one != null && !now.isBefore(one.from) && now.isBefore(one.to)) {
                return one;
            }
        }
        return null;
    }

    /** The present occurrence, or the next one; null if it is only for holidays, and the last of them is over. */
    public Occurrence next(Instant now) {
        Occurrence present = at(now);
        Instant next = present == null ? nextStart(now) : null;
        return next == null ? present : at(next);
    }

    /** The beginning of the next occurrence after an instant; null if there is none. */
    Instant nextStart(Instant after) {
        if (days.isEmpty()) {
            return holidays.stream()
                    .map(date -> on(date).from)
                    .filter(after::isBefore)
                    .min(Instant::compareTo)
                    .orElse(null);
        }
        LocalDate day = after.atZone(zone).toLocalDate().minusDays(1);
        while (true) {
            Occurrence one = on(day);
            if (one != null && one.from.isAfter(after)) {
                return one.from;
            }
            day = day.plusDays(1);
        }
    }

    private Occurrence on(LocalDate day) {
        if (!days.contains(day.getDayOfWeek()) && (holidays == null || !holidays.contains(day))) {
            return null;
        }
        LocalDateTime last = (to.isAfter(from) ? day : day.plusDays(1)).atTime(to);
        Instant begin = day.atTime(from).atZone(zone).toInstant();
        Instant end = last.atZone(zone).withLaterOffsetAtOverlap().toInstant();
        // only the beginning is at a time that is left out
        return new Occurrence(begin, end.isAfter(begin) ? end : begin.plus(Duration.between(day.atTime(from), last)));
    }
}
