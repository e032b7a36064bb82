package io.tocsin.notify.dispatch;

import io.tocsin.model.Alert;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Digest;
import io.tocsin.notify.GroupReceiver;
import io.tocsin.notify.GroupReceiver.Group;
import io.tocsin.notify.Receiver;
import io.tocsin.store.Outbox;
import io.tocsin.store.outbox.DeliveryPlan;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Stands between a dispatcher and a {@link GroupReceiver}. It turns the most urgent notification into a message about its whole
 * group: the changes of that group that wait, and the alerts that the receiver knows already. Those follow from the outbox, so groups
 * outlast a restart and a failover. One message is under way at a time, so that states arrive in order. Confined to one event loop.
 */
final class GroupDelivery implements Receiver {
    /** A notification that is due within this time goes with a message about its group; a later one may wait for quiet hours. */
    private static final Duration EARLY = Duration.ofMinutes(5);

    /** Members are read again after this time, which drops an alert whose end was planned while the receiver was not configured. */
    private static final Duration READ_EVERY = Duration.ofMinutes(5);

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration READ_RETRY = Duration.ofSeconds(30);

    private final String name;
    private final GroupReceiver receiver;
    private final Outbox outbox;
    private final Function<List<Notification>, Future<List<Notification>>> refresh;
    private final GroupMembers members;

    /** The alerts of the present message whose reminder another message has stood for. */
    private final Set<String> reminded = new HashSet<>();

    /** That of the present message. */
    private Group group;

    private Instant readAt = Instant.MIN;
    private boolean membersKnown;

    /** @param refresh gives notifications the present figures and suppression of their alerts */
    GroupDelivery(
            String name,
            GroupReceiver receiver,
            Outbox outbox,
            Function<List<Notification>, Future<List<Notification>>> refresh) {
        this.name = name;
        this.receiver = receiver;
        this.outbox = outbox;
        this.refresh = refresh;
        this.members = new GroupMembers(receiver::groupOf);
    }

    /** Has the members read again, as another member of the cluster may have delivered meanwhile. */
    void outdated() {
        readAt = Instant.MIN;
        membersKnown = false;
    }

    /** The notifications of the next message: the first that is due, and those of its group that wait. Never fails. */
    Future<List<Notification>> next(List<Notification> due, Instant now) {
        return due.isEmpty()
                ? Future.succeededFuture(due)
                : readMembers(now).map(read -> withItsGroup(due.get(0), now));
    }

    private Future<Void> readMembers(Instant now) {
        if (now.isBefore(readAt) || membersKnown && outbox.hasUnstored(name)) {
            return Future.succeededFuture();
        }
        return Vertx.currentContext()
                .executeBlocking(() -> outbox.unclosed(name), false)
                .timeout(READ_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .transform(stored -> {
                    // the store reports its own outage, and alerts are sent meanwhile
                    readAt = now.plus(stored.succeeded() ? READ_EVERY : READ_RETRY);
                    if (stored.succeeded()) {
                        members.replace(stored.result());
                        membersKnown = true;
                    }
                    return Future.succeededFuture();
                });
    }

    private List<Notification> withItsGroup(Notification first, Instant now) {
        group = members.groupOf(first);
        List<Notification> all = new ArrayList<>(List.of(first));
        all.addAll(outbox.joining(
                name,
                one -> !one.alertId().equals(first.alertId())
                        && mayGoEarly(one, now)
                        && members.groupOf(one).equals(group)));
        List<Notification> changes = all.subList(0, receiver.fitting(all));
        if (changes.stream().anyMatch(one -> !DeliveryPlan.callsForAction(one.change()))) {
            members.remindAll(group);
        }
        reminded.clear();
        for (Notification one : changes) {
            members.update(one);
            if (members.takeRepeated(one.alertId()) && one.change() == ChangeKind.ESCALATED && !one.first()) {
                reminded.add(one.alertId());
            }
        }
        return changes;
    }

    private static boolean mayGoEarly(Notification one, Instant now) {
        return !one.createdAt().isAfter(now)
                && (one.nextAttemptAt() == null || !one.nextAttemptAt().isAfter(now.plus(EARLY)));
    }

    @Override
    public Optional<DeliveryResult.Skip> skips(Notification one) {
        return reminded.contains(one.alertId())
                ? Optional.of(new DeliveryResult.Skip("a message about its group has repeated it"))
                : receiver.skips(one);
    }

    @Override
    public Future<DeliveryResult> deliver(Notification one) {
        return send(group, List.of(one));
    }

    @Override
    public Future<DeliveryResult> deliver(Digest several) {
        return send(group, several.notifications());
    }

    private Future<DeliveryResult> send(Group to, List<Notification> changes) {
        boolean fires = changes.stream().anyMatch(one -> one.alert().open());
        return refresh.apply(members.others(to, changes)).compose(present -> {
            List<Alert> others = present.stream()
                    .map(Notification::alert)
                    .filter(GroupMembers::isListed)
                    .toList();
            if (!membersKnown && !fires && others.isEmpty()) {
                return Future.succeededFuture(DeliveryResult.Retry.of(
                        "the store cannot tell whether other alerts of the group still fire",
                        DeliveryResult.Retry.Cause.MESSAGE));
            }
            return receiver.deliver(to, changes, others).onSuccess(result -> {
                if (fires && result instanceof DeliveryResult.Delivered) {
                    members.repeated(others);
                }
            });
        });
    }

    @Override
    public Future<?> tryConnection() {
        return receiver.tryConnection();
    }

    @Override
    public Future<Void> close() {
        return receiver.close();
    }
}
