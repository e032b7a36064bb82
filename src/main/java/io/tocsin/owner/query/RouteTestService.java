package io.tocsin.owner.query;

import io.tocsin.bus.Failure;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Text;
import io.tocsin.port.Refusals;
import io.tocsin.simulate.AssumedAlert;
import io.tocsin.simulate.RoutePreview;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;

/**
 * Answers who would hear of an alert. The simulation runs on another thread than the lane's, with a time limit, since a rule
 * may never return.
 */
public final class RouteTestService {
    private static final int MAX_WAITING = 8;
    private static final Duration LIMIT = Duration.ofSeconds(12);

    private final TimeLimitedExecutor executor;
    private int waiting;

    public RouteTestService(Vertx vertx) {
        this.executor = new TimeLimitedExecutor(vertx);
    }

    /**
     * Answers a query; has to be called on the lane's context.
     *
     * @param setups what is in force for a cluster
     */
    public Future<Object> answer(
            JsonObject query, RuleSet rules, Function<String, RoutePreview.Setup> setups, Instant now) {
        if (waiting == MAX_WAITING) {
            return Refusals.failed(Failure.BUSY, "too many tests of routes are waiting; try again in a second");
        }
        try {
            AssumedAlert alert = AssumedAlert.of(query.getJsonArray("labels").stream()
                    .map(String.class::cast)
                    .toList());
            RoutePreview.Setup setup = setups.apply(alert.cluster());
            Instant at = AssumedAlert.time(query.getString("at"), now, setup.zone());
            waiting++;
            return executor.<Object>submit(rules, "route test", LIMIT, () -> RoutePreview.of(rules, setup, alert, at))
                    .onComplete(any -> waiting--)
                    .recover(fault -> Refusals.failed(
                            Failure.BUSY,
                            "the routes were not tested: " + Text.clean(String.valueOf(fault.getMessage()))));
        } catch (IllegalArgumentException invalid) {
            return Refusals.failed(Failure.INVALID, invalid.getMessage());
        }
    }
}
