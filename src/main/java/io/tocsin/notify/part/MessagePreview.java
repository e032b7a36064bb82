package io.tocsin.notify.part;

import io.tocsin.bus.AlertJson;
import io.tocsin.connect.Connector;
import io.tocsin.connect.ProxySettings;
import io.tocsin.model.Alert;
import io.tocsin.notify.ReceiverKind;
import io.tocsin.notify.ReceiverKinds;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.template.SampleAlert;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Shows messages as receivers would send them, without sending anything. */
public final class MessagePreview {
    private MessagePreview() {}

    /**
     * The latest message about an alert, by the name of the receiver.
     *
     * @param alert as the API describes it; null for an invented one
     */
    public static Map<String, String> of(
            ReceiverKinds kinds, List<ReceiverSettings> receivers, JsonObject alert, Instant now) {
        Alert shown = alert == null ? SampleAlert.firing(now) : AlertJson.decode(alert);
        Vertx vertx = Vertx.vertx();
        try {
            ReceiverServices services = ReceiverServices.of(
                            new Connector(vertx, "tocsin-lookup", ProxySettings.NONE), () -> now)
                    .answeredAt(notification -> shown.open() ? Optional.of("/answer/TOKEN") : Optional.empty());
            Map<String, String> messages = new LinkedHashMap<>();
            for (ReceiverSettings settings : receivers) {
                messages.put(settings.name(), preview(kinds.of(settings), settings, services, shown));
            }
            return messages;
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }
    }

    private static <S extends ReceiverSettings> String preview(
            ReceiverKind<S> kind, ReceiverSettings settings, ReceiverServices services, Alert alert) {
        return kind.preview(kind.settingsClass().cast(settings), services, notification(alert, settings.name()));
    }

    private static Notification notification(Alert alert, String receiver) {
        return new Notification(
                alert,
                receiver,
                change(alert),
                alert.message(),
                true,
                alert.updatedAt(),
                NotificationState.PENDING,
                null,
                alert.updatedAt(),
                List.of());
    }

    private static ChangeKind change(Alert alert) {
        return switch (alert.state()) {
            case RESOLVED -> ChangeKind.RESOLVED;
            case ACKNOWLEDGED -> ChangeKind.ACKNOWLEDGED;
            default -> alert.level() > 0 ? ChangeKind.ESCALATED : ChangeKind.FIRED;
        };
    }
}
