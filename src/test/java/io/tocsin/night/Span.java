package io.tocsin.night;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;

/**
 * A part of the night, in seconds since its beginning.
 *
 * @param until the first second after it
 */
record Span(int from, int until) {
    /** Monday at 03:00, when scenarios begin too. */
    static final Instant BEGIN = Instant.parse("2026-01-05T03:00:00Z");

    static final int MINUTE = 60;
    static final int DAY = 24 * 60 * MINUTE;
    static final int NEVER = DAY;

    static Instant instant(int second) {
        return BEGIN.plusSeconds(second);
    }

    /** Rounded up. */
    static int second(Instant instant) {
        return (int) Math.floorDiv(Duration.between(BEGIN, instant).toMillis() + 999, 1000);
    }

    static LocalTime clock(int second) {
        return LocalTime.ofInstant(instant(second), ZoneOffset.UTC);
    }

    /** As hours on the clock of a zone, such as {@code 22:00-23:10}. */
    String text(ZoneId zone) {
        return LocalTime.ofInstant(instant(from), zone) + "-" + LocalTime.ofInstant(instant(until), zone);
    }

    boolean contains(int second) {
        return from <= second && second < until;
    }

    /** Of hours that come every day, those that have begun last by a time. */
    Span latestBy(int second) {
        int shift = Math.floorDiv(second - from, DAY) * DAY;
        return new Span(from + shift, until + shift);
    }

    /** The daily hours that leave out only this span. */
    Span restOfTheDay() {
        return new Span(until, from + DAY);
    }

    int length() {
        return until - from;
    }
}
