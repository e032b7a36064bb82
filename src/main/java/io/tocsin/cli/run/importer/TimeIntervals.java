package io.tocsin.cli.run.importer;

import io.tocsin.model.DidYouMean;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads {@code time_intervals}, and gives the hours in which a route notifies. A row has one zone and knows no dates; what it
 * cannot say is decided in favour of notifying.
 */
final class TimeIntervals {
    private static final List<String> DAYS =
            List.of("sunday", "monday", "tuesday", "wednesday", "thursday", "friday", "saturday");
    private static final Pattern TIME = Pattern.compile("([01]\\d|2[0-3]):([0-5]\\d)|24:00");
    private static final ZoneId UTC = ZoneId.of("UTC");

    private final Map<String, List<Interval>> byName = new LinkedHashMap<>();
    private final Notes notes;

    /** @param dates its days of the month, months or years; not set if it has none */
    private record Interval(WeekHours hours, SourceNode dates) {}

    TimeIntervals(SourceNode file, Notes notes) {
        this.notes = notes;
        for (String section : List.of("mute_time_intervals", "time_intervals")) {
            for (SourceNode named : file.get(section).items()) {
                List<Interval> intervals = named.get("time_intervals").items().stream()
                        .map(this::interval)
                        .toList();
                if (byName.put(named.get("name").text(), intervals) != null) {
                    throw named.get("name").invalid("another time interval has this name");
                }
                notes.addUnread(named);
            }
        }
    }

    /** The names of all intervals. */
    List<String> names() {
        return List.copyOf(byName.keySet());
    }

    /** The hours of a route: those of its {@code active_time_intervals}, if any, without its {@code mute_time_intervals}. */
    WeekHours of(SourceNode route) {
        SourceNode activeNames = route.get("active_time_intervals");
        SourceNode muteNames = route.get("mute_time_intervals");
        List<Interval> active = named(activeNames);
        List<Interval> muted = named(muteNames);
        ZoneId zone = Stream.concat(active.stream(), muted.stream())
                .filter(interval -> !interval.hours.isAlways())
                .map(interval -> interval.hours.zone())
                .findFirst()
                .orElse(UTC);
        BitSet minutes = new BitSet();
        minutes.set(0, WeekHours.WEEK, activeNames.items().isEmpty());
        for (Interval interval : active) {
            if (interval.dates.isSet()) {
                notes.add(interval.dates, "rows know no dates; routes that are active then notify on all dates");
            }
            if (isIn(zone, interval, activeNames)) {
                minutes.or(interval.hours.minutes());
            } else {
                minutes.set(0, WeekHours.WEEK);
            }
        }
        for (Interval interval : muted) {
            if (interval.dates.isSet()) {
                notes.add(
                        interval.dates,
                        "rows know no dates; routes that are muted then notify all the same, unless you add a silence");
            } else if (isIn(zone, interval, muteNames)) {
                minutes.andNot(interval.hours.minutes());
            }
        }
        return new WeekHours(minutes, zone);
    }

    private boolean isIn(ZoneId zone, Interval interval, SourceNode names) {
        boolean fits =
                interval.hours.isAlways() || interval.hours.zone().getRules().equals(zone.getRules());
        if (!fits) {
            notes.add(
                    names,
                    "a row has one zone, " + zone + "; the interval in " + interval.hours.zone()
                            + " does not keep it from notifying");
        }
        return fits;
    }

    private List<Interval> named(SourceNode names) {
        List<Interval> all = new ArrayList<>();
        for (String name : names.texts()) {
            if (!byName.containsKey(name)) {
                throw names.invalid("there is no time interval " + name + DidYouMean.hint(name, names()));
            }
            all.addAll(byName.get(name));
        }
        return all;
    }

    private Interval interval(SourceNode interval) {
        BitSet ofDay = new BitSet();
        ofDay.set(0, WeekHours.DAY, !interval.get("times").isSet());
        for (SourceNode range : interval.get("times").items()) {
            int from = minute(range.get("start_time"));
            int until = minute(range.get("end_time"));
            if (from >= until) {
                throw range.invalid("start_time is not before end_time; write two ranges for a night");
            }
            ofDay.set(from, until);
        }
        BitSet minutes = new BitSet();
        weekdays(interval.get("weekdays")).stream()
                .map(sinceSunday -> (sinceSunday + 6) % 7)
                .forEach(day -> ofDay.stream().forEach(minute -> minutes.set(day * WeekHours.DAY + minute)));
        Interval read = new Interval(
                new WeekHours(minutes, zone(interval.get("location"))),
                interval.get("days_of_month").or(interval.get("months")).or(interval.get("years")));
        notes.addUnread(interval);
        return read;
    }

    private static int minute(SourceNode time) {
        Matcher parts = TIME.matcher(time.text());
        if (!parts.matches()) {
            throw time.invalid("expected a time from 00:00 to 24:00");
        }
        return parts.group(1) == null
                ? WeekHours.DAY
                : Integer.parseInt(parts.group(1)) * 60 + Integer.parseInt(parts.group(2));
    }

    private static BitSet weekdays(SourceNode ranges) {
        BitSet days = new BitSet();
        days.set(0, 7, !ranges.isSet());
        for (String range : ranges.texts()) {
            String[] ends = range.toLowerCase(Locale.ROOT).split(":", 2);
            int first = DAYS.indexOf(ends[0]);
            int last = DAYS.indexOf(ends[ends.length - 1]);
            if (first < 0 || last < first) {
                throw ranges.invalid("expected a day, or a range within sunday:saturday");
            }
            days.set(first, last + 1);
        }
        return days;
    }

    private ZoneId zone(SourceNode location) {
        if (location.text().equals("Local")) {
            notes.add(location, "Local is written as the zone of this host, " + ZoneId.systemDefault());
            return ZoneId.systemDefault();
        }
        try {
            return location.isSet() ? ZoneId.of(location.text()) : UTC;
        } catch (DateTimeException unknown) {
            throw location.invalid("expected a time zone such as Europe/Vienna");
        }
    }
}
