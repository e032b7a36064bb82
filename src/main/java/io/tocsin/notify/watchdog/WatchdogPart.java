package io.tocsin.notify.watchdog;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.connect.Connector;
import io.tocsin.connect.ProxySettings;
import io.tocsin.platform.call.AppliancePart;
import io.tocsin.platform.call.Deployments;
import io.tocsin.platform.call.StartFailure;
import io.vertx.core.Vertx;
import java.util.function.Supplier;

/** Runs the watchdog while one is configured. It starts last and stops first, because its heartbeat vouches for all other parts. */
public final class WatchdogPart implements AppliancePart<WatchdogPart.Settings> {
    private final WatchdogVerticle.Site site;
    private final Supplier<Connector> connector;
    private final MeterRegistry registry;
    private final Deployments verticles;

    /**
     * What this part reads of the configuration.
     *
     * @param watchdog null if none is configured
     * @param proxies those of the connector; the watchdog is restarted when they change
     */
    public record Settings(WatchdogSettings watchdog, ProxySettings proxies) {}

    /** @param connector gives the connector of the receivers, with the proxies in force */
    public WatchdogPart(
            Vertx vertx, WatchdogVerticle.Site site, Supplier<Connector> connector, MeterRegistry registry) {
        this.site = site;
        this.connector = connector;
        this.registry = registry;
        this.verticles = new Deployments(vertx);
    }

    @Override
    public void start(Settings settings) throws StartFailure {
        apply(settings);
    }

    @Override
    public void apply(Settings settings) throws StartFailure {
        verticles.keep(
                "watchdog",
                settings.watchdog() == null ? null : settings,
                () -> new WatchdogVerticle(settings.watchdog(), site, connector.get(), registry));
    }

    @Override
    public void close() {
        verticles.close();
    }
}
