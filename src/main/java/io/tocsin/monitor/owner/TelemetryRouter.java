package io.tocsin.monitor.owner;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.bus.Failure;
import io.tocsin.membership.Ownership;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.lane.ClusterDirectory;
import io.tocsin.platform.call.Refusals;
import io.tocsin.sources.TelemetryBatch;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonArray;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Routes telemetry to the owner of its cluster: a lane of this member, or another member. Messages that no owner accepts,
 * because it died or releases the cluster, are routed again until one does. Used on the router's event loop.
 */
final class TelemetryRouter {
    private static final int MAX_IN_FLIGHT = 500_000;
    private static final long RETRY_MS = 100;
    /** More than it takes to replace a suspended member. */
    private static final int MAX_ATTEMPTS = 150;

    /**
     * Attempts are slow while a cluster is restored or the process is short of CPU. By this time the sender has given up, and a
     * node that is first heard through such old readings would be silent at once.
     */
    private static final long MAX_RETRY_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Vertx vertx;
    private final ClusterDirectory directory;
    private final ClusterLimit clusterLimit;
    private final Ownership ownership;
    private final MeterRegistry registry;
    private final TelemetryForwarder forwarder;
    private int inFlight;

    /**
     * A lane.
     *
     * @param member null for this member
     * @param number as this member counts its lanes; an owner with another number of processors splits the batch again
     */
    record Lane(String member, int number) {}

    /** One of the attempts to route a batch, which are numbered from 1. */
    private record Attempt(int number, long firstNanos) {
        boolean isLast() {
            return number == MAX_ATTEMPTS || System.nanoTime() - firstNanos > MAX_RETRY_NANOS;
        }

        Attempt next() {
            return new Attempt(number + 1, firstNanos);
        }
    }

    TelemetryRouter(
            Vertx vertx,
            ClusterDirectory directory,
            ClusterLimit clusterLimit,
            Ownership ownership,
            MeterRegistry registry) {
        this.vertx = vertx;
        this.directory = directory;
        this.clusterLimit = clusterLimit;
        this.ownership = ownership;
        this.registry = registry;
        this.forwarder =
                new TelemetryForwarder(vertx, member -> ownership.members().contains(member), registry);
        Context context = vertx.getOrCreateContext();
        ownership.onChange(() -> context.runOnContext(turn -> forwarder.failCallsToDepartedMembers()));
    }

    /**
     * Routes telemetry of this member's sources; completes once it is evaluated and committed.
     *
     * @return the clusters that were refused because there are too many; null if there are none
     */
    Future<JsonArray> route(TelemetryBatch batch) {
        int size = batch.messages().size();
        if (inFlight + size > MAX_IN_FLIGHT) {
            registry.counter("tocsin_intake_refused_total", "reason", "too many readings wait")
                    .increment(size);
            return Refusals.failed(Failure.BUSY, inFlight + " readings are waiting; try again in a second");
        }
        inFlight += size;
        List<String> rejected = new ArrayList<>(0);
        TelemetryBatch accepted = withoutRejected(batch, rejected);
        JsonArray rejectedClusters = rejected.isEmpty() ? null : clusterLimit.rejected(rejected, vertx);
        return send(accepted, new Attempt(1, System.nanoTime()))
                .onComplete(any -> inFlight -= size)
                .map(rejectedClusters);
    }

    private TelemetryBatch withoutRejected(TelemetryBatch batch, List<String> rejected) {
        if (batch.cluster() != null
                && batch.messages().stream().limit(1).noneMatch(this::concernsNothing)
                && clusterLimit.admits(batch.cluster())) {
            return batch;
        }
        List<Telemetry> accepted = new ArrayList<>(batch.messages().size());
        for (Telemetry one : batch.messages()) {
            if (concernsNothing(one)) {
                continue;
            }
            if (clusterLimit.admits(one.cluster())) {
                accepted.add(one);
            } else {
                rejected.add(one.cluster());
            }
        }
        return batch.part(accepted);
    }

    /** A message about a former node must not begin the cluster that an exporter's own label would have named. */
    private boolean concernsNothing(Telemetry message) {
        return SystemState.isFormerNode(message) && !directory.known().contains(message.cluster());
    }

    private Future<Void> send(TelemetryBatch batch, Attempt attempt) {
        if (batch.cluster() != null) {
            return send(laneOf(batch.cluster()), batch, attempt);
        }
        Map<Lane, List<Telemetry>> byLane = new LinkedHashMap<>();
        String cluster = null;
        List<Telemetry> part = null;
        for (Telemetry message : batch.messages()) {
            if (!message.cluster().equals(cluster)) {
                cluster = message.cluster();
                part = byLane.computeIfAbsent(laneOf(cluster), key -> new ArrayList<>());
            }
            part.add(message);
        }
        List<Future<?>> sent = new ArrayList<>(byLane.size());
        byLane.forEach((lane, messages) -> sent.add(send(lane, batch.part(messages), attempt)));
        return Future.all(sent).mapEmpty();
    }

    /** The lane that evaluates a cluster; null if the cluster has no owner at present. */
    private Lane laneOf(String cluster) {
        if (ownership.owns(cluster)) {
            return new Lane(null, directory.laneOf(cluster));
        }
        String owner = ownership.ownerOf(cluster);
        return owner == null || owner.equals(ownership.self()) ? null : new Lane(owner, directory.laneOf(cluster));
    }

    private Future<Void> send(Lane lane, TelemetryBatch batch, Attempt attempt) {
        Future<Set<String>> sent = lane == null
                ? Future.succeededFuture(batch.clusters())
                : lane.member() == null ? directory.lanes().get(lane.number()).evaluate(batch) : forward(lane, batch);
        return sent.compose(notOwned -> notOwned.isEmpty()
                ? Future.succeededFuture()
                : retry(
                        batch.part(batch.messages().stream()
                                .filter(message -> notOwned.contains(message.cluster()))
                                .toList()),
                        attempt));
    }

    private Future<Void> retry(TelemetryBatch remaining, Attempt attempt) {
        int size = remaining.messages().size();
        if (attempt.isLast()) {
            registry.counter("tocsin_intake_refused_total", "reason", "no member takes its cluster")
                    .increment(size);
            return Refusals.failed(
                    Failure.BUSY,
                    "no member monitors cluster " + remaining.messages().get(0).cluster()
                            + " at present; try again in a second");
        }
        registry.counter("tocsin_rerouted_total").increment(size);
        Promise<Void> sent = Promise.promise();
        vertx.setTimer(RETRY_MS, timer -> send(remaining, attempt.next()).onComplete(sent));
        return sent.future();
    }

    /** Returns the clusters that the other member does not own; all of them if it is unreachable. */
    private Future<Set<String>> forward(Lane lane, TelemetryBatch batch) {
        return forwarder
                .send(lane, batch)
                .recover(failure ->
                        failure instanceof ReplyException reply && reply.failureType() == ReplyFailure.RECIPIENT_FAILURE
                                ? Future.failedFuture(failure)
                                : Future.succeededFuture(batch.clusters()));
    }

    /**
     * Gives a batch that another member forwarded to the lanes of this one. Returns the clusters that this member does not
     * own.
     *
     * @param clusters all clusters in the batch, so that a batch for one lane need not be unpacked here
     */
    Future<Set<String>> evaluateForwarded(Set<String> clusters, TelemetryBatch batch) {
        Set<Integer> lanes = clusters.stream().map(directory::laneOf).collect(Collectors.toSet());
        if (lanes.size() == 1 && clusters.stream().allMatch(ownership::owns)) {
            return directory.lanes().get(lanes.iterator().next()).evaluate(batch);
        }
        Map<Integer, List<Telemetry>> byLane = new LinkedHashMap<>();
        Set<String> notOwned = new HashSet<>();
        batch.byCluster().forEach((cluster, messages) -> {
            if (ownership.owns(cluster)) {
                byLane.computeIfAbsent(directory.laneOf(cluster), key -> new ArrayList<>())
                        .addAll(messages);
            } else {
                notOwned.add(cluster);
            }
        });
        List<Future<?>> sent = new ArrayList<>(byLane.size());
        byLane.forEach((lane, messages) -> sent.add(directory
                .lanes()
                .get(lane)
                .evaluate(new TelemetryBatch(messages))
                .onSuccess(notOwned::addAll)));
        return Future.all(sent).map(all -> notOwned);
    }
}
