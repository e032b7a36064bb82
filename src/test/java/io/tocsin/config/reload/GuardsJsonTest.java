package io.tocsin.config.reload;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.platform.json.JsonBinder;
import org.junit.jupiter.api.Test;

/** Pins the JSON of the stored rule guards, which other releases read and write too. */
class GuardsJsonTest {
    @Test
    void documentKeepsItsText() {
        String text = """
                {"rule_hash":"h","guards":{"a.yaml":"x","b.yaml":"y"}}""";

        assertThat(JsonBinder.encode(JsonBinder.decode(text, Guards.Document.class)))
                .isEqualTo(text);
    }
}
