package io.tocsin.silence;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.labels.LabelMatcher;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaintenanceSettingsTest {
    private static MaintenanceSettings sundays(String from, String to) {
        return new MaintenanceSettings(
                "backup",
                Set.of(DayOfWeek.SUNDAY),
                LocalTime.parse(from),
                LocalTime.parse(to),
                ZoneId.of("Europe/Vienna"),
                List.of(LabelMatcher.equal("node", "n1")),
                "",
                null);
    }

    /** Clocks change from 02:00 to 03:00 on 29 March 2026, and back from 03:00 to 02:00 on 25 October. */
    @ParameterizedTest
    @CsvSource({
        "01:00, 04:00, 2026-03-22T00:00:00Z, 2026-03-22T03:00:00Z",
        "01:00, 04:00, 2026-03-29T00:00:00Z, 2026-03-29T02:00:00Z",
        "02:15, 02:45, 2026-03-29T01:15:00Z, 2026-03-29T01:45:00Z",
        "02:00, 03:00, 2026-03-29T01:00:00Z, 2026-03-29T02:00:00Z",
        "02:30, 03:15, 2026-03-29T01:30:00Z, 2026-03-29T02:15:00Z",
        "01:00, 04:00, 2026-10-24T23:00:00Z, 2026-10-25T03:00:00Z",
        "02:15, 02:45, 2026-10-25T00:15:00Z, 2026-10-25T01:45:00Z",
        "22:00, 02:30, 2026-10-25T21:00:00Z, 2026-10-26T01:30:00Z",
    })
    void followsTheWallClock(String from, String to, Instant begins, Instant ends) {
        MaintenanceSettings window = sundays(from, to);
        assertThat(window.at(begins.minusMillis(1))).isNull();
        assertThat(window.at(begins)).isEqualTo(new MaintenanceSettings.Occurrence(begins, ends));
        assertThat(window.at(ends.minusMillis(1))).isNotNull();
        assertThat(window.at(ends)).isNull();
        assertThat(window.nextStart(begins.minusMillis(1))).isEqualTo(begins);
        assertThat(window.nextStart(begins)).isAfter(ends);
    }

    @Test
    void wholeDayLastsUntilTheSameTimeOfTheNextDay() {
        MaintenanceSettings window = sundays("00:00", "00:00");
        Instant begins = Instant.parse("2026-03-28T23:00:00Z");
        assertThat(window.next(begins).to()).isEqualTo("2026-03-29T22:00:00Z");
    }
}
