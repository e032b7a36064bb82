package io.tocsin.membership;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Forwards connections to a port on loopback, and keeps what passes. The first bytes of each direction are sent one at a time. */
final class Relay implements AutoCloseable {
    /** More than a handshake has. */
    private static final int SINGLE_BYTES = 2000;

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Queue<Closeable> open = new ConcurrentLinkedQueue<>();
    private final Queue<ByteArrayOutputStream> passed = new ConcurrentLinkedQueue<>();

    Relay(int target) throws IOException {
        inBackground(() -> {
            while (true) {
                Socket caller = listener.accept();
                open.add(caller);
                inBackground(() -> connect(caller, target));
            }
        });
    }

    int port() {
        return listener.getLocalPort();
    }

    boolean hasSeen(String text) {
        return passed.stream()
                .anyMatch(bytes -> bytes.toString(StandardCharsets.ISO_8859_1).contains(text));
    }

    long bytes() {
        return passed.stream().mapToLong(ByteArrayOutputStream::size).sum();
    }

    private void connect(Socket caller, int target) throws IOException {
        try (caller;
                Socket callee = new Socket(InetAddress.getLoopbackAddress(), target)) {
            open.add(callee);
            inBackground(() -> copy(caller, callee));
            copy(callee, caller);
        }
    }

    private void copy(Socket from, Socket to) throws IOException {
        ByteArrayOutputStream kept = new ByteArrayOutputStream();
        passed.add(kept);
        try (from;
                to) {
            to.setTcpNoDelay(true);
            byte[] bytes = new byte[50_000];
            while (true) {
                int read = from.getInputStream().read(bytes, 0, kept.size() < SINGLE_BYTES ? 1 : bytes.length);
                if (read < 0) {
                    return;
                }
                kept.write(bytes, 0, read);
                to.getOutputStream().write(bytes, 0, read);
            }
        }
    }

    private interface Task {
        void run() throws IOException;
    }

    private static void inBackground(Task task) {
        Thread thread = new Thread(
                () -> {
                    try {
                        task.run();
                    } catch (IOException ended) {
                        // one side, or the test, has closed the connection
                        return;
                    }
                },
                "relay");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Closeable one : open) {
            one.close();
        }
    }
}
