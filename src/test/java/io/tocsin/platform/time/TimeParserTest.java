package io.tocsin.platform.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.Slow;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In Vienna the clocks go from 02:00 to 03:00 on 29 March 2026, and from 03:00 to 02:00 on 25 October. */
class TimeParserTest {
    private static final ZoneId VIENNA = ZoneId.of("Europe/Vienna");

    /** Friday, 18 December, 16:00:30 in Vienna. */
    private static final TimeParser FRIDAY = at("2026-12-18T15:00:30Z");

    private static TimeParser at(String now) {
        return new TimeParser(VIENNA, Instant.parse(now));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            22:00                         | 2026-12-18T21:00:00Z
            16:00                         | 2026-12-18T15:00:00Z
            9:00                          | 2026-12-19T08:00:00Z
            24:00                         | 2026-12-18T23:00:00Z
            22:00 UTC                     | 2026-12-18T22:00:00Z
            fri 15:00                     | 2026-12-25T14:00:00Z
            Saturday 22:00                | 2026-12-19T21:00:00Z
            tomorrow 09:00                | 2026-12-19T08:00:00Z
            today                         | 2026-12-17T23:00:00Z
            Tomorrow                      | 2026-12-18T23:00:00Z
            2026-12-28                    | 2026-12-27T23:00:00Z
            2026-12-28 09:00              | 2026-12-28T08:00:00Z
            2026-12-28 24:00              | 2026-12-28T23:00:00Z
            2026-12-28 09:00:05 CET       | 2026-12-28T08:00:05Z
            2026-12-28 09:00Z             | 2026-12-28T09:00:00Z
            2026-12-28 09:00 UTC+05:30    | 2026-12-28T03:30:00Z
            2026-12-28T09:00:00.25-03:00  | 2026-12-28T12:00:00.25Z
            2026-10-25 02:30 CEST         | 2026-10-25T00:30:00Z
            2026-10-25 02:30 cet          | 2026-10-25T01:30:00Z
            """)
    void startIsTheNextSuchTime(String text, Instant expected) {
        assertThat(FRIDAY.start("from", text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            01:00          | 2026-12-29T00:00:00Z
            22:00          | 2026-12-29T21:00:00Z
            wed 09:00      | 2026-12-30T08:00:00Z
            today          | 2026-12-18T23:00:00Z
            2026-12-31     | 2026-12-31T23:00:00Z
            tomorrow 09:00 | 2026-12-19T08:00:00Z
            """)
    void endFollowsTheStart(String text, Instant expected) {
        assertThat(FRIDAY.end("until", text, Instant.parse("2026-12-28T21:00:00Z")))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2026-03-29 02:30       | does not exist in Europe/Vienna, as the clocks go from 02:00 to 03:00 on that day
            2026-10-25 02:30       | occurs twice in Europe/Vienna, as the clocks go back; write "2026-10-25 02:30 CEST" or "2026-10-25 02:30 CET"
            2026-12-28 09:00 CEST  | is no time of Europe/Vienna; leave out CEST
            09:00 PST              | is no time of Europe/Vienna; leave out PST
            2026-12-28T09:00       | has no time zone; add Z or an offset such as +01:00, or write "2026-12-28 09:00"
            2026-02-30 09:00       | allowed: times such as
            28.12.2026 09:00       | allowed: times such as
            someday 09:00          | allowed: times such as
            yesterday              | or days such as today, tomorrow or 2026-03-01
            25:00                  | allowed: times such as
            2h ago                 | allowed: times such as
            +10000-01-01T00:00:00Z | allowed: times such as
            """)
    void aPlanIsNeverGuessed(String text, String reason) {
        assertThatThrownBy(() -> FRIDAY.start("from", text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("from: found \"" + text + "\"")
                .hasMessageContaining(reason);
    }

    @Test
    void aTimeOfDayIsAcceptedInTheNightOfAChange() {
        assertThat(at("2026-03-28T22:00:00Z").start("from", "02:30")).isEqualTo("2026-03-29T01:30:00Z");
        assertThat(at("2026-10-24T22:00:00Z").start("from", "02:30")).isEqualTo("2026-10-25T00:30:00Z");
        // at the first 02:45, the next 02:30 is 45 minutes away, not a day
        assertThat(at("2026-10-25T00:45:00Z").start("from", "02:30")).isEqualTo("2026-10-25T01:30:00Z");
    }

    @Test
    void aPeriodHasBothOfAnHourThatOccursTwice() {
        assertThat(FRIDAY.boundary("since", "2026-10-25 02:30", false, "")).isEqualTo("2026-10-25T00:30:00Z");
        assertThat(FRIDAY.boundary("until", "2026-10-25 02:30", true, "")).isEqualTo("2026-10-25T01:30:00Z");
        assertThat(FRIDAY.boundary("since", "sat 03:10", false, "")).isEqualTo("2026-12-12T02:10:00Z");
        assertThat(FRIDAY.boundary("since", "2d", false, "")).isEqualTo("2026-12-16T15:00:30Z");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Europe/Vienna",
                "America/Sao_Paulo",
                "America/Santiago",
                "Australia/Lord_Howe",
                "Asia/Kathmandu",
                "Etc/GMT+5",
                "Z",
                "+02:00"
            })
    @Slow
    void whatIsPrintedCanBeTypedAgainAllYear(String zone) {
        TimeParser parser = new TimeParser(ZoneId.of(zone), FRIDAY.now());
        Instant first = Instant.parse("2026-01-01T00:15:00Z");
        for (int step = 0; step < 365 * 48; step++) {
            Instant at = first.plus(Duration.ofMinutes(30L * step));
            assertThat(parser.start("from", parser.text(at))).isEqualTo(at);
        }
    }
}
