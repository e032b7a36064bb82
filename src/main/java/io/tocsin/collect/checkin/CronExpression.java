package io.tocsin.collect.checkin;

import io.tocsin.model.Text;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneRules;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The five fields of a line in a crontab, such as {@code 0 3 * * mon-fri}, or {@code @daily} and the like. When clocks
 * change, it expects what the cron of Debian does: a job with a fixed hour runs once on each day, at the change if its time is
 * left out; one for every hour or minute runs as time elapses.
 */
final class CronExpression {
    private static final Map<String, String> NAMED = Map.of(
            "@yearly", "0 0 1 1 *",
            "@annually", "0 0 1 1 *",
            "@monthly", "0 0 1 * *",
            "@weekly", "0 0 * * 0",
            "@daily", "0 0 * * *",
            "@midnight", "0 0 * * *",
            "@hourly", "0 * * * *");

    private static final List<String> MONTHS =
            List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec");
    private static final List<String> DAYS = List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat");

    /** A date that exists comes again within eight years: 29 February, around a year such as 2100. */
    private static final int MOST_DAYS = 8 * 366;

    private final String text;
    private final BitSet minutes;
    private final BitSet hours;
    private final BitSet daysOfMonth;
    private final BitSet months;
    private final BitSet daysOfWeek;
    private final boolean anyDayOfMonth;
    private final boolean anyDayOfWeek;
    private final boolean elapsed;

    private CronExpression(String text, String[] fields) {
        this.text = text;
        this.minutes = field("minute", fields[0], 0, 59, List.of());
        this.hours = field("hour", fields[1], 0, 23, List.of());
        this.daysOfMonth = field("day of the month", fields[2], 1, 31, List.of());
        this.months = field("month", fields[3], 1, 12, MONTHS);
        this.daysOfWeek = field("day of the week", fields[4], 0, 7, DAYS);
        // 7 is Sunday too
        daysOfWeek.set(0, daysOfWeek.get(0) || daysOfWeek.get(7));
        this.anyDayOfMonth = fields[2].startsWith("*");
        this.anyDayOfWeek = fields[4].startsWith("*");
        this.elapsed = fields[0].startsWith("*") || fields[1].startsWith("*");
    }

    /**
     * Parses an expression.
     *
     * @throws IllegalArgumentException naming the field, what was found and what is allowed
     */
    static CronExpression parse(String text) {
        String line = text.strip().toLowerCase(Locale.ROOT);
        String[] fields = NAMED.getOrDefault(line, line).split("\\s+");
        if (fields.length != 5) {
            throw new IllegalArgumentException(
                    "\"" + text + "\" has " + Text.counted(fields.length, "field")
                            + "; allowed: five, such as \"0 3 * * mon-fri\", or @hourly, @daily, @weekly, @monthly and @yearly");
        }
        CronExpression cron = new CronExpression(text.strip(), fields);
        if (cron.next(Instant.EPOCH, ZoneOffset.UTC) == null) {
            throw new IllegalArgumentException("\"" + text + "\" names a date that does not exist");
        }
        return cron;
    }

    private static BitSet field(String name, String text, int min, int max, List<String> names) {
        BitSet values = new BitSet();
        for (String part : text.split(",", -1)) {
            String[] steps = part.split("/", -1);
            String[] range = steps[0].equals("*")
                    ? new String[] {String.valueOf(min), String.valueOf(max)}
                    : steps[0].split("-", -1);
            int from = value(range[0], min, names);
            int to = range.length > 1 ? value(range[1], min, names) : steps.length > 1 ? max : from;
            int step = steps.length > 1 ? value(steps[1], 1, List.of()) : 1;
            if (steps.length > 2 || range.length > 2 || from < min || to > max || from > to || step < 1) {
                throw new IllegalArgumentException(name + " \"" + part + "\" is invalid; allowed: " + min + " to " + max
                        + (names.isEmpty() ? "" : ", " + names.get(0) + " to " + names.get(names.size() - 1))
                        + ", lists such as " + min + "," + max + ", ranges such as " + min + "-" + max + ", *, */2");
            }
            for (int value = from; value <= to; value += step) {
                values.set(value);
            }
        }
        return values;
    }

    /** The value of a number or a name; -1 for anything else, which no field allows. */
    private static int value(String text, int min, List<String> names) {
        int name = names.indexOf(text);
        return name >= 0 ? name + min : text.matches("\\d{1,4}") ? Integer.parseInt(text) : -1;
    }

    /** The first time after an instant at which the job is due; null if there is none. */
    Instant next(Instant after, ZoneId zone) {
        ZoneRules rules = zone.getRules();
        LocalDate date = LocalDateTime.ofInstant(after, zone).toLocalDate();
        for (int i = 0; i < MOST_DAYS; i++, date = date.plusDays(1)) {
            Instant next = matches(date) ? next(after, date, rules) : null;
            if (next != null) {
                return next;
            }
        }
        return null;
    }

    /** As in every cron, a job with both kinds of days is due on either. */
    private boolean matches(LocalDate date) {
        boolean month = daysOfMonth.get(date.getDayOfMonth());
        boolean week = daysOfWeek.get(date.getDayOfWeek().getValue() % 7);
        return months.get(date.getMonthValue()) && (anyDayOfMonth || anyDayOfWeek ? month && week : month || week);
    }

    private Instant next(Instant after, LocalDate date, ZoneRules rules) {
        Instant first = null;
        for (int hour = hours.nextSetBit(0); hour >= 0; hour = hours.nextSetBit(hour + 1)) {
            for (int minute = minutes.nextSetBit(0); minute >= 0; minute = minutes.nextSetBit(minute + 1)) {
                LocalDateTime local = date.atTime(LocalTime.of(hour, minute));
                List<ZoneOffset> offsets = rules.getValidOffsets(local);
                if (offsets.isEmpty() && !elapsed) {
                    first = earlier(first, rules.getTransition(local).getInstant(), after);
                }
                for (ZoneOffset offset : elapsed || offsets.size() < 2 ? offsets : offsets.subList(0, 1)) {
                    first = earlier(first, local.toInstant(offset), after);
                }
            }
            // only a change of clocks could bring an earlier time from a later hour
            if (first != null && rules.isFixedOffset()) {
                return first;
            }
        }
        return first;
    }

    private static Instant earlier(Instant first, Instant other, Instant after) {
        return other.isAfter(after) && (first == null || other.isBefore(first)) ? other : first;
    }

    @Override
    public String toString() {
        return text;
    }
}
