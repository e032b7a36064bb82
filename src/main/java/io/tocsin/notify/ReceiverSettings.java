package io.tocsin.notify;

import io.tocsin.notify.template.WordingSettings;
import io.tocsin.platform.secret.Secret;
import io.tocsin.store.outbox.DeliveryTraits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One entry of {@code receivers}. Each kind of receiver has a record of its own. */
public interface ReceiverSettings {
    /** The name that rules route to. */
    String name();

    /** The kind, such as {@code slack}. */
    String type();

    /** The rate limit; what exceeds it waits. */
    Rate rate();

    /** The limit of its service for a day; empty if there is none. */
    default Optional<DailyLimit> dailyLimit() {
        return Optional.empty();
    }

    /** Whether it shows further consequences of an alert in the same place, without notifying people again. */
    default boolean updatesInPlace() {
        return false;
    }

    /** Whether an alert stays open there until its end is delivered, and alerts can share an incident. */
    default boolean keepsIncidents() {
        return false;
    }

    /**
     * Whether its reader can confirm a {@link TestPage}, by a button, a link, a reply or a key. It must be false for a service that
     * escalates by itself.
     *
     * @param signing whether links and buttons that need no log-in are switched on
     */
    default boolean confirmsTests(boolean signing) {
        return false;
    }

    /** The secret that says whose incidents it keeps at its service, such as a routing key; empty if it keeps none. */
    default Optional<Secret> incidentKey() {
        return Optional.empty();
    }

    /** Whether an alert is the same incident there as at another receiver, so that an end at one closes it for both. */
    default boolean hasSameIncidents(ReceiverSettings other) {
        return incidentKey().isPresent() && incidentKey().equals(other.incidentKey());
    }

    /** What carries its messages, as the alert about an outage of several people's contact methods names it: {@code mail}, {@code ntfy}. */
    default String serviceName() {
        return name();
    }

    /** A text that is equal for receivers that go through the same server. It may contain a secret, so it is never shown. */
    default String serverIdentity() {
        return type();
    }

    /** How its messages are worded. */
    default WordingSettings wording() {
        return WordingSettings.BUILT_IN;
    }

    /** Whether the ends of alerts are delivered to it. */
    default boolean takesEnds() {
        return wording().sendResolved();
    }

    /** How a replay simulates it, which has to agree with its {@link Receiver#skips} and {@link Receiver#digest}. */
    default DeliveryTraits deliveryTraits() {
        return DeliveryTraits.usual(name(), keepsIncidents(), wording().sendResolved());
    }

    /** The mistakes in its templates; messages would have the built-in wording. */
    default List<Mistake> mistakes() {
        return wording().mistakes(Map.of());
    }

    /**
     * A mistake in the configuration of a receiver.
     *
     * @param key the key below that of the receiver, such as {@code title}
     * @param line the line of its template, from 1
     * @param what the mistake, in words
     */
    record Mistake(String key, int line, String what) {}

    /** This many deliveries in this time, refilled evenly; a burst may add a tenth. */
    record Rate(int deliveries, Duration per) {
        /** The rate that, with its burst, stays within this many deliveries in any such time; one delivery has no burst. */
        public static Rate atMost(int deliveries, Duration within) {
            return new Rate(Math.max(1, deliveries * 10 / 11), within);
        }
    }

    /**
     * A limit that all receivers with an equal one share.
     *
     * @param host the server that counts
     * @param messages the most in any 24 hours
     */
    record DailyLimit(String host, int messages) {}
}
