package io.tocsin.cli.run.importer;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The minutes of each week in which a route notifies.
 *
 * @param minutes from Monday 00:00; not to be changed
 * @param zone whose wall clock counts
 */
record WeekHours(BitSet minutes, ZoneId zone) {
    static final int DAY = 24 * 60;
    static final int WEEK = 7 * DAY;

    boolean isAlways() {
        return minutes.cardinality() == WEEK;
    }

    boolean isNever() {
        return minutes.isEmpty();
    }

    boolean contains(Instant at) {
        ZonedDateTime local = at.atZone(zone);
        return minutes.get(local.getDayOfWeek().ordinal() * DAY + local.getHour() * 60 + local.getMinute());
    }

    /** As in the column {@code hours}: {@code mon-fri 09:00-17:00; sat,sun}. */
    @Override
    public String toString() {
        Map<String, BitSet> daysByTimes = new LinkedHashMap<>();
        for (int day = 0; day < 7; day++) {
            BitSet ofDay = minutes.get(day * DAY, (day + 1) * DAY);
            for (int from = ofDay.nextSetBit(0); from >= 0; from = ofDay.nextSetBit(ofDay.nextClearBit(from))) {
                int until = ofDay.nextClearBit(from);
                String times = until - from == DAY ? "" : time(from) + "-" + time(until);
                daysByTimes.computeIfAbsent(times, any -> new BitSet()).set(day);
            }
        }
        List<String> parts = new ArrayList<>();
        daysByTimes.forEach(
                (times, days) -> parts.add(((days.cardinality() == 7 ? "" : days(days)) + " " + times).strip()));
        return String.join("; ", parts);
    }

    private static String time(int minute) {
        return String.format(Locale.ROOT, "%02d:%02d", minute / 60, minute % 60);
    }

    private static String days(BitSet days) {
        List<String> parts = new ArrayList<>();
        for (int from = days.nextSetBit(0); from >= 0; from = days.nextSetBit(days.nextClearBit(from))) {
            int last = days.nextClearBit(from) - 1;
            parts.add(day(from) + (last == from ? "" : (last == from + 1 ? "," : "-") + day(last)));
        }
        return String.join(",", parts);
    }

    private static String day(int day) {
        return DayOfWeek.of(day + 1).name().substring(0, 3).toLowerCase(Locale.ROOT);
    }
}
