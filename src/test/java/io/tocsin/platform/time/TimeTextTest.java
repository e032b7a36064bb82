package io.tocsin.platform.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimeTextTest {
    /** An hour after the clocks of Vienna went forward. */
    private static final Instant NOW = Instant.parse("2026-03-29T02:00:00Z");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Europe/Vienna    | since 01:30 UTC, and more     | since 03:30 CEST, and more
            Europe/Vienna    | since 23:30 UTC: refused      | since 00:30 CET: refused
            Europe/Vienna    | due (2026-03-29T01:00:09Z)    | due (03:00 CEST)
            America/New_York | since 2026-03-28T12:00:00Z.   | since 08:00 EDT.
            Asia/Tokyo       | since 2026-03-28T12:00:00Z    | since 28 Mar 21:00 JST
            UTC              | since 2025-12-31T12:00:00Z    | since 31 Dec 2025 12:00 UTC
            Z                | since 01:30 UTC               | since 01:30 UTC
            +05:30           | since 01:30 UTC               | since 07:00 UTC+05:30
            """)
    void timeIsWrittenInTheZoneWithItsDateOnAnotherDay(String zone, String stored, String shown) {
        assertThat(TimeText.in(stored, ZoneId.of(zone), NOW)).isEqualTo(shown);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://example.org/?from=2026-03-28T12:00:00Z",
                "2026-03-28T12:00:00Z.tar is missing",
                "on 2026-03-28 23:30 UTC",
                "on March 28 at 23:30 UTC",
                "at 12:00 UTC+2",
                "at 10:12:00 UTC",
                "at 25:61 UTC or 2026-13-45T12:00:00Z"
            })
    void otherTextStaysAsItIs(String text) {
        assertThat(TimeText.in(text, ZoneId.of("Asia/Tokyo"), NOW)).isEqualTo(text);
    }
}
