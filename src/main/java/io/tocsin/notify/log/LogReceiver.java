package io.tocsin.notify.log;

import io.tocsin.model.Alert;
import io.tocsin.model.Head;
import io.tocsin.model.Text;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.NotificationText;
import io.tocsin.notify.Receiver;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.tracking.Notification;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/** Logs each change of an alert as one line, with its fields for machine-readable logs. */
final class LogReceiver implements Receiver {
    private static final Logger LOG = LoggerFactory.getLogger("tocsin.alerts");

    @Override
    public Future<DeliveryResult> deliver(Notification notification) {
        Alert alert = notification.alert();
        LoggingEventBuilder line = LOG.atLevel(level(notification))
                .addMarker(family(notification))
                .addKeyValue("alert_id", alert.id())
                .addKeyValue("change", notification.change().wire())
                .addKeyValue("severity", alert.severity().wire())
                .addKeyValue("state", alert.state().wire())
                .addKeyValue("alert_type", alert.alertType())
                .addKeyValue("cluster", alert.cluster())
                .addKeyValue("subject", alert.subject())
                .addKeyValue("escalation_level", alert.level());
        if (alert.node() != null) {
            line = line.addKeyValue("node", alert.node());
        }
        if (alert.symptom().value() != null) {
            line = line.addKeyValue("value", alert.symptom().value());
        }
        if (alert.degraded()) {
            line = line.addKeyValue("degraded", true);
        }
        line.log(AlertLine.of(notification));
        return Future.succeededFuture(new DeliveryResult.Delivered("logged"));
    }

    @Override
    public String preview(Notification notification) {
        return AlertLine.of(notification);
    }

    /** {@link #deliver} has written the line when it returns, so this bounds results that are still being recorded. */
    @Override
    public int concurrency() {
        return 256;
    }

    @Override
    public boolean logged() {
        return false;
    }

    private static Marker family(Notification notification) {
        return switch (notification.change()) {
            case FIRED, RAISED, ROUTED, ACK_EXPIRED -> LogFamily.FAILURE;
            case ESCALATED, ACKNOWLEDGED -> LogFamily.ACTION;
            case PENDING, FELL, STALE, FRESH, RESOLVED, LAPSED -> LogFamily.HEALTH;
        };
    }

    private static Level level(Notification notification) {
        return switch (notification.change()) {
            case FIRED, RAISED, ROUTED, ACK_EXPIRED, ESCALATED ->
                switch (notification.alert().severity()) {
                    case CRITICAL -> Level.ERROR;
                    case WARNING -> Level.WARN;
                    case INFO -> Level.INFO;
                };
            default -> Level.INFO;
        };
    }

    /** The symbol at the start of the line. */
    static String symbol(Notification notification) {
        return switch (notification.change()) {
            case ESCALATED -> "⏫";
            case ACKNOWLEDGED -> "👤";
            case RESOLVED ->
                notification.alert().hasEndedUnconfirmed() ? NotificationText.symbol(notification.alert()) : "✅";
            default -> NotificationText.emoji(notification.alert().severity());
        };
    }

    /** The text of the line: symbol, severity and change, type, subject and id in columns, then the message. */
    private static final class AlertLine {
        private static final int TITLE = 25;
        private static final int TYPE = 20;
        private static final int SUBJECT = 18;
        private static final int ID = 14;

        private AlertLine() {}

        static String of(Notification notification) {
            Alert alert = notification.alert();
            return LogReceiver.symbol(notification) + " " + column(title(notification), TITLE)
                    + column(alert.alertType(), TYPE) + column(subject(alert), SUBJECT)
                    + column(alert.id(), ID)
                    + text(notification);
        }

        /** Prefixed by the monitored cluster unless that is the default one. */
        private static String subject(Alert alert) {
            return alert.cluster().equals(Head.DEFAULT_CLUSTER)
                            || alert.cluster().equals(alert.subject())
                    ? alert.subject()
                    : alert.cluster() + "/" + alert.subject();
        }

        private static String title(Notification notification) {
            Alert alert = notification.alert();
            String severity = NotificationText.upperCase(alert.severity()) + " ";
            return switch (notification.change()) {
                case ESCALATED -> severity + "level " + alert.level();
                case RAISED -> severity + "severity raised";
                case FELL -> severity + "severity lowered";
                case ACK_EXPIRED -> severity + "ack expired";
                case RESOLVED -> "RESOLVED" + lasted(alert);
                default -> severity + notification.change().wire();
            };
        }

        private static String text(Notification notification) {
            Alert alert = notification.alert();
            String text = switch (notification.change()) {
                case ACKNOWLEDGED -> acknowledged(alert);
                case RESOLVED -> NotificationText.withItsGroup(resolved(alert), alert);
                case FIRED -> NotificationText.withItsGroup(message(alert), alert) + changesBefore(notification);
                case ESCALATED -> "escalated" + aside(notification) + ": " + message(alert);
                default -> message(alert) + aside(notification);
            };
            String hint =
                    NotificationText.unrecorded(alert).map(note -> " · " + note).orElse("");
            return Text.cut(Text.clean(text), 600) + hint;
        }

        private static String message(Alert alert) {
            String value = NotificationText.value(alert);
            return (value.isEmpty() ? alert.message() : alert.message() + " · " + value) + then(alert);
        }

        private static String changesBefore(Notification notification) {
            return NotificationText.changesBefore(notification, ZoneOffset.UTC)
                    .map(text -> " · before this: " + text)
                    .orElse("");
        }

        private static String then(Alert alert) {
            return NotificationText.whenFired(alert).map(text -> " · " + text).orElse("");
        }

        private static String acknowledged(Alert alert) {
            if (alert.ack() == null) {
                return message(alert);
            }
            String by = "by " + alert.ack().by() + (alert.ack().auto() ? " (automatic)" : "");
            String message = alert.ack().message();
            return message == null ? by : by + ": " + message;
        }

        private static String resolved(Alert alert) {
            if (alert.resolution() == null) {
                return "was " + alert.severity().wire();
            }
            String then = alert.firedMessage() == null ? "" : " · when it fired: " + alert.firedMessage();
            return "was " + alert.severity().wire() + "; " + NotificationText.ended(alert) + then;
        }

        private static String aside(Notification notification) {
            String detail = NotificationText.detail(notification);
            return detail.isEmpty() ? "" : " (" + detail + ")";
        }

        /** How long the alert fired, to the second; empty if unknown. */
        private static String lasted(Alert alert) {
            if (alert.resolution() == null) {
                return "";
            }
            Instant from = alert.firedAt() == null ? alert.since() : alert.firedAt();
            long seconds = Duration.between(from, alert.resolution().at()).toSeconds();
            return " after " + Text.duration(Duration.ofSeconds(Math.max(0, seconds)));
        }

        private static String column(String text, int width) {
            String safe = Text.clean(text == null ? "" : text);
            int length = safe.codePointCount(0, safe.length());
            return safe + " ".repeat(Math.max(2, width - length));
        }
    }
}
