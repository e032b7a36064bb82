package io.tocsin.it.fleet;

import io.tocsin.FreePorts;
import io.tocsin.collect.Stagger;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.SocketChannel;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** A server of the {@link Fleet}: a fake node_exporter on a loopback port, with figures that a test sets. */
final class FleetServer implements AutoCloseable {
    private static final double GIB = 1024 * 1024 * 1024;

    private final String name;
    private final Map<String, String> labels;
    private final int port = portScrapedAtTheEndOfAStep();
    private final Vertx vertx;
    private final Clock clock;
    private final List<Closeable> blackHole = new ArrayList<>();
    private HttpServer exporter;
    private String programs = "";
    private double cpuPercent;
    private double memoryPercent;
    private double varPercent;
    private long countedUntilMs;
    private double busySeconds = 1000;
    private double idleSeconds = 9000;

    /** Starts its exporter. The number makes its figures differ from those of the others; none reaches a limit. */
    FleetServer(Vertx vertx, Clock clock, String name, Map<String, String> labels, int number) {
        this.vertx = vertx;
        this.clock = clock;
        this.name = name;
        this.labels = labels;
        cpuPercent = 6 + number * 17 % 47;
        memoryPercent = 22 + number * 13 % 49;
        varPercent = 18 + number * 11 % 43;
        countedUntilMs = clock.millis();
        recover();
    }

    /**
     * The time of a scrape within its interval is a hash of job and URL. If it is in the last part of a step, the clock stands still
     * during the scrape, so that all runs of a test see the same times.
     */
    private static int portScrapedAtTheEndOfAStep() {
        while (true) {
            int port = FreePorts.free();
            String target = "node http://127.0.0.1:" + port + "/metrics";
            if (Stagger.alignedOffsetMs(target, Fleet.STEP)
                    >= Fleet.STEP.minus(Fleet.NO_PAUSE).toMillis()) {
                return port;
            }
        }
    }

    /** The name of its node, such as {@code web-1.vie.example.org}. */
    String name() {
        return name;
    }

    /** Its {@code team}, {@code env} and {@code switch}. */
    Map<String, String> labels() {
        return labels;
    }

    String instance() {
        return name + ":9100";
    }

    /** Where its exporter really listens. */
    String address() {
        return "127.0.0.1:" + port;
    }

    /** Sets the mean load, about which the readings swing by three points. */
    synchronized void cpu(double percent) {
        cpuPercent = percent;
    }

    synchronized void memory(double percent) {
        memoryPercent = percent;
    }

    /** Fills {@code /var}. The other disk, {@code /}, is always at 17 %. */
    synchronized void disk(double percent) {
        varPercent = percent;
    }

    /** Adds a metric of another exporter to its page, such as {@code pg_up 1}. */
    synchronized void reports(String metric) {
        programs += metric + "\n";
    }

    boolean answers() {
        return exporter != null;
    }

    boolean isCutOff() {
        return !blackHole.isEmpty();
    }

    /** Stops the exporter, so that connections are refused. */
    void stopExporter() {
        close();
        FreePorts.awaitFree(port);
    }

    /** Pulls the cable: Linux does not answer a connection to a port whose queue is full, so each scrape times out. */
    void cutOff() {
        stopExporter();
        try {
            InetAddress loopback = InetAddress.getByName("127.0.0.1");
            blackHole.add(new ServerSocket(port, 1, loopback));
            for (int i = 0; i < 3; i++) {
                SocketChannel waiting = SocketChannel.open();
                blackHole.add(waiting);
                waiting.configureBlocking(false);
                waiting.connect(new InetSocketAddress(loopback, port));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Answers again. */
    void recover() {
        stopExporter();
        exporter = vertx.createHttpServer()
                .requestHandler(request -> request.response()
                        .putHeader("Content-Type", "text/plain; version=0.0.4")
                        .end(metrics()))
                .listen(port, "127.0.0.1")
                .await();
    }

    private synchronized String metrics() {
        long now = clock.millis();
        double seconds = (now - countedUntilMs) / 1000.0;
        double busy = Math.max(0, Math.min(100, cpuPercent + 3 * Math.sin(now / 70_000.0 + name.hashCode()))) / 100;
        busySeconds += seconds * busy;
        idleSeconds += seconds * (1 - busy);
        countedUntilMs = now;
        return String.format(
                        Locale.ROOT,
                        """
                # TYPE node_cpu_seconds_total counter
                node_cpu_seconds_total{cpu="0",mode="idle"} %f
                node_cpu_seconds_total{cpu="0",mode="user"} %f
                node_load1 %.2f
                node_memory_MemTotal_bytes %.0f
                node_memory_MemAvailable_bytes %.0f
                node_uname_info{nodename="%s",sysname="Linux"} 1
                """,
                        idleSeconds,
                        busySeconds,
                        busy,
                        32 * GIB,
                        32 * GIB * (1 - memoryPercent / 100),
                        name)
                + filesystem("/dev/sda1", "/", 40, 17)
                + filesystem("/dev/sdb1", "/var", 500, varPercent)
                + programs;
    }

    private static String filesystem(String device, String mount, double gib, double percent) {
        String labels = "{device=\"%s\",fstype=\"ext4\",mountpoint=\"%s\"}".formatted(device, mount);
        return String.format(Locale.ROOT, """
                node_filesystem_size_bytes%1$s %2$.0f
                node_filesystem_free_bytes%1$s %3$.0f
                node_filesystem_avail_bytes%1$s %3$.0f
                """, labels, gib * GIB, gib * GIB * (1 - percent / 100));
    }

    @Override
    public void close() {
        if (exporter != null) {
            exporter.close().await();
            exporter = null;
        }
        try {
            for (Closeable socket : blackHole) {
                socket.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        blackHole.clear();
    }
}
