package io.tocsin.monitor.port;

import io.vertx.core.Future;

/** Asks the monitors of clusters, in this member and others, what they hold in memory. */
public interface Queries {
    /**
     * A query that names a cluster goes to its owner, and fails if there is no such cluster. One that names none goes to all
     * members; those that do not answer are left out.
     */
    <R> Future<R> ask(Query<R> query);
}
