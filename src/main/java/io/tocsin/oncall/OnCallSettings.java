package io.tocsin.oncall;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.platform.json.JavaName;
import io.tocsin.platform.json.Required;
import io.tocsin.platform.time.WeekTime;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The names that rules can route and escalate to beside those of receivers.
 *
 * @param routedLike by receiver, the name whose notifications it gets too: the key {@code routed_like}
 * @param people by name, the receivers that reach a person, in order
 * @param rotas by name, who is on call when
 * @param personSettings by name, what {@code oncall.people} says of a person
 * @param countryCodes how the numbers that people enter themselves may begin, such as {@code +43}; null for as one that is in use
 * @param shiftNotices whether people are told of their shifts
 * @param defaultRoutes by receiver, what it gets from the default routing: the key {@code alerts}
 * @param zones in which hours are read; null where no configuration says so, as in a scenario
 * @param ackFor how long an acknowledgement lasts that names no duration; null for no limit
 * @param holidays the dates that count as Sundays in the hours of rotas and routing tables
 */
public record OnCallSettings(
        Map<String, String> routedLike,
        Map<String, List<Contact>> people,
        Map<String, Rota> rotas,
        Map<String, PersonSettings> personSettings,
        List<String> countryCodes,
        boolean shiftNotices,
        Map<String, DefaultRoute> defaultRoutes,
        TimeZones zones,
        Duration ackFor,
        Set<LocalDate> holidays) {
    /** Rules name receivers only. */
    public static final OnCallSettings NONE =
            new OnCallSettings(Map.of(), Map.of(), Map.of(), Map.of(), null, false, Map.of(), null, null, Set.of());

    public OnCallSettings {
        routedLike = Map.copyOf(routedLike);
        people = Map.copyOf(people);
        rotas = new LinkedHashMap<>(rotas);
        personSettings = Map.copyOf(personSettings);
        countryCodes = countryCodes == null ? null : List.copyOf(countryCodes);
        defaultRoutes = Map.copyOf(defaultRoutes);
        holidays = Set.copyOf(holidays);
    }

    /**
     * A receiver of a person.
     *
     * @param after how long its notifications wait for an acknowledgement, which makes them unnecessary
     * @param every at which interval it is notified again until an acknowledgement; null for never
     * @param least the lowest severity that it is notified of; null for any
     */
    @JsonPropertyOrder({"receiver", "after_ms", "min_severity"})
    @JsonInclude(NON_NULL)
    public record Contact(
            String receiver,
            @Required @JsonProperty("after_ms") Duration after,
            @JsonProperty("every_ms") Duration every,
            @JavaName @JsonProperty("min_severity") Severity least) {
        private static final Pattern WRITTEN = Pattern.compile(
                "(\\S+)(?:\\s+now|\\s+after\\s+(\\S+))?(?:\\s+every\\s+(\\S+))?(?:\\s+if\\s+(\\S+))?",
                Pattern.CASE_INSENSITIVE);
        private static final Duration LONGEST_WAIT = Duration.ofHours(1);
        private static final Duration SHORTEST_INTERVAL = Duration.ofMinutes(1);
        private static final Duration LONGEST_INTERVAL = Duration.ofHours(24);

        /** One that is not repeated. */
        public Contact(String receiver, Duration after) {
            this(receiver, after, null, null);
        }

        /**
         * The contact in a text such as {@code call after 5m every 10m if critical}; its first word is taken for the receiver.
         *
         * @param what what that word names, for errors: {@code receiver}
         * @throws IllegalArgumentException with what is allowed
         */
        public static Contact parse(String text, String what) {
            Matcher parts = WRITTEN.matcher(text.strip());
            if (!parts.matches()) {
                throw new IllegalArgumentException("\"" + Text.cut(text, 100) + "\" is not a " + what
                        + "; write its name, or NAME after 5m, or NAME after 5m every 10m if critical");
            }
            return new Contact(
                    parts.group(1),
                    parts.group(2) == null ? Duration.ZERO : within(parts.group(2), Duration.ZERO, LONGEST_WAIT),
                    parts.group(3) == null ? null : within(parts.group(3), SHORTEST_INTERVAL, LONGEST_INTERVAL),
                    parts.group(4) == null ? null : severity(parts.group(4)));
        }

        private static Severity severity(String word) {
            return Stream.of(Severity.values())
                    .filter(one -> one.wire().equalsIgnoreCase(word))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("\"" + Text.cut(word, 100)
                            + "\" is not a severity; allowed: if critical, if warning, if info"));
        }

        private static Duration within(String text, Duration least, Duration most) {
            Duration time = Text.duration(text);
            if (time.compareTo(least) < 0 || time.compareTo(most) > 0) {
                throw new IllegalArgumentException(text + " is too " + (time.compareTo(least) < 0 ? "short" : "long")
                        + "; allowed: " + Text.duration(least) + " to " + Text.duration(most));
            }
            return time;
        }

        /** The same times for another receiver. */
        public Contact to(String other) {
            return new Contact(other, after, every, least);
        }

        /** The same with another wait for an acknowledgement. */
        public Contact waiting(Duration other) {
            return new Contact(receiver, other, every, least);
        }

        /** Whether it is notified of an alert with a severity. */
        public boolean takes(Severity severity) {
            return least == null || severity.compareTo(least) >= 0;
        }
    }

    /** The same with other {@link #defaultRoutes} and {@link #zones}. */
    public OnCallSettings withRouting(Map<String, DefaultRoute> routes, TimeZones timeZones) {
        return new OnCallSettings(
                routedLike,
                people,
                rotas,
                personSettings,
                countryCodes,
                shiftNotices,
                routes,
                timeZones,
                ackFor,
                holidays);
    }

    /** The same with another {@link #ackFor}. */
    public OnCallSettings withAckFor(Duration other) {
        return new OnCallSettings(
                routedLike,
                people,
                rotas,
                personSettings,
                countryCodes,
                shiftNotices,
                defaultRoutes,
                zones,
                other,
                holidays);
    }

    /** The same with other {@link #holidays}. */
    public OnCallSettings withHolidays(Set<LocalDate> dates) {
        return new OnCallSettings(
                routedLike,
                people,
                rotas,
                personSettings,
                countryCodes,
                shiftNotices,
                defaultRoutes,
                zones,
                ackFor,
                dates);
    }

    /** The zone of the hours in rules and routing tables; the given one if these settings have no {@link #zones}. */
    public ZoneId rulesZone(ZoneId otherwise) {
        return zones == null ? otherwise : zones.rules();
    }

    /** The same with other rotas. */
    public OnCallSettings withRotas(Map<String, Rota> others) {
        return new OnCallSettings(
                routedLike,
                people,
                others,
                personSettings,
                countryCodes,
                shiftNotices,
                defaultRoutes,
                zones,
                ackFor,
                holidays);
    }

    /**
     * The same as it applies with what is stored: people have their {@linkplain PersonWays#working working} contacts and the
     * quiet hours of their choice.
     *
     * @param stored by person
     */
    OnCallSettings with(Map<String, StoredWays> stored) {
        Map<String, List<Contact>> working = new HashMap<>(people);
        Map<String, PersonSettings> chosen = new HashMap<>();
        personSettings.forEach((name, person) -> {
            PersonWays ways =
                    new PersonWays(name, person, person.completed(stored.getOrDefault(name, StoredWays.NONE)));
            working.put(name, ways.working());
            chosen.put(name, person.with(ways.quietHours()));
        });
        return new OnCallSettings(
                routedLike, working, rotas, chosen, countryCodes, shiftNotices, defaultRoutes, zones, ackFor, holidays);
    }

    /**
     * Who is on call when.
     *
     * @param zone its hand-overs and hours follow the wall clock there
     * @param layers a later one wins while it applies
     * @param former what applied before its last change; null if none is known
     */
    public record Rota(String name, ZoneId zone, List<Layer> layers, Former former) {
        public Rota {
            layers = List.copyOf(layers);
        }

        /** A rota that has always been like this. */
        public Rota(String name, ZoneId zone, List<Layer> layers) {
            this(name, zone, layers, null);
        }

        /**
         * The people who have shifts.
         *
         * @param reachable whether a person who was taken off the rota can finish a shift
         */
        Set<String> people(Predicate<String> reachable) {
            Set<String> people = new TreeSet<>();
            for (Layer layer : layers) {
                people.addAll(layer.people());
                if (layer.order() instanceof Order.Continued continued) {
                    continued.running().stream().filter(reachable).findFirst().ifPresent(people::add);
                }
            }
            return people;
        }

        /** The people whom its layers list. */
        public Set<String> members() {
            return people(anybody -> false);
        }
    }

    /**
     * A rota as it was.
     *
     * @param until when it was changed
     */
    public record Former(Rota rota, Instant until) {}

    /**
     * People who take turns.
     *
     * @param people in the order of their shifts, at least one
     * @param first the first hand-over
     * @param every when the further hand-overs are
     * @param begins whether it does not apply before the first hand-over
     * @param hours when it applies; always if it is empty
     * @param order whose turn a shift is
     */
    public record Layer(
            List<String> people, LocalDateTime first, Cadence every, boolean begins, List<Hours> hours, Order order) {
        public Layer {
            people = List.copyOf(people);
            hours = List.copyOf(hours);
            if (people.isEmpty()) {
                throw new IllegalArgumentException("a layer needs people");
            }
        }

        /** The same in another order. */
        public Layer with(Order other) {
            return new Layer(people, first, every, begins, hours, other);
        }
    }

    /** How the hand-overs of a layer follow its first one, by the wall clock. */
    public sealed interface Cadence {
        /** The hand-over with a number: 0 is the first, negative ones are before it. */
        LocalDateTime handover(LocalDateTime first, long number);

        /** The number of a hand-over near a time. */
        long near(LocalDateTime first, LocalDateTime time);

        /**
         * Shifts of one length.
         *
         * @param length an hour or more, in whole minutes
         */
        record Fixed(Duration length) implements Cadence {
            public Fixed {
                if (length.compareTo(Duration.ofHours(1)) < 0 || length.toMillis() % 60_000 != 0) {
                    throw new IllegalArgumentException("a shift lasts an hour or more, in whole minutes");
                }
            }

            @Override
            public LocalDateTime handover(LocalDateTime first, long number) {
                return first.plusSeconds(Math.multiplyExact(number, length.toSeconds()));
            }

            @Override
            public long near(LocalDateTime first, LocalDateTime time) {
                return Math.floorDiv(Duration.between(first, time).toSeconds(), length.toSeconds());
            }
        }

        /**
         * Shifts of calendar months.
         *
         * @param months at least 1
         * @param week which such day of the month it is: 1 to 4, or -1 for the last; 0 without a day
         * @param day the day of the week; null for the date of the first hand-over, in a month without that date its last day
         */
        record Monthly(int months, int week, DayOfWeek day) implements Cadence {
            @Override
            public LocalDateTime handover(LocalDateTime first, long number) {
                LocalDateTime inMonth = first.plusMonths(number * months);
                return day == null ? inMonth : inMonth.with(TemporalAdjusters.dayOfWeekInMonth(week, day));
            }

            @Override
            public long near(LocalDateTime first, LocalDateTime time) {
                return ChronoUnit.MONTHS.between(first, time) / months;
            }
        }
    }

    /**
     * Hours on some days of the week. A holiday counts as a Sunday. Hours that cross midnight belong to the day on which they begin, so
     * {@code mon-fri 22:00-06:00} runs into the morning of a holiday, and does not begin on its evening.
     *
     * @param days the days on which they begin
     * @param to their end, on the next day unless it is later than {@code from}
     * @param onHolidays whether they begin on holidays even if Sunday is not among the days
     */
    public record Hours(
            Set<DayOfWeek> days,
            @Required LocalTime from,
            @Required LocalTime to,

            @JsonInclude(NON_DEFAULT) @JsonProperty("holiday")
            boolean onHolidays) {
        /** {@link #around} knows every beginning and end for at least this long. */
        public static final Duration KNOWN_AHEAD = Duration.ofDays(6);

        private static final String DAY = "[A-Za-z]{3,9}";
        private static final Pattern TEXT = Pattern.compile("(" + DAY + "(?:\\s*[-,]\\s*" + DAY
                + ")*+)?\\s*(?:(\\d{1,2}:\\d\\d)(?:(?<!\\s)\\s++)?-\\s*(\\d{1,2}:\\d\\d))?");

        public Hours {
            if (days.isEmpty() && !onHolidays) {
                throw new IllegalArgumentException("hours need a day");
            }
            days = Set.copyOf(days);
        }

        /**
         * Reads {@code mon-fri 09:00-17:00}, {@code 22:00-06:00}, {@code sat,sun} or {@code holiday}.
         *
         * @throws IllegalArgumentException naming what was found and what is allowed
         */
        public static Hours parse(String text) {
            Matcher parts = TEXT.matcher(text.trim());
            if (!parts.matches() || text.isBlank()) {
                throw new IllegalArgumentException("\"" + text
                        + "\" contains no hours; allowed: \"mon-fri 09:00-17:00\", \"22:00-06:00\" or \"sat,sun\"");
            }
            Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
            boolean onHolidays = false;
            for (String range : (parts.group(1) == null ? "mon-sun" : parts.group(1)).split(",")) {
                String[] ends = range.trim().split("(?:(?<!\\s)\\s++)?-\\s*");
                if (ends.length == 1 && WeekTime.dayOrHoliday(ends[0]).isEmpty()) {
                    onHolidays = true;
                    continue;
                }
                DayOfWeek day = WeekTime.day(ends[0]);
                for (DayOfWeek last = WeekTime.day(ends[ends.length - 1]); day != last; day = day.plus(1)) {
                    days.add(day);
                }
                days.add(day);
            }
            return parts.group(2) == null
                    ? new Hours(days, LocalTime.MIDNIGHT, LocalTime.MIDNIGHT, onHolidays)
                    : new Hours(days, WeekTime.time(parts.group(2)), WeekTime.time(parts.group(3)), onHolidays);
        }

        /**
         * When they begin and end, from the day before yesterday until a week after an instant, as shifts without a person. A
         * time that the clocks skip counts as that much later; of one that occurs twice, the end is the second.
         */
        public List<Shift> around(Instant at, ZoneId zone, Set<LocalDate> holidays) {
            List<Shift> found = new ArrayList<>();
            LocalDate today = at.atZone(zone).toLocalDate();
            for (LocalDate day = today.minusDays(2); day.isBefore(today.plusDays(8)); day = day.plusDays(1)) {
                if (holidays.contains(day)
                        ? onHolidays || days.contains(DayOfWeek.SUNDAY)
                        : days.contains(day.getDayOfWeek())) {
                    ZonedDateTime end = (to.isAfter(from) ? day : day.plusDays(1))
                            .atTime(to)
                            .atZone(zone)
                            .withLaterOffsetAtOverlap();
                    found.add(new Shift(null, day.atTime(from).atZone(zone).toInstant(), end.toInstant()));
                }
            }
            return found;
        }
    }
}
