package io.tocsin.config.reload;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Members of different releases share this document during a rolling upgrade. */
class IncidentReceiverTest {
    private static final String OF_EARLIER_RELEASE = """
            {"pd k1": {"name": "pd", "key": "k1", "from": null, "personal": true, "members": [],
                       "unclosed": "close 1 incident", "since": "2026-01-02T00:00:00.123456Z"},
             "pd k2": {"name": "pd", "key": "k2", "from": "2026-01-01T00:00:00Z", "personal": false,
                       "members": ["a:5701", "b:5701"]}}""";

    @Test
    void documentOfAnEarlierReleaseIsReadAndWrittenAsItWas() {
        Map<String, IncidentReceiver> entries = IncidentReceiver.read(OF_EARLIER_RELEASE);

        assertThat(entries.get("pd k2"))
                .isEqualTo(new IncidentReceiver(
                        "pd",
                        "k2",
                        Instant.parse("2026-01-01T00:00:00Z"),
                        false,
                        Set.of("a:5701", "b:5701"),
                        null,
                        null));
        assertThat(new JsonObject(IncidentReceiver.write(entries))).isEqualTo(new JsonObject(OF_EARLIER_RELEASE));
    }
}
