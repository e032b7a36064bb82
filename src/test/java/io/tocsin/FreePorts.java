package io.tocsin;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Free ports for servers whose port must be known before they start. Each port is given out once among all test
 * processes of this machine, which share a file with the last one. All are below the range of client ports, so that no
 * connection takes one in the meantime.
 */
public final class FreePorts {
    private static final int FIRST = 10_000;
    private static final int END = 32_000;
    private static final Path LAST_GIVEN =
            Path.of(System.getProperty("java.io.tmpdir"), "tocsin-test-ports-" + System.getProperty("user.name"));

    private FreePorts() {}

    /** A loopback port on which nothing listens and that no other caller was given. */
    public static synchronized int free() {
        try (FileChannel file = FileChannel.open(
                        LAST_GIVEN, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
                var alone = file.lock()) {
            int port = last(file);
            for (int tried = FIRST; tried < END; tried++) {
                port = port + 1 < END ? port + 1 : FIRST;
                if (isFree(port)) {
                    file.write(ByteBuffer.allocate(Integer.BYTES).putInt(port).flip(), 0);
                    return port;
                }
            }
            throw new IllegalStateException(alone + ": no port from " + FIRST + " to " + END + " is free");
        } catch (IOException e) {
            throw new UncheckedIOException(LAST_GIVEN.toString(), e);
        }
    }

    /**
     * Waits until nothing listens on a loopback port. A server that reports its end may still accept a connection, which then
     * breaks instead of being refused.
     */
    public static void awaitClosed(int port) {
        await().pollDelay(Duration.ZERO).until(() -> refuses(port));
    }

    /**
     * Waits until a server can listen on a loopback port again. The socket of one that has closed lives on for a moment in its
     * selector, or in a process that another test is starting. This makes no connection, which would hang if the queue is full.
     */
    public static void awaitFree(int port) {
        await().pollDelay(Duration.ZERO).until(() -> isFree(port));
    }

    private static boolean refuses(int port) throws IOException {
        try (Socket accepted = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return !accepted.isConnected();
        } catch (ConnectException refused) {
            return true;
        }
    }

    private static int last(FileChannel file) throws IOException {
        ByteBuffer word = ByteBuffer.allocate(Integer.BYTES);
        int port = file.read(word, 0) == Integer.BYTES ? word.getInt(0) : 0;
        // the first caller starts at a random port, as another user's processes have a file of their own
        return port >= FIRST && port < END ? port : ThreadLocalRandom.current().nextInt(FIRST, END);
    }

    /** Does not listen: a process that another test starts meanwhile would inherit the socket and hold the port for a moment. */
    private static boolean isFree(int port) {
        try (Socket tried = new Socket()) {
            tried.setReuseAddress(true);
            tried.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
