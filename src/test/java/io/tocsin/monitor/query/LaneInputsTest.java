package io.tocsin.monitor.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.platform.json.JsonBinder;
import org.junit.jupiter.api.Test;

/** Pins the JSON of the inputs that a lane has seen, which other releases read and write too. */
class LaneInputsTest {
    @Test
    void answerKeepsItsText() {
        String text = """
                {"rule_hash":"h","since":"2026-03-01T10:00:00Z","clusters":["c1","c2"],"by_rule":{"r":{"shipped":false,\
                "inputs":[{"input":"x","negated":false,"pattern":0,"summed":true,"seen":true,"series":2,"fresh":false,\
                "last_seen":"2026-03-02T10:00:00Z","clusters":["c1","c2"],"satisfied":1,"similar":null,"hint":"h"},\
                {"input":"y","negated":false,"pattern":1,"summed":true,"seen":false,"series":2,"fresh":false,\
                "last_seen":null,"clusters":[],"satisfied":1,"similar":"z","hint":"h"}]}},"warnings":[{"file":"a",\
                "line":1,"column":2,"what":"w","hint":null}]}""";

        assertThat(JsonBinder.encode(JsonBinder.decode(text, LaneInputs.class))).isEqualTo(text);
    }
}
