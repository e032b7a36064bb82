package io.tocsin.collect.probe;

import io.vertx.core.Future;

/** One kind of check. Keeps its own time limit. */
@FunctionalInterface
interface Probe {
    /** Checks once. The future fails only if the check could not run; a failed check is a {@link ProbeResult}. */
    Future<ProbeResult> check();

    /** Whether the running check waits for its turn within Tocsin, which says nothing about its target. */
    default boolean isQueued() {
        return false;
    }

    /** Releases its resources. */
    default void close() {}
}
