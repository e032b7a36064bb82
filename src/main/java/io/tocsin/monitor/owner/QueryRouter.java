package io.tocsin.monitor.owner;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.bus.Failure;
import io.tocsin.membership.Ownership;
import io.tocsin.model.Head;
import io.tocsin.model.Text;
import io.tocsin.monitor.lane.ClusterDirectory;
import io.tocsin.monitor.port.Queries;
import io.tocsin.monitor.port.Query;
import io.tocsin.monitor.query.LaneQueries;
import io.tocsin.monitor.query.RuleInputReport;
import io.tocsin.platform.call.Refusals;
import io.tocsin.store.Store;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Routes a query to every lane that may have the answer, in this member and others, and merges their answers. */
final class QueryRouter implements Queries {
    /** Short, since a page waits for it even if a member is suspended. */
    private static final DeliveryOptions TIMEOUT = new DeliveryOptions().setSendTimeout(1500);

    /** Longer than the owner may take to evaluate a rule or to search its series, shorter than the API waits. */
    private static final DeliveryOptions WHY_NOT_TIMEOUT = new DeliveryOptions().setSendTimeout(4500);

    /** Longer than the owner may take to test the routes. */
    private static final DeliveryOptions SIMULATION_TIMEOUT = new DeliveryOptions().setSendTimeout(12_500);

    private final Vertx vertx;
    private final ClusterDirectory directory;
    private final Store store;
    private final Ownership ownership;
    private final MeterRegistry registry;

    QueryRouter(Vertx vertx, ClusterDirectory directory, Store store, Ownership ownership, MeterRegistry registry) {
        this.vertx = vertx;
        this.directory = directory;
        this.store = store;
        this.ownership = ownership;
        this.registry = registry;
    }

    @Override
    public <R> Future<R> ask(Query<R> asked) {
        JsonObject query = asked.json();
        if (query.getString("what").equals("route-test")) {
            return testRoutes(query).map(asked.result()::cast);
        }
        if (query.getString("what").equals("cluster-of")) {
            return findCluster(query).map(asked.result()::cast);
        }
        boolean needsCluster =
                Set.of("why-not", "series").contains(query.getString("what")) && query.getString("cluster") == null;
        Future<JsonObject> complete = needsCluster
                ? findCluster(query).map(cluster -> query.copy().put("cluster", cluster))
                : Future.succeededFuture(query);
        return complete.compose(named -> request(named).compose(answers -> merge(named, answers)))
                .map(asked.result()::cast);
    }

    /** The owners of its nodes say what these are like. The owner of its cluster simulates it, as members may have other receivers. */
    private Future<JsonObject> testRoutes(JsonObject query) {
        return request(query.copy().put("what", "route-test-clusters"))
                .map(answers -> query.put("clusters", joined(answers)))
                .compose(complete ->
                        directory.lanes().get(0).query(complete.copy().put("what", "route-test-cluster")))
                .compose(cluster -> request(query.put("cluster", cluster)))
                .map(answers -> answers.get(0)
                        .getJsonObject("result")
                        .put("member", answers.get(0).getString("member")));
    }

    /** The cluster of a query that names none: the only one, the one with the query's node, or the default. */
    private Future<String> findCluster(JsonObject query) {
        String node = query.getString("node");
        List<String> all = List.copyOf(directory.known());
        if (all.size() == 1 || node == null || "series".equals(query.getString("what"))) {
            return Future.succeededFuture(all.size() == 1 ? all.get(0) : Head.DEFAULT_CLUSTER);
        }
        return request(new JsonObject().put("what", "clusters-of").put("node", node))
                .compose(answers -> {
                    // a member whose release is not known yet may answer with something else
                    List<String> known = answers.stream()
                            .map(answer -> answer.getValue("result"))
                            .flatMap(result -> result instanceof JsonArray names ? names.stream() : Stream.empty())
                            .map(String.class::cast)
                            .distinct()
                            .sorted()
                            .toList();
                    return known.size() > 1
                            ? Refusals.failed(
                                    Failure.INVALID,
                                    "cluster: there is a node " + Text.clean(Text.cut(node, 80)) + " in "
                                            + String.join(", ", known) + "; name one of them")
                            : Future.succeededFuture(known.isEmpty() ? Head.DEFAULT_CLUSTER : known.get(0));
                });
    }

    /**
     * Queries the owner of the cluster that the query names, or all members if it names none. In the latter case,
     * members that do not answer are left out.
     *
     * @return one answer for each lane
     */
    private Future<List<JsonObject>> request(JsonObject query) {
        String cluster = query.getString("cluster");
        if (cluster != null) {
            String owner = ownership.ownerOf(cluster);
            return owner == null || owner.equals(ownership.self()) ? requestLanes(query) : requestMember(owner, query);
        }
        List<Future<List<JsonObject>>> answers = new ArrayList<>(List.of(requestLanes(query)));
        requestOthers(query).forEach(answer -> answers.add(answer.otherwise(List.of())));
        return Future.all(answers).map(all -> all(answers));
    }

    /**
     * Finds the cluster of an open alert by a query to all members: only the owner knows an alert that it cannot write to
     * the store.
     *
     * @return empty if no member has the alert; fails with {@link Failure#BUSY} if the one that has it may be one that does
     *     not answer
     */
    Future<Optional<String>> findOpenAlert(String id) {
        JsonObject query = new JsonObject().put("what", "open").put("alert_id", id);
        List<Future<List<JsonObject>>> answers = new ArrayList<>(List.of(requestLanes(query)));
        answers.addAll(requestOthers(query));
        return Future.join(answers).transform(joined -> {
            Optional<String> cluster = all(
                            answers.stream().filter(Future::succeeded).toList())
                    .stream()
                    .map(answer -> answer.getString("result"))
                    .filter(Objects::nonNull)
                    .findFirst();
            return cluster.isPresent() || joined.succeeded()
                    ? Future.succeededFuture(cluster)
                    : Refusals.failed(
                            Failure.BUSY,
                            "alert " + Text.clean(Text.cut(id, 80))
                                    + " was not found, but not all members answered; try again in a second");
        });
    }

    /** Asks all members which of these alerts they have open. Never fails. */
    Future<AlertCatchUp.OpenAtOwners> openAmong(List<String> ids) {
        JsonObject query = new JsonObject().put("what", "open").put("alert_ids", new JsonArray(ids));
        List<Future<List<JsonObject>>> answers = new ArrayList<>(List.of(requestLanes(query)));
        answers.addAll(requestOthers(query));
        return Future.join(answers).transform(joined -> {
            List<JsonObject> given =
                    all(answers.stream().filter(Future::succeeded).toList());
            boolean complete = joined.succeeded() && !ownership.minority();
            Set<String> open = joined(given).stream().map(String.class::cast).collect(Collectors.toSet());
            return Future.succeededFuture(new AlertCatchUp.OpenAtOwners(open, complete));
        });
    }

    private List<Future<List<JsonObject>>> requestOthers(JsonObject query) {
        return ownership.members().stream()
                .filter(member -> !member.equals(ownership.self()) && ownership.self() != null)
                .map(member -> requestMember(member, query))
                .toList();
    }

    private static List<JsonObject> all(List<Future<List<JsonObject>>> answers) {
        return answers.stream().flatMap(answer -> answer.result().stream()).toList();
    }

    private Future<List<JsonObject>> requestMember(String member, JsonObject query) {
        DeliveryOptions timeout = switch (query.getString("what")) {
            case "why-not", "rule-inputs" -> WHY_NOT_TIMEOUT;
            case "route-test", "newest-readings" -> SIMULATION_TIMEOUT;
            default -> TIMEOUT;
        };
        return vertx.eventBus()
                .<JsonArray>request(Address.MEMBER_QUERY + member, query, timeout)
                .map(reply -> reply.body().stream().map(JsonObject.class::cast).toList());
    }

    private Future<List<JsonObject>> requestLanes(JsonObject query) {
        String cluster = query.getString("cluster");
        List<Future<Object>> answers = new ArrayList<>();
        for (int lane = 0; lane < directory.lanes().size(); lane++) {
            if (cluster == null || lane == directory.laneOf(cluster)) {
                answers.add(directory.lanes().get(lane).query(query));
            }
        }
        return Future.all(answers)
                .map(all -> answers.stream()
                        .map(answer -> JsonObject.of("result", answer.result(), "member", ownership.self()))
                        .toList());
    }

    /** Answers a query of another member. Any application can send here, so an invalid one must not reach a lane. */
    Future<JsonArray> fromMember(Object request) {
        if (request instanceof JsonObject query
                && CommandRouter.isText(query, "what")
                && (query.getValue("cluster") == null || CommandRouter.isText(query, "cluster"))) {
            return requestLanes(query).map(JsonArray::new);
        }
        registry.counter("tocsin_member_requests_refused_total", "what", "question")
                .increment();
        return Refusals.failed(Failure.INVALID, "expected a JSON object with what");
    }

    private Future<Object> merge(JsonObject query, List<JsonObject> answers) {
        String cluster = query.getString("cluster");
        if (cluster != null) {
            return answers.get(0).getValue("result") == null
                    ? withoutMonitor(cluster)
                    : Future.succeededFuture(answers.get(0).getValue("result"));
        }
        return Future.succeededFuture(
                switch (query.getString("what")) {
                    case "clusters" ->
                        new JsonArray(List.copyOf(clusters(answers).values()));
                    case "rule-inputs" ->
                        RuleInputReport.merge(
                                answers, ownership.self() == null ? List.of() : ownership.members(), directory.known());
                    case "tally" -> LaneQueries.sumOpenAlerts(answers);
                    case "figures",
                            "incident",
                            "label-sets",
                            "notified",
                            "silenced",
                            "receivers",
                            "recipients",
                            "route-basis",
                            "team-choices" -> joined(answers);
                    case "rules" -> RuleCounters.merge(answers);
                    default ->
                        throw new IllegalArgumentException("the query " + query.getString("what") + " needs a cluster");
                });
    }

    /** During a takeover, a cluster has no monitor for a moment. */
    private Future<Object> withoutMonitor(String cluster) {
        String name = Text.clean(Text.cut(cluster, 80));
        return directory.known().contains(cluster)
                ? Refusals.failed(Failure.ELSEWHERE, "cluster " + name + " changes its owner; try again in a second")
                : Refusals.failed(Failure.NOT_FOUND, "there is no cluster " + name);
    }

    /** The entries of all lists. */
    private static JsonArray joined(List<JsonObject> answers) {
        JsonArray all = new JsonArray();
        for (JsonObject answer : answers) {
            if (answer.getValue("result") instanceof JsonArray some) {
                all.addAll(some);
            }
        }
        return all;
    }

    /**
     * The clusters by name. A member that was suspended may still report clusters that it lost, so the highest epoch
     * counts. A cluster that no member reports is listed with its owner from the store.
     */
    private Map<String, JsonObject> clusters(List<JsonObject> answers) {
        Map<String, JsonObject> clusters = new TreeMap<>();
        for (JsonObject answer : answers) {
            answer.getJsonArray("result").forEach(one -> {
                JsonObject cluster = ((JsonObject) one).put("owner", answer.getString("member"));
                clusters.merge(cluster.getString("cluster"), cluster, (a, b) -> epoch(b) > epoch(a) ? b : a);
            });
        }
        store.leases().ofClusters().forEach((name, held) -> {
            if (held.place() == null && !directory.known().contains(name)) {
                return;
            }
            JsonObject answer = clusters.get(name);
            if (answer == null || epoch(answer) < held.epoch()) {
                String owner = ownership.self() == null ? null : held.place();
                boolean restoring = answer != null && answer.getBoolean("restoring", false);
                clusters.put(name, LaneQueries.unavailable(name, owner, held.epoch(), restoring));
            }
        });
        return clusters;
    }

    private static long epoch(JsonObject cluster) {
        return cluster.getLong("epoch", 0L);
    }
}
