package io.tocsin.oncall.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.oncall.Absence;
import io.tocsin.platform.json.JsonBinder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pins the JSON of the documents about rotas and people, which other releases read and write too. */
class OnCallDocumentsTest {
    @Test
    void absencesKeepTheirText() {
        String text = """
                [{"id":"x","person":"ann","starts_at":"2026-03-01T10:00:00Z","ends_at":"2026-03-02T10:00:00Z",\
                "created_by":"bob"}]""";

        assertThat(JsonBinder.encode(JsonBinder.decodeList(text, Absence.class)))
                .isEqualTo(text);
    }

    @Test
    void calendarKeepsItsText() {
        String text = """
                [{"person":"ann","from":"2026-03-01T10:00:00Z","to":"2026-03-02T10:00:00Z","sequence":1,\
                "modified":"2026-03-03T10:00:00Z"},{"person":null,"from":"2026-03-02T10:00:00Z",\
                "to":"2026-03-02T10:00:00Z","sequence":0,"modified":"2026-03-03T10:00:00Z"}]""";

        assertThat(new CalendarEvents(text).document()).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"""
                {"choice":{"contacts":[{"receiver":"ann/push","after_ms":0},{"receiver":"ann/call","after_ms":300000,\
                "min_severity":"CRITICAL","every_ms":600000}],"quiet_hours":"22:00-07:00","never_quiet":false,\
                "zone":"UTC"},"phone":"+4930123","reports":{"sms":{"problem":"refused","number":null}},\
                "failing":{"ann/sms":"refused"},"pending":{"number":"+4930124","code_hash":"ab",\
                "sent_at":"2026-03-01T10:00:00.120Z","wrong_tries":1,"result":{"receiver":"ann/sms","state":"DELIVERED",\
                "answer":"queued"}},"test":{"at":"2026-03-01T10:00:00Z","results":[{"receiver":"ann/sms",\
                "state":"DELIVERED","answer":"queued"}],"paged":["ann/sms"]}}""", """
                {"choice":null,"phone":null,"reports":{},"failing":{},"pending":null,\
                "test":{"at":"2026-03-01T10:00:00Z","results":[],"paged":[]}}"""})
    void personKeepsItsText(String text) {
        PersonDocument read = new PersonDocument(text);
        PersonDocument written = new PersonDocument(null);
        written.set(read.ways());
        written.set(read.pending());
        written.set(read.test());
        assertThat(written.text()).isEqualTo(text);
    }

    @Test
    void knownDutiesKeepTheirText() {
        String text = """
                {"people":{"ann":{"duties":[["db","2026-03-02T10:00:00Z","2026-03-03T10:00:00Z"]],\
                "until":"2026-03-04T10:00:00Z","since":"2026-03-01T10:00:00Z","announced":[]}}}""";

        ShiftNoticeDocument written = new ShiftNoticeDocument(null);
        written.set("ann", new ShiftNoticeDocument(text).known("ann"));
        assertThat(written.text()).isEqualTo(text);
    }
}
