package io.tocsin.monitor.replay;

import io.tocsin.model.Text;
import io.tocsin.model.TimeText;
import io.tocsin.model.WeekTime;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAdjusters;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and writes instants of the past as people name them. */
final class PastTime {
    private static final Pattern WALL_CLOCK =
            Pattern.compile("(?:([a-z]{3,9}) +|(\\d{4}-\\d\\d-\\d\\d)(?: +|t))?(\\d{1,2}:\\d\\d)(?::([0-5]\\d))?");
    private static final Pattern AGO = Pattern.compile("(\\S+) +ago");
    private static final DateTimeFormatter TO_THE_SECOND =
            DateTimeFormatter.ofPattern("EEE d MMM uuuu HH:mm:ss z", Locale.ENGLISH);

    private PastTime() {}

    /**
     * Reads {@code 03:10} and {@code sat 03:10}, which are the latest such times, {@code yesterday 03:10}, {@code 2026-03-01 03:10},
     * {@code 2h ago}, or a time with its offset. Of a time that occurs twice as the clocks change, it is the first.
     *
     * @param zone that of a time without an offset
     * @throws IllegalArgumentException naming what was found and what is allowed, also for a time after {@code now}
     */
    static Instant parse(String text, Instant now, ZoneId zone) {
        String words = text.strip().toLowerCase(Locale.ROOT);
        Matcher wallClock = WALL_CLOCK.matcher(words);
        Matcher ago = AGO.matcher(words);
        Instant at;
        try {
            at = wallClock.matches()
                    ? latest(wallClock, now, zone)
                    : ago.matches()
                            ? now.minus(Text.duration(ago.group(1)))
                            : OffsetDateTime.parse(text.strip()).toInstant();
            if (at.isBefore(Instant.EPOCH) || at.atZone(zone).getYear() > 9000) {
                throw new DateTimeException("out of range");
            }
        } catch (DateTimeException | IllegalArgumentException | ArithmeticException invalid) {
            throw new IllegalArgumentException(
                    "at: found " + Text.quoted(text, 60) + "; allowed: times such as 03:10, \"yesterday 03:10\","
                            + " \"sat 03:10\", \"2h ago\", \"2026-03-01 03:10\" or 2026-03-01T03:10:00+01:00",
                    invalid);
        }
        if (at.isAfter(now)) {
            throw new IllegalArgumentException(
                    "at: " + text(at, zone) + " is yet to come; allowed: a time up to " + TimeText.of(now, zone, now));
        }
        return at;
    }

    private static Instant latest(Matcher parts, Instant now, ZoneId zone) {
        LocalTime time =
                WeekTime.time(parts.group(3)).withSecond(parts.group(4) == null ? 0 : Integer.parseInt(parts.group(4)));
        LocalDate today = now.atZone(zone).toLocalDate();
        LocalDate past = today.atTime(time).atZone(zone).toInstant().isAfter(now) ? today.minusDays(1) : today;
        String word = parts.group(1);
        LocalDate day;
        if (parts.group(2) != null) {
            day = LocalDate.parse(parts.group(2));
        } else if (word == null) {
            day = past;
        } else if (word.equals("today") || word.equals("yesterday")) {
            day = word.equals("today") ? today : today.minusDays(1);
        } else {
            day = past.with(TemporalAdjusters.previousOrSame(WeekTime.day(word)));
        }
        return day.atTime(time).atZone(zone).toInstant();
    }

    /** Such as {@code Sun 1 Mar 2026 03:10:00 CET}. */
    static String text(Instant at, ZoneId zone) {
        return TO_THE_SECOND.format(
                at.atZone(zone instanceof ZoneOffset offset ? ZoneId.ofOffset("UTC", offset) : zone));
    }
}
