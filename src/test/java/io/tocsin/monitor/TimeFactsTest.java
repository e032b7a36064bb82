package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Recurrence;
import io.tocsin.model.TimeOfDay;
import io.tocsin.tracking.TransitionCause;
import java.time.DayOfWeek;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Facts that the session derives from the time and from alerts: the hour of the day and recurrence. */
class TimeFactsTest extends SharedRulesFixture {
    private static final String RULES = RuleTexts.LOG_RECEIVES_ALL + """
            rule "x is high by day"
            when
                $m : Metric(name == "x", value > 1)
                TimeOfDay(within(hour, 8, 18))
            then
                insertLogical(Finding.of("x_by_day", $m).warning("x is high"));
            end

            rule "y is high"
            when
                $m : Metric(name == "y", value > 1)
            then
                insertLogical(Finding.of("y_high", $m).warning("y is high"));
            end

            rule "alerts of y keep coming"
            when
                $r : Recurrence(times >= 3, alertType == "y_high")
            then
                insertLogical(Finding.of("y_flaps", $r.node()).subject($r.subject())
                    .info($r.times() + " times within an hour"));
            end
            """;
    private static final int HOUR = 3600;

    @Override
    public RuleSet rules() throws Exception {
        return MonitorFixture.rules(RULES);
    }

    private void put(String name, double second, double value) {
        put(name, second, value, Duration.ofHours(20));
    }

    @Test
    void findingFollowsTheHourOfTheDay() {
        put("x", 60, 5);
        fixture.advance(8 * HOUR - 1);
        assertThat(fixture.kinds("x_by_day")).isEmpty();
        fixture.advance(8 * HOUR);
        assertThat(fixture.notified("x_by_day")).containsExactly("log FIRED");
        fixture.advance(18 * HOUR - 1);
        assertThat(fixture.isOpen("x_by_day")).isTrue();
        fixture.advance(18 * HOUR);
        assertThat(fixture.kinds("x_by_day")).containsExactly("FIRED", "RESOLVED");
        assertThat(fixture.transitions("x_by_day").get(1).cause()).isEqualTo(TransitionCause.READING);
    }

    @Test
    void endOfTheHoursDoesNotResolveAnAlertWithoutItsReading() {
        put("x", 9 * HOUR, 5, Duration.ofMinutes(10));
        fixture.advance(18 * HOUR);
        assertThat(fixture.kinds("x_by_day")).containsExactly("FIRED", "STALE");
        put("x", 19 * HOUR, 5);
        assertThat(fixture.kinds("x_by_day")).endsWith("RESOLVED");
    }

    @Test
    void hourIsStoredAmongTheFactsOfAnAlert() {
        put("x", 9 * HOUR, 5);
        assertThat(fixture.life(fixture.alert("x_by_day").id()).because())
                .singleElement()
                .satisfies(because -> assertThat(because.facts()).contains(new TimeOfDay(9, DayOfWeek.THURSDAY, "Z")));
    }

    @Test
    void hourIsKnownAfterARestart() {
        put("x", 60, 5);
        fixture.restart(10 * HOUR);
        put("x", 10 * HOUR + 1, 5);
        assertThat(fixture.notified("x_by_day")).containsExactly("log FIRED");
    }

    private void flap(int from, int times, boolean restarts) {
        for (int i = 0; i < times; i++) {
            put("y", from + i * 600, 5);
            put("y", from + i * 600 + 60, 0);
            if (restarts) {
                fixture.restart(from + i * 600 + 61);
            }
        }
    }

    @Test
    void recurringAlertIsAnnouncedOnceUntilItStopsRecurring() {
        flap(0, 2, false);
        assertThat(fixture.kinds("y_flaps")).isEmpty();
        flap(1200, 2, false);
        assertThat(fixture.notified("y_flaps")).containsExactly("log FIRED");
        // alerts at 0, 600, 1200 and 1800 s: until 4200 s, three of them are within the last hour
        fixture.advance(4199);
        assertThat(fixture.isOpen("y_flaps")).isTrue();
        fixture.advance(4200);
        assertThat(fixture.kinds("y_flaps")).containsExactly("FIRED", "RESOLVED");
        fixture.advance(3 * HOUR);
        // only the next full hour is due
        assertThat(fixture.monitor().nextDue()).isAfter(MonitorFixture.at(4 * HOUR - 2));
    }

    @Test
    void recurrenceIsCountedAcrossRestarts() {
        flap(0, 4, true);
        fixture.advance(4200);
        assertThat(fixture.kinds("y_flaps")).containsExactly("FIRED", "RESOLVED");
        assertThat(fixture.transitions("y_flaps").get(1).at()).isEqualTo(MonitorFixture.at(4200));
    }

    @Test
    void recurrenceIsStoredAmongTheFactsOfAnAlert() {
        flap(0, 3, false);
        List<Object> facts =
                fixture.life(fixture.alert("y_flaps").id()).because().get(0).facts();
        assertThat(facts)
                .contains(
                        new Recurrence("y_high", "n1/y", "n1", "1h", 3, MonitorFixture.at(0), MonitorFixture.at(1200)));
    }
}
