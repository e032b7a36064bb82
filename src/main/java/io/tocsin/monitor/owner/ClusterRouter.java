package io.tocsin.monitor.owner;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.membership.Ownership;
import io.tocsin.monitor.TelemetrySettings;
import io.tocsin.monitor.lane.ClusterDirectory;
import io.tocsin.monitor.port.Commands;
import io.tocsin.monitor.port.Queries;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.call.Refusals;
import io.tocsin.sources.TelemetryBatch;
import io.tocsin.store.Store;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Takes telemetry, commands and queries, from this member and from the bus, and answers once the lanes that monitor their
 * clusters, in this member or another, are done.
 */
public final class ClusterRouter extends VerticleBase {
    private static final long REFRESH_MS = 10_000;

    private final ClusterDirectory directory;
    private final Store store;
    private final TelemetrySettings settings;
    private final Ownership ownership;
    private final MeterRegistry registry;
    private final Port<Commands> commandPort;
    private final Port<Queries> queryPort;

    /** For one member. Once deployed, it serves both ports. */
    public ClusterRouter(
            ClusterDirectory directory,
            Store store,
            TelemetrySettings settings,
            Ownership ownership,
            MeterRegistry registry,
            Port<Commands> commandPort,
            Port<Queries> queryPort) {
        this.directory = directory;
        this.store = store;
        this.settings = settings;
        this.ownership = ownership;
        this.registry = registry;
        this.commandPort = commandPort;
        this.queryPort = queryPort;
    }

    @Override
    public Future<?> start() {
        ClusterLimit clusterLimit = new ClusterLimit(settings.maxClusters(), directory, store, registry);
        TelemetryRouter telemetry = new TelemetryRouter(vertx, directory, clusterLimit, ownership, registry);
        QueryRouter queries = new QueryRouter(vertx, directory, store, ownership, registry);
        CommandRouter commands = new CommandRouter(vertx, directory, store, ownership, queries, registry);
        List<Future<Void>> reachable = new ArrayList<>();
        if (ownership.self() != null) {
            ForwardedTelemetryReceiver receiver = new ForwardedTelemetryReceiver(registry);
            reachable.add(vertx.eventBus()
                    .consumer(
                            Address.MEMBER_TELEMETRY + ownership.self(),
                            message -> receiver.take(message, telemetry::evaluateForwarded))
                    .completion());
            reachable.add(vertx.eventBus()
                    .consumer(
                            Address.MEMBER_COMMAND + ownership.self(),
                            message -> Refusals.replyToMember(message, commands.fromMember(message.body())))
                    .completion());
            reachable.add(serve(Address.MEMBER_QUERY + ownership.self(), queries::fromMember));
        }
        reachable.addAll(new BusCommands(vertx, commands).serve());
        reachable.add(
                serve(Address.QUERY_ALERTS, new AlertCatchUp(vertx, store.history(), queries::openAmong)::answer));
        vertx.eventBus()
                .<TelemetryBatch>localConsumer(
                        Address.INTAKE, message -> Refusals.reply(message, telemetry.route(message.body())));

        commandPort.serve(context, commands::fromPort);
        queryPort.serve(context, queries);
        ownership.onChange(() -> vertx.executeBlocking(() -> refreshDirectory()));
        vertx.setPeriodic(REFRESH_MS, any -> {
            if (ownership.hasOthers()) {
                vertx.executeBlocking(() -> refreshDirectory());
            }
        });
        return Future.join(reachable);
    }

    /** Completes when other members can reach the address. */
    private Future<Void> serve(String address, Function<Object, Future<?>> router) {
        return vertx.eventBus()
                .consumer(address, message -> Refusals.reply(message, router.apply(message.body())))
                .completion();
    }

    /** Reads the clusters from the store, since other members add some. */
    private Void refreshDirectory() {
        directory.replaceKnown(store::clusters);
        return null;
    }
}
