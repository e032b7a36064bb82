package io.tocsin.recover;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.connect.Connector;
import io.tocsin.connect.ProxySettings;
import io.tocsin.monitor.port.Commands;
import io.tocsin.platform.call.AppliancePart;
import io.tocsin.platform.call.Deployments;
import io.tocsin.platform.call.StartFailure;
import io.vertx.core.Vertx;
import java.time.Clock;
import java.util.List;

/** Starts what runs recovery actions, gives it changed actions and stops it. */
public final class RecoveryPart implements AppliancePart<RecoveryPart.Settings> {
    private final Vertx vertx;
    private final Commands commands;
    private final Clock clock;
    private final MeterRegistry registry;
    private final Deployments verticles;
    private Connector connector;
    private RecoveryVerticle recovery;

    /**
     * What this part reads of the configuration.
     *
     * @param actions the recovery actions
     * @param proxies how their webhooks are reached
     */
    public record Settings(List<RecoverySettings> actions, ProxySettings proxies) {}

    /** @param commands takes the outcome of each action */
    public RecoveryPart(Vertx vertx, Commands commands, Clock clock, MeterRegistry registry) {
        this.vertx = vertx;
        this.commands = commands;
        this.clock = clock;
        this.registry = registry;
        this.verticles = new Deployments(vertx);
    }

    @Override
    public void start(Settings settings) throws StartFailure {
        connector = new Connector(vertx, "tocsin-recovery-lookup", settings.proxies());
        recovery = new RecoveryVerticle(settings.actions(), connector, clock::instant, registry, commands);
        verticles.deploy(recovery);
    }

    @Override
    public void apply(Settings settings) {
        recovery.replace(settings.actions(), connector.through(settings::proxies));
    }

    @Override
    public void close() {
        verticles.close();
    }
}
