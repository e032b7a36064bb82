package io.tocsin.collect.query;

import io.tocsin.collect.CollectorContext;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.TargetsResponse.QueryRun;
import io.tocsin.collect.TelemetryIntake;
import io.tocsin.collect.query.QueryHistory.Stored;
import io.tocsin.collect.query.QueryStatus.State;
import io.tocsin.connect.Connector;
import io.tocsin.membership.Work;
import io.tocsin.model.Sha256;
import io.tocsin.store.DocumentKind;
import io.tocsin.store.DocumentStore;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Runs the queries of {@code collect.queries}. One member runs all queries of a server, so that it alone decides whether the server
 * has failed. That member also ends the series and alerts of queries that were removed, also while no member ran.
 */
public final class QueryVerticle extends VerticleBase {
    /** What each query and server has reported and has yet to end. */
    public static final DocumentKind DOCUMENTS = DocumentKind.of("query", "state of a query");

    /** How often unfinished removals are tried again, and the placement is reviewed. */
    private static final Duration REVIEW_EVERY = Duration.ofSeconds(15);

    private final ResultMapper mapper;
    private final CollectorContext collector;
    private final DocumentStore documents;
    private final Members members;
    private final Map<String, QueryRunner> runners = new ConcurrentHashMap<>();
    private final Map<String, QueryServer> servers = new HashMap<>();

    /** By the name of their document: those of the queries and servers of this member, and of removed ones until they are done. */
    private final Map<String, QueryReporter> reporters = new HashMap<>();

    private volatile List<QuerySettings> settings;
    private volatile QueryReporter.Scope scope;

    private Connector connector;
    private QueryClient client;
    private Runnable cancelReview = () -> {};
    private boolean complete;
    private boolean searchDue = true;
    private boolean searching;
    private ResultClusters resultClusters = ResultClusters.UNKNOWN;
    private boolean readsClusters;
    private boolean stopped;

    /**
     * How queries are shared with other members. Call {@link #recheck} when the placement has changed.
     *
     * @param self {@code host:port} of this member; null if there are no others
     * @param isPlacedHere whether this member should run the queries of a server
     */
    public record Members(String self, Predicate<Work> isPlacedHere) {}

    /**
     * For all queries.
     *
     * @param complete false if a mistake in the configuration may hide further queries; a stored one then does not count as removed
     * @param mapping which labels name the cluster and the node
     * @param infoLabels the labels that distinguish no series
     * @param connector reaches the servers
     * @param documents those of the kind {@link #DOCUMENTS}
     */
    public QueryVerticle(
            List<QuerySettings> settings,
            boolean complete,
            MappingSettings mapping,
            Set<String> infoLabels,
            CollectorContext collector,
            Connector connector,
            DocumentStore documents,
            Members members) {
        this.settings = List.copyOf(settings);
        this.complete = complete;
        this.mapper = new ResultMapper(mapping, infoLabels);
        this.collector = collector;
        this.connector = connector;
        this.documents = documents;
        this.members = members;
    }

    @Override
    public Future<?> start() {
        TelemetryIntake intake = new TelemetryIntake(vertx, "query", collector, TelemetryIntake.MOST_MESSAGES);
        client = new QueryClient(vertx, connector, collector);
        scope = new QueryReporter.Scope(context, collector, intake, documents);
        review();
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        stopped = true;
        cancelReview.run();
        runners.values().forEach(QueryRunner::stop);
        servers.values().forEach(QueryServer::stop);
        return Future.succeededFuture();
    }

    /**
     * Runs other queries from now on. One with the same settings is not touched, a changed one goes on with its series, and those of
     * a removed one end. Any thread, once the verticle runs.
     *
     * @param allOfThem as {@code complete} of the constructor
     * @param reaching another connector than before has all servers reached anew
     */
    public Future<Void> replace(List<QuerySettings> others, boolean allOfThem, Connector reaching) {
        Promise<Void> replaced = Promise.promise();
        context.runOnContext(turn -> {
            if (reaching != connector) {
                connector = reaching;
                client = new QueryClient(vertx, reaching, collector);
            }
            searchDue |= !settings.equals(others);
            settings = List.copyOf(others);
            complete = allOfThem;
            review();
            replaced.complete();
        });
        return replaced.future();
    }

    /** Takes over the servers that are now this member's, and leaves the others to their members. Thread-safe. */
    public void recheck() {
        if (scope != null) {
            context.runOnContext(turn -> {
                searchDue = true;
                review();
            });
        }
    }

    /** Every configured query with its last run on this member, for {@code GET /api/v1/targets}. Thread-safe. */
    public List<QueryRun> list() {
        String why = "no member runs it at present; do all members have it in their configuration?";
        List<QueryRun> list = new ArrayList<>();
        for (QuerySettings query : settings) {
            QueryRunner runner = runners.get(query.name());
            list.add(
                    runner == null
                            ? QueryStatus.of(State.NOT_RUNNING, why).shown(query, null)
                            : runner.status().shown(query, members.self()));
        }
        return list;
    }

    /** Makes what runs here agree with the settings and the placement. */
    private void review() {
        if (stopped) {
            return;
        }
        readResultClusters();
        collector
                .sharing()
                .offer(
                        "queries",
                        settings.stream()
                                .map(query -> client.offer(query, workOf(query.server())))
                                .toList());
        run(settings.stream().filter(query -> isPlacedHere(query.server())).toList());
        endOthers();
        if (searchDue && complete && !searching) {
            searchRemoved();
        }
        cancelReview.run();
        if (!settings.isEmpty() || !reporters.isEmpty() || searching) {
            cancelReview = collector.clock().after(REVIEW_EVERY, this::review);
        }
    }

    private boolean isPlacedHere(String server) {
        return members.isPlacedHere().test(workOf(server));
    }

    private Work workOf(String server) {
        return resultClusters.workOf(server, settings, mapper.mapping());
    }

    /** Reads them at each review while they decide the placement. If the store is unavailable, those of the last time stay. */
    private void readResultClusters() {
        if (readsClusters || settings.isEmpty() || !collector.sharing().lacksLinks()) {
            return;
        }
        readsClusters = true;
        context.executeBlocking(() -> ResultClusters.of(documents.all()), true).onComplete(found -> {
            if (found.succeeded() && !found.result().equals(resultClusters)) {
                resultClusters = found.result();
                review();
            }
            readsClusters = false;
        });
    }

    private void run(List<QuerySettings> here) {
        Map<String, QuerySettings> byName =
                here.stream().collect(Collectors.toMap(QuerySettings::name, query -> query));
        Map<String, List<QuerySettings>> byServer = here.stream().collect(Collectors.groupingBy(QuerySettings::server));
        for (String name : List.copyOf(runners.keySet())) {
            if (!runners.get(name).runs(byName.get(name), client)) {
                runners.remove(name).stop();
            }
        }
        for (String url : List.copyOf(servers.keySet())) {
            if (!byServer.containsKey(url)) {
                servers.remove(url).stop();
            }
        }
        byServer.forEach((url, queries) -> servers.computeIfAbsent(
                        url, any -> new QueryServer(url, reporter(documentOf(url), url), collector))
                .use(queries, client));
        here.stream().filter(query -> !runners.containsKey(query.name())).forEach(this::start);
    }

    private void start(QuerySettings query) {
        QueryReporter reporter = reporter(query.name(), query.server());
        QueryRunner runner = new QueryRunner(query, client, mapper, servers.get(query.server()), reporter);
        runners.put(query.name(), runner);
        runner.start();
    }

    private QueryReporter reporter(String name, String server) {
        return reporters
                .computeIfAbsent(name, any -> new QueryReporter(scope, name, server))
                .of(server);
    }

    /** No query has such a name, as it contains a blank. */
    private static String documentOf(String server) {
        return "server " + Sha256.hex(server);
    }

    private Set<String> configuredDocuments() {
        Set<String> names = new HashSet<>();
        settings.forEach(query -> names.addAll(List.of(query.name(), documentOf(query.server()))));
        return names;
    }

    /** Lets go of what another member runs, and ends what is no longer configured. */
    private void endOthers() {
        Set<String> configured = configuredDocuments();
        Set<String> running = new HashSet<>(runners.keySet());
        servers.keySet().forEach(url -> running.add(documentOf(url)));
        for (String name : List.copyOf(reporters.keySet())) {
            if (running.contains(name)) {
                continue;
            }
            if (configured.contains(name) || reporters.get(name).isDone()) {
                reporters.remove(name).close();
            } else {
                reporters.get(name).remove();
            }
        }
    }

    /** Finds the stored queries and servers that are no longer configured; if the store is unavailable, at the next review. */
    private void searchRemoved() {
        searchDue = false;
        searching = true;
        Set<String> configured = configuredDocuments();
        context.executeBlocking(() -> serversOfOthers(configured), true).onComplete(found -> {
            searching = false;
            if (found.failed()) {
                searchDue = true;
                return;
            }
            found.result().forEach((name, server) -> {
                if (isPlacedHere(server)) {
                    reporters.computeIfAbsent(name, any -> new QueryReporter(scope, name, server));
                }
            });
            review();
        });
    }

    /** The server of each stored document that has none of these names. Blocks. */
    private Map<String, String> serversOfOthers(Set<String> configured) {
        Map<String, String> others = new HashMap<>();
        documents.all().forEach((name, document) -> {
            Stored stored = configured.contains(name) ? null : QueryReporter.decode(name, document);
            if (stored != null) {
                others.put(name, stored.server());
            }
        });
        return others;
    }
}
