package io.tocsin;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.tocsin.api.ApiPorts;
import io.tocsin.api.ApiSources;
import io.tocsin.api.ApiVerticle;
import io.tocsin.api.Readiness;
import io.tocsin.api.RuleReloads;
import io.tocsin.api.access.SessionKey;
import io.tocsin.api.answer.AnswerLinks;
import io.tocsin.api.runbook.Runbooks;
import io.tocsin.bus.Address;
import io.tocsin.collect.checkin.CheckInSettings;
import io.tocsin.collect.part.CollectPart;
import io.tocsin.collect.probe.ProbeHistory;
import io.tocsin.collect.query.QueryVerticle;
import io.tocsin.collect.webhook.WebhookAddresses;
import io.tocsin.collect.webhook.WebhookVerticle;
import io.tocsin.config.Kinds;
import io.tocsin.config.Settings;
import io.tocsin.config.reload.FormerReceivers;
import io.tocsin.config.reload.ReceiverNames;
import io.tocsin.config.reload.Reconfiguration;
import io.tocsin.config.reload.RemovedReceivers;
import io.tocsin.config.reload.RuleReload;
import io.tocsin.config.reload.RunningAppliance;
import io.tocsin.connect.Connector;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.cache.RuleCache;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.membership.ApplianceClock;
import io.tocsin.membership.HazelcastSettings;
import io.tocsin.membership.LocalMember;
import io.tocsin.membership.MembersSeen;
import io.tocsin.membership.Membership;
import io.tocsin.model.Head;
import io.tocsin.monitor.health.ClockJumps;
import io.tocsin.monitor.health.MemberHealthReporter;
import io.tocsin.monitor.health.MemberProblems;
import io.tocsin.monitor.health.MemberStatusVerticle;
import io.tocsin.monitor.health.PagingReport;
import io.tocsin.monitor.health.SetupReporter;
import io.tocsin.monitor.part.MonitorPart;
import io.tocsin.monitor.part.SeriesCapacity;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.Commands;
import io.tocsin.monitor.port.MonitorPorts;
import io.tocsin.monitor.port.Query;
import io.tocsin.monitor.simulate.CriticalRouting;
import io.tocsin.notify.NotifyCalls;
import io.tocsin.notify.NotifyPorts;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.part.NotifyPart;
import io.tocsin.notify.watchdog.WatchdogPart;
import io.tocsin.notify.watchdog.WatchdogVerticle;
import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.service.OnCallPart;
import io.tocsin.oncall.service.OnCallPorts;
import io.tocsin.platform.call.AppliancePart;
import io.tocsin.platform.call.Deployments;
import io.tocsin.platform.call.LocalCodec;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.call.StartFailure;
import io.tocsin.platform.call.StatusReport;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.platform.process.MetricCatalogue;
import io.tocsin.platform.process.ProcessMetrics;
import io.tocsin.plugin.PluginPart;
import io.tocsin.recover.RecoveryPart;
import io.tocsin.replay.LocalRecording;
import io.tocsin.replay.ReplayVerticle;
import io.tocsin.replay.Replays;
import io.tocsin.report.ReportPart;
import io.tocsin.report.Reports;
import io.tocsin.serve.Routes;
import io.tocsin.sources.TelemetryBatch;
import io.tocsin.store.DocumentKind;
import io.tocsin.store.DocumentStore;
import io.tocsin.store.LeaseHolder;
import io.tocsin.store.SqlStore;
import io.tocsin.store.Store;
import io.tocsin.store.StoreUpkeep;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The whole product in one object, and the only place that wires its parts. Starts downstream parts first (store, notifiers,
 * lanes) and the sources of telemetry last; ends in the reverse order. The API's address is bound before any notification
 * can be sent, and served once everything runs. A test can start one in its own process.
 */
public final class Appliance implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Appliance.class);
    private static final DocumentKind MEMBERS_SEEN = DocumentKind.of("member_seen", "known member");
    private static final Duration DRAIN = Duration.ofMillis(500);
    private static final Duration STORE_EVERY = Duration.ofSeconds(2);

    private final Settings settings;
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final ProcessMetrics processMetrics = new ProcessMetrics();
    private final OnCall onCall;
    private final ApplianceClock clock;
    private final SeriesCapacity capacity;
    private final Reconfiguration reconfiguration;

    /** What stops each part whose start has begun, the latest first. */
    private final Deque<Runnable> stops = new ArrayDeque<>();

    private RuleReload reload;
    private RuleSet rules;
    private Store store;
    private Membership members;
    private Vertx vertx;
    private ApiPorts ports;
    private AnswerLinks answerLinks;
    private Deployments http;
    private ApiVerticle api;
    private Reports reports;
    private ProbeHistory probeHistory;
    private NotifyPart notifiers;
    private RemovedReceivers removedReceivers;
    private MonitorPart monitor;
    private MemberHealthReporter memberHealth;
    private MemberProblems problems;

    private Appliance(Settings settings, Clock wall) {
        this.settings = settings;
        this.onCall = new OnCall(ReceiverNames.of(settings.receivers()), settings.onCall());
        this.clock = new ApplianceClock(wall);
        this.capacity = new SeriesCapacity(settings.telemetry().maxSeries());
        this.reconfiguration = new Reconfiguration(settings);
    }

    /**
     * Starts an appliance. When this returns, it accepts telemetry.
     *
     * @param settings the configuration
     * @param wall the wall clock; may jump. A {@link TimerClock} also has the timers of collectors, notifiers, reloads and
     *     the API; without a Hazelcast cluster, what it counts as time that has passed is no jump
     * @throws StartException with every reason why it cannot start; nothing is left running
     */
    public static Appliance start(Settings settings, Clock wall) throws StartException {
        return start(settings, wall, awaited -> {});
    }

    /** @param waitsFor is told what each stage of the start waits for, in words that complete "waiting for" */
    static Appliance start(Settings settings, Clock wall, Consumer<String> waitsFor) throws StartException {
        Appliance appliance = new Appliance(settings, wall);
        try {
            appliance.begin(waitsFor);
            return appliance;
        } catch (StartException fault) {
            appliance.close();
            throw fault;
        } catch (StartFailure failure) {
            appliance.close();
            throw new StartException(List.of(failure.getMessage()), failure.getCause());
        } catch (RuntimeException fault) {
            appliance.close();
            throw new StartException(List.of(Deployments.reason(fault)), fault);
        }
    }

    private void begin(Consumer<String> waitsFor) throws StartException, StartFailure {
        Connector.disableNameCache();
        processMetrics.bind(registry);
        MetricCatalogue.register(registry);
        reload = new RuleReload(settings, clock);
        CompletableFuture<RuleSet> loading = CompletableFuture.supplyAsync(this::loadRules);
        waitsFor.accept("the store to open");
        store = SqlStore.open(settings.store(), registry, clock, leaseHolder());
        store.beginStart();
        UnsafeSettings unsafe = new UnsafeSettings(settings);
        unsafe.refuseIfNew(store, store.documents(MEMBERS_SEEN).all().keySet());
        waitsFor.accept("the rules to compile");
        loaded(loading);
        rules = reload.share(store, numeric(settings.hazelcast().host()), onCall.get()::knows, clock::nanos);
        store.saveRules(rules.hash(), rules.rules(), reload.stored(rules));
        MetricCatalogue.register(registry, rules.rules());
        settings.movedHours().announce(store, rules);
        waitsFor.accept("the event bus and the other members");
        joinMembers();
        problems = MemberProblems.start(
                vertx,
                ports.monitor().commands().caller(),
                settings.host().cluster(),
                settings.host().node());
        unsafe.report(problems);
        SessionKey key = SessionKey.of(settings.http().accounts());
        if (key.problem() != null) {
            LOG.error(LogFamily.FAILURE, "❌ {}", key.problem());
        }
        problems.report("session key", key.problem());
        answerLinks = new AnswerLinks(
                key,
                settings.http().answerLinks(),
                clock::instant,
                receiver -> onCall.get().personOf(receiver).orElse(receiver));
        waitsFor.accept("the API and the receivers");
        Routes routes = new Routes(vertx);
        bindApi(routes);
        startNotifiers(routes);
        start(new RecoveryPart(vertx, ports.monitor().commands().caller(), clock, registry), PartSettings::recovery);
        waitsFor.accept("the monitored clusters to be restored");
        startMonitorAndOnCall();
        start(reportPart(), Settings::report);
        startMemberStatus(key);
        startReload();
        waitsFor.accept("the sources of telemetry");
        PluginPart plugins = new PluginPart(vertx, settings.store().data(), problems::report, clock, registry);
        start(plugins, Settings::verticles);
        start(collectors(routes), PartSettings::collectors);
        start(watchdog(), PartSettings::watchdog);
        reconfiguration.started();
        Deployments.await(memberHealth.ready(), "announcement to the other members");
        store.endStart();
        plugins.open();
        scheduleUpkeep();
        ClockJumps.start(vertx, clock.agreed(), problems);
    }

    private RuleSet loadRules() {
        RuleCache.useFolder(settings.store().data().resolve(RuleCache.IN_DATA));
        try {
            return reload.load();
        } catch (RuleProblems problems) {
            throw new CompletionException(problems);
        }
    }

    private RuleSet loaded(CompletableFuture<RuleSet> loading) throws StartException {
        try {
            return reload.guarded(store, loading.join());
        } catch (RuleProblems brokenGuards) {
            return fallBack(brokenGuards);
        } catch (CompletionException fault) {
            if (fault.getCause() instanceof RuleProblems found) {
                return fallBack(found);
            }
            throw fault;
        }
    }

    private RuleSet fallBack(RuleProblems found) throws StartException {
        try {
            return reload.fallBack(store, found);
        } catch (RuleProblems none) {
            throw new StartException(
                    none.problems().stream()
                            .map(problem -> settings.rules().path() + "/" + problem)
                            .toList(),
                    none);
        }
    }

    /** This process as the store knows it: the address at which other members reach it. */
    private LeaseHolder leaseHolder() {
        HazelcastSettings bus = settings.hazelcast();
        return LeaseHolder.of(
                bus.enabled()
                        ? numeric(bus.host()) + ":" + bus.port()
                        : settings.host().node());
    }

    private static String numeric(String host) {
        try {
            return InetAddress.getByName(host).getHostAddress();
        } catch (UnknownHostException unknown) {
            // reported when it is to be bound
            return host;
        }
    }

    private void joinMembers() throws StartFailure {
        // the wall clock as it is: members agree on a time of their own where it jumps
        LocalMember self = LocalMember.of(
                        settings.host().node(), settings.store().shared(), clock::wallInstant)
                .withLiveProcesses(store.leases()::liveProcesses)
                .withNanos(clock::nanos);
        // Vert.x' file cache would leave its folder behind when the process is killed, and nothing needs it
        VertxOptions options = new VertxOptions()
                .setFileSystemOptions(
                        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false));
        members = new Membership(settings.hazelcast(), self, options, registry).remembering(membersSeen());
        reload.joined(members);
        vertx = Deployments.await(members.start(), "event bus and its cluster");
        clock.joined(vertx, members.clock());
        ports = new ApiPorts(
                new MonitorPorts(clock),
                new OnCallPorts(clock),
                new NotifyPorts(clock),
                new Port<>(StatusReport.class, clock),
                new Port<>(RuleReloads.class, clock),
                new Port<>(Replays.class, clock));
        http = new Deployments(vertx);
        vertx.eventBus().registerDefaultCodec(TelemetryBatch.class, new LocalCodec<>(TelemetryBatch.class));
    }

    /** Members of an earlier release have noted nothing. They count as having been together, so that their loss still pages. */
    private MembersSeen membersSeen() {
        // read first, as a member stores its first note before it takes a cluster
        boolean ranBefore =
                settings.hazelcast().members().size() > 1 && !store.clusters().isEmpty();
        DocumentStore seen = store.documents(MEMBERS_SEEN);
        Set<String> noted = seen.all().keySet();
        if (noted.isEmpty() && ranBefore) {
            return MembersSeen.all();
        }
        if (noted.isEmpty()) {
            seen.update(MembersSeen.SET_UP, any -> "begun");
        }
        return new MembersSeen(noted, entry -> seen.update(entry, any -> "seen"));
    }

    private void bindApi(Routes routes) throws StartFailure {
        Supplier<Readiness> readiness = () -> new Readiness(
                members.joined(),
                store.reachable(),
                true,
                monitor.restored(),
                monitor.problem().orElse(null),
                monitor.notMonitored().size());
        Supplier<List<String>> receivers = () -> reconfiguration.inForce().receiversWithoutWays().stream()
                .map(ReceiverSettings::name)
                .toList();
        reports = new Reports(vertx, store, onCall, this::timeZone, clock::instant);
        probeHistory = new ProbeHistory(store.probes(), clock);
        api = new ApiVerticle(
                        settings.http(),
                        routes,
                        new ApiSources(
                                ports, store.history(), readiness, registry, clock, clock::followedInstant, receivers))
                .auditTo(store.audit(), members.memberName())
                .through(() -> reconfiguration.inForce().proxies())
                .answerTo(answerLinks, store.usedLinks())
                .notes(store.notes())
                .reports(reports)
                .probes(probeHistory)
                .paging(pagingReport())
                .timeZone(this::timeZone)
                .link(() -> reconfiguration.inForce().link())
                .runbooks(Runbooks.beside(settings.rules().path()))
                .startClosed();
        http.deploy(api);
    }

    private PagingReport pagingReport() {
        return new PagingReport(
                ports.monitor().queries(),
                ports.notifiers().receivers().caller(),
                () -> ports.onCall().requests().caller().list(Duration.ofDays(1)),
                this::pagingInForce,
                clock);
    }

    private PagingReport.InForce pagingInForce() {
        Settings present = reconfiguration.inForce();
        return new PagingReport.InForce(
                present.sources().checkIns().values().stream()
                        .map(CheckInSettings::labelsWithPlace)
                        .toList(),
                members.setupDifferences(),
                present.watchdog() != null);
    }

    /** Starts a part with its section of the settings. It is reloaded after the parts before it, and stopped before them. */
    private <S> void start(AppliancePart<S> part, Function<Settings, S> section) throws StartFailure {
        stops.push(part::close);
        part.start(section.apply(settings));
        reconfiguration.add(part, section);
    }

    /** Starts a verticle between the parts that takes no reloaded settings. */
    private void deploy(VerticleBase verticle) throws StartFailure {
        Deployments deployment = new Deployments(vertx);
        stops.push(deployment::close);
        deployment.deploy(verticle);
    }

    private void startNotifiers(Routes routes) throws StartFailure {
        notifiers = new NotifyPart(
                new NotifyPart.Member(vertx, store, members, clock, registry),
                Kinds.RECEIVERS,
                new NotifyCalls(ports.notifiers(), ports.monitor(), ports.onCall(), onCall),
                routes,
                answerLinks,
                onCall);
        FormerReceivers former = new FormerReceivers(store, members.ownership(), problems);
        removedReceivers = new RemovedReceivers(
                reconfiguration, former, notifiers::dispatch, notifiers::stop, onCall, store, clock);
        start(notifiers, PartSettings::notifiers);
        start(removedReceivers, Function.identity());
        members.ownership().onChange(removedReceivers::reviewSoon);
    }

    private void startMonitorAndOnCall() throws StartFailure {
        var inputs =
                new MonitorPart.Inputs(rules, onCall, removedReceivers::outputs, capacity.forLanes(), this::timeZone);
        monitor = new MonitorPart(vertx, store, members, ports.monitor(), inputs, problems, clock, registry);
        OnCallPart people = new OnCallPart(
                vertx, onCall, store, members.ownership(), ports.onCall(), monitor::storedSilences, clock);
        people.readTimesIn(this::timeZone);
        people.warnOfGapsIn(() -> monitor.rules().routes().namesByRow());
        people.spareFromTests(() -> monitor.rules().routedReceivers());
        people.load();
        start(monitor, PartSettings::monitor);
        deploy(replays());
        start(people, PartSettings::onCall);
    }

    /** The verticle that answers from the recording, which the monitor must have started. */
    private ReplayVerticle replays() {
        var member = new ReplayVerticle.Member(
                store,
                members.ownership(),
                ports.monitor(),
                monitor::rules,
                receiver -> onCall.get().isPersonal(receiver)
                        || removedReceivers.outputs().incidentReceivers().contains(receiver),
                this::timeZone,
                problem -> problems.report("recording", problem),
                clock);
        var recording = new LocalRecording(settings.telemetry().record(), monitor.recorder());
        return new ReplayVerticle(recording, member, capacity::isCrowded, ports.replays(), registry);
    }

    /** The key {@code time_zone} at present. */
    private ZoneId timeZone() {
        return reconfiguration.inForce().report().zone();
    }

    private SetupReporter.InForce setupInForce() {
        Settings present = reconfiguration.inForce();
        return new SetupReporter.InForce(
                monitor.rules(),
                new CriticalRouting.Receivers(onCall.get(), PartSettings.logs(present)),
                removedReceivers.outputs().removed().keySet(),
                present.rules().zone(),
                present.watchdog() != null,
                present.store().shared());
    }

    private void startMemberStatus(SessionKey key) throws StartFailure {
        memberHealth = new MemberHealthReporter(members, rules.hash(), monitor::problem);
        deploy(new MemberStatusVerticle(
                store.leases(),
                members,
                new SetupReporter(vertx, members, this::setupInForce, key.fingerprint(), problems, clock),
                memberHealth::check,
                clock,
                registry,
                ports.monitor().members(),
                settings.hazelcast()
                        .openPorts(settings.http().accounts().required())
                        .orElse(null)));
    }

    private void startReload() throws StartFailure {
        RunningAppliance target = new RunningAppliance(
                reconfiguration, removedReceivers::outputs, monitor.receiverHold(), onCall, store, problems, clock);
        // of a copy, the first reload reports why the file is refused
        if (!settings.origin().isCopy()) {
            target.report(settings.mistakes().isEmpty() ? null : String.join("; ", settings.mistakes()));
        }
        reload.onChange(memberHealth::rulesChanged);
        var lanes = new RuleReload.Lanes(
                next -> capacity.objection(() -> monitor.growthUnder(next)),
                monitor::changeRules,
                () -> ports.monitor().queries().caller().ask(Query.ruleInputs()));
        deploy(reload.verticle(
                store, registry, ports.rules(), ports.monitor().commands().caller(), target, lanes));
    }

    private CollectPart collectors(Routes routes) {
        var services = new CollectPart.Services(
                members.ownership(),
                new CollectPart.Documents(
                        store.documents(DocumentKind.CHECK_INS),
                        store.documents(DocumentKind.SCRAPE_JOBS),
                        store.documents(QueryVerticle.DOCUMENTS),
                        store.documents(WebhookAddresses.DOCUMENTS)),
                probeHistory,
                ports.targets(),
                capacity.forCollectors(),
                problems::report,
                this::timeZone,
                monitor::silencedUntil,
                forWebhooks());
        var kinds = new CollectPart.SourceKinds(Kinds.PROBES, Kinds.DISCOVERIES);
        return new CollectPart(vertx, kinds, services, monitor.watched(), routes, this::openApi, clock, registry);
    }

    /** The alerts of all webhooks are in one cluster, so that no edit parts an alert from its end. */
    private WebhookVerticle.Member forWebhooks() {
        // longer than the router retries, so that no attempt is still under way when the next message of its key
        // follows
        Commands commands = ports.monitor().commands().caller(Duration.ofMinutes(2));
        return new WebhookVerticle.Member(
                message -> commands.execute(new Command.Posted(Head.DEFAULT_CLUSTER, message)),
                store::isTemporary,
                () -> reconfiguration.inForce().link());
    }

    private void openApi() throws StartFailure {
        Deployments.await(api.open(), "http");
        vertx.eventBus().publish(Address.AUDIT, StartupBanner.auditEntry(rules), Address.LOCAL);
    }

    private ReportPart reportPart() {
        return new ReportPart(
                vertx,
                reports,
                store,
                onCall,
                ports.onCall().testMessages(),
                () -> members.ownership().owns(Membership.CLUSTER),
                clock);
    }

    private WatchdogPart watchdog() {
        var site = new WatchdogVerticle.Site(
                members.memberName(),
                () -> members.ownership().owns(Membership.CLUSTER),
                since -> store.outbox().failedPage(since, PartSettings.logs(reconfiguration.inForce())),
                clock);
        return new WatchdogPart(vertx, site, notifiers::connector, registry);
    }

    private void scheduleUpkeep() {
        vertx.setPeriodic(
                STORE_EVERY.toMillis(),
                any -> problems.report(
                        "store", store.problem().or(store.rewinds()::problem).orElse(null)));
        vertx.setPeriodic(
                SeriesCapacity.CHECK_EVERY.toMillis(),
                any -> problems.report("series", capacity.problem(registry, clock.instant()), capacity.isCritical()));
        vertx.setPeriodic(
                STORE_EVERY.toMillis(),
                any -> problems.reportNetwork(members.ownership().sharing()));
        new StoreUpkeep(vertx, store, clock).start();
    }

    /**
     * Logs the start banner.
     *
     * @param warnings about the configuration, logged before it, a line each
     */
    public void announce(List<String> warnings) {
        if (settings.origin().isCopy()) {
            LOG.warn(
                    LogFamily.FAILURE,
                    "⚠️ {} was refused, so the last active configuration is used",
                    settings.origin().file());
        }
        settings.mistakes().forEach(mistake -> LOG.error(LogFamily.FAILURE, "❌ {}", mistake));
        warnings.forEach(warning -> LOG.warn(LogFamily.ACTION, "⚠️ {}", warning));
        Set<String> unknown = StartupBanner.missingReceivers(settings, rules, onCall.get());
        if (!unknown.isEmpty()) {
            LOG.warn(
                    LogFamily.ACTION,
                    "⚠️ there is no receiver {}: what rules route there is not sent; see ./tocsin help notifications",
                    String.join(" or ", unknown));
        }
        Set<String> actions = new TreeSet<>(rules.recoveryActions());
        settings.recovery().forEach(action -> actions.remove(action.name()));
        if (!actions.isEmpty()) {
            LOG.warn(
                    LogFamily.ACTION,
                    "⚠️ there is no recovery action {}: rules ask for it, but nothing is run; see ./tocsin help guides/recovery-actions",
                    String.join(" or ", actions));
        }
        LOG.info(
                LogFamily.SUCCESS,
                StartupBanner.of(settings, rules, reload.source(), members, address())
                        .toString());
    }

    /** Whether this process can do its work without a restart. */
    boolean healthy() {
        return monitor.problem().isEmpty();
    }

    /** How many series this process holds. */
    int series() {
        return capacity.forLanes().held();
    }

    /** The API's address, {@code http://host:port}. */
    public String address() {
        return api.address();
    }

    /** The event bus, for verticles that run in the same process. */
    public Vertx vertx() {
        return vertx;
    }

    /** Requests a reload of rules, configuration, accounts and certificates; returns at once. */
    void reload() {
        api.reloadAccess();
        ports.rules()
                .caller(Duration.ofSeconds(30))
                .reloadOnSignal()
                .onFailure(fault -> LOG.debug(LogFamily.ACTION, "no reload: {}", Deployments.reason(fault)));
    }

    /** The metrics. */
    public PrometheusMeterRegistry metrics() {
        return registry;
    }

    /** Announces the end, so that other members take over while this one finishes. A lone member just stops. */
    private void drain() {
        if (memberHealth != null && members.size() > 1) {
            try {
                Deployments.await(memberHealth.leave().timeout(DRAIN.toMillis(), TimeUnit.MILLISECONDS));
            } catch (StartFailure unanswered) {
                LOG.debug("the end was not announced: {}", Deployments.reason(unanswered));
            }
        }
    }

    /** Ends in order: no more telemetry in, lanes finish, notifiers finish, the bus is left, the store closes. */
    @Override
    public void close() {
        reconfiguration.close();
        drain();
        if (http != null) {
            http.close();
        }
        while (!stops.isEmpty()) {
            stops.pop().run();
        }
        if (monitor != null) {
            monitor.endRecording();
        }
        if (members != null) {
            members.stop().toCompletionStage().toCompletableFuture().join();
        }
        if (store != null) {
            store.close();
        }
        if (reload != null) {
            reload.close();
        }
        processMetrics.close();
        registry.close();
    }
}
