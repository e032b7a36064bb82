package io.tocsin.platform.time;

import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * Writes a time in English with the short name of its zone, such as {@code 09:00 CEST}, safely from any thread.
 *
 * <p>Use this instead of a {@link DateTimeFormatter} whose pattern has a {@code z}. The JDK fills in the names of a zone when they are first
 * asked for, without a lock. If two threads ask at once, it may keep {@code GMT+02:00} for {@code CEST} from then on, and a typed
 * {@code CEST} would be refused.
 */
public final class ZonedFormat {
    private static final Object ZONE_NAMES = new Object();

    private final DateTimeFormatter formatter;

    /**
     * @param pattern as for {@link DateTimeFormatter#ofPattern(String)}
     * @throws IllegalArgumentException if the pattern is invalid
     */
    public ZonedFormat(String pattern) {
        formatter = DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH);
    }

    /** The time as the pattern says. */
    public String format(ZonedDateTime time) {
        synchronized (ZONE_NAMES) {
            return formatter.format(time);
        }
    }
}
