package io.tocsin.monitor.query;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.bus.Failure;
import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.RuleFinder;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.why.WhyNot;
import io.tocsin.model.Text;
import io.tocsin.model.Total;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.platform.call.Refusals;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.time.Duration;

/**
 * Answers why a rule does not fire. The facts are collected on the lane's thread, and evaluated on another one with a
 * time limit, since the rule may never return.
 */
public final class WhyNotService {
    private static final int MAX_WAITING = 8;
    private static final Duration PARSE_LIMIT = Duration.ofSeconds(2);
    private static final Duration EVALUATION_LIMIT = Duration.ofSeconds(2);

    private final TimeLimitedExecutor executor;
    private final MeterRegistry registry;
    private int waiting;

    public WhyNotService(Vertx vertx, MeterRegistry registry) {
        this.executor = new TimeLimitedExecutor(vertx);
        this.registry = registry;
    }

    /** Answers a query about the cluster of a monitor. */
    public Future<Object> answer(JsonObject query, ClusterMonitor monitor, RuleSet rules) {
        RuleInfo rule;
        try {
            rule = find(query.getString("rule"), rules);
        } catch (ReplyException refused) {
            return Future.failedFuture(refused);
        }
        if (waiting == MAX_WAITING) {
            registry.counter("tocsin_why_not_refused_total", "reason", "too many wait")
                    .increment();
            return Refusals.failed(Failure.BUSY, "too many why-not requests are waiting; try again in a second");
        }
        String name = rule.ref().name();
        waiting++;
        String node = query.getString("node");
        return executor.submit(rules, name, PARSE_LIMIT, () -> rules.whyNot(name))
                .compose(whyNot -> {
                    WhyNotRequest request = WhyNotRequest.of(rule, whyNot, node, monitor, rules);
                    return executor.<Object>submit(
                            rules,
                            name,
                            EVALUATION_LIMIT,
                            () -> WhyNotChain.answer(request, whyNot, rules)
                                    .put("has_totals", hasTotals(name, whyNot, rules)));
                })
                .onComplete(any -> waiting--)
                .recover(WhyNotService::notAnswered);
    }

    /**
     * The same for the monitor of a replay, on the caller's thread and without a time limit.
     *
     * @param node null for any
     * @throws ReplyException if the monitor has no such rule
     */
    public static JsonObject explain(String ruleName, String node, ClusterMonitor monitor) {
        RuleSet rules = monitor.session().rules();
        RuleInfo rule = find(ruleName, rules);
        WhyNot whyNot = rules.whyNot(rule.ref().name());
        return WhyNotChain.answer(WhyNotRequest.of(rule, whyNot, node, monitor, rules), whyNot, rules)
                .put("has_totals", hasTotals(rule.ref().name(), whyNot, rules));
    }

    private static boolean hasTotals(String rule, WhyNot whyNot, RuleSet rules) {
        return whyNot.factTypes().contains(Total.class)
                || rules.graph().typesBehind(rule).contains(Total.class);
    }

    private static RuleInfo find(String name, RuleSet rules) {
        RuleInfo rule;
        try {
            rule = new RuleFinder(rules).find(name);
        } catch (IllegalArgumentException unknown) {
            throw Refusals.of(Failure.NOT_FOUND, unknown.getMessage());
        }
        if (rules.isRouteRow(rule)) {
            throw Refusals.of(
                    Failure.INVALID,
                    rule.ref().place() + " is a row of a table of routes and raises no alerts; ./tocsin route test"
                            + " says which rows apply to an alert, and which do not");
        }
        return rule;
    }

    private static Future<Object> notAnswered(Throwable fault) {
        return Refusals.failed(
                Failure.BUSY, Text.clean(fault.getMessage() == null ? fault.toString() : fault.getMessage()));
    }
}
