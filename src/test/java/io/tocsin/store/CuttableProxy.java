package io.tocsin.store;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/** A proxy to a server on this host that can be cut silently: connections stay open and data never arrives. */
public final class CuttableProxy implements AutoCloseable {
    private final ServerSocket near = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final int far;
    private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
    private boolean whole = true;
    private volatile Duration delay = Duration.ZERO;

    public CuttableProxy(int far) throws IOException {
        this.far = far;
        thread(() -> {
            while (true) {
                Socket here = near.accept();
                sockets.add(here);
                TimeUnit.NANOSECONDS.sleep(delay.toNanos());
                // a connection that is opened while it is cut never works
                if (whole()) {
                    Socket there = new Socket(InetAddress.getLoopbackAddress(), far);
                    sockets.add(there);
                    thread(() -> carry(here, there));
                    thread(() -> carry(there, here));
                }
            }
        });
    }

    /** The settings of a database, through this proxy. */
    public PostgresSettings to(PostgresSettings s) {
        return new PostgresSettings(
                s.host(),
                near.getLocalPort(),
                s.database(),
                s.user(),
                s.password(),
                s.tls(),
                s.rootCert(),
                s.pool(),
                // soon after it is mended, another connection must be tried
                Duration.ofSeconds(2));
    }

    /** Connections that are opened from now on are silent for so long at first. */
    void delay(Duration silent) {
        delay = silent;
    }

    /** Ends all present connections. */
    public void disconnect() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    public synchronized void cut() {
        whole = false;
    }

    public synchronized void mend() {
        whole = true;
    }

    private synchronized boolean whole() {
        return whole;
    }

    private void carry(Socket from, Socket to) throws IOException {
        InputStream in = from.getInputStream();
        OutputStream out = to.getOutputStream();
        byte[] bytes = new byte[8192];
        boolean lost = false;
        for (int read = in.read(bytes); read >= 0; read = in.read(bytes)) {
            // a stream with a gap stays cut
            lost |= !whole();
            if (!lost) {
                out.write(bytes, 0, read);
            }
        }
        to.close();
    }

    private static void thread(Carrier carrier) {
        WriteThread.daemon(
                        () -> {
                            try {
                                carrier.run();
                            } catch (IOException | InterruptedException closed) {
                                // the connection has ended
                                return;
                            }
                        },
                        "proxy")
                .start();
    }

    @Override
    public void close() throws IOException {
        near.close();
        disconnect();
    }

    private interface Carrier {
        void run() throws IOException, InterruptedException;
    }
}
