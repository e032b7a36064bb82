package io.tocsin.it.failover;

import io.tocsin.it.HttpCaller;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * The random history of one node, step by step: its source reports another value, also for a moment, or a person
 * acknowledges or resolves its alert. Each step waits for its effect, so that the result does not depend on speed. The
 * source repeats its value, and sends unconfirmed messages again.
 */
final class RandomNodeHistory {
    private static final Duration EVERY = Duration.ofMillis(600);
    private static final Duration UNSETTLED = Duration.ofSeconds(2);

    /** The kinds of steps. */
    enum Action {
        /** The source reports another value from now on. */
        REPORT,
        /** The source reports another value and withdraws it at once. */
        REPORT_BRIEFLY,
        /** A person acknowledges the alert. */
        ACKNOWLEDGE,
        /** The source stops and a person resolves the alert. */
        RESOLVE,
        /** Nothing happens until members were disturbed. */
        WAIT
    }

    /** A step, and the open alerts after it. */
    record Step(Action action, String value, Map<String, String> alerts) {}

    private final String cluster;
    private final String node;
    private final NodeFailure failure;
    private final Deque<Step> steps;
    private final Random delivery;
    private final List<String> problems = new ArrayList<>();
    private Step current;
    private String value;
    private boolean done;
    private int disturbances;
    private JsonArray unconfirmed;
    private String unconfirmedValue;
    private Instant sendAt = Instant.MIN;
    private Instant resolvedAt = Instant.MIN;
    private boolean held;

    private RandomNodeHistory(String cluster, String node, NodeFailure failure, List<Step> steps, long seed) {
        this.cluster = cluster;
        this.node = node;
        this.failure = failure;
        this.steps = new ArrayDeque<>(steps);
        this.delivery = new Random(seed);
        this.value = failure.normal();
        next(0);
    }

    /** Creates the history that a seed determines. */
    static RandomNodeHistory create(String cluster, String node, NodeFailure failure, int length, long seed) {
        Random random = new Random(seed);
        List<Step> steps = new ArrayList<>();
        Map<String, String> alerts = Map.of();
        String value = failure.normal();
        boolean acknowledged = false;
        for (int i = 0; i < length; i++) {
            Action action = Action.values()[random.nextInt(100) < 55 ? 0 : 1 + random.nextInt(3)];
            if (alerts.isEmpty() && action.compareTo(Action.REPORT_BRIEFLY) > 0
                    || acknowledged && action == Action.ACKNOWLEDGE) {
                action = Action.REPORT;
            }
            if (action == Action.REPORT) {
                value = failure.other(value, random);
                Map<String, String> after = failure.alerts(alerts, value);
                acknowledged &= after.equals(alerts);
                alerts = after;
            } else if (action == Action.RESOLVE) {
                steps.add(new Step(action, value, Map.of()));
                steps.add(new Step(Action.WAIT, value, Map.of()));
                action = Action.REPORT;
                value = failure.normal();
                alerts = Map.of();
                acknowledged = false;
            }
            acknowledged |= action == Action.ACKNOWLEDGE;
            steps.add(new Step(action, value, alerts));
        }
        if (random.nextInt(3) > 0) {
            steps.add(new Step(Action.REPORT, failure.normal(), Map.of()));
        }
        return new RandomNodeHistory(cluster, node, failure, steps, seed);
    }

    private void next(int disturbed) {
        done = false;
        current = steps.poll();
        disturbances = disturbed;
        if (current != null && current.action() == Action.REPORT) {
            value = current.value();
            sendAt = Instant.MIN;
        }
    }

    /** Continues as far as possible. */
    synchronized void step(HttpCaller client, List<JsonObject> alerts, Set<String> hasIncident, int disturbed) {
        try {
            sendReading(client);
            if (current != null) {
                List<JsonObject> open = openAlerts(alerts);
                perform(client, open);
                if (done && hasTakenEffect(open, hasIncident, disturbed)) {
                    next(disturbed);
                }
            }
        } catch (UncheckedIOException away) {
            // the member is gone, and whether it accepted the request is unknown
        } catch (RuntimeException | AssertionError unexpected) {
            problems.add(unexpected.toString());
        }
    }

    private void sendReading(HttpCaller client) {
        if (unconfirmed == null && silent() || Instant.now().isBefore(sendAt)) {
            return;
        }
        if (unconfirmed == null) {
            unconfirmedValue = value;
            unconfirmed = new JsonArray().add(now(value));
            if (delivery.nextInt(4) == 0) {
                // an outdated message: accepted and dropped
                unconfirmed.add(now(failure.other(value, delivery))
                        .put("timestamp", Instant.now().minusSeconds(200).toString()));
            }
        }
        if (confirmed(client, unconfirmed)) {
            if (delivery.nextInt(4) == 0) {
                confirmed(client, unconfirmed);
            }
            unconfirmed = null;
            sendAt = Instant.now().plus(EVERY);
            done |= current != null && current.action() == Action.REPORT && unconfirmedValue.equals(value);
        }
    }

    /** An alert can be resolved by hand only if its source is silent. */
    private boolean silent() {
        return current != null && (current.action() == Action.RESOLVE || current.action() == Action.WAIT);
    }

    private JsonObject now(String status) {
        return failure.message(node, status)
                .put("cluster", cluster)
                .put("timestamp", Instant.now().toString());
    }

    private boolean confirmed(HttpCaller client, JsonArray messages) {
        HttpCaller.Answer answer = client.post("/api/v1/telemetry", "application/json", messages.encode());
        if (answer.status() != 202 && answer.status() != 503) {
            problems.add("sending: " + answer);
        }
        return answer.status() == 202;
    }

    private void perform(HttpCaller client, List<JsonObject> open) {
        if (done || unconfirmed != null) {
            return;
        }
        switch (current.action()) {
            case REPORT_BRIEFLY -> {
                JsonArray both = new JsonArray().add(now(failure.briefValue(current.alerts(), value)));
                done = confirmed(client, both.add(now(value)));
            }
            case ACKNOWLEDGE -> {
                JsonObject answer =
                        new JsonObject().put("acknowledged_by", "ann").put("ack_message", "on it");
                open.stream()
                        .filter(one -> one.getString("state").equals("firing"))
                        .forEach(one -> command(client, one, "ack", answer));
                done = !open.isEmpty()
                        && open.stream().allMatch(one -> one.getString("state").equals("acknowledged"));
            }
            case RESOLVE -> resolve(client, open);
            default -> done |= current.action() == Action.WAIT;
        }
    }

    private void resolve(HttpCaller client, List<JsonObject> open) {
        if (resolvedAt.equals(Instant.MIN)) {
            if (held) {
                return;
            }
            JsonArray last = new JsonArray().add(now(value).put("ttl", "1s"));
            resolvedAt = confirmed(client, last) ? Instant.MAX : Instant.MIN;
        } else if (open.isEmpty()) {
            resolvedAt = Instant.now();
            done = true;
        } else {
            JsonObject by = new JsonObject().put("resolved_by", "ann");
            open.forEach(one -> command(client, one, "resolve", by));
        }
    }

    private void command(HttpCaller client, JsonObject alert, String what, JsonObject body) {
        HttpCaller.Answer answer = client.post("/api/v1/alerts/" + alert.getString("id") + "/" + what, body);
        // resolving conflicts if the reading is fresh or the alert is resolved already
        boolean conflict = answer.status() == 409 && what.equals("resolve");
        if (answer.status() != 200 && answer.status() != 503 && !conflict) {
            problems.add(what + ": " + answer);
        }
    }

    private List<JsonObject> openAlerts(List<JsonObject> alerts) {
        return alerts.stream()
                .filter(one -> !one.getString("state").equals("resolved")
                        && one.getString("node").equals(node)
                        && one.getString("alert_type")
                                .startsWith(failure == NodeFailure.MEMORY ? "memory" : "component"))
                .toList();
    }

    private boolean hasTakenEffect(List<JsonObject> open, Set<String> hasIncident, int disturbed) {
        Map<String, String> standing = new HashMap<>();
        boolean told = true;
        for (JsonObject one : open) {
            boolean pending = one.getString("state").equals("pending");
            standing.put(one.getString("alert_type"), pending ? "pending" : one.getString("severity"));
            told &= !one.getString("severity").equals("critical") || hasIncident.contains(one.getString("id"));
        }
        boolean effect = told && standing.equals(current.alerts());
        if (effect && current.action() == Action.WAIT) {
            effect = disturbed < 0 || disturbed > disturbances;
        }
        if (effect && current.action() != Action.RESOLVE) {
            resolvedAt = current.action() == Action.WAIT ? resolvedAt : Instant.MIN;
        }
        return effect;
    }

    /** Keeps the next resolution from beginning; returns whether none is unsettled. */
    synchronized boolean holdUnsettling() {
        held = true;
        return !unsettled();
    }

    synchronized void release() {
        held = false;
    }

    /** Whether the last step is known to its owner alone and would not be repeated. */
    private boolean unsettled() {
        return resolvedAt.equals(Instant.MAX)
                || !resolvedAt.equals(Instant.MIN) && Instant.now().isBefore(resolvedAt.plus(UNSETTLED));
    }

    synchronized boolean awaitsDisturbance() {
        return current != null && current.action() == Action.WAIT;
    }

    synchronized boolean completed() {
        return current == null;
    }

    /** What went wrong; empty if nothing did. */
    synchronized List<String> problems() {
        return List.copyOf(problems);
    }

    @Override
    public synchronized String toString() {
        return cluster + "/" + node + " " + failure + " says " + value + ", at " + current + ", then " + steps + " "
                + problems;
    }
}
