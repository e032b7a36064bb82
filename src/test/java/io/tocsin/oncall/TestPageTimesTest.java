package io.tocsin.oncall;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.oncall.OnCallSettings.Layer;
import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.oncall.PersonSettings.QuietHours;
import io.tocsin.oncall.TestPageTimes.Handover;
import io.tocsin.recipients.RotaOverride;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ann's shift begins on 2 March, and bob follows her. Times are those of Vienna, whose summer time begins on the 29th. */
class TestPageTimesTest {
    private static final ZoneId ZONE = ZoneId.of("Europe/Vienna");
    private static final QuietHours NIGHT = QuietHours.parse("22:00-07:00", ZONE);

    private static Instant at(String time) {
        return LocalDateTime.parse("2026-03-" + time).atZone(ZONE).toInstant();
    }

    private static TestPageTimes times(String handover, int days, RotaOverride... overrides) {
        Layer layer = OnCallFixtures.layer(
                List.of("ann", "bob"),
                LocalDateTime.parse("2026-03-02T" + handover),
                Duration.ofDays(days),
                true,
                List.of());
        return new TestPageTimes(
                Map.of("oncall", new Schedule(new Rota("oncall", ZONE, List.of(layer)), List.of(overrides))));
    }

    private static RotaOverride override(String person, String from, String to) {
        return new RotaOverride("t", "oncall", person, at(from), at(to), person, at("01T00:00"));
    }

    /** The tests of a time, looking every ten minutes. */
    private static List<String> tests(TestPageTimes times, String from, String to) {
        Map<String, Instant> last = new HashMap<>();
        List<String> tests = new ArrayList<>();
        for (Instant now = at(from); now.isBefore(at(to)); now = now.plus(Duration.ofMinutes(10))) {
            for (Handover next : times.coming(now)) {
                if (TestPageTimes.isDue(next.duty().from(), NIGHT, last.get(next.person()), now)) {
                    last.put(next.person(), now);
                    tests.add(now.atZone(ZONE).toLocalDateTime().toString().substring(8) + " " + next.person());
                }
            }
        }
        return tests;
    }

    @ParameterizedTest
    @CsvSource({"09:00, 09T08:00", "07:30, 08T21:00", "00:00, 08T21:00", "22:30, 09T21:30", "23:30, 09T21:00"})
    void testComesOnceAtAWakingHourThatLeavesTimeToRespond(String handover, String test) {
        assertThat(tests(times(handover, 7), "04T00:00", "14T00:00")).containsExactly(test + " bob");
    }

    @Test
    void dailyShiftsBringOneTestAWeek() {
        assertThat(tests(times("09:00", 1), "02T12:00", "13T00:00"))
                .containsExactly("03T08:00 bob", "04T08:00 ann", "11T08:00 bob", "12T08:00 ann");
    }

    @Test
    void changeToSummerTimeCostsNoTest() {
        assertThat(TestPageTimes.isDue(at("30T09:00"), NIGHT, at("23T08:00"), at("30T08:00")))
                .isTrue();
    }

    @Test
    void nobodyIsTestedAtNightOrMomentsBeforeAShift() {
        TestPageTimes times = times("09:00", 7, override("bob", "04T02:00", "04T12:00"));
        assertThat(tests(times, "03T23:00", "04T10:00")).isEmpty();
        assertThat(tests(times("09:00", 7), "09T08:55", "10T00:00")).isEmpty();
    }

    @Test
    void afterASwapATestCountsForTheShiftThatThePersonReallyBegins() {
        TestPageTimes times = times("09:00", 7, override("eve", "09T09:00", "10T12:00"));
        assertThat(times.begunSince("bob", at("09T08:00"), at("10T11:59"))).isEmpty();
        assertThat(times.begunSince("bob", at("09T08:00"), at("10T12:00")))
                .contains(new Handover("bob", new Duty("oncall", at("10T12:00"), at("16T09:00")), "eve"));
    }
}
