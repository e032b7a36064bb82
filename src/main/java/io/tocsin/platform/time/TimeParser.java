package io.tocsin.platform.time;

import io.tocsin.model.Text;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads the times that people type, for all commands and requests: {@code 22:00}, {@code sat 22:00}, {@code tomorrow 09:00},
 * {@code 2026-12-28 09:00}, each also with the zone as commands print it ({@code 09:00 CET}), and the instants of ISO 8601.
 * The methods differ in which day a time without a date means, and in what a change of summer time does. Each throws an
 * {@link IllegalArgumentException} that begins with the name of the field and says what was found and what is allowed.
 *
 * @param zone that of a time that names none
 * @param now says which day is today
 */
public record TimeParser(ZoneId zone, Instant now) {
    private static final int MAX_LENGTH = 80;
    private static final Instant YEAR_0 = Instant.parse("0000-01-01T00:00:00Z");
    private static final Instant YEAR_10000 = Instant.parse("+10000-01-01T00:00:00Z");
    private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");
    private static final Pattern TIME_OF_DAY = Pattern.compile("\\d{1,2}:\\d\\d");
    private static final Pattern AGO = Pattern.compile("(\\S{1,40}) {1,9}ago", Pattern.CASE_INSENSITIVE);
    private static final Pattern WALL_CLOCK = Pattern.compile(
            "(?:(?<word>[a-z]{3,9})\\s{1,9}|(?<date>\\d{4}-\\d\\d-\\d\\d)(?:\\s{1,9}|(?<iso>t)))?"
                    + "(?<time>\\d{1,2}:\\d\\d)(?<seconds>:\\d\\d(?:\\.\\d{1,9})?)? ?(?<zone>[a-z+-][a-z\\d:+-]{0,11})?",
            Pattern.CASE_INSENSITIVE);

    private static final ZonedFormat MINUTE = new ZonedFormat("uuuu-MM-dd HH:mm z");
    private static final ZonedFormat ZONE = new ZonedFormat("z");

    private static final String PAST = "times such as 03:10, \"yesterday 03:10\", \"sat 03:10\", \"2h ago\","
            + " \"2026-03-01 03:10\" or 2026-03-01T03:10:00+01:00";
    private static final String COMING =
            "times such as 18:00, \"sat 18:00\", \"tomorrow 09:00\", \"2026-03-01 09:00\" or 2026-03-01T09:00:00+01:00";
    private static final String PLANNED = COMING + ", or days such as today, tomorrow or 2026-03-01";
    private static final List<String> COMING_DAYS = List.of("today", "tomorrow");

    /** An offset is named like {@code UTC} or {@code UTC+02:00}, not like {@code Z}. */
    public TimeParser {
        zone = zone instanceof ZoneOffset offset ? ZoneId.ofOffset("UTC", offset) : zone;
    }

    /** Whether a text is nothing but hours and minutes. */
    public static boolean isTimeOfDay(String text) {
        return TIME_OF_DAY.matcher(text).matches();
    }

    /** Whether a text is nothing but a date. */
    public static boolean isDate(String text) {
        return DATE.matcher(text.strip()).matches();
    }

    /** Whether {@link #start} and {@link #end} take a text as a whole day: a date, {@code today} or {@code tomorrow}. */
    public static boolean isDay(String text) {
        return isDate(text) || COMING_DAYS.contains(text.strip().toLowerCase(Locale.ROOT));
    }

    /** An instant to the minute, as it can be typed again: {@code 2026-12-28 09:00 CET}. */
    public String text(Instant at) {
        return MINUTE.format(at.atZone(zone));
    }

    /**
     * A time to look back at, also {@code 2h ago}. Without a date it is the latest such time. Of one that occurs twice it is the first.
     * The result may lie ahead.
     */
    public Instant past(String field, String text) {
        return read(field, text, PAST, () -> backward(text.strip(), false));
    }

    /**
     * One end of a period of the past: a time as for {@link #past}, a date, or a duration back from now.
     *
     * @param end whether it is the end, which includes all of a date, and both of an hour that occurs twice
     * @param allowed what the error names as allowed
     */
    public Instant boundary(String field, String text, boolean end, String allowed) {
        return read(field, text, allowed, () -> {
            String words = text.strip();
            if (isDate(words)) {
                return day(words, end);
            }
            return words.contains(":") || AGO.matcher(words).matches()
                    ? backward(words, end)
                    : now.minus(Text.duration(words));
        });
    }

    /** A time to ask about. Without a date it is the next such time, counting the present minute. */
    public Instant coming(String field, String text) {
        return read(field, text, COMING, () -> forward(text.strip(), beforeThisMinute(), false));
    }

    /**
     * The start of something that is planned, as for {@link #coming}, or the beginning of {@link #isDay a day}. A date with a time that is skipped
     * or occurs twice is refused, as a guess could be wrong by an hour. So is the form of ISO 8601 without an offset, by which a
     * program usually means UTC.
     */
    public Instant start(String field, String text) {
        return planned(field, text, beforeThisMinute(), false);
    }

    /** The same for its end. Without a date it is the next such time after the start, and a date alone includes that day. */
    public Instant end(String field, String text, Instant start) {
        return planned(field, text, start, true);
    }

    private Instant planned(String field, String text, Instant after, boolean end) {
        String words = text.strip();
        return read(field, text, PLANNED, () -> isDay(words) ? day(words, end) : forward(words, after, true));
    }

    private Instant beforeThisMinute() {
        return now.truncatedTo(ChronoUnit.MINUTES).minusNanos(1);
    }

    private Instant day(String text, boolean end) {
        LocalDate day = isDate(text)
                ? LocalDate.parse(text)
                : LocalDate.ofInstant(now, zone).plusDays(COMING_DAYS.indexOf(text.toLowerCase(Locale.ROOT)));
        return day.plusDays(end ? 1 : 0).atStartOfDay(zone).toInstant();
    }

    /** A time that is well-formed and names no single instant. The message follows what was found. */
    private static final class UnclearTime extends DateTimeException {
        private static final long serialVersionUID = 1;

        UnclearTime(String reason) {
            super(reason);
        }
    }

    private static Instant read(String field, String text, String allowed, Supplier<Instant> reading) {
        String found = field + ": " + (text.isEmpty() ? "is missing" : "found " + Text.quoted(text, 40));
        try {
            Instant at = text.length() > MAX_LENGTH ? Instant.MAX : reading.get();
            if (at.isBefore(YEAR_0) || !at.isBefore(YEAR_10000)) {
                throw new DateTimeException("cannot be stored");
            }
            return at;
        } catch (UnclearTime unclear) {
            throw new IllegalArgumentException(found + ", which " + unclear.getMessage(), unclear);
        } catch (DateTimeException | IllegalArgumentException | ArithmeticException invalid) {
            throw new IllegalArgumentException(found + "; allowed: " + allowed, invalid);
        }
    }

    private Instant backward(String text, boolean later) {
        Matcher ago = AGO.matcher(text);
        if (ago.matches()) {
            return now.minus(Text.duration(ago.group(1).toLowerCase(Locale.ROOT)));
        }
        Matcher parts = WALL_CLOCK.matcher(text);
        if (!parts.matches()) {
            return OffsetDateTime.parse(text).toInstant();
        }
        WallClock clock = new WallClock(parts, zone);
        LocalDate day = clock.namedDay(now);
        if (day == null) {
            day = LocalDate.ofInstant(now, clock.zone);
            while (!clock.fallsOn(day) || clock.on(day).get(0).isAfter(now)) {
                day = day.minusDays(1);
            }
        }
        List<Instant> instants = clock.instants(day);
        return instants.get(later ? instants.size() - 1 : 0);
    }

    private Instant forward(String text, Instant after, boolean strict) {
        Matcher parts = WALL_CLOCK.matcher(text);
        if (!parts.matches()) {
            return OffsetDateTime.parse(text).toInstant();
        }
        WallClock clock = new WallClock(parts, zone);
        LocalDate day = clock.namedDay(now);
        if (day != null) {
            if (strict) {
                clock.requireOneInstant(day);
            }
            return clock.instants(day).get(0);
        }
        day = LocalDate.ofInstant(after, clock.zone);
        while (!clock.fallsOn(day) || clock.on(day).stream().noneMatch(after::isBefore)) {
            day = day.plusDays(1);
        }
        return clock.instants(day).stream().filter(after::isBefore).findFirst().orElseThrow(clock::otherZone);
    }

    /** A time of day, with what was written about its day and its zone. */
    private static final class WallClock {
        private static final List<String> NEAR_DAYS = List.of("yesterday", "today", "tomorrow");

        private final Matcher parts;
        private final String word;
        private final LocalTime time;
        private final ZoneId zone;

        /** Such as {@code CEST}; null if the text has none, or has an offset. */
        private final String abbreviation;

        WallClock(Matcher parts, ZoneId usual) {
            this.parts = parts;
            this.word = parts.group("word") == null ? null : parts.group("word").toLowerCase(Locale.ROOT);
            LocalTime minute = WeekTime.time(parts.group("time"));
            this.time = parts.group("seconds") == null ? minute : LocalTime.parse(minute + parts.group("seconds"));
            String name =
                    parts.group("zone") == null ? null : parts.group("zone").toUpperCase(Locale.ROOT);
            boolean offset = name != null
                    && (name.equals("Z")
                            || name.startsWith("UTC")
                            || name.startsWith("GMT")
                            || !Character.isLetter(name.charAt(0)));
            this.zone = offset ? ZoneId.of(name) : usual;
            this.abbreviation = offset ? null : name;
        }

        /** Null if the day has to be looked for. */
        LocalDate namedDay(Instant now) {
            if (parts.group("date") != null) {
                return LocalDate.parse(parts.group("date"));
            }
            return word != null && NEAR_DAYS.contains(word)
                    ? LocalDate.ofInstant(now, zone).plusDays(NEAR_DAYS.indexOf(word) - 1L)
                    : null;
        }

        boolean fallsOn(LocalDate day) {
            DayOfWeek weekday = day.getDayOfWeek();
            return word == null || WeekTime.day(word) == weekday;
        }

        private LocalDateTime local(LocalDate day) {
            return day.plusDays(parts.group("time").equals("24:00") ? 1 : 0).atTime(time);
        }

        /** Two instants if the time occurs twice. A time that is skipped lies as long after the change as it would have. */
        List<Instant> on(LocalDate day) {
            ZonedDateTime first = local(day).atZone(zone);
            ZonedDateTime second = first.withLaterOffsetAtOverlap();
            return first.equals(second) ? List.of(first.toInstant()) : List.of(first.toInstant(), second.toInstant());
        }

        /** Those of {@link #on} that fit the abbreviation; at least one. */
        List<Instant> instants(LocalDate day) {
            List<Instant> fitting = on(day).stream()
                    .filter(at -> abbreviation == null || abbreviation.equalsIgnoreCase(ZONE.format(at.atZone(zone))))
                    .toList();
            if (fitting.isEmpty()) {
                throw otherZone();
            }
            return fitting;
        }

        UnclearTime otherZone() {
            return new UnclearTime("is no time of " + zone + "; leave out " + abbreviation
                    + ", or write UTC or an offset such as +01:00");
        }

        void requireOneInstant(LocalDate day) {
            if (parts.group("iso") != null && parts.group("zone") == null) {
                throw new UnclearTime("has no time zone; add Z or an offset such as +01:00, or write \"" + day + " "
                        + time + "\" for a time in " + zone);
            }
            ZoneOffsetTransition change = zone.getRules().getTransition(local(day));
            if (change != null && change.isGap()) {
                throw new UnclearTime("does not exist in " + zone + ", as the clocks go from "
                        + change.getDateTimeBefore().toLocalTime() + " to "
                        + change.getDateTimeAfter().toLocalTime() + " on that day");
            }
            if (instants(day).size() > 1) {
                throw new UnclearTime("occurs twice in " + zone + ", as the clocks go back; write "
                        + instants(day).stream()
                                .map(at -> "\"" + distinct(at, day) + "\"")
                                .collect(Collectors.joining(" or ")));
            }
        }

        /** With the offset if the two instants have the same abbreviation. */
        private String distinct(Instant at, LocalDate day) {
            long names = on(day).stream()
                    .map(one -> ZONE.format(one.atZone(zone)))
                    .distinct()
                    .count();
            ZonedDateTime zoned = at.atZone(zone);
            return MINUTE.format(names > 1 ? zoned : zoned.withZoneSameInstant(zoned.getOffset()));
        }
    }
}
