package io.tocsin.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.platform.time.TimeText;
import io.tocsin.platform.time.ZonedFormat;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;

/**
 * Writes the instants of the API for people, in the server's {@code time_zone} and with its name. What it writes can be typed again
 * as the time of a command. A text that is no instant stays as it is.
 */
public record ServerTimes(ZoneId zone) {
    /** For a member that does not tell its zone. */
    public static final ServerTimes UTC = new ServerTimes(ZoneOffset.UTC);

    private static final ZonedFormat MINUTE = new ZonedFormat("uuuu-MM-dd HH:mm z");
    private static final ZonedFormat SECOND = new ZonedFormat("uuuu-MM-dd HH:mm:ss z");

    /** An offset is named like {@code UTC} or {@code UTC+02:00}, not like {@code Z}. */
    public ServerTimes {
        zone = zone instanceof ZoneOffset offset ? ZoneId.ofOffset("UTC", offset) : zone;
    }

    /** For the name of a zone; {@link #UTC} if it is null, or this Java does not know it. */
    public static ServerTimes of(String name) {
        try {
            return name == null ? UTC : new ServerTimes(ZoneId.of(name));
        } catch (DateTimeException unknown) {
            return UTC;
        }
    }

    /** {@code 2026-12-28 09:00 CET} */
    public String minute(String instant) {
        return format(MINUTE, instant);
    }

    /** The same; a dash for null. */
    public String minute(Instant at) {
        return at == null ? "-" : MINUTE.format(at.atZone(zone));
    }

    /** {@code 2026-12-28 09:00:05 CET} */
    public String second(String instant) {
        return format(SECOND, instant);
    }

    /**
     * A sentence of the server with its times in the zone.
     *
     * @param written when it was written; a time of day means the instant nearest to this one
     */
    public String in(String text, Instant written) {
        return TimeText.replace(text, written, (at, dated) -> {
            boolean whole = at.getEpochSecond() % 60 == 0;
            return dated ? (whole ? MINUTE : SECOND).format(at.atZone(zone)) : TimeText.of(at, zone, at);
        });
    }

    /** The same for a sentence that was written at an instant of the API. */
    public String in(String text, String written) {
        try {
            return in(text, Instant.parse(written));
        } catch (DateTimeException noInstant) {
            return text;
        }
    }

    /** A copy of an alert with the times in its messages in the zone. */
    public JsonNode inMessages(JsonNode alert) {
        ObjectNode copy = Json.object();
        alert.properties().forEach(field -> copy.set(field.getKey(), field.getValue()));
        for (String field : List.of("message", "fired_message")) {
            if (alert.hasNonNull(field)) {
                copy.put(field, in(alert.get(field).asText(), Json.text(alert, "since")));
            }
        }
        return copy;
    }

    private String format(ZonedFormat format, String instant) {
        try {
            return format.format(Instant.parse(instant).atZone(zone));
        } catch (DateTimeException noInstant) {
            return instant;
        }
    }
}
