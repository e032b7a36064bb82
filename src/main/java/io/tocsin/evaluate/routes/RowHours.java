package io.tocsin.evaluate.routes;

import io.tocsin.oncall.OnCallSettings.Hours;
import io.tocsin.oncall.Shift;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The hours in which a row of a table of routes applies.
 *
 * @param during it applies in any of these; at any time if there are none
 * @param except it does not apply in any of these
 * @param zone they follow the wall clock there; null for the zone of the rules
 */
public record RowHours(List<Hours> during, List<Hours> except, ZoneId zone) {
    /** At any time. */
    public static final RowHours ALWAYS = new RowHours(List.of(), List.of(), null);

    private static final int DAY = 24 * 60;
    private static final int WEEK = 7 * DAY;
    private static final String NOT = "not ";

    public RowHours {
        during = List.copyOf(during);
        except = List.copyOf(except);
    }

    /**
     * Reads {@code mon-fri 09:00-17:00; sat 10:00-12:00}. All hours after the word {@code not} are exceptions:
     * {@code not sat,sun; 22:00-06:00}, {@code mon-fri; not 12:00-13:00}.
     *
     * @throws IllegalArgumentException naming what was found and what is allowed
     */
    public static RowHours parse(String text, ZoneId zone) {
        List<Hours> during = new ArrayList<>();
        List<Hours> except = new ArrayList<>();
        for (String part : text.replace('–', '-').split(";", -1)) {
            String hours = part.strip();
            boolean not = hours.regionMatches(true, 0, NOT, 0, NOT.length());
            (not || !except.isEmpty() ? except : during).add(Hours.parse(not ? hours.substring(NOT.length()) : hours));
        }
        return new RowHours(during, except, zone);
    }

    /** Whether there is no restriction. */
    public boolean isAlways() {
        return during.isEmpty() && except.isEmpty();
    }

    /** Whether they include an instant. */
    public boolean include(Instant at, RowSettings settings) {
        return (during.isEmpty() || isIn(during, at, settings)) && !isIn(except, at, settings);
    }

    private boolean isIn(List<Hours> hours, Instant at, RowSettings settings) {
        return around(hours, at, settings).anyMatch(one -> !at.isBefore(one.from()) && at.isBefore(one.to()));
    }

    /** The next instant after another at which {@link #include} may change; {@link Instant#MAX} for {@link #ALWAYS}. */
    public Instant nextChange(Instant after, RowSettings settings) {
        return Stream.concat(around(during, after, settings), around(except, after, settings))
                .flatMap(one -> Stream.of(one.from(), one.to()))
                .filter(after::isBefore)
                .min(Instant::compareTo)
                // the next holiday may be months away
                .orElse(isAlways() ? Instant.MAX : after.plus(Hours.KNOWN_AHEAD));
    }

    private Stream<Shift> around(List<Hours> hours, Instant at, RowSettings settings) {
        return hours.stream()
                .flatMap(one -> one.around(at, zone == null ? settings.zone() : zone, settings.holidays()).stream());
    }

    /** The minutes of the week that they may include, counted from Monday 00:00 in their zone. Those of holidays count as Sunday's. */
    public BitSet minutes() {
        return minutes(true);
    }

    /** The minutes that they include both on a Sunday and on a holiday, and those of the other days. */
    BitSet certainMinutes() {
        return minutes(false);
    }

    private BitSet minutes(boolean inDoubt) {
        BitSet minutes = minutes(during, inDoubt);
        if (during.isEmpty()) {
            minutes.set(0, WEEK);
        }
        minutes.andNot(minutes(except, !inDoubt));
        return minutes;
    }

    /** Whether {@link #minutes} of these can be taken from those of others. */
    boolean areComparableWith(RowHours others) {
        return isAlways() || others.isAlways() || Objects.equals(zone, others.zone);
    }

    private static BitSet minutes(List<Hours> all, boolean withHolidays) {
        BitSet minutes = new BitSet(WEEK);
        for (Hours hours : all) {
            if (withHolidays && hours.onHolidays()) {
                addHoliday(hours, minutes);
            }
            for (DayOfWeek day : hours.days()) {
                int from = day.ordinal() * DAY + hours.from().toSecondOfDay() / 60;
                int to = day.ordinal() * DAY
                        + hours.to().toSecondOfDay() / 60
                        + (hours.to().isAfter(hours.from()) ? 0 : DAY);
                minutes.set(from, Math.min(to, WEEK));
                minutes.set(0, Math.max(0, to - WEEK));
            }
        }
        return minutes;
    }

    /** The morning after a holiday can be that of any day. */
    private static void addHoliday(Hours hours, BitSet minutes) {
        int to = hours.to().toSecondOfDay() / 60;
        boolean overnight = !hours.to().isAfter(hours.from());
        minutes.set(WEEK - DAY + hours.from().toSecondOfDay() / 60, overnight ? WEEK : WEEK - DAY + to);
        for (int day = 0; overnight && day < WEEK; day += DAY) {
            minutes.set(day, day + to);
        }
    }

    /** Whether they name {@code holiday}. */
    public boolean nameHolidays() {
        return Stream.concat(during.stream(), except.stream()).anyMatch(Hours::onHolidays);
    }
}
