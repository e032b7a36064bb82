package io.tocsin.bench.members;

import io.tocsin.bench.BenchRules;
import io.tocsin.bench.Measurement;
import io.tocsin.bench.Quantiles;
import io.tocsin.bench.process.BenchReadings;
import io.tocsin.bench.process.MemberProcess;
import io.tocsin.bench.process.Metrics;
import io.tocsin.bench.process.Waits;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Measures the readings a second of one member and of three, and the cost of forwarding a reading. */
final class Throughput {
    static final String SHARE = "share";
    static final String TIMES_ALONE = "times_alone";

    private static final int NODES = 20;
    private static final int READINGS = NODES * BenchRules.COUNT;
    private static final int VARIANTS = 2;
    private static final Duration SECOND = Duration.ofSeconds(1);

    /** How often local and forwarded readings are compared. */
    private static final int ROUNDS = 9;

    /** Readings of each comparison, for each second that a measurement should take. */
    private static final int READINGS_PER_ROUND = 100_000;

    private static final Duration WARM_UP_TIMEOUT = Duration.ofSeconds(120);
    private static final Duration WARM_UP_STEP = Duration.ofSeconds(3);

    /** Members are warm when garbage collector and compiler use less than this share of their CPU time. */
    private static final double COMPILER_SHARE = 0.1;

    private static final String CPU = "tocsin_cpu_seconds_total";

    private final Vertx vertx;
    private final ThreeMembers threeMembers;
    private final int seconds;
    private final Consumer<String> progress;
    private final Map<String, List<Buffer>> bodies = new HashMap<>();

    Throughput(Vertx vertx, ThreeMembers threeMembers, int seconds, Consumer<String> progress) {
        this.vertx = vertx;
        this.threeMembers = threeMembers;
        this.seconds = seconds;
        this.progress = progress;
        for (String cluster : threeMembers.clusters()) {
            List<Buffer> variants = new ArrayList<>();
            for (int i = 0; i < VARIANTS; i++) {
                variants.add(BenchReadings.figures(cluster, NODES, i));
            }
            bodies.put(cluster, variants);
        }
    }

    List<Measurement> measure() {
        progress.accept("throughput: warming up");
        List<MemberProcess> all = threeMembers.members();
        warmUp(all);
        Measurement forwarding = forwarding();
        progress.accept("throughput: three members");
        double three = perSec(batches(threeMembers.clusters(), all));
        progress.accept("throughput: three members, each its own clusters");
        List<SaturatingLoad.Batch> owned = new ArrayList<>();
        all.forEach(member -> owned.addAll(batches(threeMembers.clustersOf(member), List.of(member))));
        Collections.shuffle(owned, new Random(7));
        double apart = perSec(owned);
        progress.accept("throughput: stopping two");
        all.subList(1, all.size()).forEach(MemberProcess::terminate);
        List<MemberProcess> one = all.subList(0, 1);
        progress.accept("throughput: one member");
        warmUp(one);
        double alone = perSec(batches(threeMembers.clusters(), one));
        return List.of(
                new Measurement("alone", "readings a second of one member").with(Measurement.PER_SEC, alone),
                new Measurement("three", "of three members on this machine, sent to each of them")
                        .with(Measurement.PER_SEC, three)
                        .with(TIMES_ALONE, three / alone),
                new Measurement("apart", "the same, sent to the owners, so that nothing is forwarded")
                        .with(Measurement.PER_SEC, apart)
                        .with(TIMES_ALONE, apart / alone),
                forwarding);
    }

    /** Runs until the compilers are idle, as their CPU time is no cost of a reading. */
    private void warmUp(List<MemberProcess> to) {
        SaturatingLoad load = new SaturatingLoad(vertx, threeMembers.client(), batches(threeMembers.clusters(), to));
        load.start();
        Metrics[] before = metrics(to);
        Waits.within(WARM_UP_TIMEOUT, () -> {
            Waits.pause(WARM_UP_STEP);
            Metrics[] now = metrics(to);
            double busy = since(before, now, CPU + "{");
            double compiling = since(before, now, CPU + "{part=\"jvm\"");
            System.arraycopy(now, 0, before, 0, now.length);
            return compiling < COMPILER_SHARE * busy;
        });
        load.stop();
    }

    private Metrics[] metrics(List<MemberProcess> of) {
        return of.stream().map(member -> member.http().metrics()).toArray(Metrics[]::new);
    }

    private static double since(Metrics[] before, Metrics[] now, String beginning) {
        return IntStream.range(0, now.length)
                .mapToDouble(i -> now[i].since(before[i], beginning))
                .sum();
    }

    /** The median of all seconds. */
    private double perSec(List<SaturatingLoad.Batch> batches) {
        SaturatingLoad load = new SaturatingLoad(vertx, threeMembers.client(), batches);
        load.start();
        List<Double> perSec = new ArrayList<>();
        for (int i = 0; i <= seconds; i++) {
            long before = load.evaluated();
            long begin = System.nanoTime();
            Waits.pause(SECOND);
            // the first second includes opening the connections
            if (i > 0) {
                perSec.add((load.evaluated() - before) * 1e9 / (System.nanoTime() - begin));
            }
        }
        load.stop();
        return Quantiles.median(perSec);
    }

    private List<SaturatingLoad.Batch> batches(List<String> clusters, List<MemberProcess> to) {
        List<SaturatingLoad.Batch> batches = new ArrayList<>();
        for (String cluster : clusters) {
            for (Buffer body : bodies.get(cluster)) {
                to.forEach(member -> batches.add(new SaturatingLoad.Batch(member, body, READINGS)));
            }
        }
        Collections.shuffle(batches, new Random(7));
        return batches;
    }

    /**
     * Sends the clusters of one member to itself, then to another one, which has to forward all readings. The
     * difference in CPU time of all members is the cost of forwarding.
     */
    private Measurement forwarding() {
        List<Double> local = new ArrayList<>();
        List<Double> forwarded = new ArrayList<>();
        List<Double> share = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            progress.accept("throughput: forwarding, " + (round + 1) + " of " + ROUNDS);
            MemberProcess owner = threeMembers.members().get(round % ThreeMembers.MEMBERS);
            MemberProcess other = threeMembers.members().get((round + 1) % ThreeMembers.MEMBERS);
            List<String> clusters = threeMembers.clustersOf(owner);
            double here = cpuNanos(clusters, owner);
            double there = cpuNanos(clusters, other);
            local.add(here);
            forwarded.add(there);
            share.add((there - here) / here);
        }
        return new Measurement(
                        "forwarding",
                        "CPU time that forwarding a reading adds, relative to HTTP, decoding and evaluation in one"
                                + " member")
                .with("local_cpu_ns", Quantiles.median(local))
                .with("forwarded_cpu_ns", Quantiles.median(forwarded))
                .with(SHARE, Quantiles.median(share));
    }

    private double cpuNanos(List<String> clusters, MemberProcess to) {
        SaturatingLoad load = new SaturatingLoad(vertx, threeMembers.client(), batches(clusters, List.of(to)));
        Duration before = cpu();
        load.run((long) seconds * READINGS_PER_ROUND);
        return (double) cpu().minus(before).toNanos() / load.evaluated();
    }

    private Duration cpu() {
        return threeMembers.members().stream().map(MemberProcess::cpu).reduce(Duration.ZERO, Duration::plus);
    }

    /** Sends at the maximum rate, with a fixed number of open requests. */
    private static final class SaturatingLoad {
        private static final int OPEN_REQUESTS = 12;
        private static final int RETRY_MS = 50;
        private static final Duration TIMEOUT = Duration.ofMinutes(2);
        private static final Duration DRAIN = Duration.ofSeconds(20);

        private final Vertx vertx;
        private final TelemetrySender client;
        private final List<Batch> batches;
        private final AtomicLong evaluated = new AtomicLong();
        private final AtomicInteger next = new AtomicInteger();
        private final AtomicInteger openRequests = new AtomicInteger();
        private volatile boolean running;

        /** A request body for a member. */
        record Batch(MemberProcess to, Buffer body, int readings) {}

        /** Sends these again and again. */
        SaturatingLoad(Vertx vertx, TelemetrySender client, List<Batch> batches) {
            this.vertx = vertx;
            this.client = client;
            this.batches = batches;
        }

        void start() {
            running = true;
            for (int i = 0; i < OPEN_REQUESTS; i++) {
                openRequests.incrementAndGet();
                next();
            }
        }

        private void next() {
            if (!running) {
                openRequests.decrementAndGet();
                return;
            }
            Batch batch = batches.get(Math.floorMod(next.getAndIncrement(), batches.size()));
            client.post(batch.to(), batch.body()).onComplete((accepted, fault) -> {
                if (fault == null && accepted) {
                    evaluated.addAndGet(batch.readings());
                    next();
                } else {
                    vertx.setTimer(RETRY_MS, any -> next());
                }
            });
        }

        /** The number of evaluated readings. */
        long evaluated() {
            return evaluated.get();
        }

        /** Sends until that many readings were evaluated. */
        void run(long readings) {
            start();
            Waits.until(readings + " readings are evaluated", TIMEOUT, () -> evaluated() >= readings);
            stop();
        }

        /** Stops sending and waits for the open requests. */
        void stop() {
            running = false;
            Waits.until("open requests are answered", DRAIN, () -> openRequests.get() == 0);
        }
    }
}
