package io.tocsin.bench.load;

import io.tocsin.bench.BenchOutput;
import io.tocsin.bench.Benches;
import io.tocsin.bench.ComparisonTable;
import io.tocsin.bench.Machine;
import io.tocsin.bench.Measurement;
import io.tocsin.bench.process.ApplianceRules;
import io.tocsin.bench.process.BenchContext;
import io.tocsin.bench.process.BenchFault;
import io.tocsin.bench.process.MemberProcess;
import io.tocsin.bench.process.MemberSetup;
import io.tocsin.bench.process.Waits;
import io.tocsin.cli.command.ProductServices;
import io.tocsin.cli.output.Terminal;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;

/**
 * {@code bench storm}: very many alerts at once. Measures how soon they are on disk and delivered, beside Alertmanager, and
 * how many fit into a small heap.
 */
public final class StormBench {
    private static final String CLUSTER = "storm";
    private static final int WARM_UPS = 5;
    private static final int LIST_REQUESTS = 300;
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration DELIVERY_TIMEOUT = Duration.ofMinutes(3);
    private static final double MB = 1 << 20;

    private static final String LIST = "list_p99_ms";
    private static final String LOST = "lost";

    private static final String BASELINE = "bare_per_sec";

    private final BenchContext context;
    private boolean good = true;

    private StormBench(BenchContext context) {
        this.context = context;
    }

    /** Measures and prints; returns the exit code: 1 if an alert was lost. */
    public static int run(Benches.Storm plan, Terminal terminal, ProductServices.OutputOptions output)
            throws IOException {
        return BenchContext.run(context -> new StormBench(context).measure(plan, terminal.env()), terminal, output);
    }

    private BenchOutput measure(Benches.Storm plan, Map<String, String> environment) throws IOException {
        Machine machine = Machine.here();
        List<Measurement> rows = new ArrayList<>();
        if (plan.parts().contains(Benches.StormPart.RATE)) {
            rows.addAll(new StormRounds(context, plan).measure(Alertmanager.program(environment)));
        }
        if (plan.parts().contains(Benches.StormPart.HEAP)) {
            rows.add(storm(plan.heapAlerts()));
            rows.add(stormOrFailure(2 * plan.heapAlerts()));
        }
        return new ComparisonTable("storm", machine, rows, labels(), good);
    }

    private static Map<String, String> labels() {
        Map<String, String> labels = new LinkedHashMap<>();
        labels.put(Measurement.PER_SEC, "alerts a second");
        labels.put(StormRounds.TIMES_ALERTMANAGER, "  × alertmanager, in the same round");
        labels.put(StormRounds.CPU, "  µs of CPU an alert");
        labels.put(BASELINE, "  the same rows, copied by SQLite alone");
        labels.put(StormRounds.FIRST_MESSAGE, "ms until the first message is delivered");
        labels.put("told_sec", "seconds until all were sent to Slack");
        labels.put("slack_messages", "  messages");
        labels.put("untold", "  not sent within three minutes");
        labels.put(LOST, "alerts lost");
        labels.put("list_p50_ms", "ms for the newest 100 alerts, median");
        labels.put(LIST, "  99 %");
        labels.put("resolved_per_sec", "resolved alerts a second, on disk");
        labels.put("heap_before_mb", "MB of heap in use before");
        labels.put("heap_open_mb", "  while all are open");
        labels.put("heap_after_mb", "  after all have resolved");
        labels.put(StormRounds.HEAP, "bytes of heap an open alert");
        labels.put(StormRounds.DISK, "bytes on disk an alert");
        labels.put(StormRounds.RESIDENT, "MB of memory of the process");
        return labels;
    }

    /** Reports a failure as a result, as the heap may be too small for this many alerts. */
    private Measurement stormOrFailure(int alerts) throws IOException {
        try {
            return storm(alerts);
        } catch (BenchFault fault) {
            good = false;
            return new Measurement(name(alerts), "failed: " + fault.getMessage());
        }
    }

    private static String name(int alerts) {
        return "storm_" + alerts;
    }

    private Measurement storm(int alerts) throws IOException {
        Path folder = context.folder(name(alerts));
        ApplianceRules.storm(folder.resolve("rules"), CLUSTER);
        try (SlackStub slack = new SlackStub(context.vertx());
                MemberProcess appliance = setup(folder, slack).start(context)) {
            context.show(name(alerts) + ": warming up");
            int port = appliance.port();
            AlertWave small = new AlertWave(port, "warm-up", Math.max(1, alerts / WARM_UPS));
            for (int i = 0; i < WARM_UPS; i++) {
                small.fire();
                small.resolve();
            }
            return storm(appliance, slack, new AlertWave(port, CLUSTER, alerts), alerts);
        }
    }

    private static MemberSetup setup(Path folder, SlackStub slack) {
        return new MemberSetup(folder, slack(slack), Map.of(), List.of("-Xmx512m"));
    }

    /** The configuration of this receiver, with the name {@code slack}. */
    static JsonObject slack(SlackStub slack) {
        return new JsonObject()
                .put("slack", new JsonObject().put("type", "slack").put("url", slack.url()));
    }

    private Measurement storm(MemberProcess appliance, SlackStub slack, AlertWave wave, int alerts) throws IOException {
        Measurement result = new Measurement(name(alerts), alerts + " alerts at once, in a heap of 512 MB");
        heap(result, "heap_before_mb", appliance);
        long before = fired(appliance);
        context.show(name(alerts) + ": all fire");
        long begin = System.nanoTime();
        long durations = wave.fire();
        result.with(Measurement.PER_SEC, alerts * 1e9 / durations);
        awaitDelivery(appliance, slack, result, begin);
        measureLists(appliance, result);
        heap(result, "heap_open_mb", appliance);
        long lost = before + alerts - fired(appliance);
        context.show(name(alerts) + ": SQLite copies all");
        result.with(BASELINE, DiskBaseline.perSec(appliance.database()));
        context.show(name(alerts) + ": all resolve");
        result.with("resolved_per_sec", alerts * 1e9 / wave.resolve());
        heap(result, "heap_after_mb", appliance);
        long open = appliance
                .http()
                .get("/api/v1/alerts?limit=1000&state=firing")
                .json()
                .getJsonArray("alerts")
                .size();
        good &= lost == 0 && open == 0;
        return result.with(LOST, lost + open);
    }

    private static void heap(Measurement result, String figure, MemberProcess appliance) {
        double bytes = appliance.heap();
        if (!Double.isNaN(bytes)) {
            result.with(figure, bytes / MB);
        }
    }

    private static long fired(MemberProcess appliance) {
        return appliance.http().get("/api/v1/stats").json().getLong("fired");
    }

    private void measureLists(MemberProcess appliance, Measurement result) throws IOException {
        Requests list = Requests.get("/api/v1/alerts?limit=100");
        Histogram durations = new Histogram(3);
        try (HttpConnection connection = new HttpConnection(appliance.port())) {
            for (int i = -LIST_REQUESTS / 3; i < LIST_REQUESTS; i++) {
                long begin = System.nanoTime();
                connection.exchange(list.request(0));
                if (i >= 0) {
                    durations.recordValue((System.nanoTime() - begin) / 1000);
                }
            }
        }
        result.with("list_p50_ms", durations.getValueAtPercentile(50) / 1e3)
                .with(LIST, durations.getValueAtPercentile(99) / 1e3);
    }

    private void awaitDelivery(MemberProcess appliance, SlackStub slack, Measurement result, long begin) {
        long pending = pending(appliance);
        while (pending > 0 && System.nanoTime() - begin < DELIVERY_TIMEOUT.toNanos()) {
            context.show(result.name() + ": pending for Slack: " + pending);
            Waits.pause(SECOND);
            pending = pending(appliance);
        }
        if (pending == 0) {
            result.with("told_sec", (System.nanoTime() - begin) / 1e9);
        }
        result.with("slack_messages", slack.messages()).with("untold", pending);
        slack.firstSince(begin).ifPresent(at -> result.with(StormRounds.FIRST_MESSAGE, (at - begin) / 1e6));
    }

    /** The number of notifications that wait for Slack. */
    static long pending(MemberProcess appliance) {
        JsonObject slack = appliance
                .http()
                .get("/api/v1/stats")
                .json()
                .getJsonObject("by_receiver")
                .getJsonObject("slack");
        return slack == null ? 0 : slack.getLong("pending", 0L);
    }
}
