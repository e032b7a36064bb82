package io.tocsin.bus;

import io.tocsin.model.Text;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;

/**
 * Instants and durations as JSON text. Nearly every message has instants, hence a parser and a formatter of their own.
 * Internal: not for rules or other applications, as any version may change it.
 */
public final class Times {
    private static final int NO_OFFSET = Integer.MAX_VALUE;
    private static final int SECONDS_PER_DAY = 86_400;
    private static final long YEAR_0 = Instant.parse("0000-01-01T00:00:00Z").getEpochSecond();
    private static final long YEAR_10000 =
            Instant.parse("+10000-01-01T00:00:00Z").getEpochSecond();

    private Times() {}

    /**
     * Parses an RFC 3339 time with any offset; a leap second counts as the following second. Null if the text is
     * invalid.
     */
    static Instant parse(String text) {
        int length = text.length();
        if (length < 20
                || length > 40
                || text.charAt(4) != '-'
                || text.charAt(7) != '-'
                || (text.charAt(10) | 0x20) != 't'
                || text.charAt(13) != ':'
                || text.charAt(16) != ':') {
            return null;
        }
        int year = digits(text, 0, 4);
        int month = digits(text, 5, 7);
        int day = digits(text, 8, 10);
        int hour = digits(text, 11, 13);
        int minute = digits(text, 14, 16);
        int second = digits(text, 17, 19);
        if ((year | month | day | hour | minute | second) < 0 || hour > 23 || minute > 59 || second > 60) {
            return null;
        }
        if (month < 1
                || month > 12
                || day < 1
                || day > YearMonth.of(year, month).lengthOfMonth()) {
            return null;
        }
        int end = endOfFraction(text);
        int offset = end < 0 ? NO_OFFSET : offset(text, end);
        if (offset == NO_OFFSET) {
            return null;
        }
        long seconds = LocalDate.of(year, month, day).toEpochDay() * SECONDS_PER_DAY
                + hour * 3600L
                + minute * 60L
                + second
                - offset;
        return Instant.ofEpochSecond(seconds, nanos(text, end));
    }

    private static int digits(String text, int from, int to) {
        int number = 0;
        for (int i = from; i < to; i++) {
            int digit = text.charAt(i) - '0';
            if (digit < 0 || digit > 9) {
                return -1;
            }
            number = number * 10 + digit;
        }
        return number;
    }

    /** Where the offset begins; -1 if the fraction has a point but no digits. */
    private static int endOfFraction(String text) {
        if (text.charAt(19) != '.') {
            return 19;
        }
        int i = 20;
        while (i < text.length() && text.charAt(i) >= '0' && text.charAt(i) <= '9') {
            i++;
        }
        return i == 20 ? -1 : i;
    }

    private static int nanos(String text, int end) {
        int nanos = 0;
        int scale = 100_000_000;
        for (int i = 20; i < end; i++) {
            nanos += (text.charAt(i) - '0') * scale;
            scale /= 10;
        }
        return nanos;
    }

    /** Seconds east of UTC. */
    private static int offset(String text, int from) {
        int length = text.length() - from;
        if (length == 1) {
            return (text.charAt(from) | 0x20) == 'z' ? 0 : NO_OFFSET;
        }
        if (length != 6 || text.charAt(from + 3) != ':') {
            return NO_OFFSET;
        }
        char sign = text.charAt(from);
        int hours = digits(text, from + 1, from + 3);
        int minutes = digits(text, from + 4, from + 6);
        if ((sign != '+' && sign != '-') || (hours | minutes) < 0 || hours > 23 || minutes > 59) {
            return NO_OFFSET;
        }
        return (sign == '-' ? -1 : 1) * (hours * 3600 + minutes * 60);
    }

    /** The instant in UTC as {@link Instant#toString} writes it; null for null. */
    public static String text(Instant instant) {
        if (instant == null) {
            return null;
        }
        long seconds = instant.getEpochSecond();
        if (seconds < YEAR_0 || seconds >= YEAR_10000) {
            return instant.toString();
        }
        LocalDate date = LocalDate.ofEpochDay(Math.floorDiv(seconds, SECONDS_PER_DAY));
        int second = Math.floorMod(seconds, SECONDS_PER_DAY);
        byte[] text = new byte[30];
        put(text, 0, 4, date.getYear(), '-');
        put(text, 5, 2, date.getMonthValue(), '-');
        put(text, 8, 2, date.getDayOfMonth(), 'T');
        put(text, 11, 2, second / 3600, ':');
        put(text, 14, 2, second / 60 % 60, ':');
        int nanos = instant.getNano();
        if (nanos == 0) {
            put(text, 17, 2, second % 60, 'Z');
            return new String(text, 0, 20, StandardCharsets.ISO_8859_1);
        }
        put(text, 17, 2, second % 60, '.');
        int digits = nanos % 1_000_000 == 0 ? 3 : nanos % 1000 == 0 ? 6 : 9;
        put(text, 20, digits, digits == 3 ? nanos / 1_000_000 : digits == 6 ? nanos / 1000 : nanos, 'Z');
        return new String(text, 0, 21 + digits, StandardCharsets.ISO_8859_1);
    }

    /** Writes a number with leading zeros, and the character that follows it. */
    private static void put(byte[] text, int from, int digits, int number, char next) {
        int rest = number;
        for (int i = from + digits - 1; i >= from; i--) {
            text[i] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
        text[from + digits] = (byte) next;
    }

    /** The duration such that parsing it gives the same value; null for null. */
    public static String text(Duration duration) {
        if (duration == null) {
            return null;
        }
        long millis = duration.toMillis();
        String text = Text.duration(duration);
        // nearly every message has a duration of whole seconds; only others can have been rounded
        boolean exact =
                millis >= 0 && (millis % 1000 == 0 || Text.duration(text).toMillis() == millis);
        return exact ? text : millis + "ms";
    }
}
