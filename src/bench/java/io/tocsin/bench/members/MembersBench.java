package io.tocsin.bench.members;

import io.tocsin.bench.Benches;
import io.tocsin.bench.Benches.ClusterPart;
import io.tocsin.bench.Machine;
import io.tocsin.bench.Measurement;
import io.tocsin.bench.Quantiles;
import io.tocsin.bench.process.ApplianceRules;
import io.tocsin.bench.process.BenchContext;
import io.tocsin.bench.process.BenchReadings;
import io.tocsin.bench.process.CleanupStack;
import io.tocsin.bench.process.Incidents;
import io.tocsin.bench.process.MemberProcess;
import io.tocsin.bench.process.MemberSetup;
import io.tocsin.bench.process.PagerDutyStub;
import io.tocsin.bench.process.Waits;
import io.tocsin.cli.command.ProductServices;
import io.tocsin.cli.output.Terminal;
import io.tocsin.client.MemberKey;
import io.tocsin.platform.files.PrivateFiles;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/**
 * {@code bench cluster}: three members. Measures the delay of alerts, lost and doubled incidents while members are
 * killed, frozen or stopped, and the throughput.
 */
public final class MembersBench {
    private final Benches.Cluster plan;
    private final Clock clock;
    private final BenchContext context;
    private final Machine machine = Machine.here();
    private final List<Measurement> rows = new ArrayList<>();
    private String version;
    private boolean good = true;

    private MembersBench(Benches.Cluster plan, Clock clock, BenchContext context) {
        this.plan = plan;
        this.clock = clock;
        this.context = context;
    }

    /**
     * Measures and prints.
     *
     * @return the exit code: 1 if an incident was lost, doubled or closed early
     */
    public static int run(Benches.Cluster plan, Terminal terminal, ProductServices.OutputOptions output)
            throws IOException {
        return BenchContext.run(
                context -> new MembersBench(plan, terminal.clock(), context).measure(), terminal, output);
    }

    private MembersReport measure() throws IOException {
        Set<ClusterPart> parts = plan.parts();
        if (parts.stream().anyMatch(part -> part != ClusterPart.THROUGHPUT)) {
            measureFailures(context.folder("paging"));
        }
        if (parts.contains(ClusterPart.THROUGHPUT)) {
            throughput(context.folder("throughput"));
        }
        return new MembersReport(machine, version, rows, good);
    }

    /** Stops and restarts members while nodes fail and recover. */
    private void measureFailures(Path folder) throws IOException {
        ApplianceRules.paging(folder.resolve("rules"), FailingNodesLoad.PAGERS);
        try (PagerDutyStub pager = new PagerDutyStub(context.vertx())) {
            try (CleanupStack cleanup = context.closeAtEnd(new CleanupStack())) {
                ThreeMembers threeMembers =
                        start(cleanup, folder, ApplianceRules.pagers(FailingNodesLoad.PAGERS, pager.url()));
                FailingNodesLoad load = cleanup.closeAtEnd(
                        new FailingNodesLoad(context.vertx(), threeMembers, pager.incidents(), clock));
                Takeovers takeovers = new Takeovers(threeMembers, load, pager.incidents(), context::show);
                if (plan.parts().contains(ClusterPart.TAKEOVER) && plan.kills() > 0) {
                    rows.add(takeovers.kills(plan.kills()));
                }
                if (plan.parts().contains(ClusterPart.FREEZE) && plan.freezes() > 0) {
                    rows.add(takeovers.freezes(plan.freezes()));
                }
                if (plan.parts().contains(ClusterPart.HANDOVER) && plan.handovers() > 0) {
                    List<Measurement> results =
                            new Handovers(context.vertx(), threeMembers, context::show).measure(plan.handovers());
                    rows.add(results.get(0));
                    rows.add(results.get(1));
                }
                context.show("waiting for the last events");
                load.settle();
                incidents(pager.incidents().count());
                pager.incidents().faults().forEach(context::warn);
            }
        }
    }

    private void incidents(Incidents.Count count) {
        good = count.good();
        count(count, "lost", count.lost(), "incidents never opened, or never closed, at the receiver");
        count(count, "doubled", count.doubled(), "incidents opened more than once");
        count(count, "early", count.early(), "incidents closed before the node recovered");
        count(count, "repeated", count.repeated(), "events sent again, which changed nothing");
    }

    private void count(Incidents.Count count, String name, int number, String what) {
        rows.add(counted(name, number, what, count));
    }

    private static Measurement counted(String name, int number, String what, Incidents.Count count) {
        return new Measurement(name, what)
                .with(MembersReport.COUNT, number)
                .with("accepted", count.accepted())
                .with("opened", count.opened());
    }

    private void throughput(Path folder) throws IOException {
        ApplianceRules.thresholds(folder.resolve("rules"));
        try (CleanupStack cleanup = context.closeAtEnd(new CleanupStack())) {
            ThreeMembers threeMembers = start(cleanup, folder, new JsonObject());
            rows.addAll(new Throughput(context.vertx(), threeMembers, plan.seconds(), context::show).measure());
        }
    }

    private ThreeMembers start(CleanupStack cleanup, Path folder, JsonObject receivers) throws IOException {
        context.show("starting three members");
        SharedDatabase database = cleanup.closeAtEnd(new SharedDatabase(plan.settings()));
        version = database.version();
        Map<String, String> environment = database.environment();
        Path key = plan.settings().hazelcast().keyFile();
        if (key == null) {
            key = Files.createDirectories(folder).resolve("members.pem").toAbsolutePath();
            PrivateFiles.write(key, MemberKey.generate().fileText());
        }
        environment.put("TOCSIN__HAZELCAST__KEY_FILE", key.toString());
        ThreeMembers threeMembers = cleanup.closeAtEnd(new ThreeMembers(
                context, new MemberSetup(folder, receivers, environment, List.of(MemberSetup.LARGE_SITE))));
        threeMembers.start();
        return threeMembers;
    }

    /** Sends a reading of one cluster every few milliseconds and records when each was evaluated. */
    private static final class SteadyReadings implements AutoCloseable {
        private static final int EVERY_MS = 10;

        private final Vertx vertx;
        private final TelemetrySender client;
        private final List<MemberProcess> to;
        private final Buffer reading;
        private final List<Long> evaluated = new ArrayList<>();
        private final long timer;
        private int turn;

        /** Starts sending, to these members in turn. */
        SteadyReadings(Vertx vertx, TelemetrySender client, List<MemberProcess> to, String cluster) {
            this.vertx = vertx;
            this.client = client;
            this.to = to;
            this.reading = BenchReadings.component(cluster, "flow", ApplianceRules.component(0), "healthy")
                    .toBuffer();
            timer = vertx.setPeriodic(EVERY_MS, any -> next());
        }

        private void next() {
            client.post(to.get(turn++ % to.size()), reading).onSuccess(accepted -> {
                if (accepted) {
                    note(System.nanoTime());
                }
            });
        }

        private synchronized void note(long at) {
            evaluated.add(at);
        }

        /** The longest time without an evaluated reading, milliseconds. */
        synchronized double longestGap(long from, long until) {
            long last = from;
            long longest = 0;
            for (long at : evaluated) {
                if (at >= from && at <= until) {
                    longest = Math.max(longest, at - last);
                    last = at;
                }
            }
            return Math.max(longest, until - last) / 1e6;
        }

        @Override
        public void close() {
            vertx.cancelTimer(timer);
        }
    }

    /**
     * Measures how long a cluster is not evaluated while its owner is stopped normally, and while it gets the cluster
     * back. Stops each member in turn.
     */
    private static final class Handovers {
        private static final Duration BASELINE = Duration.ofMillis(1500);
        private static final Duration SETTLE = Duration.ofMillis(800);

        private final Vertx vertx;
        private final ThreeMembers threeMembers;
        private final Consumer<String> progress;

        Handovers(Vertx vertx, ThreeMembers threeMembers, Consumer<String> progress) {
            this.vertx = vertx;
            this.threeMembers = threeMembers;
            this.progress = progress;
        }

        List<Measurement> measure(int times) {
            List<Double> calm = new ArrayList<>();
            List<Double> handover = new ArrayList<>();
            List<Double> handback = new ArrayList<>();
            for (int round = 0; round < times; round++) {
                progress.accept("stopped " + (round + 1) + " of " + times);
                MemberProcess owner = threeMembers.members().get(round % ThreeMembers.MEMBERS);
                List<MemberProcess> others = threeMembers.members().stream()
                        .filter(one -> one != owner)
                        .toList();
                List<String> clusters = threeMembers.clustersOf(owner);
                try (SteadyReadings readings = new SteadyReadings(
                        vertx,
                        threeMembers.client(),
                        others,
                        clusters.get(round / ThreeMembers.MEMBERS % clusters.size()))) {
                    Waits.pause(SETTLE);
                    long begin = System.nanoTime();
                    Waits.pause(BASELINE);
                    long stopped = System.nanoTime();
                    owner.terminate();
                    Waits.pause(SETTLE);
                    long gone = System.nanoTime();
                    owner.launch();
                    owner.awaitReady();
                    threeMembers.awaitFirstOwners();
                    Waits.pause(SETTLE);
                    long here = System.nanoTime();
                    calm.add(readings.longestGap(begin, stopped));
                    handover.add(readings.longestGap(stopped, gone));
                    handback.add(readings.longestGap(gone, here));
                }
            }
            return List.of(
                    Quantiles.of(
                                    handover,
                                    row("handover", "owner stopped: longest time without an evaluated reading", times))
                            .with("calm_p50_ms", Quantiles.median(calm)),
                    Quantiles.of(handback, row("handback", "owner back, gets its cluster again: the same", times)));
        }

        private static Measurement row(String name, String what, int times) {
            return new Measurement(name, what).with("stops", times);
        }
    }

    /**
     * Measures the time from the failure of an owner until PagerDuty has the next alert of its cluster. Each member
     * fails in turn.
     */
    private static final class Takeovers {
        private static final Duration TIMEOUT = Duration.ofSeconds(60);
        private static final Duration PAUSE = Duration.ofMillis(500);

        private final ThreeMembers threeMembers;
        private final FailingNodesLoad load;
        private final Incidents incidents;
        private final Consumer<String> progress;

        Takeovers(ThreeMembers threeMembers, FailingNodesLoad load, Incidents incidents, Consumer<String> progress) {
            this.threeMembers = threeMembers;
            this.load = load;
            this.incidents = incidents;
            this.progress = progress;
        }

        /** With {@code kill -9}. */
        Measurement kills(int times) {
            return measure(
                    new Measurement("takeover", "owner killed, until PagerDuty has the next alert of its cluster")
                            .with("kills", times),
                    "killed",
                    times,
                    MemberProcess::kill,
                    MemberProcess::launch);
        }

        /** With {@code kill -STOP}. */
        Measurement freezes(int times) {
            return measure(
                    new Measurement("freeze", "owner frozen, until PagerDuty has the next alert of its cluster")
                            .with("freezes", times),
                    "frozen",
                    times,
                    MemberProcess::freeze,
                    MemberProcess::thaw);
        }

        private Measurement measure(
                Measurement result,
                String done,
                int times,
                Consumer<MemberProcess> fail,
                Consumer<MemberProcess> recover) {
            List<Double> millis = new ArrayList<>();
            for (int round = 0; round < times; round++) {
                progress.accept(done + " " + (round + 1) + " of " + times);
                MemberProcess owner = threeMembers.members().get(round % ThreeMembers.MEMBERS);
                List<String> clusters = threeMembers.clustersOf(owner);
                String cluster = clusters.get(round / ThreeMembers.MEMBERS % clusters.size());
                Waits.pause(PAUSE);

                long begin = System.nanoTime();
                fail.accept(owner);
                String node = load.reportUnhealthy(cluster, 0, done + "-" + round);
                millis.add(millisUntilIncident(node, begin));

                recover.accept(owner);
                owner.awaitReady();
                threeMembers.awaitFirstOwners();
            }
            return Quantiles.of(millis, result);
        }

        private double millisUntilIncident(String node, long begin) {
            Waits.within(TIMEOUT, () -> incidents.openedAt(node).isPresent());
            OptionalLong at = incidents.openedAt(node);
            return at.isPresent() ? (at.getAsLong() - begin) / 1e6 : TIMEOUT.toMillis();
        }
    }
}
