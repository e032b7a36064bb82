package io.tocsin.notify.webpush;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Pins the JSON of a stored device, which other releases read and write too. */
class DeviceJsonTest {
    @Test
    void documentKeepsItsText() {
        String text = """
                {"id":"0e616f21956e41e0","person":"ann","name":"Phone","service":"https://push.example.org",\
                "created_at":"2026-03-01T10:00:00Z","state":"failing","state_since":"2026-03-02T10:00:00Z",\
                "problem":"gone","endpoint":"https://push.example.org/x","p256dh":"key","auth":"secret",\
                "page":"https://tocsin.example.org","in_users_file":true,"told_at":"2026-03-03T10:00:00Z"}""";

        assertThat(Device.of(text).document()).isEqualTo(text);
        assertThat(Device.of(text.replace("failing", "later")).state()).isEqualTo(DeviceState.UNTESTED);
    }
}
