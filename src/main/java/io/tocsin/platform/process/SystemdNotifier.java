package io.tocsin.platform.process;

import com.sun.jna.LastErrorException;
import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Vertx;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells systemd the state of the process, if it runs as a service of {@code Type=notify}. Does nothing otherwise. The
 * protocol is that of {@code sd_notify(3)}: datagrams on a Unix socket, which Java itself cannot send.
 */
public final class SystemdNotifier {
    private static final Logger log = LoggerFactory.getLogger(SystemdNotifier.class);

    private static final short AF_UNIX = 1;
    private static final int SOCK_DGRAM = 2;
    private static final int SOCK_CLOEXEC = 0x80000;
    private static final int MSG_DONTWAIT = 0x40;
    private static final int MSG_NOSIGNAL = 0x4000;

    /** Null if nothing listens. */
    private final byte[] address;

    private final long watchdogMs;

    private SystemdNotifier(byte[] address, long watchdogMs) {
        this.address = address;
        this.watchdogMs = watchdogMs;
    }

    /** Reads {@code NOTIFY_SOCKET} and {@code WATCHDOG_USEC}, which systemd sets. */
    public static SystemdNotifier of(Map<String, String> env) {
        String socket = env.getOrDefault("NOTIFY_SOCKET", "");
        // a leading @ stands for the zero byte of an abstract address; newer forms such as vsock: are for machines
        boolean known = socket.startsWith("/") || socket.startsWith("@");
        return new SystemdNotifier(
                known ? address(socket) : null, Long.parseLong(env.getOrDefault("WATCHDOG_USEC", "0")) / 1000);
    }

    /**
     * Reports what a slow start is doing.
     *
     * @param moreTime for how long from now systemd should wait at least, also beyond {@code TimeoutStartSec}; zero for no longer
     */
    public void starting(String status, Duration moreTime) {
        String extension = moreTime.isZero() ? "" : "\nEXTEND_TIMEOUT_USEC=" + moreTime.toMillis() * 1000;
        send("STATUS=" + status + extension, MSG_DONTWAIT);
    }

    /**
     * Reports that the start is complete. From now on an event loop confirms regularly that it is not blocked and that the
     * process is healthy; without that, systemd restarts the process.
     */
    public void ready(Vertx vertx, String status, BooleanSupplier healthy) {
        send("READY=1\nSTATUS=" + status, 0);
        if (address != null && watchdogMs > 0) {
            vertx.setPeriodic(Math.max(1, watchdogMs / 3), timer -> {
                if (healthy.getAsBoolean()) {
                    send("WATCHDOG=1", MSG_DONTWAIT);
                }
            });
        }
    }

    /** Reports that the process ends as it was told to. */
    public void stopping() {
        send("STOPPING=1", MSG_DONTWAIT);
    }

    private void send(String state, int flags) {
        if (address == null) {
            return;
        }
        try {
            int socket = LibC.INSTANCE.socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
            try {
                byte[] text = state.getBytes(StandardCharsets.UTF_8);
                LibC.INSTANCE.sendto(
                        socket, text, new NativeLong(text.length), flags | MSG_NOSIGNAL, address, address.length);
            } finally {
                LibC.INSTANCE.close(socket);
            }
        } catch (LastErrorException | LinkageError e) {
            log.warn(
                    LogFamily.FAILURE,
                    "❌ systemd does not receive {}: {}",
                    state.lines().findFirst().get(),
                    "" + e);
        }
    }

    /** A {@code sockaddr_un}. */
    private static byte[] address(String socket) {
        byte[] path = socket.getBytes(StandardCharsets.UTF_8);
        if (path[0] == '@') {
            path[0] = 0;
        }
        return ByteBuffer.allocate(Short.BYTES + path.length)
                .order(ByteOrder.nativeOrder())
                .putShort(AF_UNIX)
                .put(path)
                .array();
    }

    /** Functions of the C library. */
    interface LibC extends Library {
        LibC INSTANCE = Native.load("c", LibC.class);

        int socket(int domain, int type, int protocol) throws LastErrorException;

        int sendto(int socket, byte[] message, NativeLong length, int flags, byte[] address, int addressLength)
                throws LastErrorException;

        int close(int socket) throws LastErrorException;
    }
}
