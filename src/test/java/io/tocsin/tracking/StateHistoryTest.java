package io.tocsin.tracking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.tocsin.model.Severity;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** The percentage of changes, and when an alert stops to flap. */
class StateHistoryTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private static Instant at(long second) {
        return START.plusSeconds(second);
    }

    /** A history with a change at each of these seconds, from and to a warning in turn. */
    private static StateHistory changes(long... seconds) {
        StateHistory history = StateHistory.NONE;
        Severity next = Severity.WARNING;
        for (long second : seconds) {
            history = history.with(at(second), next);
            next = next == null ? Severity.WARNING : null;
        }
        return history;
    }

    /** Icinga's example: changes with the weights 0.84 0.86 0.88 0.90 0.98 1.06 1.12 1.18 are 39.1 %. */
    @Test
    void percentageIsThatOfIcinga() {
        // one change a second is a state each; a pause of n minutes in between is n states without a change
        StateHistory history =
                changes(0, 1, 2, 3, 3 + 181, 3 + 181 + 181, 3 + 181 + 181 + 121, 3 + 181 + 181 + 121 + 121);
        assertThat(history.percent(at(607))).isCloseTo(39.1, within(0.001));
    }

    @Test
    void unchangedMinutesLowerThePercentage() {
        StateHistory history = changes(0);
        assertThat(history.percent(at(0))).isCloseTo(5.9, within(0.001));
        assertThat(history.percent(at(59))).isCloseTo(5.9, within(0.001));
        assertThat(history.percent(at(60))).isCloseTo(5.8, within(0.001));
        assertThat(history.percent(at(20 * 60 - 1))).isCloseTo(4.0, within(0.001));
        assertThat(history.percent(at(20 * 60))).isZero();
    }

    @Test
    void everyStateThatDiffersIs99Percent() {
        StateHistory history = StateHistory.NONE;
        for (int second = 0; second < 3600; second += 30) {
            history = history.with(at(second), second % 60 == 0 ? Severity.CRITICAL : null);
        }
        assertThat(history.changes()).hasSize(20);
        assertThat(history.percent(at(3570))).isCloseTo(99, within(0.001));
        assertThat(history.flapping(at(3570), Severity.CRITICAL, 25).calmAt()).isEqualTo(at(3570 + 15 * 60));
    }

    @Test
    void stateThatLastsThreeTimesAsLongAsAnyBeforeIsNoFlapping() {
        StateHistory history = changes(0, 40, 80, 120, 160, 200, 240).flapping(at(240), Severity.WARNING, 25);
        assertThat(history.endsAt()).isEqualTo(at(240 + 120));
        StateHistory quick = changes(0, 5, 10, 15, 20, 25, 30).flapping(at(30), Severity.WARNING, 25);
        assertThat(quick.endsAt()).isEqualTo(at(30 + 60));
    }

    @Test
    void changesBetweenSeveritiesCount() {
        StateHistory history = StateHistory.NONE;
        for (int i = 0; i < 7; i++) {
            history = history.with(at(40 * i), i % 2 == 0 ? Severity.WARNING : Severity.CRITICAL);
        }
        assertThat(history.percent(at(240))).isGreaterThan(30);
        // it has been a warning at least all the time: only calm ends it
        StateHistory flaps = history.flapping(at(240), Severity.CRITICAL, 25);
        assertThat(flaps.endsAt()).isEqualTo(flaps.calmAt());
    }
}
