package io.tocsin.replay;

import io.tocsin.model.Text;
import io.tocsin.platform.time.TimeParser;
import io.tocsin.platform.time.TimeText;
import io.tocsin.platform.time.ZonedFormat;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** Reads and writes instants of the past as people name them. */
final class PastTime {
    private static final ZonedFormat TO_THE_SECOND = new ZonedFormat("EEE d MMM uuuu HH:mm:ss z");

    private PastTime() {}

    /**
     * Reads a time as {@link TimeParser#past} does.
     *
     * @param zone that of a time without an offset
     * @throws IllegalArgumentException naming what was found and what is allowed, also for a time after {@code now}
     */
    static Instant parse(String text, Instant now, ZoneId zone) {
        Instant at = new TimeParser(zone, now).past("at", text);
        if (at.isBefore(Instant.EPOCH)) {
            throw new IllegalArgumentException(
                    "at: found " + Text.quoted(text, 60) + "; allowed: times such as 03:10, from 1970 on");
        }
        if (at.isAfter(now)) {
            throw new IllegalArgumentException(
                    "at: " + text(at, zone) + " is yet to come; allowed: a time up to " + TimeText.of(now, zone, now));
        }
        return at;
    }

    /** Such as {@code Sun 1 Mar 2026 03:10:00 CET}. */
    static String text(Instant at, ZoneId zone) {
        return TO_THE_SECOND.format(
                at.atZone(zone instanceof ZoneOffset offset ? ZoneId.ofOffset("UTC", offset) : zone));
    }
}
