package io.tocsin.client;

import io.tocsin.model.Limit;
import io.vertx.core.Context;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Calls the handlers of the application, one at a time and in order, and never on a thread of the bus. Thread-safe. */
final class HandlerQueue {
    @Limit("messages that wait for the handlers of a TocsinClient")
    static final int MAX_WAITING = 10_000;

    /** After so many calls, other work of the application's context has its turn. */
    private static final int BATCH = 100;

    private static final Logger log = System.getLogger(HandlerQueue.class.getPackageName());

    private final Executor executor;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private boolean running;
    private boolean closed;
    private long dropped;

    HandlerQueue(Executor executor) {
        this.executor = executor;
    }

    /** A queue that calls on a context; for null, on a thread that ends when it is idle. */
    static HandlerQueue on(Context context) {
        if (context != null) {
            return new HandlerQueue(task -> context.runOnContext(now -> task.run()));
        }
        return new HandlerQueue(new ThreadPoolExecutor(0, 1, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), task -> {
            Thread thread = new Thread(task, "tocsin-client-handlers");
            thread.setDaemon(true);
            return thread;
        }));
    }

    /** Whether a published message has room. If not, it counts as dropped; the log has the beginning and the number of drops. */
    synchronized boolean admit() {
        if (waiting.size() < MAX_WAITING) {
            return true;
        }
        if (dropped++ == 0) {
            log.log(
                    Level.WARNING,
                    MAX_WAITING
                            + " messages wait for a handler, so further ones are dropped; alerts are fetched later");
        }
        return false;
    }

    /** Waits until half of the queue is free, which leaves room for published messages beside a page of alerts. */
    synchronized void awaitRoom() throws InterruptedException {
        while (waiting.size() > MAX_WAITING / 2) {
            wait();
        }
    }

    /** Adds a call. The callers keep the bound, by {@link #admit} or {@link #awaitRoom}. */
    synchronized void add(Runnable call) {
        if (closed) {
            return;
        }
        waiting.add(call);
        if (!running) {
            running = true;
            schedule();
        }
    }

    private void schedule() {
        try {
            executor.execute(this::runBatch);
        } catch (RejectedExecutionException ended) {
            log.log(Level.WARNING, "the Vert.x instance of the handlers is closed; close the TocsinClient too");
            close();
        }
    }

    private void runBatch() {
        for (int i = 0; i < BATCH; i++) {
            Runnable call = next();
            if (call == null) {
                return;
            }
            try {
                call.run();
            } catch (RuntimeException | Error failure) {
                log.log(Level.ERROR, "a handler has failed; it is called again for the next message", failure);
            }
        }
        schedule();
    }

    private synchronized Runnable next() {
        Runnable call = waiting.poll();
        running = call != null;
        if (call == null && dropped > 0) {
            log.log(Level.WARNING, "the handlers have caught up; " + dropped + " published messages were dropped");
            dropped = 0;
        }
        notifyAll();
        return call;
    }

    /** Discards what waits, and all later calls. */
    synchronized void close() {
        closed = true;
        waiting.clear();
        notifyAll();
    }
}
