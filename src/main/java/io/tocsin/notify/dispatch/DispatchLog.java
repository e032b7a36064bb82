package io.tocsin.notify.dispatch;

import io.tocsin.model.Text;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Digest;
import io.tocsin.notify.PartialFailure;
import io.tocsin.notify.ReceiverHealth;
import io.tocsin.notify.ReceiverHealth.Fault;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Logs one receiver's deliveries and reports its health, each change once. Of a contact method each result is reported, as the latest
 * one of all people tells whether their service works.
 */
final class DispatchLog {
    private static final Logger LOG = LoggerFactory.getLogger(DispatchVerticle.class);

    private final String receiver;
    private boolean logged;
    private final Consumer<ReceiverHealth> health;
    /** Null until the first result. */
    private Boolean up;

    private Instant quotaLoggedAt = Instant.MIN;
    private BooleanSupplier contactMethod = () -> false;

    DispatchLog(String receiver, boolean logged, Consumer<ReceiverHealth> health) {
        this.receiver = Text.clean(receiver);
        this.logged = logged;
        this.health = health;
    }

    String receiver() {
        return receiver;
    }

    /** Sets whether deliveries are logged. */
    void logs(boolean deliveries) {
        logged = deliveries;
    }

    /** Sets whether the receiver is the contact method of a person. */
    void contactMethodWhen(BooleanSupplier is) {
        contactMethod = is;
    }

    /** The ways of people are many, and begin and end as they are needed. */
    private LoggingEventBuilder routine() {
        return ContactMethodKind.isWay(receiver) ? LOG.atDebug() : LOG.atInfo();
    }

    void acquired(int concurrency) {
        routine().addMarker(LogFamily.SUCCESS).log("★ receiver {} active", receiver);
        LOG.debug("receiver {}: up to {} deliveries at a time", receiver, concurrency);
    }

    /** The member that takes over, if there is one, logs that it does. */
    void released() {
        routine()
                .addMarker(LogFamily.SUCCESS)
                .log("★ receiver {}: this member no longer sends its notifications", receiver);
        up = null;
    }

    void lost() {
        LOG.warn(
                LogFamily.FAILURE,
                "❌ receiver {} was taken over by another member while this one did not respond; late messages are"
                        + " followed by the current state",
                receiver);
        up = null;
    }

    void stopped(int underWay) {
        if (underWay == 0) {
            routine().addMarker(LogFamily.FAILURE).log("receiver {} stopped", receiver);
        } else {
            LOG.warn(
                    LogFamily.FAILURE,
                    "receiver {} stopped with {} under way; what was not confirmed is sent again after the next start",
                    receiver,
                    Text.counted(underWay, "message"));
        }
    }

    /** Logs the results of one message. */
    void outcome(List<DeliveryDecision> decisions, DeliveryResult result) {
        List<DeliveryDecision> failed = decisions.stream()
                .filter(decision -> decision.state() == NotificationState.FAILED)
                .toList();
        DeliveryDecision first = decisions.get(0);
        if (!failed.isEmpty()) {
            failed(failed, result);
        } else if (PartialFailure.is(result)) {
            failedInPart(decisions, DeliveryDecision.SentMessage.text(result, decisions.size()));
        } else if (first.state() == NotificationState.SENT) {
            sent(decisions);
            // what has reached only some addresses counts as sent in the end
            if (result instanceof DeliveryResult.Retry || DeliveryResult.Delivered.isConfirmed(result)) {
                works();
            }
        } else if (first.state() == NotificationState.PENDING) {
            LOG.debug(
                    "receiver {}: {} retried at {}: {}",
                    receiver,
                    named(decisions),
                    first.nextAttemptAt(),
                    first.attempt().detail());
            if (first.reachesSomeAddresses()) {
                works();
            }
        }
    }

    private void failed(List<DeliveryDecision> decisions, DeliveryResult result) {
        DeliveryDecision first = decisions.get(0);
        up = false;
        LOG.error(
                LogFamily.FAILURE,
                "❌ receiver {}: delivery failed: {}, attempt {}: {}",
                receiver,
                named(decisions),
                first.notification().attempts().size() + 1,
                first.detail());
        Fault fault = result instanceof DeliveryResult.GiveUp refusal ? refusal.fault() : Fault.OUTAGE;
        report(new ReceiverHealth(
                receiver, false, first.detail(), first.notification().alertId(), fault));
    }

    /** The receiver counts as failing once a retry has not helped, and until all its services accept a message. */
    private void failedInPart(List<DeliveryDecision> decisions, String why) {
        LOG.warn(
                LogFamily.FAILURE,
                "⚠️ receiver {}: {} has not reached all its services: {}",
                receiver,
                named(decisions),
                why);
        if (decisions.stream().anyMatch(one -> PartialFailure.count(one.notification()) > 0)) {
            up = false;
            report(new ReceiverHealth(receiver, false, why, null));
        }
    }

    private static String named(List<DeliveryDecision> decisions) {
        Notification first = decisions.get(0).notification();
        String more = decisions.size() == 1 ? "" : " and " + Digest.number(decisions.size() - 1) + " more";
        return "alert " + Text.clean(first.alertId()) + " " + first.change().wire() + more;
    }

    private void sent(List<DeliveryDecision> decisions) {
        DeliveryDecision first = decisions.get(0);
        Notification notification = first.notification();
        if (logged && decisions.size() > 1) {
            LOG.info(
                    LogFamily.ACTION,
                    "📤 sent to {}: {} ({})",
                    receiver,
                    named(decisions),
                    first.attempt().detail());
        } else if (logged) {
            LOG.info(
                    LogFamily.ACTION,
                    "📤 sent to {}: {} {} {}  {}  attempt {} ({})",
                    receiver,
                    notification.change().wire(),
                    Text.clean(notification.alert().alertType()),
                    Text.clean(notification.alert().subject()),
                    Text.clean(notification.alertId()),
                    notification.attempts().size() + 1,
                    first.attempt().detail());
        }
    }

    private void works() {
        if (Boolean.FALSE.equals(up)) {
            LOG.info(LogFamily.SUCCESS, "★ receiver {} works again", receiver);
        }
        if (!Boolean.TRUE.equals(up) || contactMethod.getAsBoolean()) {
            up = true;
            report(ReceiverHealth.working(receiver));
        }
    }

    /** Not for the log receiver: its failures would be logged where they cannot appear. */
    private void report(ReceiverHealth news) {
        if (logged) {
            health.accept(news);
        }
    }

    void opened(String reason, int failures, Duration pause) {
        up = false;
        String why = Text.cut(Text.clean(reason), 300);
        LOG.error(
                LogFamily.FAILURE,
                "❌ receiver {}: {} attempts in a row failed, last error: {}; next attempt in {}, notifications stay queued",
                receiver,
                failures,
                why,
                Text.duration(pause));
        report(new ReceiverHealth(receiver, false, why, null));
    }

    /** An attempt has failed while the circuit was open already. */
    void stillOpen(String reason) {
        if (contactMethod.getAsBoolean()) {
            report(new ReceiverHealth(receiver, false, Text.cut(Text.clean(reason), 300), null));
        }
    }

    /** Logs once an hour that messages wait for the daily limit. */
    void heldByQuota(int messages, Instant now) {
        if (quotaLoggedAt.isBefore(now.minus(Duration.ofHours(1)))) {
            quotaLoggedAt = now;
            LOG.warn(
                    LogFamily.FAILURE,
                    "⚠️ receiver {}: notifications wait and are sent together, to stay within {} messages a day; critical alerts go first",
                    receiver,
                    messages);
        }
    }

    void outboxFailed(String what, Throwable error) {
        LOG.warn(
                LogFamily.FAILURE,
                "❌ receiver {}: notifications wait, as the store does not answer ({}): {}; retrying",
                receiver,
                what,
                Text.cut(Text.clean(String.valueOf(error.getMessage())), 300));
    }
}
