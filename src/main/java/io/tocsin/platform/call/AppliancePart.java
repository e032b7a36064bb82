package io.tocsin.platform.call;

/**
 * A part of the appliance, such as the collectors or the notifiers, with its own section of the settings. The methods may block.
 * They are called one at a time, and never on a thread of Vert.x.
 *
 * <p>A reload calls {@link #prepare} on all parts, then {@link #apply} on all, then {@link #commit} on all. If one of them fails,
 * all parts get {@link #apply} with the former settings, and then {@link #commit}.
 *
 * @param <S> the settings of this part
 */
public interface AppliancePart<S> extends AutoCloseable {
    /** Starts the part. If that fails, {@link #close} is called all the same. */
    void start(S settings) throws StartFailure;

    /** Does the work that should fail, if it fails, before any part has changed. */
    default void prepare(S settings) throws StartFailure {}

    /** Changes what differs from the last call or the start, and nothing else. */
    void apply(S settings) throws StartFailure;

    /** Does what has to wait until all parts run with the settings of the last {@link #apply}. Must not fail. */
    default void commit() {}

    /** Stops whatever has been started. */
    @Override
    void close();

    /** Work of the appliance that a part runs at a certain point of its start. */
    @FunctionalInterface
    interface Step {
        /** May block. */
        void run() throws StartFailure;
    }
}
