package io.tocsin.it.failover;

import io.tocsin.it.HttpCaller;
import io.tocsin.it.SampleMessages;
import io.vertx.core.json.JsonObject;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * A node that runs out of memory until its alert has escalated and is acknowledged, and then recovers. Plays the source
 * and the person on call, who both retry when no member answers, and checks that an alert never returns to an earlier
 * state.
 */
final class MemoryLeakStory {
    private static final List<String> STATES = List.of("", "pending", "firing", "acknowledged", "resolved");

    private final Supplier<HttpCaller> client;
    private final String node;
    private final Instant begin;
    private final List<String> problems = new ArrayList<>();
    private String id;
    private int reached;
    private int reachedLevel;
    private boolean recovers;
    private Instant sendAgain = Instant.MIN;

    /** Starts after a delay. */
    MemoryLeakStory(HttpCaller http, String node, Duration delay) {
        this(() -> http, node, delay);
    }

    /** Starts after a delay, with a client for each request. */
    MemoryLeakStory(Supplier<HttpCaller> client, String node, Duration delay) {
        this.client = client;
        this.node = node;
        this.begin = Instant.now().plus(delay);
    }

    /** Checks the alert and does the next step; does nothing while no member answers. */
    synchronized void step() {
        if (Instant.now().isBefore(begin) || completed()) {
            return;
        }
        try {
            checkAlert();
            doNextStep();
        } catch (UncheckedIOException away) {
            sendAgain = Instant.MIN;
        } catch (RuntimeException | AssertionError unexpected) {
            problems.add(unexpected.toString());
        }
    }

    private void checkAlert() {
        List<JsonObject> alerts = client.get().alerts("&node=" + node);
        if (alerts.size() > 1) {
            problems.add("two lives: " + alerts);
        }
        if (alerts.isEmpty()) {
            checkProgress(0, 0, "no alert");
            return;
        }
        JsonObject alert = alerts.get(0);
        if (id != null && !id.equals(alert.getString("id"))) {
            problems.add("another life " + alert.getString("id"));
        }
        id = alert.getString("id");
        checkProgress(STATES.indexOf(alert.getString("state")), alert.getInteger("escalation_level"), alert.encode());
    }

    private void checkProgress(int state, int level, String found) {
        if (state < reached || level < reachedLevel) {
            problems.add("reached " + STATES.get(reached) + " at level " + reachedLevel + ", found " + found);
        }
        reached = Math.max(reached, state);
        reachedLevel = Math.max(reachedLevel, level);
    }

    private void doNextStep() {
        if (reached == 2 && reachedLevel >= 1) {
            JsonObject ack = new JsonObject().put("acknowledged_by", "ann").put("ack_message", "on it");
            int status = client.get().post("/api/v1/alerts/" + id + "/ack", ack).status();
            if (status == 200) {
                reached = 3;
            } else if (status != 503) {
                problems.add("answering: " + status);
            }
        }
        recovers |= reached >= 3;
        if (Instant.now().isAfter(sendAgain)) {
            int status = client.get()
                    .post("/api/v1/telemetry", SampleMessages.memory(node, recovers ? 50 : 97))
                    .status();
            if (status == 202) {
                reached = Math.max(reached, 1);
                sendAgain = Instant.now().plusSeconds(1);
            } else if (status != 503) {
                problems.add("sending: " + status);
            }
        }
    }

    synchronized boolean completed() {
        return reached == 4;
    }

    /** What went wrong; empty if nothing did. */
    synchronized List<String> problems() {
        return List.copyOf(problems);
    }

    String node() {
        return node;
    }

    /** The alert's id. */
    synchronized String alert() {
        return id;
    }

    @Override
    public synchronized String toString() {
        return node + " (" + id + ") " + STATES.get(reached) + " at level " + reachedLevel + " " + problems;
    }
}
