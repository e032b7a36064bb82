package io.tocsin.membership;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.model.Text;
import io.tocsin.platform.log.LogFamily;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the connections of Hazelcast that are closed for want of the key, and logs one in ten minutes for each address. Thread-safe.
 *
 * <p>Counter: {@code tocsin_members_refused_total}.
 */
final class RefusedPeers implements Consumer<String> {
    private static final Logger log = LoggerFactory.getLogger(Membership.class);

    private final HazelcastLog.LogThrottle throttle;
    private final Counter count;
    private volatile String latest;

    /** @param nanos monotonic time */
    RefusedPeers(MeterRegistry registry, LongSupplier nanos) {
        this.throttle = new HazelcastLog.LogThrottle(nanos);
        this.count = Counter.builder("tocsin_members_refused_total")
                .description("Connections of Hazelcast that were closed as the other side did not show the key")
                .register(registry);
    }

    /** @param refusal a sentence that begins with the address, such as {@code 10.0.0.9 has no key} */
    @Override
    public void accept(String refusal) {
        count.increment();
        latest = Text.clean(refusal);
        String repetitions = throttle.admit(refusal.substring(0, refusal.indexOf(' ')));
        if (repetitions != null) {
            log.warn(LogFamily.FAILURE, "⚠️ a connection was refused: {}{}", Text.clean(refusal), repetitions);
        }
    }

    /** The last refusal; null if there was none. */
    String latest() {
        return latest;
    }
}
