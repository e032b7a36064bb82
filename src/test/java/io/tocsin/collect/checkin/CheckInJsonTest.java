package io.tocsin.collect.checkin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pins the JSON of a stored check-in, which other releases read and write too. */
class CheckInJsonTest {
    @ParameterizedTest
    @ValueSource(strings = {"""
                {"plan":{"every":"1h","grace":"5m","node":"n","severity":"critical"},\
                "created_at":"2026-03-01T10:00:00Z","began_at":"2026-03-04T10:00:00Z","running":true,\
                "ended_at":"2026-03-03T10:00:00Z","succeeded_at":"2026-03-02T10:00:00Z","exit_code":1,"output":"no",\
                "runs_ms":[1500],"open":{"since":"2026-03-04T10:00:00Z","starts":{"":"2026-03-04T10:00:00Z"},\
                "log":"so far"},"token_sha256":"ab","configured":{"cluster":"east","node":null}}""", """
                {"plan":{},"created_at":"2026-03-01T10:00:00Z","began_at":null,"running":false,"ended_at":null,\
                "succeeded_at":null,"exit_code":null,"output":null,"runs_ms":[],"open":{"since":null,"starts":{},\
                "log":null},"token_sha256":null,"configured":null}"""})
    void documentKeepsItsText(String text) {
        assertThat(CheckIn.decode(text).encode()).isEqualTo(text);
    }
}
