package io.tocsin.monitor.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Pins the JSON of the outputs in a recording, which other releases read and write too. */
class RecordedOutputsJsonTest {
    @Test
    void outputsKeepTheirText() {
        String text = """
                {"recovery":{"restart":{"text":"restarts","nodes":["b","a"],"timeout_ms":30000,"dry_run":true}},\
                "updating":["a","b"],"incidents":["pager"],"removed":{"old":{"keeps_incidents":true,"personal":false,\
                "same_incidents":["a","b"]}},"traits":{"mail":{"filter":"messages","digests":true,\
                "send_resolved":false}}}""";

        assertThat(OutputSettingsJson.write(OutputSettingsJson.read(text))).isEqualTo(text);
        assertThat(OutputSettingsJson.read(text.replace("messages", "later")).traits())
                .isEmpty();
    }
}
