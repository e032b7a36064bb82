package io.tocsin.store;

import io.tocsin.model.Telemetry;
import io.tocsin.sources.SeenSource;
import io.tocsin.tracking.Notification;
import java.time.Instant;
import java.util.List;

/** Creates values of this package with defaults for what most tests leave open. */
public final class StoreFixtures {
    private StoreFixtures() {}

    /** One that leaves the stored readings as they are. */
    public static Transaction transaction(
            String cluster,
            long epoch,
            Instant at,
            List<Transaction.Change> changes,
            List<Notification> notifications,
            List<SeenSource> sources,
            List<String> gone,
            List<Telemetry> diagnostics,
            List<String> forgotten,
            long lifeFloor) {
        return new Transaction(
                cluster,
                epoch,
                at,
                changes,
                notifications,
                sources,
                gone,
                diagnostics,
                forgotten,
                lifeFloor,
                List.of(),
                List.of());
    }
}
