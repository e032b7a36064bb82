package io.tocsin.oncall;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.model.Text;
import io.tocsin.oncall.OnCallSettings.Cadence;
import io.tocsin.oncall.OnCallSettings.Hours;
import io.tocsin.oncall.OnCallSettings.Layer;
import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.recipients.RotaOverride;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ScheduleTest {
    private static final ZoneId VIENNA = ZoneId.of("Europe/Vienna");
    private static final Set<DayOfWeek> WORKDAYS = EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.FRIDAY);
    private static final Layer WEEKLY = layer("2026-03-02T09:00", "7d", List.of(), "ann", "bob", "cid");

    private static Layer layer(String first, String length, List<Hours> hours, String... people) {
        Duration shift = Text.duration(length);
        return OnCallFixtures.layer(List.of(people), LocalDateTime.parse(first), shift, true, hours);
    }

    private static Hours hours(Set<DayOfWeek> days, String from, String to) {
        return new Hours(days, LocalTime.parse(from), LocalTime.parse(to), false);
    }

    private static Schedule schedule(Layer... layers) {
        return new Schedule(new Rota("oncall", VIENNA, List.of(layers)), List.of());
    }

    private static Instant vienna(String local) {
        return LocalDateTime.parse(local).atZone(VIENNA).toInstant();
    }

    private static List<String> between(Schedule schedule, String from, String to) {
        return schedule.between(vienna(from), vienna(to)).stream()
                .map(shift -> shift.person() + " " + shift.from())
                .toList();
    }

    @Test
    void handOverStaysAtNineWhenTheClocksChange() {
        assertThat(between(schedule(WEEKLY), "2026-03-16T09:00", "2026-04-07T00:00"))
                .containsExactly(
                        "cid 2026-03-16T08:00:00Z",
                        "ann 2026-03-23T08:00:00Z",
                        "bob 2026-03-30T07:00:00Z",
                        "cid 2026-04-06T07:00:00Z");
        assertThat(between(schedule(WEEKLY), "2026-10-19T09:00", "2026-11-01T00:00"))
                .containsExactly("ann 2026-10-19T07:00:00Z", "bob 2026-10-26T08:00:00Z");
    }

    @Test
    void shiftOfTwelveHoursIsShorterOrLongerOnceWhenTheClocksChange() {
        Schedule halfDays = schedule(layer("2026-03-02T08:00", "12h", List.of(), "day", "night"));
        assertThat(halfDays.between(vienna("2026-03-28T20:00"), vienna("2026-03-29T20:00")))
                .extracting(shift -> shift.person() + " "
                        + Duration.between(shift.from(), shift.to()).toHours())
                .containsExactly("night 11", "day 12");
        assertThat(halfDays.between(vienna("2026-10-24T20:00"), vienna("2026-10-25T20:00")))
                .extracting(shift -> shift.person() + " "
                        + Duration.between(shift.from(), shift.to()).toHours())
                .containsExactly("night 13", "day 12");
    }

    @Test
    void handOverInTheHourThatIsLeftOutOrComesTwiceHappensOnce() {
        Schedule nights = schedule(layer("2026-03-01T02:30", "1d", List.of(), "ann", "bob"));
        assertThat(between(nights, "2026-03-28T12:00", "2026-03-30T12:00"))
                .containsExactly("bob 2026-03-28T11:00:00Z", "ann 2026-03-29T01:30:00Z", "bob 2026-03-30T00:30:00Z");
        assertThat(between(nights, "2026-10-24T12:00", "2026-10-26T01:00"))
                .containsExactly("bob 2026-10-24T10:00:00Z", "ann 2026-10-25T00:30:00Z");
    }

    @Test
    void laterLayerWinsWhileItsHoursLast() {
        Layer office = layer("2026-03-02T00:00", "1d", List.of(hours(WORKDAYS, "09:00", "17:00")), "dan");
        assertThat(between(schedule(WEEKLY, office), "2026-03-06T08:00", "2026-03-09T18:00"))
                .containsExactly(
                        "ann 2026-03-06T07:00:00Z",
                        "dan 2026-03-06T08:00:00Z",
                        "ann 2026-03-06T16:00:00Z",
                        "dan 2026-03-09T08:00:00Z",
                        "bob 2026-03-09T16:00:00Z");
    }

    @Test
    void noOneIsOnCallOutsideTheHoursAndBeforeTheFirstHandOver() {
        Layer nights = layer("2026-03-02T09:00", "7d", List.of(hours(WORKDAYS, "22:00", "06:00")), "ann");
        assertThat(between(schedule(nights), "2026-03-01T00:00", "2026-03-03T12:00"))
                .containsExactly("null 2026-02-28T23:00:00Z", "ann 2026-03-02T21:00:00Z", "null 2026-03-03T05:00:00Z");
    }

    @Test
    void takeoverWinsAndOfSeveralTheLatest() {
        Instant noon = vienna("2026-03-04T12:00");
        List<RotaOverride> takeovers = List.of(
                new RotaOverride("2", "oncall", "eve", noon.plusSeconds(3600), noon.plusSeconds(7200), "eve", noon),
                new RotaOverride("1", "oncall", "bob", noon, noon.plusSeconds(14_400), "bob", noon.minusSeconds(9)),
                new RotaOverride("3", "other", "cid", noon, noon.plusSeconds(14_400), "cid", noon));
        Schedule schedule = new Schedule(new Rota("oncall", VIENNA, List.of(WEEKLY)), takeovers);
        assertThat(between(schedule, "2026-03-04T00:00", "2026-03-05T00:00"))
                .containsExactly(
                        "ann 2026-03-03T23:00:00Z",
                        "bob 2026-03-04T11:00:00Z",
                        "eve 2026-03-04T12:00:00Z",
                        "bob 2026-03-04T13:00:00Z",
                        "ann 2026-03-04T15:00:00Z");
    }

    /** Compares with a count of all turns one by one, and with the hours as the wall clock shows them. */
    @Test
    @Slow
    void randomRotasAgreeWithASlowCount() {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            List<Layer> layers = new ArrayList<>();
            for (int i = random.nextInt(3); i >= 0; i--) {
                layers.add(randomLayer(random, i));
            }
            Schedule schedule = schedule(layers.toArray(Layer[]::new));
            Instant begin = vienna("2026-03-20T00:00").plusSeconds(random.nextInt(300 * 86_400));
            List<Shift> shifts = schedule.between(begin, begin.plus(Duration.ofDays(20)));
            Map<Layer, TreeMap<Instant, Integer>> turns = new IdentityHashMap<>();
            layers.forEach(layer -> turns.put(layer, turns(layer, begin.plus(Duration.ofDays(21)))));
            for (Shift shift : shifts) {
                for (Instant at : List.of(shift.from(), shift.to().minusSeconds(1))) {
                    assertThat(shift.person()).as("seed %s at %s", seed, at).isEqualTo(slow(layers, turns, at));
                }
                long middle = shift.from().getEpochSecond()
                        + (shift.to().getEpochSecond() - shift.from().getEpochSecond()) / 2;
                assertThat(schedule.at(Instant.ofEpochSecond(middle))).isEqualTo(shift.person());
                assertThat(slow(layers, turns, Instant.ofEpochSecond(middle))).isEqualTo(shift.person());
            }
        }
    }

    private static Layer randomLayer(Random random, int number) {
        List<String> people = new ArrayList<>();
        for (int i = random.nextInt(4); i >= 0; i--) {
            people.add("p" + number + i);
        }
        List<Hours> hours = new ArrayList<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            Set<DayOfWeek> days = EnumSet.of(DayOfWeek.of(1 + random.nextInt(7)), DayOfWeek.of(1 + random.nextInt(7)));
            hours.add(new Hours(
                    days, LocalTime.of(4 + random.nextInt(20), 0), LocalTime.of(4 + random.nextInt(20), 30), false));
        }
        LocalDateTime first = LocalDateTime.of(2026, 1, 1 + random.nextInt(28), random.nextInt(24), random.nextInt(60));
        return OnCallFixtures.layer(
                people, first, Duration.ofHours(1 + random.nextInt(400)), random.nextBoolean(), hours);
    }

    private static String slow(List<Layer> layers, Map<Layer, TreeMap<Instant, Integer>> turns, Instant at) {
        String found = null;
        for (Layer layer : layers) {
            int number = turns.get(layer).floorEntry(at).getValue();
            LocalDateTime local = LocalDateTime.ofInstant(at, VIENNA);
            boolean applies =
                    layer.hours().isEmpty() || layer.hours().stream().anyMatch(hours -> applies(hours, local));
            found = applies ? layer.people().get(number % layer.people().size()) : found;
        }
        return found;
    }

    /** The number of each turn by its beginning. */
    private static TreeMap<Instant, Integer> turns(Layer layer, Instant end) {
        Duration length = ((Cadence.Fixed) layer.every()).length();
        TreeMap<Instant, Integer> turns = new TreeMap<>();
        int number = 0;
        for (LocalDateTime at = layer.first(); at.atZone(VIENNA).toInstant().isBefore(end); at = at.plus(length)) {
            if (isTurn(layer, at, at.plus(length))) {
                turns.put(at.atZone(VIENNA).toInstant(), number++);
            }
        }
        return turns;
    }

    private static boolean isTurn(Layer layer, LocalDateTime from, LocalDateTime to) {
        for (Hours hours : layer.hours()) {
            for (LocalDateTime begin = from.minusDays(1).with(hours.from());
                    begin.isBefore(to);
                    begin = begin.plusDays(1)) {
                LocalDateTime end = begin.with(hours.to()).plusDays(hours.to().isAfter(hours.from()) ? 0 : 1);
                Duration twice = Duration.between(begin.isAfter(from) ? begin : from, end.isBefore(to) ? end : to)
                        .multipliedBy(2);
                if (hours.days().contains(begin.getDayOfWeek())
                        && (twice.compareTo(Duration.between(from, to)) >= 0
                                || twice.compareTo(Duration.between(begin, end)) >= 0)) {
                    return true;
                }
            }
        }
        return layer.hours().isEmpty();
    }

    private static boolean applies(Hours hours, LocalDateTime local) {
        LocalTime time = local.toLocalTime();
        boolean today = hours.days().contains(local.getDayOfWeek());
        if (hours.to().isAfter(hours.from())) {
            return today && !time.isBefore(hours.from()) && time.isBefore(hours.to());
        }
        return today && !time.isBefore(hours.from())
                || hours.days().contains(local.getDayOfWeek().minus(1)) && time.isBefore(hours.to());
    }
}
