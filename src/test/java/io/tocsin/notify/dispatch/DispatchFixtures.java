package io.tocsin.notify.dispatch;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverHealth;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.store.Outbox;
import java.time.Clock;
import java.util.function.Consumer;

/** Creates values of this package with defaults for what most tests leave open. */
public final class DispatchFixtures {
    private DispatchFixtures() {}

    /**
     * Dispatches to one receiver.
     *
     * @param settings its name and rate
     * @param receiver the receiver; closed when this verticle stops
     * @param outbox the waiting notifications
     * @param clock the time
     * @param registry counts results
     * @param health called on the event loop when the receiver works for the first time or again, fails, or a
     *     notification was given up
     */
    public static DispatchVerticle dispatchVerticle(
            ReceiverSettings settings,
            Receiver receiver,
            Outbox outbox,
            Clock clock,
            MeterRegistry registry,
            Consumer<ReceiverHealth> health) {
        return new DispatchVerticle(settings.name(), settings, receiver, outbox, clock, registry, health);
    }
}
