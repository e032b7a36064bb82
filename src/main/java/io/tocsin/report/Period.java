package io.tocsin.report;

import io.tocsin.model.Text;
import io.tocsin.platform.time.TimeParser;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAdjusters;

/**
 * The time that a report is about. Days and weeks are those of the calendar in its zone, so a week with a change of summer time has
 * 167 or 169 hours.
 *
 * @param from its first instant
 * @param until the first instant after it
 */
public record Period(Instant from, Instant until, ZoneId zone) {
    /** The calendar week before the present one, from Monday to Sunday. */
    public static final String LAST_WEEK = "last-week";

    /** The calendar month before the present one. */
    public static final String LAST_MONTH = "last-month";

    /** The latest weekend that has begun, from Friday 17:00 until Monday 09:00. */
    public static final String WEEKEND = "weekend";

    private static final String TIMES =
            "a duration such as 7d, a date such as 2026-12-25, or a time such as \"2026-12-25 18:00\"";

    /** An offset is named like {@code UTC} or {@code UTC+02:00}, not like {@code Z}. */
    public Period {
        zone = zone instanceof ZoneOffset offset ? ZoneId.ofOffset("UTC", offset) : zone;
    }

    /**
     * Reads the two ends of a period.
     *
     * @param since a duration back from now, a date, a time with or without an offset, {@link #LAST_WEEK}, {@link #LAST_MONTH} or {@link #WEEKEND}
     * @param until the same without these words; a date includes that day. Null for now, or for the end that a word implies
     * @throws IllegalArgumentException beginning with the name of the parameter, with what was found and what is allowed
     */
    public static Period parse(String since, String until, ZoneId zone, Instant now) {
        Period named = named(since, zone, now);
        Instant from = named != null ? named.from : instant("since", since, false, zone, now);
        Instant to = until != null ? instant("until", until, true, zone, now) : named != null ? named.until : now;
        if (!from.isBefore(to)) {
            throw new IllegalArgumentException("since: found " + Text.quoted(since, 40) + "; allowed: a time before "
                    + (until == null ? "now" : "until, which is " + Text.quoted(until, 40)));
        }
        return new Period(from, to, zone);
    }

    private static Period named(String word, ZoneId zone, Instant now) {
        return switch (word) {
            case LAST_WEEK -> lastWeek(zone, now);
            case LAST_MONTH -> lastMonth(zone, now);
            case WEEKEND -> weekend(zone, now);
            default -> null;
        };
    }

    /** See {@link #LAST_WEEK}. */
    static Period lastWeek(ZoneId zone, Instant now) {
        LocalDate monday = LocalDate.ofInstant(now, zone).with(TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY));
        return new Period(
                monday.minusWeeks(1).atStartOfDay(zone).toInstant(),
                monday.atStartOfDay(zone).toInstant(),
                zone);
    }

    private static Period lastMonth(ZoneId zone, Instant now) {
        LocalDate first = LocalDate.ofInstant(now, zone).withDayOfMonth(1);
        return new Period(
                first.minusMonths(1).atStartOfDay(zone).toInstant(),
                first.atStartOfDay(zone).toInstant(),
                zone);
    }

    private static Period weekend(ZoneId zone, Instant now) {
        LocalDate friday = LocalDate.ofInstant(now, zone).with(TemporalAdjusters.previousOrSame(DayOfWeek.FRIDAY));
        ZonedDateTime begin = friday.atTime(17, 0).atZone(zone);
        begin = begin.toInstant().isAfter(now) ? begin.minusWeeks(1) : begin;
        return new Period(begin.toInstant(), begin.plusDays(3).withHour(9).toInstant(), zone);
    }

    private static Instant instant(String name, String text, boolean end, ZoneId zone, Instant now) {
        String allowed = (end ? "" : LAST_WEEK + ", " + LAST_MONTH + ", " + WEEKEND + ", ") + TIMES;
        return new TimeParser(zone, now).boundary(name, text, end, allowed);
    }

    /** Whether an instant lies in it. */
    boolean contains(Instant at) {
        return !at.isBefore(from) && at.isBefore(until);
    }

    /** How much of a time lies in it. */
    Duration overlap(Instant begin, Instant end) {
        Duration common = Duration.between(begin.isAfter(from) ? begin : from, end.isBefore(until) ? end : until);
        return common.isNegative() ? Duration.ZERO : common;
    }
}
