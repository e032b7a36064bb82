package io.tocsin.oncall;

import io.tocsin.model.Text;
import io.tocsin.oncall.OnCallSettings.Cadence;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.time.WeekTime;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.temporal.TemporalAdjuster;
import java.time.temporal.TemporalAdjusters;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads when the shifts of a layer of a rota begin: the keys {@code every}, {@code handover} and {@code from}. */
record HandoverReader(ConfigSection entry) {
    private static final Duration SHORTEST_SHIFT = Duration.ofHours(1);
    private static final Duration LONGEST_SHIFT = Duration.ofDays(366);
    private static final Duration WEEK = Duration.ofDays(7);

    /** A Monday: where shifts are counted from without {@code from}. */
    private static final LocalDate ANY_START = LocalDate.of(2024, 1, 1);

    private static final Map<String, Integer> WEEK_OF_MONTH =
            Map.of("first", 1, "second", 2, "third", 3, "fourth", 4, "last", -1);
    private static final Pattern WEEKS = Pattern.compile("(\\d{1,2})w");
    private static final Pattern MONTHS = Pattern.compile("([1-9]|1[0-2])mo");
    private static final Pattern HANDOVER = Pattern.compile(
            "(?:(?:(first|second|third|fourth|last)\\s+)?([a-z]{3,9})\\s+)?(\\d{1,2}:\\d\\d)",
            Pattern.CASE_INSENSITIVE);

    /**
     * When shifts begin.
     *
     * @param first the first hand-over
     */
    record Handovers(LocalDateTime first, Cadence every) {}

    /** Empty, after reporting why, if no time of the hand-over can be read. */
    Optional<Handovers> read() {
        Matcher handover = HANDOVER.matcher(entry.text("handover"));
        String week = null;
        DayOfWeek day = null;
        LocalTime time = null;
        if (handover.matches()) {
            week = handover.group(1) == null ? null : handover.group(1).toLowerCase(Locale.ROOT);
            day = entry.parsed("handover", handover.group(2), WeekTime::day);
            time = entry.parsed("handover", handover.group(3), WeekTime::time);
        } else {
            entry.problem(
                    "handover",
                    "is not a time; allowed: \"09:00\", for weeks \"mon 09:00\", for months \"first mon 09:00\"");
        }
        String every = entry.byDefault("every", week == null ? "1w" : "1mo").text("every");
        Matcher months = MONTHS.matcher(every);
        LocalTime at = time == null ? LocalTime.MIDNIGHT : time;
        Handovers found = months.matches()
                ? monthly(Integer.parseInt(months.group(1)), week, day, at)
                : fixed(length(every), week, day, at);
        return time == null ? Optional.empty() : Optional.of(found);
    }

    private Handovers fixed(Duration length, String week, DayOfWeek day, LocalTime time) {
        boolean weekly = length.toSeconds() % WEEK.toSeconds() == 0;
        if (week != null) {
            entry.problem("handover", "names a day of the month; write every: 1mo, or leave every out");
        } else if (day != null && !weekly) {
            entry.problem("handover", "names a day, but shifts of " + Text.duration(length) + " begin on any day");
        }
        LocalDate first = day != null && weekly && week == null
                ? first(TemporalAdjusters.nextOrSame(day), word(day))
                : first(any -> any, null);
        return new Handovers(first.atTime(time), new Cadence.Fixed(length));
    }

    private Handovers monthly(int months, String week, DayOfWeek day, LocalTime time) {
        if (day != null && week == null) {
            entry.problem(
                    "handover",
                    "does not say which " + word(day) + " of the month; begin it with first, second, third,"
                            + " fourth or last");
        }
        if (day == null || week == null) {
            return new Handovers(first(any -> any, null).atTime(time), new Cadence.Monthly(months, 0, null));
        }
        TemporalAdjuster inMonth = TemporalAdjusters.dayOfWeekInMonth(WEEK_OF_MONTH.get(week), day);
        TemporalAdjuster nextOrSame = TemporalAdjusters.ofDateAdjuster(
                date -> (date.with(inMonth).isBefore(date) ? date.plusMonths(1) : date).with(inMonth));
        return new Handovers(
                first(nextOrSame, "the " + week + " " + word(day) + " of a month")
                        .atTime(time),
                new Cadence.Monthly(months, WEEK_OF_MONTH.get(week), day));
    }

    /** A day as it is written: {@code mon}. */
    private static String word(DayOfWeek day) {
        return day.name().substring(0, 3).toLowerCase(Locale.ROOT);
    }

    private Duration length(String text) {
        Matcher weeks = WEEKS.matcher(text);
        try {
            Duration length =
                    weeks.matches() ? WEEK.multipliedBy(Integer.parseInt(weeks.group(1))) : Text.duration(text);
            if (length.compareTo(SHORTEST_SHIFT) >= 0
                    && length.compareTo(LONGEST_SHIFT) <= 0
                    && length.toMillis() % 60_000 == 0) {
                return length;
            }
            entry.problem(
                    "every", text + " is not a shift length; allowed: 1h to 52w, in whole minutes, and 1mo to 12mo");
        } catch (IllegalArgumentException invalid) {
            entry.problem("every", "\"" + text + "\" is not a shift length; allowed: 12h, 1d, 1w, 1mo, …");
        }
        return WEEK;
    }

    /**
     * The date of the first hand-over.
     *
     * @param possible finds the next date on which a hand-over can be, or the same
     * @param days these dates in words
     */
    private LocalDate first(TemporalAdjuster possible, String days) {
        String text = entry.optional("from");
        if (text == null) {
            return ANY_START.with(possible);
        }
        try {
            LocalDate first = LocalDate.parse(text);
            if (!first.with(possible).equals(first)) {
                entry.problem(
                        "from",
                        text + " is a " + word(first.getDayOfWeek()) + ", but the hand-over is on " + days + "; write "
                                + first.with(possible));
            }
            return first;
        } catch (DateTimeException invalid) {
            entry.problem("from", "\"" + text + "\" is not a date; write it as 2026-12-21");
            return ANY_START;
        }
    }
}
