package io.tocsin.bench.process;

import io.tocsin.model.Text;
import java.util.ArrayDeque;
import java.util.Deque;

/** Closes resources in reverse order. Thread-safe, as Ctrl-C closes it from another thread. */
public final class CleanupStack implements AutoCloseable {
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private boolean closed;
    private String failure;

    /**
     * Closes a resource with this stack, or at once if the stack is closed already.
     *
     * @throws BenchFault if the stack is closed already
     */
    public synchronized <T extends AutoCloseable> T closeAtEnd(T resource) {
        if (closed) {
            closeQuietly(resource);
            throw new BenchFault("interrupted");
        }
        resources.push(resource);
        return resource;
    }

    private void closeQuietly(AutoCloseable resource) {
        try {
            resource.close();
            if (resource instanceof CleanupStack inner && inner.failure() != null) {
                failure = inner.failure();
            }
        } catch (Exception fault) {
            failure = Text.clean(String.valueOf(fault.getMessage()));
        }
    }

    /** The message of the last resource that failed to close; null if none did. */
    public synchronized String failure() {
        return failure;
    }

    @Override
    public synchronized void close() {
        closed = true;
        while (!resources.isEmpty()) {
            closeQuietly(resources.pop());
        }
    }
}
