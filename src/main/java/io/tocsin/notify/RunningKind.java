package io.tocsin.notify;

import io.tocsin.platform.call.Deployments;
import io.tocsin.platform.call.StartFailure;
import java.util.List;

/**
 * A {@link ReceiverKind} on one member. It creates the receivers, and keeps the kind's verticle running if it has one.
 *
 * @param <S> the settings of one receiver
 */
@FunctionalInterface
public interface RunningKind<S extends ReceiverSettings> {
    /**
     * Creates a receiver, for a dispatcher or for a single test message. Called on any thread; must not block.
     *
     * @throws IllegalArgumentException naming the config key, if its address is invalid or not allowed
     */
    Receiver create(S settings, ReceiverServices services);

    /**
     * Deploys, replaces or removes the kind's verticle with {@link Deployments#keep}, under the name of the kind. Called at the start
     * and at each reload, one call at a time; may block.
     *
     * @param receivers the configured ones of this kind, possibly none
     * @param services for requests that any member may send. It has another connector after the proxies have changed
     * @param verticles are undeployed when the appliance stops
     */
    default void apply(List<S> receivers, ReceiverServices services, Deployments verticles) throws StartFailure {}

    /** Called on any thread when {@link KindContext#deliversTo} may have changed. */
    default void membersChanged() {}
}
