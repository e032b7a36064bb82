package io.tocsin.plugin;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;

/** What a {@link ScriptedVerticle} has seen. This class is not in the verticle's jar, so the test and the verticle share it. */
public final class Witness implements AutoCloseable {
    private static final Map<String, Witness> ALL = new ConcurrentHashMap<>();

    private final String name = UUID.randomUUID().toString();
    private final List<String> seen = new ArrayList<>();
    private final CompletableFuture<Void> release = new CompletableFuture<>();
    private volatile Thread thread;

    public Witness() {
        ALL.put(name, this);
    }

    public static Witness named(String name) {
        return ALL.get(name);
    }

    /** The value of {@code witness} in the verticle's config. */
    public String name() {
        return name;
    }

    public synchronized void saw(String what) {
        thread = Thread.currentThread();
        seen.add(what);
    }

    /** Sees the id of a notification, and throws until it has seen {@code accept NODE}. */
    public synchronized String take(JsonObject notification) {
        saw(notification.getString("id"));
        if (!seen.contains("accept " + notification.getJsonObject("alert").getString("node"))) {
            throw new IllegalStateException("the ticket system is down");
        }
        return "ok";
    }

    public synchronized List<String> seen() {
        return List.copyOf(seen);
    }

    /** The thread on which the verticle ran last. */
    public Thread thread() {
        return thread;
    }

    /** A test completes it to let the verticle go on. */
    public CompletableFuture<Void> release() {
        return release;
    }

    /** Waits for the {@link #release}, or for an interrupt. */
    public void block() {
        try {
            release.get();
        } catch (InterruptedException | ExecutionException ended) {
            saw("interrupted");
        }
    }

    @Override
    public void close() {
        release.complete(null);
        ALL.remove(name);
    }
}
