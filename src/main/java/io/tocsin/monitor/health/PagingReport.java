package io.tocsin.monitor.health;

import io.tocsin.bus.Failure;
import io.tocsin.membership.Membership;
import io.tocsin.membership.SetupDifference;
import io.tocsin.model.Head;
import io.tocsin.model.Text;
import io.tocsin.monitor.port.Queries;
import io.tocsin.monitor.port.Query;
import io.tocsin.monitor.port.ReceiversResponse;
import io.tocsin.monitor.simulate.PagingRoute;
import io.tocsin.oncall.Recipients;
import io.tocsin.oncall.service.OnCallResponse;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.call.StatusReport;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.silence.Silence;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Clock;
import java.time.Duration;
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
 * {@link PagingVerdict} judge them. For one event loop.
 */
public final class PagingReport implements StatusReport {
    /** Each set of labels costs a simulation. */
    private static final int MOST_ROUTES = 16;

    /** Unless something else changes, the routes of labels are tested once in this period, which begins with the hours of rows. */
    private static final Duration KEPT = Duration.ofMinutes(2);

    /** Shorter than a command waits for its answer. The tests go on, and the next request gets them. */
    private static final Duration PATIENCE = Duration.ofSeconds(13);

    /** Rows may read these, but they differ from alert to alert. */
    private static final Set<String> OF_THE_ALERT = Set.of("node", "type", "subject", "severity");

    private final Queries queries;
    private final StatusReport receivers;
    private final Supplier<Future<OnCallResponse>> onCall;
    private final Supplier<InForce> inForce;
    private final Clock clock;
    private final Map<Map<String, String>, Future<JsonObject>> tested = new HashMap<>();
    private List<Object> testedFor = List.of();

    /**
     * What is in force on this member. The routes are tested again when it changes.
     *
     * @param recipients the receivers, people and rotas
     * @param silences the stored ones
     * @param jobs the labels of each configured job, with {@code cluster} and {@code node}; a monitor knows them only once the job has run on a node
     * @param differences the members whose configuration differs
     * @param watchdog whether one is configured
     */
    public record InForce(
            Recipients recipients,
            List<Silence> silences,
            List<Map<String, String>> jobs,
            List<SetupDifference> differences,
            boolean watchdog) {}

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
        Future<JsonObject> plain = test(Map.of());
        Future<JsonObject> status = receivers.get();
        Future<OnCallResponse> people = onCall.get();
        return Future.all(plain, status, people)
                .compose(all -> {
                    List<String> routedBy = plain.result().getJsonArray("routed_by", new JsonArray()).stream()
                            .map(String::valueOf)
                            .toList();
                    PagingVerdict verdict = new PagingVerdict(
                            JsonBinder.fromJson(status.result(), ReceiversResponse.class), people.result());
                    forgetOutdatedTests(present, plain.result());
                    return setsInUse(routedBy, present).compose(sets -> judge(sets, routedBy, plain.result(), verdict));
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
        tested.keySet().retainAll(asked);
        // one after another, so that a person's own test of the routes is not refused meanwhile
        Future<?> done = Future.succeededFuture();
        for (Map<String, String> labels : asked) {
            done = done.compose(before -> tested.computeIfAbsent(labels, this::test))
                    .map(preview -> verdict.add(labels, true, preview));
        }
        return done.map(all -> verdict.add(
                        Map.of(), sets.isEmpty() || labelled.size() < sets.size() || routedBy.isEmpty(), plain)
                .json(labelled.size() - asked.size(), unasked));
    }

    private void forgetOutdatedTests(InForce present, JsonObject plain) {
        List<Object> state = List.of(
                present,
                plain.getString("rule_hash"),
                String.valueOf(plain.getString("member")),
                PagingRoute.of(plain, Set.of()),
                present.recipients().nextChange(clock.instant()),
                clock.millis() / KEPT.toMillis());
        if (!state.equals(testedFor)) {
            testedFor = state;
            tested.clear();
        }
        tested.values().removeIf(Future::failed);
    }

    private Future<JsonObject> test(Map<String, String> labels) {
        return queries.ask(Query.routeTest(
                Stream.concat(PagingVerdict.words(labels).stream(), Stream.of("severity=critical"))
                        .toList(),
                null,
                null));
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
        return counts.keySet().stream()
                .sorted(Comparator.comparing((Map<String, String> set) -> -counts.get(set))
                        .thenComparing(set -> String.join(" ", PagingVerdict.words(set))))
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
