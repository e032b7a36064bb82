package io.tocsin.bench.load;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Sends requests when they are due: over its connections in turn, without waiting for responses unless all connections
 * wait for one. For one thread.
 */
final class OpenLoopSender implements AutoCloseable {
    private static final int ACCEPTED = 202;

    private final HttpConnection[] connections;
    private final boolean[] waiting;
    private int next;
    private long accepted;

    OpenLoopSender(int port, int number) throws IOException {
        connections = new HttpConnection[number];
        waiting = new boolean[number];
        for (int i = 0; i < number; i++) {
            connections[i] = new HttpConnection(port);
        }
    }

    void send(ByteBuffer request) throws IOException {
        next = (next + 1) % connections.length;
        awaitResponse(next);
        connections[next].send(request);
        waiting[next] = true;
    }

    private void awaitResponse(int connection) throws IOException {
        if (waiting[connection]) {
            accepted += connections[connection].awaitResponse() == ACCEPTED ? 1 : 0;
            waiting[connection] = false;
        }
    }

    /** Waits for all responses; returns the number of accepted requests. */
    long awaitAll() throws IOException {
        for (int connection = 0; connection < connections.length; connection++) {
            awaitResponse(connection);
        }
        return accepted;
    }

    @Override
    public void close() throws IOException {
        for (HttpConnection connection : connections) {
            connection.close();
        }
    }
}
