package io.tocsin.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.model.Change;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.store.ClusterSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterSnapshotJsonTest {
    private static final Instant AT = Instant.parse("2026-03-01T02:58:00Z");

    /** A file may begin after the alert of a change has resolved, and before the alert that names it. */
    @Test
    void recordingBeginsWithTheRecentChanges() {
        ClusterSnapshot snapshot = ClusterSnapshot.of(1, List.of())
                .withChanges(List.of(new Change("a-1", "new_kernel", "db-1", AT, "new kernel 6.12.9")));

        String written = JsonBinder.encode(ClusterSnapshotJson.of(
                new RecordingEntry.Opened(0, AT, "default", "hash", snapshot, true, Map.of(), null)));

        assertThat(JsonBinder.decode(written, ClusterSnapshotJson.class).snapshot("default", Map.of()))
                .isEqualTo(snapshot);
    }
}
