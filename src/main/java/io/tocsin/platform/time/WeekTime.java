package io.tocsin.platform.time;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalTime;
import java.util.Optional;

/** Reads days of the week and times of day, for rotas, maintenance and routes alike. */
public final class WeekTime {
    /** The word that selects the dates of the key {@code holidays}, where days are listed. */
    public static final String HOLIDAY = "holiday";

    private WeekTime() {}

    /**
     * The same as {@link #day}, where {@link #HOLIDAY} is allowed too.
     *
     * @return empty for that word
     */
    public static Optional<DayOfWeek> dayOrHoliday(String text) {
        try {
            return text.equalsIgnoreCase(HOLIDAY) ? Optional.empty() : Optional.of(day(text));
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException(invalid.getMessage() + ", " + HOLIDAY, invalid);
        }
    }

    /**
     * The day of a word such as {@code mon} or {@code Monday}.
     *
     * @throws IllegalArgumentException naming what was found and what is allowed
     */
    public static DayOfWeek day(String text) {
        for (DayOfWeek day : DayOfWeek.values()) {
            if (text.equalsIgnoreCase(day.name().substring(0, 3)) || text.equalsIgnoreCase(day.name())) {
                return day;
            }
        }
        throw new IllegalArgumentException("\"" + text + "\" is not a day; allowed: mon, tue, wed, thu, fri, sat, sun");
    }

    /**
     * A time of day such as {@code 9:00}. 24:00 is midnight, which as an end is that of the day.
     *
     * @throws IllegalArgumentException naming what was found and what is allowed
     */
    public static LocalTime time(String text) {
        try {
            return text.equals("24:00") ? LocalTime.MIDNIGHT : LocalTime.parse(text.length() == 4 ? "0" + text : text);
        } catch (DateTimeException invalid) {
            throw new IllegalArgumentException(
                    "\"" + text + "\" is not a time of day; allowed: \"00:00\" to \"24:00\"", invalid);
        }
    }
}
