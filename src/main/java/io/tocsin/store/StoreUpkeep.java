package io.tocsin.store;

import io.tocsin.model.Text;
import io.tocsin.platform.call.Deployments;
import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes what is past its retention, and converts the alerts that an earlier version stored, while the store is in use. */
public final class StoreUpkeep {
    private static final Logger LOG = LoggerFactory.getLogger(StoreUpkeep.class);
    private static final Duration PURGE_EVERY = Duration.ofHours(1);
    private static final Duration TRIM_EVERY = Duration.ofMinutes(1);
    private static final Duration SAVE_COUNT_EVERY = Duration.ofSeconds(5);

    private final Vertx vertx;
    private final Store store;
    private final Clock clock;

    /** @param clock the time from which retention is counted back */
    public StoreUpkeep(Vertx vertx, Store store, Clock clock) {
        this.vertx = vertx;
        this.store = store;
        this.clock = clock;
    }

    /** Purges after a minute and then every hour; trims and converts every minute. Ends when Vert.x is closed. */
    public void start() {
        long soon = TRIM_EVERY.toMillis();
        vertx.setPeriodic(soon, soon, any -> repeated(store::trimDiagnostics));
        vertx.setPeriodic(soon, soon, any -> repeated(store::packOldAlerts));
        vertx.setPeriodic(soon, soon, any -> repeated(store::summarizeOldAlerts));
        vertx.setPeriodic(soon, PURGE_EVERY.toMillis(), any -> purge());
        vertx.setPeriodic(
                SAVE_COUNT_EVERY.toMillis(), any -> vertx.executeBlocking(Executors.callable(store.rewinds()::upkeep)));
    }

    /** The next attempt follows within a minute, and the hourly one logs a failure that lasts. */
    private void repeated(Callable<Integer> work) {
        vertx.executeBlocking(work)
                .onFailure(fault -> LOG.debug("repeated in a minute: {}", Deployments.reason(fault)));
    }

    Future<Integer> purge() {
        return vertx.executeBlocking(() -> store.purge(clock.instant()))
                .onFailure(fault -> LOG.warn(
                        LogFamily.FAILURE,
                        "❌ expired rows were not deleted, repeated in an hour: {}",
                        Text.clean(Deployments.reason(fault))));
    }
}
