package io.tocsin.notify.webhook;

import io.tocsin.model.Alert;
import io.tocsin.model.SentLabels;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.GroupReceiver;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.tracking.Notification;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A webhook with {@code groups}, which gets the bodies that Alertmanager would send. */
final class GroupWebhook implements GroupReceiver {
    private final WebhookReceiver webhook;
    private final List<GroupRule> rules;
    private final GroupBody body;
    private final Vertx vertx;

    /** @throws IllegalArgumentException if the address or a group is invalid */
    GroupWebhook(WebhookSettings settings, ReceiverServices services) {
        WebhookSettings.GroupSettings grouping = settings.grouping();
        rules = grouping.groups().stream().map(GroupRule::parse).toList();
        body = new GroupBody(
                Objects.requireNonNullElse(grouping.receiverName(), settings.name()),
                services.links(settings.link()),
                grouping.maxAlerts());
        webhook = new WebhookReceiver(settings, services);
        vertx = services.connector().vertx();
    }

    @Override
    public Group groupOf(Alert alert) {
        return GroupRule.groupOf(rules, SentLabels.all(alert));
    }

    @Override
    public int fitting(List<Notification> changes) {
        return body.fitting(changes);
    }

    @Override
    public Future<DeliveryResult> deliver(Group group, List<Notification> changes, List<Alert> others) {
        // a body can have megabytes
        return vertx.executeBlocking(() -> body.of(group, changes, others).toBuffer(), false)
                .compose(written -> webhook.send(changes, written));
    }

    /** A test message is a group of its own, so that it cannot change the ticket of real alerts. */
    @Override
    public Future<DeliveryResult> deliver(Notification test) {
        return deliver(GroupRule.groupOf(List.of(), SentLabels.all(test.alert())), List.of(test), List.of());
    }

    @Override
    public Optional<DeliveryResult.Skip> skips(Notification one) {
        return webhook.skips(one);
    }

    @Override
    public String preview(Notification one) {
        return body.of(groupOf(one.alert()), List.of(one), List.of()).encodePrettily();
    }

    @Override
    public Future<?> tryConnection() {
        return webhook.tryConnection();
    }

    @Override
    public Future<Void> close() {
        return webhook.close();
    }
}
