package io.tocsin.collect.query;

import io.tocsin.collect.CollectorContext;
import io.tocsin.model.Text;
import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a server has failed, and raises one alert for it however many queries it has. When a query gets no answer, the
 * server is sent a trivial expression; it has failed if it does not answer that either. Confined to one context.
 */
final class QueryServer {
    private static final Logger log = LoggerFactory.getLogger(QueryVerticle.class);

    /** So that a restart of the server raises no alert. */
    private static final int CHECKS_UNTIL_ALERT = 3;

    /** How soon a failed server is checked again, unless one of its queries has a shorter interval. */
    private static final Duration CHECK_AGAIN = Duration.ofSeconds(15);

    private static final Duration ALERT_TTL = Duration.ofMinutes(2);

    private final String url;
    private final QueryReporter reporter;
    private final CollectorContext collector;
    private QueryClient client;
    private List<QuerySettings> queries;
    private Future<Boolean> checking;
    private Runnable cancelCheck = () -> {};
    private long answers;
    private int failedChecks;
    private boolean stopped;

    QueryServer(String url, QueryReporter reporter, CollectorContext collector) {
        this.url = url;
        this.reporter = reporter;
        this.collector = collector;
    }

    /** Sets its queries, at least one, and how it is reached. */
    void use(List<QuerySettings> present, QueryClient reaching) {
        queries = present;
        client = reaching;
    }

    void stop() {
        stopped = true;
        cancelCheck.run();
    }

    /** Notes an answer of the query API, even one that refuses a query. Ends the alert. */
    void answered() {
        if (failedChecks > 0) {
            log.info(LogFamily.SUCCESS, "★ query server {} answers again", url);
        }
        answers++;
        failedChecks = 0;
        cancelCheck.run();
        reporter.history().onSuccess(history -> {
            if (!stopped && failedChecks == 0) {
                history.raise(Set.of());
                reporter.send(List.of());
            }
        });
    }

    /** Whether the server works although a query got no answer. Never fails. */
    Future<Boolean> works() {
        if (failedChecks > 0) {
            return Future.succeededFuture(false);
        }
        if (checking == null || checking.isComplete()) {
            checking = check();
        }
        return checking;
    }

    /** Tries each log-in, so that one wrong password is the failure of its queries alone. */
    private Future<Boolean> check() {
        Map<QuerySettings.Endpoint, QuerySettings> byLogIn = new HashMap<>();
        queries.forEach(query -> byLogIn.putIfAbsent(query.endpoint(), query));
        long before = answers;
        return Future.any(byLogIn.values().stream().map(this::check).toList()).transform(checked -> {
            if (!stopped && checked.succeeded()) {
                answered();
            } else if (!stopped && answers == before) {
                failed(checked.cause().getMessage());
            }
            return Future.succeededFuture(failedChecks == 0);
        });
    }

    private Future<?> check(QuerySettings query) {
        return client.check(query)
                .recover(cause -> cause instanceof QueryFailure failure && !failure.isOfQuery()
                        ? Future.failedFuture(cause)
                        : Future.succeededFuture());
    }

    private void failed(String why) {
        if (++failedChecks == 1) {
            log.warn(LogFamily.FAILURE, "❌ query server {} fails: {}; trying again", url, Text.clean(why));
        }
        Duration soon =
                queries.stream().map(QuerySettings::every).reduce(CHECK_AGAIN, (a, b) -> a.compareTo(b) < 0 ? a : b);
        cancelCheck = collector.clock().after(soon, () -> checking = check());
        reporter.history().onSuccess(history -> {
            // an alert from before a restart goes on at once
            if (!stopped && failedChecks >= (history.hasRaisedAlert() ? 1 : CHECKS_UNTIL_ALERT)) {
                QueryAlert alert = new QueryAlert(QueryAlert.SERVER_FAILED, collector.cluster(), Map.of("server", url));
                String lost = queries.size() == 1
                        ? "query " + queries.get(0).name() + " has"
                        : queries.size() + " queries have";
                String message = "query server " + url + " fails, so " + lost + " no results: " + why;
                history.raise(Set.of(alert));
                reporter.send(List.of(alert.raised(message, ALERT_TTL, collector.now())));
            }
        });
    }
}
