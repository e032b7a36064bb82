package io.tocsin.monitor.part;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesGrowth;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.membership.ApplianceClock;
import io.tocsin.membership.Membership;
import io.tocsin.model.Finding;
import io.tocsin.model.Topology;
import io.tocsin.monitor.health.MemberProblems;
import io.tocsin.monitor.lane.ClusterDirectory;
import io.tocsin.monitor.lane.LaneClient;
import io.tocsin.monitor.lane.LaneSettings;
import io.tocsin.monitor.lane.LaneSupervisor;
import io.tocsin.monitor.lane.LaneVerticle;
import io.tocsin.monitor.lane.ReceiverHold;
import io.tocsin.monitor.lane.ReplicatedReadings;
import io.tocsin.monitor.notifications.OutputSettings;
import io.tocsin.monitor.owner.ClusterRouter;
import io.tocsin.monitor.owner.SilenceVerticle;
import io.tocsin.monitor.port.MonitorPorts;
import io.tocsin.monitor.port.Query;
import io.tocsin.monitor.port.RuleChange;
import io.tocsin.monitor.query.WatchedAlerts;
import io.tocsin.oncall.OnCall;
import io.tocsin.platform.call.AppliancePart;
import io.tocsin.platform.call.Deployments;
import io.tocsin.platform.call.StartFailure;
import io.tocsin.record.Recorder;
import io.tocsin.silence.Silence;
import io.tocsin.silence.Silences;
import io.tocsin.sources.RuleCoverage;
import io.tocsin.store.Store;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Starts what turns readings into alerts: the recorder, the lanes, the router in front of them, and the silences. Its queries may be
 * called from any thread once it has started.
 */
public final class MonitorPart implements AppliancePart<MonitoringSettings> {
    /** The list of jobs waits no longer for the labels of their nodes. */
    private static final Duration LABELS_WITHIN = Duration.ofSeconds(2);

    private final Store store;
    private final Membership members;
    private final MonitorPorts ports;
    private final Inputs inputs;
    private final MemberProblems problems;
    private final ApplianceClock clock;
    private final MeterRegistry registry;
    private final Deployments verticles;
    private final ReceiverHold hold = new ReceiverHold();
    private Recorder recorder;
    private ClusterDirectory directory;
    private Silences silences;
    private LaneSupervisor lanes;
    private volatile RuleSet rules;

    /**
     * What monitors decide by, beside readings and their settings.
     *
     * @param rules the rules at the start
     * @param onCall who is notified at present
     * @param outputs the kinds of the receivers and the recovery actions at present
     * @param seriesLimit limits the series of all lanes together
     * @param timeZone the key {@code time_zone} at present
     */
    public record Inputs(
            RuleSet rules,
            OnCall onCall,
            Supplier<OutputSettings> outputs,
            SeriesLimit seriesLimit,
            Supplier<ZoneId> timeZone) {}

    /** Nothing runs before {@link #start}. */
    public MonitorPart(
            Vertx vertx,
            Store store,
            Membership members,
            MonitorPorts ports,
            Inputs inputs,
            MemberProblems problems,
            ApplianceClock clock,
            MeterRegistry registry) {
        this.store = store;
        this.members = members;
        this.ports = ports;
        this.inputs = inputs;
        this.problems = problems;
        this.clock = clock;
        this.registry = registry;
        this.verticles = new Deployments(vertx);
    }

    @Override
    public void start(MonitoringSettings settings) throws StartFailure {
        rules = inputs.rules();
        LaneSettings shared = new LaneSettings(
                inputs.rules(),
                settings.telemetry(),
                settings.rules().staleAfter(),
                settings.clusters().stream().collect(Collectors.toMap(Topology::cluster, Function.identity())),
                inputs.onCall(),
                inputs.seriesLimit(),
                settings.rules().zone(),
                inputs.outputs(),
                settings.mapping(),
                hold);
        recorder = RecorderStartup.start(inputs.onCall().inForce(), shared, clock, registry, problems);
        directory = new ClusterDirectory(
                Math.max(1, Runtime.getRuntime().availableProcessors()),
                shared.topologies().keySet());
        directory.replaceKnown(store.clusters());
        silences = new Silences(settings.maintenance());
        silences.replace(store.silences().all(), clock.instant());
        lanes = new LaneSupervisor(shared, laneServices(), settings.rules().stuckAfter(), clock::nanos);
        verticles.deploy(lanes);
        verticles.deploy(new ClusterRouter(
                directory,
                store,
                settings.telemetry(),
                members.ownership(),
                registry,
                ports.commands(),
                ports.queries()));
        verticles.deploy(new SilenceVerticle(
                        silences,
                        store.silences(),
                        directory,
                        members.ownership(),
                        clock::instant,
                        registry,
                        ports.silences(),
                        ports.queries())
                .inZone(inputs.timeZone()));
    }

    private LaneVerticle.Services laneServices() {
        return new LaneVerticle.Services(
                store,
                directory,
                clock.agreed()::steady,
                clock.agreed()::jumped,
                registry,
                members.subscribers()::hasSubscriber,
                members.ownership(),
                ReplicatedReadings.of(members),
                recorder,
                silences);
    }

    @Override
    public void apply(MonitoringSettings settings) {
        silences.replaceWindows(settings.maintenance(), clock.instant());
    }

    /** Says what the rules in force watch, once this part has started. */
    public RuleCoverage watched() {
        return new WatchedAlerts(() -> rules);
    }

    /** Counts what the series of all lanes would take in addition under other rules. Blocks; call it on a worker of Vert.x. */
    public SeriesGrowth growthUnder(RuleSet next) {
        // the edit that mends a stuck rule must not wait for that rule's lane
        if (!SeriesGrowth.isPossible(rules, next)) {
            return SeriesGrowth.NONE;
        }
        return directory
                .growthUnder(next)
                .toCompletionStage()
                .toCompletableFuture()
                .join();
    }

    /** Has all lanes run other rules. */
    public Future<RuleChange> changeRules(RuleSet next) {
        rules = next;
        return directory.changeRules(next);
    }

    /** The rules in force, once this part has started. */
    public RuleSet rules() {
        return rules;
    }

    /** What writes the recording, once this part has started; null if nothing is recorded. */
    public Recorder recorder() {
        return recorder;
    }

    /** Tells lanes which receivers go with their rules during a reload. */
    public ReceiverHold receiverHold() {
        return hold;
    }

    /** The silences that people have created, without the maintenance windows. */
    public List<Silence> storedSilences() {
        return silences.stored();
    }

    /**
     * Gives a function that says until when the alert of a finding in a cluster would be silenced, or null. The labels of its node count
     * too, unless the cluster's owner does not tell them in time. Any thread.
     */
    public Future<Function<Finding, Instant>> silencedUntil(String cluster) {
        var index = silences.get();
        Future<JsonArray> nodes = index.isEmpty()
                ? Future.succeededFuture(new JsonArray())
                : ports.queries()
                        .caller(LABELS_WITHIN)
                        .ask(Query.nodes(cluster))
                        .map(all -> all.getJsonArray("nodes"));
        return nodes.otherwise(new JsonArray()).map(all -> {
            Map<String, List<Map<String, String>>> ofNode = new HashMap<>();
            all.stream().map(JsonObject.class::cast).forEach(node -> {
                Map<String, String> labels = new HashMap<>();
                node.getJsonObject("labels").forEach(one -> labels.put(one.getKey(), (String) one.getValue()));
                ofNode.put(node.getString("node"), List.of(labels));
            });
            return finding -> index.wouldSuppressUntil(
                    cluster, finding, ofNode.getOrDefault(finding.node(), List.of()), clock.instant());
        });
    }

    /** Why the lanes cannot do their work without a restart; empty if they can. */
    public Optional<String> problem() {
        return lanes.problem();
    }

    /** Whether each lane has ended the restores that its start began. Any thread. */
    public boolean restored() {
        return directory.lanes().stream().allMatch(LaneClient::restored);
    }

    /** The clusters that this member should monitor, and does not at present. */
    public List<String> notMonitored() {
        return directory.notMonitored(members.ownership());
    }

    /** Lets the lanes finish. The recording stays open until {@link #endRecording}. */
    @Override
    public void close() {
        verticles.close();
    }

    /** Writes the rest of the recording. It is apart from {@link #close}, so that a slow disk does not delay the other parts' end. */
    public void endRecording() {
        if (recorder != null) {
            recorder.close();
        }
    }
}
