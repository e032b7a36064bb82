package io.tocsin.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.platform.json.JsonBinder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pins the JSON of an attempt to send the weekly report, which other releases read and write too. */
class WeeklyAttemptJsonTest {
    @ParameterizedTest
    @ValueSource(strings = {"""
                {"monday":"2026-03-02","attempt":1,"claim":"c"}""", """
                {"monday":"2026-03-02","attempt":2,"claim":"c","retry_at":"2026-03-02T10:00:00Z"}"""})
    void documentKeepsItsText(String text) {
        assertThat(JsonBinder.encode(JsonBinder.decode(text, WeeklyReportVerticle.Attempt.class)))
                .isEqualTo(text);
    }
}
