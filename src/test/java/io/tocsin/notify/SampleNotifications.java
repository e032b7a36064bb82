package io.tocsin.notify;

import io.tocsin.display.ChangesBefore;
import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertBuilder;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.Change;
import io.tocsin.model.LimitType;
import io.tocsin.model.Resolution;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Severity;
import io.tocsin.sources.WebhookAlert;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Alerts and notifications for tests of receivers. */
public final class SampleNotifications {
    public static final Instant T0 = Instant.parse("2026-11-23T13:30:00Z");

    private SampleNotifications() {}

    /** A memory alert of a node at a revision. */
    public static Alert alert(String node, Severity severity, AlertState state, long revision) {
        return alert(node, severity, state, revision, "memory at 96 %", Map.of("component", "store"));
    }

    /** The same with another message and context. */
    public static Alert alert(
            String node,
            Severity severity,
            AlertState state,
            long revision,
            String message,
            Map<String, Object> context) {
        AlertKey key = new AlertKey("default", "memory_usage", node);
        boolean acked = state == AlertState.ACKNOWLEDGED;
        boolean over = state == AlertState.RESOLVED;
        return AlertBuilder.of(key, T0)
                .says(severity, message)
                .value(96.0, 85.0, LimitType.MAX)
                .context(context)
                .runbook("docs/runbooks/memory.md")
                .rules(new RuleRef("memory is above 85 percent", "threshold/memory.drl", 12))
                .state(state)
                .ack(acked ? new Ack(T0, "anna", "on it", null, false) : null)
                .resolution(
                        over ? new Resolution(T0.plusSeconds(300), "a fresh reading is below the limit", null) : null)
                .revision(revision, T0)
                .alert();
    }

    /** The end of an alert of a webhook whose sender has sent none. */
    public static Notification closedUnconfirmed(String receiver, String key) {
        Alert alert = AlertBuilder.of(new AlertKey("default", "webhook_aws", key), T0)
                .says(Severity.WARNING, key + " was deleted")
                .rules(WebhookAlert.RULE)
                .state(AlertState.RESOLVED)
                .resolution(
                        new Resolution(T0.plusSeconds(300), WebhookAlert.unconfirmedAfter(Duration.ofMinutes(5)), null))
                .revision(2, T0)
                .alert();
        return notification(receiver, alert, ChangeKind.RESOLVED);
    }

    /** A critical alert of a node that does what the change says. */
    public static Notification notification(String receiver, String node, long revision, ChangeKind change) {
        AlertState state = switch (change) {
            case ACKNOWLEDGED -> AlertState.ACKNOWLEDGED;
            case RESOLVED -> AlertState.RESOLVED;
            default -> AlertState.FIRING;
        };
        return notification(receiver, alert(node, Severity.CRITICAL, state, revision), change);
    }

    /** An alert of Prometheus that has fired, with labels such as {@code pod=cart-0} between blanks. */
    public static Notification ofPrometheus(String name, String message, String labels) {
        Alert alert = AlertBuilder.of(new AlertKey("default", name, labels), T0)
                .node(null)
                .labels(Stream.of(labels.split(" "))
                        .map(label -> label.split("=", 2))
                        .collect(Collectors.toMap(label -> label[0], label -> label[1])))
                .says(Severity.WARNING, message)
                .state(AlertState.FIRING)
                .revision(1, T0)
                .alert();
        return notification("team", alert, ChangeKind.FIRED);
    }

    /** Twelve alerts: the containers {@code app} and {@code proxy} of the pods {@code cart-0} to {@code cart-5}. */
    public static Digest crashingPods() {
        return new Digest(
                IntStream.range(0, 12)
                        .mapToObj(i -> ofPrometheus(
                                "KubePodCrashLooping",
                                "Pod is crash looping.: It has restarted " + i + " times.",
                                "namespace=shop pod=cart-" + i / 2 + " uid=u" + i + " container="
                                        + (i % 2 == 0 ? "app" : "proxy")))
                        .toList(),
                T0.plusSeconds(30));
    }

    /** What a message about {@link #crashingPods} has to say. */
    public static List<String> crashingPodTitles() {
        return IntStream.range(0, 12)
                .mapToObj(i ->
                        "Pod is crash looping: shop/cart-" + i / 2 + ", container " + (i % 2 == 0 ? "app" : "proxy"))
                .toList();
    }

    /** The same for a receiver whose last message was an acknowledgement, after these attempts. */
    public static Notification answered(Notification notification, Notification.Attempt... attempts) {
        return knownTo(notification, true, notification.routed(), attempts);
    }

    /** The same for a receiver that the alert is no longer routed to. */
    public static Notification unrouted(Notification notification) {
        return knownTo(notification, notification.answered(), false);
    }

    private static Notification knownTo(
            Notification notification, boolean answered, boolean routed, Notification.Attempt... attempts) {
        return new Notification(
                notification.alert(),
                notification.receiver(),
                notification.change(),
                null,
                notification.detail(),
                notification.first(),
                answered,
                routed,
                false,
                notification.createdAt(),
                notification.state(),
                notification.stateDetail(),
                notification.nextAttemptAt(),
                List.of(attempts),
                null);
    }

    /** This alert for a receiver. */
    public static Notification notification(String receiver, Alert alert, ChangeKind change) {
        return notification(receiver, alert, change, T0);
    }

    /** The same, decided and due at some time. */
    public static Notification notification(String receiver, Alert alert, ChangeKind change, Instant at) {
        return new Notification(
                alert,
                receiver,
                change,
                alert.message(),
                alert.revision() == 1,
                at,
                NotificationState.PENDING,
                null,
                at,
                List.of());
    }

    /** The first notification of an alert that came three minutes after a change. */
    public static Notification afterChange(String node, String message) {
        Notification fired = notification("r", node, 1, ChangeKind.FIRED);
        Change change = new Change("c-1", Change.REPORTED, node, T0.minusSeconds(180), message);
        return fired.with(ChangesBefore.named(fired.alert(), List.of(change)));
    }
}
