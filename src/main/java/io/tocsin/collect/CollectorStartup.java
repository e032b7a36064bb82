package io.tocsin.collect;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.tocsin.bus.Limits;
import io.tocsin.collect.alertmanager.AlertmanagerProtocol;
import io.tocsin.collect.bus.BusIntakeVerticle;
import io.tocsin.collect.capture.CaptureVerticle;
import io.tocsin.collect.checkin.CheckInVerticle;
import io.tocsin.collect.host.HostVerticle;
import io.tocsin.collect.http.TelemetryProtocol;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.collect.probe.ComponentHealthState;
import io.tocsin.collect.probe.ProbeSettings;
import io.tocsin.collect.probe.ProbeVerticle;
import io.tocsin.collect.push.OtlpProtocol;
import io.tocsin.collect.push.PushSettings;
import io.tocsin.collect.push.RemoteWriteProtocol;
import io.tocsin.collect.push.SeriesFinder;
import io.tocsin.collect.scrape.ScrapeVerticle;
import io.tocsin.collect.scrape.TargetMemory;
import io.tocsin.connect.Connector;
import io.tocsin.connect.ProxySettings;
import io.tocsin.membership.Membership;
import io.tocsin.membership.Ownership;
import io.tocsin.platform.call.Deployments;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.call.StartFailure;
import io.tocsin.platform.call.StatusReport;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.serve.Routes;
import io.tocsin.store.DocumentStore;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Deploys the verticles that collect telemetry, and gives them reloaded settings. */
public final class CollectorStartup {
    private final CollectSettings settings;
    private final Vertx vertx;
    private final Deployments parts;
    private final Port<StatusReport> targets;
    private final Ownership ownership;
    private final TimerClock clock;
    private final PrometheusMeterRegistry registry;
    private final Limits limits;
    private final CollectorContext context;
    private final MetricsMapper metrics;
    private final ComponentHealthState components = new ComponentHealthState();
    private final Map<String, ProbeVerticle> probes = new HashMap<>();
    private CheckInVerticle checkInWatch;
    private ScrapeVerticle scraper;
    private ProxySettings proxies;
    private Connector connector;

    public CollectorStartup(
            CollectSettings settings,
            Vertx vertx,
            Deployments parts,
            Port<StatusReport> targets,
            Ownership ownership,
            SeriesPlaces places,
            TimerClock clock,
            PrometheusMeterRegistry registry) {
        this.settings = settings;
        this.vertx = vertx;
        this.parts = parts;
        this.targets = targets;
        this.ownership = ownership;
        this.clock = clock;
        this.registry = registry;
        this.limits = settings.limits();
        this.context =
                new CollectorContext(settings.host().cluster(), settings.host().node(), clock, registry);
        // one for all metrics protocols, so that their samples of one node belong together
        this.metrics = new MetricsMapper(
                settings.sources().mapping(),
                settings.sources().exporters(),
                limits.infoLabels(),
                settings.maxSeries(),
                places,
                registry);
    }

    /** Adds the routes that take telemetry; call it before the API opens. */
    public void startIntake(Routes routes, DocumentStore checkIns) throws StartFailure {
        checkInWatch = new CheckInVerticle(
                settings.sources().checkIns(),
                new CheckInVerticle.Documents(checkIns::update, checkIns::all),
                routes,
                context,
                () -> ownership.owns(Membership.CLUSTER));
        parts.deploy(checkInWatch);
        List<Protocol> protocols = new ArrayList<>();
        if (settings.httpIntake().enabled()) {
            TelemetryProtocol telemetry = new TelemetryProtocol(vertx, settings.httpIntake(), limits, context);
            if (ownership.self() != null) {
                parts.deploy(telemetry.forwarder(ownership.self(), ownership::ownerOf));
            }
            protocols.add(telemetry.protocol());
        }
        if (settings.sources().alertmanager().enabled()) {
            protocols.add(AlertmanagerProtocol.of(
                    vertx,
                    settings.sources().alertmanager().heartbeats(),
                    settings.sources().mapping(),
                    settings.httpIntake().maxBody(),
                    limits,
                    context));
        }
        if (settings.sources().push().enabled()) {
            PushSettings push = settings.sources().push();
            SeriesFinder series = new SeriesFinder(metrics, settings.sources().mapping());
            protocols.add(RemoteWriteProtocol.of(vertx, push, series, context));
            protocols.add(
                    OtlpProtocol.of(vertx, push, series, settings.sources().mapping(), context));
        }
        for (Protocol protocol : protocols) {
            parts.deploy(new IntakeVerticle(protocol, routes, clock));
        }
    }

    /** Starts what reads the event bus, probes, scrapes and samples this host. */
    public void startSources(DocumentStore scrapeJobs, BiConsumer<String, String> problems) throws StartFailure {
        if (settings.busIntake().enabled()) {
            parts.deploy(new BusIntakeVerticle(limits, context));
        }
        parts.deploy(new CaptureVerticle(context));
        connect(settings.proxies());
        applyProbes(settings.probes());
        // placed as receivers are: each target has one member
        scraper = new ScrapeVerticle(
                        settings.sources().scrape(), settings.sources().mapping(), metrics, context, connector)
                .remembering(new TargetMemory(
                        settings.sources().scrape().isEmpty() ? Map.of() : scrapeJobs.all(),
                        (job, document) -> scrapeJobs.update(job, any -> document)))
                .reporting(problems)
                .inCluster(ownership.self(), ownership::members, target -> ownership.deliversTo("scrape " + target))
                .listedAt(targets);
        ownership.onChange(scraper::recheck);
        parts.deploy(scraper);
        if (settings.host().enabled()) {
            parts.deploy(new HostVerticle(settings.host(), clock, registry));
        }
    }

    /** Puts the probes, scrape jobs, check-ins and mappings of exporters of a reloaded configuration in force. Blocks. */
    public void apply(CollectSettings next) throws StartFailure {
        metrics.replaceExporters(next.sources().exporters());
        checkInWatch.replace(next.sources().checkIns());
        connect(next.proxies());
        applyProbes(next.probes());
        Deployments.await(scraper.replace(next.sources().scrape(), connector), "scrape jobs");
    }

    private void connect(ProxySettings through) {
        if (!through.equals(proxies)) {
            proxies = through;
            connector = new Connector(vertx, "tocsin-probe-lookup", through);
        }
    }

    private void applyProbes(List<ProbeSettings> configured) throws StartFailure {
        Map<String, ProbeVerticle> former = new HashMap<>(probes);
        for (ProbeSettings probe : configured) {
            Object madeOf = probe.target() instanceof ProbeSettings.Http ? List.of(probe, proxies) : probe;
            parts.keep("probe " + probe.name(), madeOf, () -> {
                probes.put(probe.name(), new ProbeVerticle(probe, components, context, connector));
                return probes.get(probe.name());
            });
        }
        former.forEach((name, verticle) -> {
            if (configured.stream().noneMatch(probe -> probe.name().equals(name))) {
                parts.remove("probe " + name);
                probes.remove(name);
            }
            if (probes.get(name) != verticle) {
                verticle.reportGone(configured);
            }
        });
    }
}
