package io.tocsin.bench.load;

import io.tocsin.bench.BenchOutput;
import io.tocsin.bench.Benches;
import io.tocsin.bench.Benches.Form;
import io.tocsin.bench.ComparisonTable;
import io.tocsin.bench.Machine;
import io.tocsin.bench.Measurement;
import io.tocsin.bench.Quantiles;
import io.tocsin.bench.process.ApplianceRules;
import io.tocsin.bench.process.BenchContext;
import io.tocsin.bench.process.BenchFault;
import io.tocsin.bench.process.BenchReadings;
import io.tocsin.bench.process.Incidents;
import io.tocsin.bench.process.MemberProcess;
import io.tocsin.bench.process.MemberSetup;
import io.tocsin.bench.process.PagerDutyStub;
import io.tocsin.bench.process.Waits;
import io.tocsin.cli.command.ProductServices;
import io.tocsin.cli.output.Terminal;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * {@code bench latency}: the time from the request with a critical alert until PagerDuty has the event. It starts when
 * the request is due, so a slow appliance cannot improve its result by delaying requests.
 */
public final class LatencyBench {
    /** Twenty alerts a second come in, and each receiver takes a hundred events a minute. */
    private static final int PAGERS = 20;

    private static final long MIN_INTERVAL = TimeUnit.MILLISECONDS.toNanos(25);
    private static final long MAX_INTERVAL = TimeUnit.MILLISECONDS.toNanos(75);
    private static final int CONNECTIONS = 8;
    private static final int MAX_WARM_UP = 400;
    /** Alerts that one version gets before it is the other's turn. */
    private static final int TURN = 100;

    private static final Duration ARRIVAL_TIMEOUT = Duration.ofSeconds(60);
    private static final String LOST = "lost";
    private static final String BASELINE = "bare";
    private static final String TIMES_BASELINE = "times_bare";
    /** Begins the names of measurements of {@link Benches.Latency#other}. */
    private static final String OTHER = "other_";

    private static final List<OtherReadings> LOADS = List.of(
            new OtherReadings("alone", 0, 0),
            new OtherReadings("beside_1000", 1000, 10),
            new OtherReadings("beside_50000", 50_000, 100));

    private final Benches.Latency plan;
    private final int alerts;
    private final BenchContext context;
    private final SplittableRandom random = new SplittableRandom(7);
    private boolean good = true;

    private LatencyBench(Benches.Latency plan, BenchContext context) {
        this.plan = plan;
        this.alerts = plan.alerts();
        this.context = context;
    }

    /** Measures and prints; returns the exit code: 1 if an alert did not arrive. */
    public static int run(Benches.Latency plan, Terminal terminal, ProductServices.OutputOptions output)
            throws IOException {
        return BenchContext.run(context -> new LatencyBench(plan, context).measure(), terminal, output);
    }

    private BenchOutput measure() throws IOException {
        Machine machine = Machine.here();
        PagerDutyStub pager = context.closeAtEnd(new PagerDutyStub(context.vertx()));
        // before an appliance competes for the processors
        Measurement baseline = measureBaseline(context.folder("baseline"), pager);
        Map<String, Integer> ports = new LinkedHashMap<>();
        ports.put("", start("latency", null, pager));
        if (plan.other() != null) {
            ports.put(OTHER, start("latency-other", plan.other(), pager));
        }
        List<Measurement> rows = new ArrayList<>();
        rows.add(baseline);
        for (OtherReadings others : LOADS) {
            for (Measurement result : measureInTurns(ports, pager.incidents(), others)) {
                result.with(TIMES_BASELINE, result.figure(Quantiles.P50) / baseline.figure(Quantiles.P50));
                rows.add(result);
            }
        }
        return new ComparisonTable("latency", machine, rows, labels(), good);
    }

    /** The versions take turns, and each begins every other one, so that none has the quieter half of the time. */
    private List<Measurement> measureInTurns(Map<String, Integer> ports, Incidents incidents, OtherReadings others)
            throws IOException {
        Map<String, List<Turn>> turns = new LinkedHashMap<>();
        List<String> order = new ArrayList<>(ports.keySet());
        for (int from = 0; from < alerts; from += TURN) {
            for (String version : order) {
                Turn turn =
                        send(ports.get(version), incidents, others.named(version), from, Math.min(TURN, alerts - from));
                turns.computeIfAbsent(version, first -> new ArrayList<>()).add(turn);
            }
            Collections.reverse(order);
        }
        return turns.entrySet().stream()
                .map(version -> result(others.named(version.getKey()), version.getValue()))
                .toList();
    }

    /** Starts an appliance and sends it some alerts; returns its port. */
    private int start(String name, Path jar, PagerDutyStub pager) throws IOException {
        Path folder = context.folder(name);
        ApplianceRules.thresholds(folder.resolve("rules"));
        ApplianceRules.paging(folder.resolve("rules"), PAGERS);
        MemberSetup setup =
                new MemberSetup(folder, ApplianceRules.pagers(PAGERS, pager.url()), Map.of(), List.of(), jar);
        MemberProcess appliance = setup.start(context);
        int port = appliance.port();
        OtherReadings others = new OtherReadings("warming up " + name, 1000, 10);
        measure(port, pager.incidents(), others, Math.min(MAX_WARM_UP, alerts));
        return port;
    }

    /** Measured in the same run, as machines differ more than appliances. */
    private Measurement measureBaseline(Path folder, PagerDutyStub pager) throws IOException {
        try (BaselineRoundTrip baseline = new BaselineRoundTrip(context.vertx(), folder, pager.url())) {
            measure(
                    baseline.port(),
                    pager.incidents(),
                    new OtherReadings("warming up the baseline", 0, 0),
                    Math.min(MAX_WARM_UP, alerts));
            Measurement result = measure(baseline.port(), pager.incidents(), new OtherReadings(BASELINE, 0, 0), alerts);
            return new Measurement(
                    BASELINE, "without an appliance: a request, a write to disk, an event", result.figures());
        }
    }

    private static Map<String, String> labels() {
        Map<String, String> labels = new LinkedHashMap<>();
        labels.put(Quantiles.P50, "ms from request to PagerDuty, median");
        labels.put(TIMES_BASELINE, "  × baseline");
        labels.put(Quantiles.P90, "  90 %");
        labels.put(Quantiles.P99, "  99 %");
        labels.put(Quantiles.MAX, "  longest");
        labels.put("readings_per_sec", "other readings a second");
        labels.put("alerts", "alerts");
        labels.put(LOST, "alerts not delivered");
        return labels;
    }

    /**
     * Other readings that come in at the same time.
     *
     * @param perSec readings a second
     * @param max readings in a request
     */
    private record OtherReadings(String name, int perSec, int max) {
        /** The same load, whose name begins with a prefix. */
        OtherReadings named(String prefix) {
            return new OtherReadings(prefix + name, perSec, max);
        }
    }

    /**
     * What became of some alerts in a row.
     *
     * @param millis how long each one took that has arrived
     * @param perSec other readings that were evaluated meanwhile
     */
    private record Turn(int sent, List<Double> millis, double perSec) {}

    private Measurement measure(int port, Incidents incidents, OtherReadings others, int number) throws IOException {
        return result(others, List.of(send(port, incidents, others, 0, number)));
    }

    /** @param from the number of the first alert */
    private Turn send(int port, Incidents incidents, OtherReadings others, int from, int number) throws IOException {
        List<String> nodes = IntStream.range(from, from + number)
                .mapToObj(i -> others.name().replace(' ', '-') + "-" + i)
                .toList();
        Requests posts = posts(nodes);
        long[] due = new long[number];
        double perSec;
        try (BackgroundLoad load = new BackgroundLoad(port, others.perSec(), others.max(), from / TURN);
                OpenLoopSender sender = new OpenLoopSender(port, CONNECTIONS)) {
            long next = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
            for (int i = 0; i < number; i++) {
                if (i % PAGERS == 0) {
                    context.show(others.name() + ": alert " + (from + i + 1));
                }
                due[i] = next;
                BackgroundLoad.await(next);
                sender.send(posts.request(i));
                next += random.nextLong(MIN_INTERVAL, MAX_INTERVAL);
            }
            sender.awaitAll();
            Waits.within(
                    ARRIVAL_TIMEOUT,
                    () -> nodes.stream().map(incidents::openedAt).allMatch(at -> at.isPresent()));
            perSec = load.stop();
        }
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < number; i++) {
            long since = due[i];
            incidents.openedAt(nodes.get(i)).ifPresent(at -> millis.add((at - since) / 1e6));
        }
        return new Turn(number, millis, perSec);
    }

    private Measurement result(OtherReadings others, List<Turn> turns) {
        List<Double> millis = new ArrayList<>();
        turns.forEach(turn -> millis.addAll(turn.millis()));
        int sent = turns.stream().mapToInt(Turn::sent).sum();
        int lost = sent - millis.size();
        good &= lost == 0;
        Measurement result =
                new Measurement(others.name(), others.perSec() + " other readings a second at the same time");
        return Quantiles.of(millis, result)
                .with("alerts", sent)
                .with(LOST, lost)
                .with(
                        "readings_per_sec",
                        turns.stream().mapToDouble(Turn::perSec).average().orElseThrow());
    }

    private static Requests posts(List<String> nodes) {
        List<Buffer> bodies = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            bodies.add(BenchReadings.component(
                            RequestBodies.CLUSTER, nodes.get(i), ApplianceRules.component(i % PAGERS), "unhealthy")
                    .toBuffer());
        }
        return Requests.posts(RequestBodies.JSON, bodies);
    }

    /**
     * The minimum between a request and PagerDuty: accepts it, writes it to disk, sends an event. Reads only the node
     * and evaluates nothing.
     */
    private static final class BaselineRoundTrip implements AutoCloseable {
        private static final int ACCEPTED = 202;
        private static final int BROKEN = 500;

        private final ExecutorService writer = Executors.newSingleThreadExecutor();
        private final FileChannel file;
        private final HttpClient client;
        private final RequestOptions pager;
        private final HttpServer server;

        BaselineRoundTrip(Vertx vertx, Path folder, String pager) throws IOException {
            this.file = FileChannel.open(folder.resolve("bare"), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            this.client = vertx.createHttpClient();
            this.pager = new RequestOptions().setMethod(HttpMethod.POST).setAbsoluteURI(pager);
            this.server = vertx.createHttpServer()
                    .requestHandler(this::take)
                    .listen(0, "127.0.0.1")
                    .await();
        }

        int port() {
            return server.actualPort();
        }

        private void take(HttpServerRequest request) {
            request.body().onSuccess(body -> {
                String node = new JsonObject(body).getString("node");
                writer.execute(() -> {
                    try {
                        file.write(ByteBuffer.wrap(body.getBytes()));
                        file.force(false);
                        notifyPager(node);
                        request.response().setStatusCode(ACCEPTED).end();
                    } catch (IOException fault) {
                        request.response().setStatusCode(BROKEN).end(fault.toString());
                    }
                });
            });
        }

        private void notifyPager(String node) {
            Buffer event = new JsonObject()
                    .put("event_action", "trigger")
                    .put("dedup_key", node)
                    .put("payload", new JsonObject().put("source", node))
                    .toBuffer();
            client.request(pager).compose(post -> post.send(event));
        }

        @Override
        public void close() throws IOException {
            server.close().await();
            client.close().await();
            writer.shutdown();
            file.close();
        }
    }

    /** Sends readings at a fixed rate, whatever the response times, on its own thread. */
    private static final class BackgroundLoad implements AutoCloseable {
        private static final int SERIES = 10_000;
        private static final int CONNECTIONS = 16;
        private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

        private final RequestBodies bodies;
        private final int first;
        private final long everyNanos;
        private final OpenLoopSender sender;
        private final Thread thread = new Thread(this::run, "tocsin-bench-background");
        private volatile boolean running = true;
        private volatile String fault;
        private volatile long accepted;
        private long nanos;

        /**
         * Starts sending.
         *
         * @param perSec readings a second; 0 for none
         * @param max readings in a request
         * @param turn counted from 0; every other one begins in the middle of the series, as one may not get to all
         */
        BackgroundLoad(int port, int perSec, int max, int turn) throws IOException {
            bodies = perSec == 0 ? null : RequestBodies.of(Form.NDJSON, SERIES, max);
            first = perSec == 0 ? 0 : turn % 2 * bodies.requests().size() / 2;
            everyNanos = perSec == 0 ? 0 : SECOND * max / perSec;
            sender = new OpenLoopSender(port, CONNECTIONS);
            if (perSec > 0) {
                thread.setDaemon(true);
                thread.start();
            }
        }

        private void run() {
            long begun = System.nanoTime();
            long due = begun;
            try {
                for (int next = first;
                        running;
                        next = (next + 1) % bodies.requests().size()) {
                    await(due);
                    sender.send(bodies.requests().request(next));
                    due += everyNanos;
                }
                accepted = sender.awaitAll();
                nanos = System.nanoTime() - begun;
            } catch (IOException broken) {
                fault = broken.getMessage();
            }
        }

        /** Waits until an instant of {@code System.nanoTime}. */
        static void await(long due) {
            for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
                LockSupport.parkNanos(left);
            }
        }

        /** Stops; returns the evaluated readings a second. */
        double stop() {
            running = false;
            try {
                thread.join();
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
            if (fault != null) {
                throw new BenchFault(fault);
            }
            return bodies == null ? 0 : accepted * bodies.readings() * 1e9 / nanos;
        }

        @Override
        public void close() throws IOException {
            running = false;
            sender.close();
        }
    }
}
