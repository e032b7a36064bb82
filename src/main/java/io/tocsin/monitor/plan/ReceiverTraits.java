package io.tocsin.monitor.plan;

import io.tocsin.oncall.Recipients;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What planning has to know of the receivers.
 *
 * @param keepIncidents the names of those at which an alert stays open until its end is delivered, such as PagerDuty
 * @param updateInPlace the names of those that show further consequences in an earlier message or incident
 * @param isPhone whether each message of a receiver is a call, an SMS or a push
 */
public record ReceiverTraits(Set<String> keepIncidents, Set<String> updateInPlace, Predicate<String> isPhone) {
    /** Takes every receiver for a plain chat. */
    public static final ReceiverTraits CHATS = new ReceiverTraits(Set.of(), Set.of(), any -> false);

    /** Whether a receiver goes on calling until somebody responds. A push topic that a team shares does not. */
    boolean expectsAnswer(String receiver, Recipients recipients) {
        return recipients.isPersonal(receiver) || keepIncidents.contains(receiver);
    }

    /** Whether a receiver wakes somebody. */
    boolean pages(String receiver, Recipients recipients) {
        return expectsAnswer(receiver, recipients) || isPhone.test(receiver);
    }
}
