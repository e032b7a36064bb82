package io.tocsin.notify.dispatch;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.notify.ReceiverSettings;
import java.util.List;

/** Registers the counters of a receiver at 0, so that a query sees their first increase. */
public final class ReceiverCounters {
    private ReceiverCounters() {}

    /** Registers them; those that exist already keep their values. */
    public static void register(MeterRegistry registry, ReceiverSettings receiver) {
        for (String outcome : List.of("failed", "retry", "sent", "skipped", "unsent")) {
            Counter.builder("tocsin_notifications")
                    .description("Results of delivery attempts; each notification in a digest counts")
                    .tags("receiver", receiver.name(), "outcome", outcome)
                    .register(registry);
        }
        Counter.builder("tocsin_notification_outbox_errors")
                .description("Outbox calls that failed and are retried")
                .tags("receiver", receiver.name(), "outcome", "backlog")
                .register(registry);
    }
}
