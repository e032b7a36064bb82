package io.tocsin.platform.time;

import io.tocsin.model.Rules;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.function.BiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Times for a reader in a time zone. An alert is stored once for all readers, so its texts have times in UTC, as {@link
 * Rules#time} and {@link Rules#clock} write them; they are converted when a message or a page is written.
 */
public final class TimeText {
    /** As a word of its own, so not in an address or a file name; a time of day not behind a date, which would become wrong. */
    private static final Pattern TIME = Pattern.compile("(?<![^\\s(])(?:(\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\dZ)"
            + "|(?<!\\d |\\d, |\\d at )(\\d\\d:\\d\\d) UTC)(?=[.,:;)]*(?:\\s|$))");

    private static final ZonedFormat CLOCK = new ZonedFormat("HH:mm z");
    private static final ZonedFormat DAY = new ZonedFormat("d MMM HH:mm z");
    private static final ZonedFormat YEAR = new ZonedFormat("d MMM uuuu HH:mm z");

    private TimeText() {}

    /** An instant to the minute: {@code 04:00 CET} on the day of {@code now}, else {@code 1 Mar 04:00 CET}, or with its year. */
    public static String of(Instant at, ZoneId zone, Instant now) {
        ZonedDateTime then = at.atZone(named(zone));
        ZonedDateTime today = now.atZone(zone);
        if (then.toLocalDate().equals(today.toLocalDate())) {
            return CLOCK.format(then);
        }
        return (then.getYear() == today.getYear() ? DAY : YEAR).format(then);
    }

    /** An offset is written as {@code UTC} or {@code UTC+02:00}, not as {@code Z} or {@code +02:00}. */
    private static ZoneId named(ZoneId zone) {
        return zone instanceof ZoneOffset offset ? ZoneId.ofOffset("UTC", offset) : zone;
    }

    /** The text with its times in a zone: {@code nothing heard since 14:01 UTC} becomes {@code nothing heard since 15:01 CET}. */
    public static String in(String text, ZoneId zone, Instant now) {
        return replace(text, now, (at, dated) -> of(at, zone, dated ? now : at));
    }

    /**
     * The text with each of its times replaced.
     *
     * @param now a time of day means the instant nearest to this one
     * @param written gets the instant, and whether the text has its date
     */
    public static String replace(String text, Instant now, BiFunction<Instant, Boolean, String> written) {
        return TIME.matcher(text).replaceAll(found -> {
            try {
                return Matcher.quoteReplacement(written.apply(instant(found, now), found.group(1) != null));
            } catch (DateTimeException noTime) {
                return found.group();
            }
        });
    }

    private static Instant instant(MatchResult found, Instant now) {
        if (found.group(1) != null) {
            return Instant.parse(found.group(1));
        }
        Instant today =
                now.atZone(ZoneOffset.UTC).with(LocalTime.parse(found.group(2))).toInstant();
        return today.plus(Duration.ofDays(Duration.between(today, now).toHours() / 12));
    }
}
