package io.tocsin.collect.scrape;

import io.micrometer.core.instrument.Gauge;
import io.tocsin.bus.Address;
import io.tocsin.bus.Decoded;
import io.tocsin.collect.CollectorContext;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.Stagger;
import io.tocsin.collect.TargetsResponse;
import io.tocsin.collect.TargetsResponse.JobProblem;
import io.tocsin.collect.TargetsResponse.QueryRun;
import io.tocsin.collect.TelemetryIntake;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.collect.metrics.ReportedNode;
import io.tocsin.connect.Connector;
import io.tocsin.connect.HttpTarget;
import io.tocsin.membership.Work;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.call.StatusReport;
import io.tocsin.sources.RuleCoverage;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.WorkerExecutor;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Scrapes the targets of {@code collect.scrape}. Each target is scraped by one of the members that find it. Answers what is
 * scraped, and with which result ({@link Address#TARGETS}).
 */
public final class ScrapeVerticle extends VerticleBase {
    private static final int THREADS = Math.max(2, Runtime.getRuntime().availableProcessors());

    /** Twice that of other sources, so that one very large page leaves room for those of the other targets. */
    private static final int MOST_MESSAGES = 2 * TelemetryIntake.MOST_MESSAGES;

    private List<ScrapeSettings> settings;
    private final List<DiscoveryKind<?>> kinds;
    private final MappingSettings mapping;
    private final MetricsMapper mapper;
    private final CollectorContext collector;
    private final SharedLines lines = new SharedLines();
    private final Stagger stagger;
    private Connector connector;
    private final Map<String, ScrapeJob> jobs = new LinkedHashMap<>();
    private final Map<ScrapeTarget, TargetScraper> scrapers = new ConcurrentHashMap<>();

    /** What each target has reported apart from its own series. It outlasts the scraper until the target is reported as gone. */
    private final Map<ScrapeTarget, Set<ReportedNode>> otherNodes = new HashMap<>();

    private Port<StatusReport> listPort;
    private Supplier<List<QueryRun>> queries = List::of;
    private RuleCoverage watched;
    private String self;
    private Supplier<List<String>> members = List::of;
    private Predicate<Work> isPlacedHere = any -> true;
    private TargetMemory memory = TargetMemory.NONE;
    private BiConsumer<String, String> problems = (subject, problem) -> {};
    private Runnable stopSearching = () -> {};
    private boolean stopped;
    private Context context;
    private TargetScraper.Scope scope;
    private TargetDiscovery.Scope sources;

    /**
     * For all jobs.
     *
     * @param kinds the ways in which jobs find their targets
     * @param mapping which labels name the cluster and the node
     * @param mapper converts samples to readings
     * @param collector this host, which reports failures of the collector itself
     * @param connector reaches the targets
     */
    public ScrapeVerticle(
            List<ScrapeSettings> settings,
            List<DiscoveryKind<?>> kinds,
            MappingSettings mapping,
            MetricsMapper mapper,
            CollectorContext collector,
            Connector connector) {
        this.settings = List.copyOf(settings);
        this.kinds = kinds;
        this.mapping = mapping;
        this.mapper = mapper;
        this.collector = collector;
        this.stagger = new Stagger(collector.clock());
        this.connector = connector;
    }

    /**
     * Shares the targets with other members. Call {@link #recheck} when the placement has changed.
     *
     * @param self {@code host:port} of this member; null if there are no others
     * @param members the same of all members
     * @param isPlacedHere whether this member should scrape a target
     */
    public ScrapeVerticle inCluster(String self, Supplier<List<String>> members, Predicate<Work> isPlacedHere) {
        this.self = self;
        this.members = members;
        this.isPlacedHere = isPlacedHere;
        return this;
    }

    /** Serves the list of targets at this port. */
    public ScrapeVerticle listedAt(Port<StatusReport> port) {
        listPort = port;
        return this;
    }

    /** Lists the queries of this member beside its targets; the supplier is called on this verticle's context. */
    public ScrapeVerticle listing(Supplier<List<QueryRun>> queries) {
        this.queries = queries;
        return this;
    }

    /** Lists with each target which alerts are watched on it. */
    public ScrapeVerticle showing(RuleCoverage watched) {
        this.watched = watched;
        return this;
    }

    /** Keeps the targets from one start to the next: those that have left meanwhile are gone, and none is lost with its source. */
    public ScrapeVerticle remembering(TargetMemory memory) {
        this.memory = memory;
        return this;
    }

    /**
     * Reports jobs whose targets cannot be found.
     *
     * @param problems takes a subject such as {@code scrape job node} and its problem, or null if it has none; also repeatedly
     */
    public ScrapeVerticle reporting(BiConsumer<String, String> problems) {
        this.problems = problems;
        return this;
    }

    @Override
    public Future<?> start() {
        context = vertx.getOrCreateContext();
        Gauge.builder("tocsin_scrape_targets", scrapers, Map::size)
                .description("Targets that this member scrapes")
                .register(collector.registry());
        TargetList list = new TargetList(vertx.eventBus(), self, members, this::own, mapper::programs);
        list.serve();
        if (listPort != null) {
            listPort.serve(context, list);
        }
        if (!settings.isEmpty()) {
            startScraping();
            settings.forEach(this::add);
        }
        return Future.succeededFuture();
    }

    private void startScraping() {
        // the limit only avoids warnings about blocked threads
        WorkerExecutor workers = vertx.createSharedWorkerExecutor("tocsin-scrape", THREADS, 10, TimeUnit.MINUTES);
        TelemetryIntake intake = new TelemetryIntake(vertx, "scrape", collector, MOST_MESSAGES).start();
        scope = new TargetScraper.Scope(workers, collector, mapping, mapper, intake, watched, new PageQueue(context));

        sources = discoveryScope();
        mapper.onChange(() -> context.runOnContext(any -> scrapers.values().forEach(TargetScraper::forgetSeries)));
        stopSearching = collector
                .clock()
                .every(
                        Duration.ZERO,
                        TargetDiscovery.SEARCH_EVERY,
                        () -> jobs.values().forEach(this::search));
    }

    private TargetDiscovery.Scope discoveryScope() {
        return new TargetDiscovery.Scope(mapping, collector, connector, vertx, scope.workers(), kinds);
    }

    private ScrapeJob add(ScrapeSettings job) {
        ScrapeJob former = jobs.get(job.job());
        ScrapeJob next = former == null
                ? new ScrapeJob(job, sources, memory, problem -> report(job, problem))
                : new ScrapeJob(job, sources, former, problem -> report(job, problem));
        jobs.put(job.job(), next);
        return next;
    }

    /**
     * Scrapes other jobs from now on. The targets of a job that is left out are reported as gone. A target that is scraped as
     * before is not touched. Any thread, once the verticle runs.
     *
     * @param reaching another connector than before has all targets reached anew
     */
    public Future<Void> replace(List<ScrapeSettings> others, Connector reaching) {
        Promise<Void> replaced = Promise.promise();
        context.runOnContext(turn -> {
            boolean reconnect = reaching != connector;
            connector = reaching;
            settings = List.copyOf(others);
            if (scope == null && !others.isEmpty()) {
                startScraping();
            } else if (scope != null && reconnect) {
                sources = discoveryScope();
            }
            List.copyOf(jobs.values()).stream()
                    .filter(job -> others.stream()
                            .noneMatch(
                                    other -> other.job().equals(job.settings().job())))
                    .forEach(this::remove);
            others.forEach(job -> replace(job, reconnect));
            replaced.complete();
        });
        return replaced.future();
    }

    private void replace(ScrapeSettings job, boolean reconnect) {
        ScrapeJob former = jobs.get(job.job());
        if (former != null && !reconnect && former.settings().equals(job)) {
            return;
        }
        if (former != null && (reconnect || !former.settings().scrapesLike(job))) {
            stopScrapers(former);
        }
        search(add(job));
    }

    private void remove(ScrapeJob job) {
        stopScrapers(job);
        jobs.remove(job.settings().job());
        offer(job, List.of());
        problems.accept("scrape job " + job.settings().job(), null);
        job.leaving().forEach(target -> reportGone(target, List.of(), true));
    }

    /** Their targets count as leaving until they are found again. */
    private void stopScrapers(ScrapeJob job) {
        for (TargetScraper scraper : scrapersOf(job)) {
            scraper.stop();
            scrapers.remove(scraper.target());
            job.leaves(scraper.target());
        }
    }

    @Override
    public Future<?> stop() {
        stopped = true;
        stopSearching.run();
        scrapers.values().forEach(TargetScraper::stop);
        if (self != null) {
            jobs.values().forEach(ScrapeJob::storeAgain);
        }
        if (scope != null) {
            scope.intake().stop();
            return scope.workers().close();
        }
        return Future.succeededFuture();
    }

    /** Takes over the targets that are now this member's, and leaves others to their members. Thread-safe. */
    public void recheck() {
        if (context != null) {
            context.runOnContext(any -> jobs.values().forEach(this::place));
        }
    }

    private void search(ScrapeJob job) {
        job.search(() -> place(job));
        job.checkCertificates(() ->
                scrapersOf(job).forEach(scraper -> scraper.reconnect(connection(job, scraper.target()))));
    }

    private void report(ScrapeSettings job, String problem) {
        if (!stopped && settings.contains(job)) {
            problems.accept("scrape job " + job.job(), problem);
        }
    }

    private HttpTarget connection(ScrapeJob job, ScrapeTarget target) {
        return job.clients().open(target, scrapers.size());
    }

    /** Starts and stops the scrapers of a job as targets and placement are now. */
    private void place(ScrapeJob job) {
        if (stopped || jobs.get(job.settings().job()) != job) {
            return;
        }
        offer(job, job.targets());
        Set<ScrapeTarget> present = new HashSet<>(job.targets());
        JobTargets all = new JobTargets(job.targets());
        int fleet = jobs.values().stream().mapToInt(any -> any.targets().size()).sum();
        for (ScrapeTarget target : job.targets()) {
            if (isScrapedHere(target)) {
                scrapers.computeIfAbsent(target, any -> start(job, target, fleet))
                        .shares(all.sharesNode(target), all.sharesSeries(target));
            }
        }
        for (TargetScraper scraper : scrapersOf(job)) {
            ScrapeTarget target = scraper.target();
            if (!present.contains(target) || !isScrapedHere(target)) {
                scraper.stop();
                scrapers.remove(target);
            }
            if (!present.contains(target)) {
                job.leaves(target);
            } else if (!isScrapedHere(target)) {
                otherNodes.remove(target);
            }
        }
        List<ScrapeTarget> gone = job.gone();
        if (!gone.isEmpty()) {
            Map<List<Object>, List<Map<String, String>>> labels = jobs.values().stream()
                    .flatMap(any -> any.targets().stream())
                    .collect(Collectors.groupingBy(
                            ScrapeTarget::seriesKey, Collectors.mapping(ScrapeTarget::labels, Collectors.toList())));
            for (ScrapeTarget target : gone) {
                List<Map<String, String>> successors = labels.getOrDefault(target.seriesKey(), List.of());
                job.reported(
                        target,
                        all.continues(target)
                                ? Future.succeededFuture()
                                : reportGone(target, successors, !all.hasNodeOf(target)));
                if (all.continues(target)) {
                    otherNodes.remove(target);
                }
            }
        }
        job.store();
    }

    /** Targets on loopback never move, as each member has its own. */
    private void offer(ScrapeJob job, List<ScrapeTarget> targets) {
        if (collector.sharing().isOneOfSeveral()) {
            collector
                    .sharing()
                    .offer(
                            "scrape job " + job.settings().job(),
                            targets.stream()
                                    .filter(target -> !target.address().lacksQuery()
                                            && !target.address().isLocal())
                                    .map(job.clients()::offer)
                                    .toList());
        }
    }

    private List<TargetScraper> scrapersOf(ScrapeJob job) {
        return scrapers.values().stream()
                .filter(scraper -> scraper.target().job().equals(job.settings().job()))
                .toList();
    }

    /**
     * Reports the series of a target as gone; if other targets have its identity, only the series with its former labels.
     *
     * @param successors the labels of the targets that go on with its series
     * @param last whether its job has no other target on its node
     */
    private Future<?> reportGone(ScrapeTarget target, List<Map<String, String>> successors, boolean last) {
        Map<String, String> former = successors.isEmpty() ? Map.of() : mapper.formerLabels(target.labels(), successors);
        Future<?> report = successors.isEmpty()
                ? send(now -> goneWithOtherNodes(target, last, now))
                : former.isEmpty() ? Future.succeededFuture() : send(now -> List.of(target.relabelled(former, now)));
        return report.onSuccess(any -> {
            if (!scrapers.containsKey(target)) {
                otherNodes.remove(target);
            }
        });
    }

    private Future<?> send(Function<Instant, List<Telemetry>> messages) {
        return scope.intake().take(now -> new Decoded(messages.apply(now), List.of()), false);
    }

    /** What another target reports too goes on, as when one of a pair of federated Prometheus servers is removed. */
    private List<Telemetry> goneWithOtherNodes(ScrapeTarget target, boolean last, Instant now) {
        Stream<Telemetry> others = otherNodes.getOrDefault(target, Set.of()).stream()
                .filter(node -> scrapers.keySet().stream()
                        .noneMatch(other ->
                                otherNodes.getOrDefault(other, Set.of()).contains(node)))
                .map(node -> node.gone(target.whyGone(), now));
        return Stream.concat(Stream.of(target.gone(last, now)), others).toList();
    }

    /** Each member scrapes the targets on its own host. */
    private boolean isScrapedHere(ScrapeTarget target) {
        return !target.address().lacksQuery() && (target.address().isLocal() || isPlacedHere.test(target.work()));
    }

    private TargetScraper start(ScrapeJob job, ScrapeTarget target, int fleet) {
        Set<ReportedNode> reported = otherNodes.computeIfAbsent(target, any -> ConcurrentHashMap.newKeySet());
        TargetScraper scraper =
                new TargetScraper(scope, job.settings(), target, connection(job, target), lines, reported);
        scraper.start(stagger, fleet);
        return scraper;
    }

    /** What this member scrapes, and what it cannot find. */
    private TargetsResponse own() {
        return new TargetsResponse(
                scrapers.values().stream()
                        .sorted(Comparator.comparing(scraper -> scraper.target().key()))
                        .map(scraper -> scraper.status(self))
                        .toList(),
                jobs.values().stream()
                        .flatMap(job -> job.problems().stream()
                                .map(text -> new JobProblem(job.settings().job(), Text.clean(text))))
                        .toList(),
                queries.get());
    }
}
