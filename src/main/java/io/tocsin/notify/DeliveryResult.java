package io.tocsin.notify;

import io.tocsin.notify.ReceiverHealth.Fault;
import io.tocsin.tracking.Notification;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The result of one delivery attempt. Texts contain no secret. */
public sealed interface DeliveryResult {
    /** The text for the alert's history. */
    String text();

    /**
     * What the receiver needs to know of this attempt when it sends the same notification again, or another one of the alert; by
     * names of its own. It is stored; texts are for people and may change.
     */
    default Map<String, String> progress() {
        return Map.of();
    }

    /**
     * The receiver accepted the message.
     *
     * @param detail its answer
     * @param progress see {@link DeliveryResult#progress}
     */
    record Delivered(String detail, Map<String, String> progress) implements DeliveryResult {
        /** Of which the receiver needs to know nothing later. */
        public Delivered(String detail) {
            this(detail, Map.of());
        }

        private static final String UNCONFIRMED = "unconfirmed";

        /** The same for a message whose failure can still be reported, so that it does not prove that the receiver works. */
        public Delivered unconfirmed() {
            Map<String, String> all = new HashMap<>(progress);
            all.put(UNCONFIRMED, "true");
            return new Delivered(detail, all);
        }

        /** Whether a result is a delivery that is not {@link #unconfirmed}. */
        public static boolean isConfirmed(DeliveryResult result) {
            return result instanceof Delivered && !result.progress().containsKey(UNCONFIRMED);
        }

        @Override
        public String text() {
            return detail;
        }
    }

    /**
     * The attempt may succeed later, or may have succeeded without a response.
     *
     * @param reason why it failed
     * @param after the pause that the receiver asked for, for all messages; empty if it asked for none
     * @param progress see {@link DeliveryResult#progress}
     * @param cause what has failed
     */
    record Retry(String reason, Optional<Duration> after, Map<String, String> progress, Cause cause)
            implements DeliveryResult {
        /** What has failed. */
        public enum Cause {
            /** The service was not reached, or did not respond. */
            NO_RESPONSE,
            /** The service responded with an error that other messages would get too. */
            SERVICE,
            /** The service works, but not yet for this message or one of its addresses; other messages do not wait. */
            MESSAGE
        }

        /** Of which the receiver needs to know nothing later. */
        public Retry(String reason, Optional<Duration> after) {
            this(reason, after, Map.of(), Cause.SERVICE);
        }

        private static final String NEXT = "next";
        private static final String PLAIN_TEXT = "plain text";

        /** Retry at the usual interval. */
        public static Retry of(String reason) {
            return new Retry(reason, Optional.empty());
        }

        /** Retry at the usual interval, for another cause than an error of the service. */
        public static Retry of(String reason, Cause cause) {
            return new Retry(reason, Optional.empty(), Map.of(), cause);
        }

        /** Retry at once as plain text, as the service refuses the layout of the message. */
        public static Retry asPlainText(String reason) {
            return new Retry(
                    "plain text follows: " + reason,
                    Optional.of(Duration.ofSeconds(1)),
                    Map.of(NEXT, PLAIN_TEXT),
                    Cause.SERVICE);
        }

        /** Whether an earlier attempt ended with {@link #asPlainText}. */
        public static boolean isPlainText(Notification notification) {
            return notification.progress(NEXT).contains(PLAIN_TEXT);
        }

        @Override
        public String text() {
            return reason;
        }
    }

    /**
     * Repeating the attempt would not help.
     *
     * @param reason why
     * @param fault what the service says is at fault; never {@link Fault#OUTAGE}
     */
    record GiveUp(String reason, Fault fault) implements DeliveryResult {
        /** Which may be due to the addressee, or to the sender. */
        public GiveUp(String reason) {
            this(reason, false);
        }

        /** @param ofAccount whether the service is known to refuse the sender, whoever the message is for */
        public GiveUp(String reason, boolean ofAccount) {
            this(reason, ofAccount ? Fault.ACCOUNT : Fault.REFUSAL);
        }

        @Override
        public String text() {
            return reason;
        }
    }

    /**
     * Nothing was sent, because another member may deliver to the receiver by now. Counts neither as an attempt nor as
     * a failure.
     *
     * @param reason why
     */
    record Unsent(String reason) implements DeliveryResult {
        @Override
        public String text() {
            return reason;
        }
    }

    /**
     * The receiver does not need this notification.
     *
     * @param reason why
     */
    record Skip(String reason) implements DeliveryResult {
        @Override
        public String text() {
            return reason;
        }
    }
}
