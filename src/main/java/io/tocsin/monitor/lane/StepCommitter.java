package io.tocsin.monitor.lane;

import io.tocsin.membership.Ownership;
import io.tocsin.monitor.registry.Step;
import io.tocsin.store.FencedException;
import io.tocsin.store.Store;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Commits a step, then publishes it. */
final class StepCommitter {
    private static final long RETRY_MS = 1000;

    private final Store store;
    private final LaneWorker worker;
    private final Context context;
    private final Publisher publisher;
    private final Ownership ownership;
    private final Predicate<String> keepsIncidents;
    private final LaneLog log;

    /** The last uncommitted step of each cluster. */
    private final Map<String, Future<Boolean>> lastCommit = new HashMap<>();

    private int uncommitted;

    StepCommitter(
            Store store,
            LaneWorker worker,
            Context context,
            Publisher publisher,
            Ownership ownership,
            Predicate<String> keepsIncidents,
            LaneLog log) {
        this.store = store;
        this.worker = worker;
        this.context = context;
        this.publisher = publisher;
        this.ownership = ownership;
        this.keepsIncidents = keepsIncidents;
        this.log = log;
    }

    /** The number of steps that wait for their commit. */
    int uncommitted() {
        return uncommitted;
    }

    /**
     * Commits a step, then wakes its dispatchers and publishes it. A step with nothing to commit completes with the
     * cluster's previous step, since it may repeat that one.
     *
     * @param onFailure called on the lane if the step cannot be committed
     * @return whether the step was published as degraded, before its commit
     */
    Future<Boolean> commit(Step step, Consumer<Throwable> onFailure) {
        String cluster = step.transaction().cluster();
        if (step.transaction().isEmpty()) {
            publish(step);
            return lastCommit.getOrDefault(cluster, Future.succeededFuture(false));
        }
        Promise<Boolean> published = Promise.promise();
        lastCommit.put(cluster, published.future());
        uncommitted++;
        // no longer than until it is published: an outage can last for days
        AtomicReference<Step> unpublished = new AtomicReference<>(step);
        List<String> receivers = receivers(step);
        List<Step.RecoveryRun> recoveries = step.recoveries();
        Runnable onDegraded = () -> {
            wakeDispatchers(receivers);
            worker.runLater(context, () -> publishOnce(unpublished, true, published));
        };
        store.commit(step.transaction(), onDegraded).whenComplete((committed, failure) -> {
            if (failure == null) {
                wakeDispatchers(receivers);
                recoveries.forEach(publisher::beginRecovery);
            }
            worker.runLater(context, () -> {
                lastCommit.remove(cluster, published.future());
                if (failure == null) {
                    publishOnce(unpublished, false, published);
                } else {
                    onFailure.accept(failure);
                    uncommitted -= published.tryFail(failure) ? 1 : 0;
                }
            });
        });
        return published.future();
    }

    /** The receivers to notify. Those that page people come first, as the work of a dispatcher can delay the next one. */
    private List<String> receivers(Step step) {
        return step.transaction().notifications().stream()
                .filter(notification -> notification.state() == NotificationState.PENDING)
                .map(Notification::receiver)
                .distinct()
                .sorted(Comparator.comparing(receiver -> !keepsIncidents.test(receiver)))
                .toList();
    }

    /** Wakes the dispatchers at once, not in the lane's next turn. With several members, the dispatcher may be on another. */
    private void wakeDispatchers(List<String> receivers) {
        receivers.forEach(receiver -> publisher.wakeDispatcher(receiver, ownership.hasOthers()));
    }

    /** Publishes a step unless it was already published as degraded. */
    private void publishOnce(AtomicReference<Step> unpublished, boolean degraded, Promise<Boolean> published) {
        Step step = unpublished.getAndSet(null);
        if (step != null && !published.future().isComplete()) {
            uncommitted--;
            publish(degraded ? step.asDegraded() : step);
            if (worker.replaced()) {
                publisher.flush();
            }
            published.complete(degraded);
        }
    }

    private void publish(Step step) {
        publisher.derived(step.derived());
        step.changes().forEach(publisher::alert);
        step.forgottenNodes().forEach(publisher::forgotten);
    }

    /**
     * Releases a cluster to other members, after its pending commits. Repeats this until the store has accepted it: as long
     * as this process lives, no other member takes over a cluster that it holds.
     *
     * @param obsolete whether nothing is left of the cluster, so that no member should open it
     * @return completes after the first attempt
     */
    Future<Void> release(String cluster, long epoch, boolean obsolete) {
        return release(cluster, () -> obsolete ? store.retire(cluster, epoch) : store.release(cluster, epoch));
    }

    /**
     * Releases a cluster of another member that a failed attempt to claim it may have taken. Repeats this like {@link
     * #release}, unless the cluster belongs to this member again, which may have claimed it anew.
     */
    void releaseFailedClaim(String cluster) {
        release(
                cluster,
                () -> ownership.owns(cluster) ? CompletableFuture.completedStage(null) : store.release(cluster));
    }

    private Future<Void> release(String cluster, Supplier<CompletionStage<Void>> attempt) {
        Promise<Void> attempted = Promise.promise();
        attempt.get().whenComplete((done, failure) -> {
            attempted.complete();
            if (failure != null && !(failure instanceof FencedException)) {
                log.notReleased(cluster, failure);
                context.owner().setTimer(RETRY_MS, timer -> release(cluster, attempt));
            }
        });
        return attempted.future();
    }
}
