package io.tocsin.config.reload;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Pins the JSON of the receivers that keep incidents, which other releases read and write too. */
class IncidentReceiverJsonTest {
    @Test
    void documentKeepsItsText() {
        String text = """
                {"a":{"name":"pager","key":"k","from":null,"personal":true,"members":["a:1","b:1"]},"b":{"name":"old",\
                "key":"l","from":"2026-03-01T10:00:00Z","personal":false,"members":[],"unclosed":"",\
                "since":"2026-03-02T10:00:00Z"}}""";

        assertThat(IncidentReceiver.write(IncidentReceiver.read(text))).isEqualTo(text);
    }
}
