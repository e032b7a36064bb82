package io.tocsin.collect.part;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.bus.Limits;
import io.tocsin.collect.CollectorContext;
import io.tocsin.collect.IntakeVerticle;
import io.tocsin.collect.OverloadAlert;
import io.tocsin.collect.Protocol;
import io.tocsin.collect.Stagger;
import io.tocsin.collect.alertmanager.AlertmanagerProtocol;
import io.tocsin.collect.bus.BusIntakeVerticle;
import io.tocsin.collect.capture.CaptureVerticle;
import io.tocsin.collect.checkin.CheckInVerticle;
import io.tocsin.collect.host.HostVerticle;
import io.tocsin.collect.http.TelemetryProtocol;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.collect.probe.ComponentHealthState;
import io.tocsin.collect.probe.ProbeHistory;
import io.tocsin.collect.probe.ProbeKind;
import io.tocsin.collect.probe.ProbeSettings;
import io.tocsin.collect.probe.ProbeVerticle;
import io.tocsin.collect.push.OtlpProtocol;
import io.tocsin.collect.push.PushSettings;
import io.tocsin.collect.push.RemoteWriteProtocol;
import io.tocsin.collect.push.SeriesFinder;
import io.tocsin.collect.query.QueryVerticle;
import io.tocsin.collect.scrape.DiscoveryKind;
import io.tocsin.collect.scrape.ScrapeVerticle;
import io.tocsin.collect.scrape.TargetMemory;
import io.tocsin.collect.webhook.WebhookAddresses;
import io.tocsin.collect.webhook.WebhookVerticle;
import io.tocsin.connect.Connector;
import io.tocsin.connect.ProxySettings;
import io.tocsin.membership.Membership;
import io.tocsin.membership.Ownership;
import io.tocsin.monitor.registry.Step;
import io.tocsin.platform.call.AppliancePart;
import io.tocsin.platform.call.Deployments;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.call.StartFailure;
import io.tocsin.platform.call.StatusReport;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.serve.Routes;
import io.tocsin.sources.HeapBudget;
import io.tocsin.sources.RuleCoverage;
import io.tocsin.store.DocumentStore;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Starts all sources of telemetry, applies changed settings to them and stops them. Its methods block, and are called by one
 * thread at a time.
 */
public final class CollectPart implements AppliancePart<CollectSettings> {
    private static final Duration OVERLOAD_CHECK_EVERY = Duration.ofSeconds(5);

    private final Vertx vertx;
    private final SourceKinds kinds;
    private final Services services;
    private final RuleCoverage watched;
    private final Deployments verticles;
    private final Ownership ownership;
    private final TimerClock clock;
    private final MeterRegistry registry;
    private final Routes routes;
    private final Step intakeReady;
    private final ComponentHealthState components = new ComponentHealthState();
    private final Map<String, ProbeVerticle> probes = new HashMap<>();
    private final Stagger probeTimes;
    private Limits limits;
    private CollectorContext context;
    private MetricsMapper metrics;
    private CheckInVerticle checkInWatch;
    private WebhookVerticle webhooks;
    private ScrapeVerticle scraper;
    private QueryVerticle queries;
    private ProxySettings proxies;
    private Connector connector;
    private Runnable stopRateLog = () -> {};
    private Runnable stopHistory = () -> {};
    private Runnable stopOverloadCheck = () -> {};

    /**
     * What the sources use of the rest of the appliance.
     *
     * @param ownership says which member watches check-ins, evaluates a cluster and scrapes a target
     * @param documents where the sources keep what all members need
     * @param history keeps the results of probes; it is closed with this part
     * @param targets where the API asks for the list of scrape targets
     * @param budget bounds what the sources remember
     * @param problems takes a subject such as {@code scrape job node} and its problem, or null if it has none
     * @param timeZone gives the key {@code time_zone}
     * @param silencedUntil gives until when the alert of a finding in a cluster would be silenced, or null
     * @param forWebhooks takes what is posted to incoming webhooks
     */
    public record Services(
            Ownership ownership,
            Documents documents,
            ProbeHistory history,
            Port<StatusReport> targets,
            HeapBudget budget,
            BiConsumer<String, String> problems,
            Supplier<ZoneId> timeZone,
            CheckInVerticle.Silences silencedUntil,
            WebhookVerticle.Member forWebhooks) {}

    /**
     * The shared documents of the sources.
     *
     * @param checkIns stores the state of each job that checks in
     * @param scrapeJobs stores the targets that each scrape job has found
     * @param queries stores what each query has reported and has yet to end
     * @param webhooks stores the secret address of each incoming webhook
     */
    public record Documents(
            DocumentStore checkIns, DocumentStore scrapeJobs, DocumentStore queries, DocumentStore webhooks) {}

    /**
     * The kinds that the settings may use.
     *
     * @param probes what probes can check
     * @param discoveries how scrape jobs can find their targets
     */
    public record SourceKinds(List<ProbeKind<?>> probes, List<DiscoveryKind<?>> discoveries) {}

    /**
     * Nothing runs before {@link #start}.
     *
     * @param watched says which rules read a scrape target
     * @param routes takes the routes that receive telemetry
     * @param intakeReady runs once they are added, and before the other sources start
     */
    public CollectPart(
            Vertx vertx,
            SourceKinds kinds,
            Services services,
            RuleCoverage watched,
            Routes routes,
            Step intakeReady,
            TimerClock clock,
            MeterRegistry registry) {
        this.vertx = vertx;
        this.kinds = kinds;
        this.services = services;
        this.watched = watched;
        this.ownership = services.ownership();
        this.clock = clock;
        this.probeTimes = new Stagger(clock);
        this.registry = registry;
        this.verticles = new Deployments(vertx);
        this.routes = routes;
        this.intakeReady = intakeReady;
    }

    @Override
    public void start(CollectSettings settings) throws StartFailure {
        this.limits = settings.limits();
        this.context = new CollectorContext(
                settings.host().cluster(),
                settings.host().node(),
                clock,
                registry,
                new AtomicLong(),
                new OverloadAlert(),
                ownership.sharing(),
                services.budget());
        // one for all metrics protocols, so that their samples of one node belong together
        this.metrics = new MetricsMapper(
                settings.sources().mapping(),
                settings.sources().exporters(),
                limits.infoLabels(),
                settings.maxSeries(),
                services.budget(),
                registry);
        startIntake(settings);
        intakeReady.run();
        startSources(settings);
    }

    /** Adds the routes that take telemetry. */
    private void startIntake(CollectSettings settings) throws StartFailure {
        DocumentStore checkIns = services.documents().checkIns();
        checkInWatch = new CheckInVerticle(
                settings.sources().checkIns(),
                new CheckInVerticle.Documents(checkIns::update, checkIns::all),
                routes,
                context,
                () -> ownership.owns(Membership.CLUSTER));
        verticles.deploy(checkInWatch.inZone(services.timeZone()).silencedBy(services.silencedUntil()));
        var addresses =
                new WebhookAddresses(vertx, ownership, services.documents().webhooks());
        webhooks = new WebhookVerticle(addresses, services.forWebhooks(), routes, context);
        webhooks.replace(settings.intake().webhooks());
        verticles.deploy(webhooks);
        List<Protocol> protocols = new ArrayList<>();
        if (settings.intake().http().enabled()) {
            TelemetryProtocol telemetry =
                    new TelemetryProtocol(vertx, settings.intake().http(), limits, context);
            if (ownership.self() != null) {
                verticles.deploy(telemetry.forwarder(ownership.self(), ownership::ownerOf));
            }
            protocols.add(telemetry.protocol());
        }
        if (settings.sources().alertmanager().enabled()) {
            protocols.add(AlertmanagerProtocol.of(
                    vertx,
                    settings.sources().alertmanager().heartbeats(),
                    settings.sources().mapping(),
                    settings.intake().http().maxBody(),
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
            verticles.deploy(new IntakeVerticle(protocol, routes, clock));
        }
    }

    /** Starts the sources that read the event bus, probe, scrape, query and sample this host. */
    private void startSources(CollectSettings settings) throws StartFailure {
        DocumentStore scrapeJobs = services.documents().scrapeJobs();
        if (settings.intake().bus().enabled()) {
            verticles.deploy(new BusIntakeVerticle(limits, context));
        }
        verticles.deploy(new CaptureVerticle(context));
        connect(settings.proxies());
        // nothing is evaluated before the start has ended, and thousands of running probes would slow it down
        Promise<Void> started = Promise.promise();
        applyProbes(settings.probes(), started.future());
        startQueries(settings);
        // placed as receivers are: each target has one member
        scraper = new ScrapeVerticle(
                        settings.sources().scrape(),
                        kinds.discoveries(),
                        settings.sources().mapping(),
                        metrics,
                        context,
                        connector)
                .remembering(new TargetMemory(
                        settings.sources().scrape().isEmpty() ? Map.of() : scrapeJobs.all(),
                        (job, document) -> scrapeJobs.update(job, any -> document)))
                .reporting(services.problems())
                .inCluster(ownership.self(), ownership::members, ownership::does)
                .listing(queries::list)
                .showing(watched)
                .listedAt(services.targets());
        ownership.onChange(scraper::recheck);
        verticles.deploy(scraper);
        if (settings.host().enabled()) {
            verticles.deploy(new HostVerticle(settings.host(), context));
        }
        started.complete();
        stopHistory = clock.every(ProbeHistory.STORE_EVERY, services.history()::storeSoon);
        stopRateLog = clock.every(IntakeRateLog.EVERY, new IntakeRateLog(registry)::check);
        stopOverloadCheck = clock.every(
                OVERLOAD_CHECK_EVERY,
                () -> services.problems().accept("load", context.overload().problem(clock.nanos())));
    }

    /** Puts the probes, scrape jobs, queries, check-ins, webhooks and mappings of exporters of a reloaded configuration in force. Blocks. */
    @Override
    public void apply(CollectSettings next) throws StartFailure {
        metrics.replaceExporters(next.sources().exporters());
        checkInWatch.replace(next.sources().checkIns());
        webhooks.replace(next.intake().webhooks());
        connect(next.proxies());
        applyProbes(next.probes(), Future.succeededFuture());
        Deployments.await(scraper.replace(next.sources().scrape(), connector), "scrape jobs");
        Deployments.await(queries.replace(next.sources().queries(), next.complete(), connector), "queries");
    }

    /** Stops the sources that have started, in the reverse order. */
    @Override
    public void close() {
        stopRateLog.run();
        stopOverloadCheck.run();
        stopHistory.run();
        verticles.close();
        services.history().close();
    }

    private void startQueries(CollectSettings settings) throws StartFailure {
        var members = new QueryVerticle.Members(ownership.self(), ownership::does);
        queries = new QueryVerticle(
                settings.sources().queries(),
                settings.complete(),
                settings.sources().mapping(),
                limits.infoLabels(),
                context,
                connector,
                services.documents().queries(),
                members);
        ownership.onChange(queries::recheck);
        verticles.deploy(queries);
    }

    private void connect(ProxySettings through) {
        if (!through.equals(proxies)) {
            proxies = through;
            connector = new Connector(vertx, "tocsin-probe-lookup", through);
        }
    }

    private void applyProbes(List<ProbeSettings> configured, Future<?> mayBegin) throws StartFailure {
        Map<String, ProbeVerticle> former = new HashMap<>(probes);
        components.configure(configured);
        services.history().configure(configured);
        for (ProbeSettings probe : configured) {
            ProbeKind<ProbeSettings.Target> kind = ProbeKind.of(probe, kinds.probes());
            Object madeOf = kind.usesProxies() ? List.of(probe, proxies) : probe;
            verticles.keep("probe " + probe.name(), madeOf, () -> {
                probes.put(probe.name(), new ProbeVerticle(probe, kind, components, probeTimes, context, connector));
                return probes.get(probe.name()).keepingIn(services.history()).beginningAfter(mayBegin);
            });
        }
        former.forEach((name, verticle) -> {
            if (configured.stream().noneMatch(probe -> probe.name().equals(name))) {
                verticles.remove("probe " + name);
                probes.remove(name);
            }
            if (probes.get(name) != verticle) {
                verticle.reportGone(configured, kinds.probes());
            }
        });
        // a removed probe may have had one more result before it stopped
        components.configure(configured);
    }
}
