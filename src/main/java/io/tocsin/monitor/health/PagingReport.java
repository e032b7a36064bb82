package io.tocsin.monitor.health;

import io.tocsin.bus.Failure;
import io.tocsin.membership.Membership;
import io.tocsin.membership.SetupDifference;
import io.tocsin.model.Head;
import io.tocsin.model.Text;
import io.tocsin.monitor.port.Queries;
import io.tocsin.monitor.port.Query;
import io.tocsin.monitor.port.ReceiversResponse;
import io.tocsin.oncall.service.OnCallResponse;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.call.StatusReport;
import io.tocsin.platform.json.JsonBinder;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Answers whether a page would arrive. It tests the route of each set of labels that is in use at the owner of its cluster, and has
 * {@link PagingVerdict} judge them. A test is kept until its basis changes, while the health of receivers is read for each request. For
 * one event loop.
 */
public final class PagingReport implements StatusReport {
    /** Each set of labels costs a simulation. */
    private static final int MOST_ROUTES = 16;

    /** A test whose result may move with the clock is repeated once in this period, which begins with the hours of rows. */
    private static final Duration KEPT = Duration.ofMinutes(2);

    /** The same for any other test, as a member of an earlier release does not say what has changed. */
    private static final Duration KEPT_IF_STEADY = Duration.ofHours(1);

    /** Shorter than a command waits for its answer. The tests go on, and the next request gets them. */
    private static final Duration PATIENCE = Duration.ofSeconds(13);

    /** Rows may read these, but they differ from alert to alert. */
    private static final Set<String> OF_THE_ALERT = Set.of("node", "type", "subject", "severity");

    private final Queries queries;
    private final StatusReport receivers;
    private final Supplier<Future<OnCallResponse>> onCall;
    private final Supplier<InForce> inForce;
    private final Clock clock;
    private final Map<Map<String, String>, Test> tested = new HashMap<>();
    private List<Object> testedFor = List.of();

    private record Test(Future<JsonObject> preview, Instant at) {
        /** A silence that the test has met will end, so such a result is not steady either. */
        boolean isOutdated(Instant now, boolean steady) {
            if (!preview.succeeded()) {
                return preview.failed();
            }
            boolean silenced = objects(preview.result().getJsonArray("steps"))
                    .anyMatch(step -> step.getString("suppressed") != null);
            long period = (steady && !silenced ? KEPT_IF_STEADY : KEPT).toMillis();
            return at.toEpochMilli() / period != now.toEpochMilli() / period;
        }
    }

    /**
     * What is in force on this member.
     *
     * @param jobs the labels of each configured job, with {@code cluster} and {@code node}; a monitor knows them only once the job has run on a node
     * @param differences the members whose configuration differs
     * @param watchdog whether one is configured
     */
    public record InForce(List<Map<String, String>> jobs, List<SetupDifference> differences, boolean watchdog) {}

    /**
     * For one member.
     *
     * @param receivers gives the document of {@code GET /api/v1/receivers}
     * @param onCall gives that of {@code GET /api/v1/oncall}
     */
    public PagingReport(
            Port<Queries> queries,
            StatusReport receivers,
            Supplier<Future<OnCallResponse>> onCall,
            Supplier<InForce> inForce,
            Clock clock) {
        this.queries = queries.caller(PATIENCE);
        this.receivers = receivers;
        this.onCall = onCall;
        this.inForce = inForce;
        this.clock = clock;
    }

    /** The document of {@code GET /api/v1/paging}. Fails if an owner does not respond, as the answer is then unknown. */
    @Override
    public Future<JsonObject> get() {
        InForce present = inForce.get();
        Future<JsonArray> basis = queries.ask(Query.routeBasis());
        Future<JsonObject> status = receivers.get();
        Future<OnCallResponse> people = onCall.get();
        return Future.all(basis, status, people)
                .compose(all -> {
                    PagingVerdict verdict = new PagingVerdict(
                            JsonBinder.fromJson(status.result(), ReceiversResponse.class), people.result());
                    forgetOutdatedTests(basis.result(), verdict.logs(), present);
                    return test(Map.of(), verdict).compose(plain -> {
                        List<String> routedBy = plain.getJsonArray("routed_by", new JsonArray()).stream()
                                .map(String::valueOf)
                                .toList();
                        return setsInUse(routedBy, present).compose(sets -> judge(sets, routedBy, plain, verdict));
                    });
                })
                .map(answer -> answer.put("watchdog", present.watchdog()).put("notes", notes(present)))
                .timeout(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                .recover(fault -> fault instanceof TimeoutException
                        ? unknown("the routes are still being tested")
                        : Future.failedFuture(fault));
    }

    private static <T> Future<T> unknown(String why) {
        return Refusals.failed(Failure.BUSY, why + "; try again in a second");
    }

    private Future<JsonObject> judge(
            List<Map<String, String>> sets, List<String> routedBy, JsonObject plain, PagingVerdict verdict) {
        List<Map<String, String>> labelled =
                sets.stream().filter(set -> !set.isEmpty()).toList();
        List<Map<String, String>> asked = labelled.stream().limit(MOST_ROUTES).toList();
        List<String> unasked = routedBy.stream()
                .filter(name -> labelled.stream().noneMatch(set -> set.containsKey(name)))
                .toList();
        tested.keySet().removeIf(labels -> !labels.isEmpty() && !asked.contains(labels));
        // one after another, so that a person's own test of the routes is not refused meanwhile
        Future<?> done = Future.succeededFuture();
        for (Map<String, String> labels : asked) {
            done = done.compose(before -> test(labels, verdict)).map(preview -> verdict.add(labels, true, preview));
        }
        return done.map(all -> verdict.add(
                        Map.of(), sets.isEmpty() || labelled.size() < sets.size() || routedBy.isEmpty(), plain)
                .json(labelled.size() - asked.size(), unasked));
    }

    private void forgetOutdatedTests(JsonArray basis, List<String> logs, InForce present) {
        if (!List.of(basis, logs).equals(testedFor)) {
            testedFor = List.of(basis, logs);
            tested.clear();
        }
        // a member that differs may be of another version, and tell no basis
        boolean steady = present.differences().isEmpty() && objects(basis).allMatch(lane -> lane.getBoolean("steady"));
        tested.values().removeIf(test -> test.isOutdated(clock.instant(), steady));
    }

    private Future<JsonObject> test(Map<String, String> labels, PagingVerdict verdict) {
        List<String> words = Stream.concat(PagingVerdict.words(labels).stream(), Stream.of("severity=critical"))
                .toList();
        return tested.computeIfAbsent(
                        labels, _ -> new Test(queries.ask(Query.firstPages(words, verdict.logs())), clock.instant()))
                .preview();
    }

    /** As far as rows read them, the most common one first. Where members differ, it also matters who owns the cluster. */
    private Future<List<Map<String, String>>> setsInUse(List<String> routedBy, InForce present) {
        Set<String> names = new TreeSet<>(routedBy);
        names.removeAll(OF_THE_ALERT);
        if (present.differences().stream().anyMatch(SetupDifference::hasOtherNames)) {
            names.add("cluster");
        }
        if (names.isEmpty()) {
            return Future.succeededFuture(List.of());
        }
        return queries.ask(Query.clusters())
                .compose(clusters -> queries.ask(Query.labelSets(List.copyOf(names), present.jobs()))
                        .compose(found -> {
                            Map<String, JsonArray> byCluster = new HashMap<>();
                            objects(found)
                                    .forEach(one -> byCluster.put(one.getString("cluster"), one.getJsonArray("sets")));
                            for (String cluster : objects(clusters)
                                    .map(one -> one.getString("cluster"))
                                    .toList()) {
                                if (byCluster.putIfAbsent(cluster, new JsonArray()) == null) {
                                    return unknown("the owner of cluster " + Text.clean(cluster) + " does not respond");
                                }
                            }
                            byCluster.remove(Membership.CLUSTER);
                            return Future.succeededFuture(mostCommonFirst(byCluster, names, present.jobs()));
                        }));
    }

    private static List<Map<String, String>> mostCommonFirst(
            Map<String, JsonArray> byCluster, Set<String> names, List<Map<String, String>> jobs) {
        Map<Map<String, String>, Integer> counts = new HashMap<>();
        jobs.stream()
                .filter(job -> !byCluster.containsKey(job.get("cluster")))
                .forEach(labels -> counts.merge(only(names, labels), 1, Integer::sum));
        byCluster.forEach((cluster, sets) -> {
            objects(sets)
                    .forEach(one -> counts.merge(
                            only(names, one.getJsonObject("labels").getMap()), one.getInteger("count"), Integer::sum));
            // a cluster that only gets the alerts of other systems has no nodes while all is well
            if (sets.isEmpty() && names.contains("cluster") && !cluster.equals(Head.DEFAULT_CLUSTER)) {
                counts.putIfAbsent(Map.of("cluster", cluster), 0);
            }
        });
        Map<Map<String, String>, String> texts = new HashMap<>();
        counts.keySet().forEach(set -> texts.put(set, String.join(" ", PagingVerdict.words(set))));
        return counts.keySet().stream()
                .sorted(Comparator.comparing((Map<String, String> set) -> -counts.get(set))
                        .thenComparing(texts::get))
                .toList();
    }

    private static Stream<JsonObject> objects(JsonArray all) {
        return all.stream().map(JsonObject.class::cast);
    }

    private static Map<String, String> only(Set<String> names, Map<String, ?> labels) {
        return names.stream()
                .filter(labels::containsKey)
                .collect(Collectors.toMap(name -> name, name -> String.valueOf(labels.get(name))));
    }

    private static JsonArray notes(InForce present) {
        JsonArray notes = new JsonArray();
        present.differences().forEach(one -> notes.add(one.text()));
        return present.watchdog()
                ? notes
                : notes.add("There is no watchdog, so nobody is told if Tocsin itself fails.");
    }
}
