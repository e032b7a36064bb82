package io.tocsin.model;

import java.util.List;
import java.util.regex.Pattern;

/** Writes sizes and durations as people say them, for the messages of alerts. */
final class Quantities {
    private static final List<String> BINARY = List.of("KiB", "MiB", "GiB", "TiB", "PiB", "EiB");
    private static final List<String> DECIMAL = List.of("kB", "MB", "GB", "TB", "PB", "EB");

    private static final long MINUTE = 60;
    private static final long HOUR = 3600;
    private static final long DAY = 86_400;

    private static final Pattern ALL_AT_LEAST = Pattern.compile("\\bat least (?=100 %)");
    private static final Pattern ONE_IN_PLURAL =
            Pattern.compile("(?<!\\S)(1 (?:second|minute|hour|day|sector|message|commit))s\\b(?! wait)");

    private Quantities() {}

    /** Mends what a rule cannot foresee when it puts a figure between fixed words: {@code at least 100 %} and {@code 1 minutes}. */
    static String tidied(String message) {
        return ONE_IN_PLURAL
                .matcher(ALL_AT_LEAST.matcher(message).replaceAll(""))
                .replaceAll("$1");
    }

    static String size(double bytes, boolean decimal) {
        if (!Double.isFinite(bytes)) {
            return "an unknown size";
        }
        int step = decimal ? 1000 : 1024;
        if (Math.abs(bytes) < step) {
            return counted(bytes, "byte");
        }
        double scaled = bytes / step;
        int unit = 0;
        // a number that would be rounded up to a whole step takes the next unit
        while (Math.abs(scaled) >= step - 0.005 && unit < BINARY.size() - 1) {
            scaled /= step;
            unit++;
        }
        return Text.number(scaled) + " " + (decimal ? DECIMAL : BINARY).get(unit);
    }

    static String duration(double seconds) {
        if (!Double.isFinite(seconds)) {
            return "an unknown time";
        }
        if (seconds < 0) {
            return "-" + duration(-seconds);
        }
        if (seconds < 10) {
            return seconds > 0 && seconds < 1 ? Text.number(seconds * 1000) + " ms" : counted(seconds, "second");
        }
        long whole = Math.round(seconds);
        if (whole < 2 * MINUTE && whole != MINUTE) {
            return counted(whole, "second");
        }
        if (whole < HOUR) {
            return counted(whole / MINUTE, "minute") + rest(whole % MINUTE, "second");
        }
        return whole < 2 * DAY
                ? counted(whole / HOUR, "hour") + rest(whole % HOUR / MINUTE, "minute")
                : counted(whole / DAY, "day") + rest(whole % DAY / HOUR, "hour");
    }

    private static String rest(long number, String unit) {
        return number == 0 ? "" : " " + counted(number, unit);
    }

    private static String counted(double number, String unit) {
        String written = Text.number(number);
        return written + " " + unit + (written.equals("1") ? "" : "s");
    }
}
