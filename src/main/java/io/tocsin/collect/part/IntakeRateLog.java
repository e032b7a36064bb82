package io.tocsin.collect.part;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.platform.log.LogFamily;
import java.time.Duration;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the rate of collected readings, and again when it has doubled or halved. */
final class IntakeRateLog {
    /** How often to call {@link #check()}. */
    static final Duration EVERY = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(IntakeRateLog.class);

    private final MeterRegistry registry;
    private double total;
    private double logged = 1;

    IntakeRateLog(MeterRegistry registry) {
        this.registry = registry;
    }

    void check() {
        double now = registry.find("tocsin_collected_total").counters().stream()
                .mapToDouble(Counter::count)
                .sum();
        double rate = (now - total) / EVERY.toSeconds();
        total = now;
        // below one a second a change says nothing
        double current = Math.max(1, rate);
        if (current > 2 * logged || current < logged / 2) {
            logged = current;
            LOG.info(LogFamily.ACTION, "📈 collecting {} readings/s", String.format(Locale.ROOT, "%.1f", rate));
        }
    }
}
