package io.tocsin;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Begins a task of a test at once, on a thread of its own. The default of {@link CompletableFuture} is the common pool, which has one
 * thread on two cores. There a task waits while any appliance of the process loads its rules, and delays the next one if it blocks.
 */
public final class OwnThread {
    public static final Executor EXECUTOR = task -> Thread.ofPlatform().daemon().start(task);

    private OwnThread() {}

    public static CompletableFuture<Void> run(Runnable task) {
        return CompletableFuture.runAsync(task, EXECUTOR);
    }

    public static <T> CompletableFuture<T> supply(Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, EXECUTOR);
    }
}
