package io.tocsin.night;

import static io.tocsin.night.Span.MINUTE;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;

/** Gives a night absences, and a holiday with rows, windows and layers that name days. */
final class DaysOff {
    private static final Span ALL_NIGHT = new Span(0, 0);
    private static final List<String> DAYS = List.of("mon-fri", "sat-sun", "holiday");

    private final SplittableRandom random;
    private final List<Event> events = new ArrayList<>();

    private DaysOff(long seed) {
        random = new SplittableRandom(~seed);
    }

    static Night night(long seed) {
        Night night = NightGenerator.night(seed);
        DaysOff generator = new DaysOff(seed);
        generator.events.addAll(night.events());
        generator.addDays(night.installation());
        night.installation().rotas().forEach(generator::addAbsences);
        List<Row> rows = night.installation().rows();
        if (generator.chance(60)) {
            rows = rows.stream().map(DaysOff::withoutNever).toList();
        }
        generator.events.sort(Comparator.comparing(event -> event.span().from()));
        return new Night(seed, night.installation().with(rows), List.copyOf(generator.events));
    }

    private static Row withoutNever(Row row) {
        return row.receivers().isEmpty()
                ? new Row(row.labels(), row.severity(), row.hours(), List.of(), null, row.groupWait(), row.continues())
                : row;
    }

    private void addDays(Installation installation) {
        if (chance(60)) {
            events.add(new Event.Holiday(ALL_NIGHT));
        }
        List<Span> hours = new ArrayList<>();
        installation.rows().forEach(row -> hours.add(row.hours()));
        installation.windows().forEach(window -> hours.add(window.span()));
        hours.stream()
                .distinct()
                .filter(span -> span != null && chance(70))
                .forEach(span -> events.add(new Event.Days(ALL_NIGHT, span, anyDays())));
        for (String rota : installation.rotas().keySet()) {
            if (chance(40)) {
                events.add(new Event.SecondLayer(ALL_NIGHT, rota, "holiday"));
            }
        }
    }

    /** Both people of a rota may be away at once. Its lead is away only if one of them is always there, and so stands in. */
    private void addAbsences(String rota, List<String> people) {
        List<String> away = new ArrayList<>(people);
        away.removeIf(any -> chance(55));
        if (away.size() < people.size() && chance(40)) {
            away.add(Installation.lead(people.get(0).replaceFirst("-a$", "")));
        }
        for (String person : away) {
            int from = chance(40) ? 0 : freeSecond(random.nextInt(2 * MINUTE, 60 * MINUTE));
            events.add(new Event.Absence(
                    new Span(from, freeSecond(from + random.nextInt(5 * MINUTE, 90 * MINUTE))), person));
        }
    }

    /** The manual does not say what holds between two events of the same second. */
    private int freeSecond(int second) {
        boolean taken = events.stream()
                .anyMatch(one -> one.span().from() == second || one.span().until() == second);
        return taken ? freeSecond(second + 1) : second;
    }

    private String anyDays() {
        return DAYS.get(random.nextInt(DAYS.size()));
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    /** The days to which some hours of a night are limited; null if they hold on every day. */
    static String days(Night night, Span hours) {
        return night.all(Event.Days.class).stream()
                .filter(one -> one.hours().equals(hours))
                .map(Event.Days::days)
                .findFirst()
                .orElse(null);
    }

    /** The text of a table with the days of a night before its hours. */
    static String withDays(String table, Night night) {
        String text = table;
        for (Event.Days one : night.all(Event.Days.class)) {
            String hours = one.hours().text(ZoneOffset.UTC);
            text = text.replace("," + hours + ",", "," + one.days() + " " + hours + ",");
        }
        return text;
    }
}
