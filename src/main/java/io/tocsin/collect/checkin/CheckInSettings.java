package io.tocsin.collect.checkin;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.tocsin.model.Head;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.vertx.core.json.JsonObject;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * When a job is expected, and what an alert about it says. Each component is null if nothing was said.
 *
 * @param every the interval between two runs; null if {@code cron} is set
 * @param cron the times as in a crontab, such as {@code 0 3 * * mon-fri}
 * @param zone the time zone of the job; by default UTC for {@code cron}, and any for {@code every}
 * @param grace how late a job may be, by default an hour, or the interval if that is shorter
 * @param node the node that the job belongs to
 * @param cluster the monitored cluster
 * @param severity the severity of an alert, warning by default
 * @param labels labels of its alert and of its node, such as {@code team}; only the configuration gives any. Never null
 */
public record CheckInSettings(
        Duration every,
        String cron,
        String zone,
        Duration grace,
        String node,
        String cluster,
        Severity severity,
        Map<String, String> labels) {
    /** The allowed names of check-ins. */
    public static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,63}");

    /** Nothing was said. */
    public static final CheckInSettings NONE = new CheckInSettings(null, null, null, null, null, null, null, Map.of());

    private static final Duration LONGEST_GRACE = Duration.ofHours(1);
    private static final Duration SHORTEST = Duration.ofSeconds(10);
    private static final Duration LONGEST = Duration.ofDays(366);
    private static final Instant ANY_YEAR = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration DAY = Duration.ofDays(1);
    private static final int LONGEST_NAME = 200;

    /** A clock that is ahead by less than this does not make a job come before its time. */
    private static final Duration CLOCK_ERROR = Duration.ofSeconds(30);

    public CheckInSettings {
        labels = Map.copyOf(labels);
    }

    /** Its labels, with the name of its cluster under {@code cluster}, and that of its node, or an empty one, under {@code node}. */
    public Map<String, String> labelsWithPlace() {
        Map<String, String> all = new TreeMap<>(labels);
        all.put("cluster", clusterName());
        all.put("node", node == null ? "" : node);
        return all;
    }

    /** This plan with other labels. */
    public CheckInSettings labelled(Map<String, String> others) {
        return new CheckInSettings(every, cron, zone, grace, node, cluster, severity, others);
    }

    /**
     * This plan with another value.
     *
     * @param name the name of the component
     * @throws IllegalArgumentException saying what was found and what is allowed
     */
    public CheckInSettings with(String name, String value) {
        return switch (name) {
            case "every" ->
                new CheckInSettings(duration(value, SHORTEST), null, zone, grace, node, cluster, severity, labels);
            case "cron" ->
                new CheckInSettings(
                        null, CronExpression.parse(value).toString(), zone, grace, node, cluster, severity, labels);
            case "zone" -> new CheckInSettings(every, cron, zone(value), grace, node, cluster, severity, labels);
            case "grace" ->
                new CheckInSettings(every, cron, zone, duration(value, Duration.ZERO), node, cluster, severity, labels);
            case "node" -> new CheckInSettings(every, cron, zone, grace, named(value), cluster, severity, labels);
            case "cluster" -> new CheckInSettings(every, cron, zone, grace, node, named(value), severity, labels);
            case "severity" -> new CheckInSettings(every, cron, zone, grace, node, cluster, severity(value), labels);
            default ->
                throw new IllegalArgumentException(
                        "is unknown; allowed: every, cron, zone, grace, node, cluster and severity");
        };
    }

    private static Duration duration(String value, Duration shortest) {
        Duration duration = Text.duration(value);
        if (duration.compareTo(shortest) < 0 || duration.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException("\"" + value + "\" is out of range; allowed: " + Text.duration(shortest)
                    + " to " + Text.duration(LONGEST));
        }
        return duration;
    }

    private static String zone(String value) {
        try {
            return ZoneId.of(value).getId();
        } catch (DateTimeException none) {
            throw new IllegalArgumentException(
                    "\"" + Text.cut(value, 40) + "\" is not a time zone; allowed: UTC, Europe/Vienna, +02:00, …", none);
        }
    }

    private static String named(String value) {
        if (value.isBlank() || value.length() > LONGEST_NAME || !Text.isClean(value)) {
            throw new IllegalArgumentException(
                    Text.quoted(value, 40) + " is not a valid name; allowed: up to " + LONGEST_NAME + " characters");
        }
        return value.strip();
    }

    private static Severity severity(String value) {
        try {
            return Severity.valueOf(value.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException none) {
            throw new IllegalArgumentException(
                    "\"" + Text.cut(value, 40) + "\" is not a severity; allowed: info, warning, critical", none);
        }
    }

    /** When the next run is due after one that began at an instant; null if it does not say. */
    Instant due(Instant began) {
        if (every != null) {
            return began.plus(every);
        }
        return cron == null ? null : CronExpression.parse(cron).next(began.plus(CLOCK_ERROR), zoneId());
    }

    /** Until when the run after one that began at an instant may come; null if it does not say. */
    Instant deadline(Instant began) {
        Instant due = due(began);
        if (due == null) {
            return null;
        }
        Instant deadline = endOfGrace(due);
        return isAnHourLonger(began, deadline) ? deadline.plus(HOUR) : deadline;
    }

    /** Whether the time for the run after one that began at an instant is over. */
    boolean isMissed(Instant began, Instant now) {
        Instant deadline = deadline(began);
        return deadline != null && !now.isBefore(deadline);
    }

    /** A job at fixed hours of the day comes an hour later when summer time ends. An hourly job does not. */
    private boolean isAnHourLonger(Instant began, Instant deadline) {
        if (every == null || every.compareTo(HOUR) <= 0 || every.toMillis() % HOUR.toMillis() != 0) {
            return false;
        }
        // a run that reports only its end may have begun before the change
        Instant earliest = began.minus(every.compareTo(DAY) < 0 ? every : DAY);
        return SummerTime.endsBetween(earliest, deadline, zone == null ? null : zoneId());
    }

    private Instant endOfGrace(Instant due) {
        if (grace != null) {
            return due.plus(grace);
        }
        // null if the next time after it is decades away
        Instant next = due(due);
        Instant latest = due.plus(LONGEST_GRACE);
        return next != null && next.isBefore(latest) ? next : latest;
    }

    private ZoneId zoneId() {
        return zone == null ? ZoneOffset.UTC : ZoneId.of(zone);
    }

    /**
     * Whether its {@code cron} is read in UTC for want of a zone, and would mean other times in the zone of the installation. That is
     * so for {@code 0 3 * * *} in Vienna, and not for a job that runs every ten minutes.
     */
    public boolean lacksZone(ZoneId installation) {
        if (cron == null || zone != null) {
            return false;
        }
        CronExpression times = CronExpression.parse(cron);
        // steps of 29 hours through a year meet every hour and every day of the week, in summer and in winter
        return Stream.iterate(ANY_YEAR, at -> at.plus(Duration.ofHours(29)))
                .limit(300)
                .anyMatch(at -> !Objects.equals(times.next(at, ZoneOffset.UTC), times.next(at, installation)));
    }

    /** The monitored cluster. */
    String clusterName() {
        return cluster == null ? Head.DEFAULT_CLUSTER : cluster;
    }

    /** The times in words: {@code every 1d} or {@code at 0 3 * * * Europe/Vienna}. */
    String words() {
        return every != null
                ? "every " + Text.duration(every)
                : cron == null ? "at no set time" : "at " + cron + " " + (zone == null ? "UTC" : zone);
    }

    @JsonValue
    JsonObject toJson() {
        JsonObject json = new JsonObject();
        put(json, "every", every == null ? null : Text.duration(every));
        put(json, "cron", cron);
        put(json, "zone", zone);
        put(json, "grace", grace == null ? null : Text.duration(grace));
        put(json, "node", node);
        put(json, "cluster", cluster);
        put(json, "severity", severity == null ? null : severity.wire());
        return json;
    }

    private static void put(JsonObject json, String name, String value) {
        if (value != null) {
            json.put(name, value);
        }
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static CheckInSettings of(JsonObject json) {
        CheckInSettings plan = NONE;
        for (String name : json.fieldNames()) {
            plan = plan.with(name, json.getString(name));
        }
        return plan;
    }
}
