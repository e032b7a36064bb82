package io.tocsin.notify.dispatch;

import io.tocsin.store.outbox.DeliveryPlan;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Postpones the end of an incident until a start at another receiver has been sent. The incident of a removed receiver stays open until
 * one of those that hear of its alert now has been told, and a renamed receiver waits for the triggers under its former name.
 */
final class EndAfterStart {
    private static final Duration SHORTEST_WAIT = Duration.ofSeconds(1);
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

    private final OutboxClient outboxClient;
    private final IncidentHandover handover;
    private final Supplier<Instant> now;

    EndAfterStart(OutboxClient outboxClient, IncidentHandover handover, Supplier<Instant> now) {
        this.handover = handover;
        this.outboxClient = outboxClient;
        this.now = now;
    }

    /** Those of the due notifications that may be sent; the others are postponed. */
    Future<List<Notification>> sendable(List<Notification> notifications) {
        if (notifications.stream().noneMatch(one -> DeliveryPlan.leavesReceiver(one) || handover.overtakes(one))) {
            return Future.succeededFuture(notifications);
        }
        List<Future<Boolean>> postponed =
                notifications.stream().map(this::postponeIfEarly).toList();
        return Future.all(postponed).map(all -> {
            List<Notification> sendable = new ArrayList<>();
            for (int i = 0; i < notifications.size(); i++) {
                if (!postponed.get(i).result()) {
                    sendable.add(notifications.get(i));
                }
            }
            return sendable;
        });
    }

    private Future<Boolean> postponeIfEarly(Notification one) {
        if (handover.overtakes(one)) {
            return postpone(one);
        }
        if (!DeliveryPlan.leavesReceiver(one)) {
            return Future.succeededFuture(false);
        }
        return outboxClient
                .call(outbox -> outbox.startWaits(one))
                .compose(early -> early ? postpone(one) : Future.succeededFuture(false));
    }

    private Future<Boolean> postpone(Notification one) {
        return outboxClient.call(outbox -> outbox.record(one, null, NotificationState.PENDING, null, next(one))
                .thenApply(done -> true));
    }

    /** The longer it has waited, the less often it is looked at. */
    private Instant next(Notification one) {
        Instant at = now.get();
        Duration wait =
                SHORTEST_WAIT.plus(Duration.between(one.createdAt(), at).abs().dividedBy(4));
        return at.plus(wait.compareTo(LONGEST_WAIT) < 0 ? wait : LONGEST_WAIT);
    }
}
