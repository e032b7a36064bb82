package io.tocsin.api;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.tocsin.store.History;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/**
 * What the API reads and calls.
 *
 * @param ports the other parts of this member
 * @param history stored alerts; read on the API's worker threads
 * @param readiness the state of this member; must not block
 * @param metrics the registry behind {@code /metrics}, which also receives the API's own meters
 * @param clock the current time; never goes backward
 * @param serviceTime the same as the clocks of other services have it; may go backward
 * @param receivers names of the receivers in force
 */
public record ApiSources(
        ApiPorts ports,
        History history,
        Supplier<Readiness> readiness,
        PrometheusMeterRegistry metrics,
        Clock clock,
        Supplier<Instant> serviceTime,
        Supplier<List<String>> receivers) {}
