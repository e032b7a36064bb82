package io.tocsin.notify.phone;

import io.tocsin.model.BoundedMap;
import io.tocsin.model.Limit;
import io.tocsin.model.Severity;
import io.tocsin.notify.phone.PhoneProvider.State;
import io.tocsin.store.kept.SentMessage;
import io.tocsin.tracking.Notification;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The calls, or the SMS, that a person has had in the last day. Not thread-safe. */
final class PhoneLog {
    @Limit("alerts that one call or SMS stands for")
    static final int MOST_NAMED = 50_000;

    @Limit("calls, and SMS, of a person that are remembered")
    private static final int MOST_MESSAGES = 200;

    @Limit("calls, or SMS, in a row that the network refuses")
    private static final int MOST_REFUSED = 2;

    /** An SMS without a receipt says nothing about its number for that long: its failure may still be reported. */
    private static final Duration UNSETTLED = Duration.ofMinutes(5);

    private static final Duration KEPT = Duration.ofHours(24);
    private static final Duration HOUR = Duration.ofHours(1);

    /** Oldest first. */
    final List<PhoneMessage> messages = new ArrayList<>();

    /** When the person's latest SMS came, by their id at the provider. */
    final Map<String, Instant> replies = BoundedMap.lastAdded(MOST_MESSAGES);

    /** When the person was last told that the limit holds messages back; null for never. */
    Instant limitToldAt;

    /** When the person was last told that calls, or SMS, do not work; null for never. */
    Instant failureToldAt;

    /** When a request was last refused, or the number was last found not to work; null for never. */
    Instant failedAt;

    /** Rises with each change. */
    long version;

    /** Adds a message, and forgets what is old or too much. */
    void add(PhoneMessage message) {
        messages.removeIf(one -> one.id.equals(message.id) || one.at.isBefore(message.at.minus(KEPT)));
        messages.add(message);
        if (messages.size() > MOST_MESSAGES) {
            messages.remove(0);
        }
        int room = 2 * MOST_NAMED;
        for (int i = messages.size() - 1; i >= 0; i--) {
            room -= messages.get(i).named.size() + messages.get(i).notices.size();
            if (room < 0) {
                messages.get(i).named.clear();
                messages.get(i).notices.clear();
            }
        }
    }

    /** Notes an SMS of the person; false if it is known already. */
    boolean addReply(String reference, Instant now) {
        return replies.putIfAbsent(reference, now) == null;
    }

    long repliesInLastHour(Instant now) {
        return replies.values().stream().filter(now.minus(HOUR)::isBefore).count();
    }

    Optional<PhoneMessage> find(String id) {
        return messages.stream().filter(one -> one.id.equals(id)).findFirst();
    }

    /** The outcomes of the messages that the provider has accepted, by their ids. */
    Map<String, SentMessage.Outcome> outcomes() {
        Map<String, SentMessage.Outcome> outcomes = new HashMap<>();
        messages.stream()
                .filter(one -> one.reference != null)
                .forEach(one -> outcomes.put(one.id, one.reportedOutcome()));
        return outcomes;
    }

    /** The messages about alerts that were requested within this time. */
    Stream<PhoneMessage> within(Duration time, Instant now) {
        return messages.stream().filter(one -> !one.plain && one.at.isAfter(now.minus(time)));
    }

    /** Those of the last day. */
    Stream<PhoneMessage> recent(Instant now) {
        return within(KEPT, now);
    }

    /** The id of the latest test page of the last day. */
    Optional<String> testPage(Instant now) {
        return messages.stream()
                .filter(one -> one.testPage != null && one.at.isAfter(now.minus(KEPT)))
                .map(one -> one.testPage)
                .reduce((earlier, later) -> later);
    }

    /** Whether the latest message that asks for a response is a test page. */
    boolean endsWithTestPage() {
        return messages.stream()
                .filter(one -> one.testPage != null || !one.asked().isEmpty())
                .reduce((earlier, later) -> later)
                .filter(one -> one.testPage != null)
                .isPresent();
    }

    /** The message about alerts that is not over; there is at most one. */
    Optional<PhoneMessage> open() {
        return messages.stream().filter(one -> !one.plain && !one.state.over()).findFirst();
    }

    /** The latest message that has named the alert of a notification. */
    Optional<PhoneMessage> covering(Notification notification) {
        return messages.stream().filter(one -> one.covers(notification)).reduce((earlier, later) -> later);
    }

    /** Whether there was no message about an alert with this severity yet. */
    boolean isFirstAbout(String alertId, Severity severity) {
        return messages.stream().noneMatch(one -> one.isAbout(alertId, severity));
    }

    /** The messages whose end says whether the number can be reached, newest first. A code may have gone to another number. */
    private List<PhoneMessage> conclusive(Instant now) {
        List<PhoneMessage> ended = new ArrayList<>(messages);
        ended.removeIf(one -> !one.state.over()
                || one.state == State.BAD_ACCOUNT
                || one.plain && !one.reached()
                || one.assumed && now.isBefore(one.at.plus(UNSETTLED)));
        Collections.reverse(ended);
        return ended;
    }

    /** Whether the latest message whose end is known has failed at the number. */
    boolean hasJustFailed(Instant now) {
        return conclusive(now).stream().limit(1).anyMatch(one -> one.state.failed());
    }

    /** Why the number cannot be reached: it is wrong, or the network keeps refusing it. Empty if the messages do not say so. */
    Optional<String> failure(Instant now) {
        List<PhoneMessage> failed =
                conclusive(now).stream().takeWhile(one -> one.state.failed()).toList();
        return failed.stream()
                .findFirst()
                .filter(latest -> latest.state == State.BAD_NUMBER || failed.size() >= MOST_REFUSED)
                .map(latest -> latest.detail);
    }

    /** Whether anything has failed since a message was requested, so that its delivery is old news. */
    boolean hasFailedSince(PhoneMessage message) {
        return failedAt != null && failedAt.isAfter(message.at)
                || messages.stream()
                        .dropWhile(one -> !one.id.equals(message.id))
                        .anyMatch(one -> one.state.failed());
    }

    /** Notes that the person is told of a failure; false if that has happened in the last day. */
    boolean tellOfFailure(Instant now) {
        boolean due = failureToldAt == null || !failureToldAt.isAfter(now.minus(KEPT));
        failureToldAt = due ? now : failureToldAt;
        return due;
    }

    /** Notes that the person is told of the limit; false if that has happened in the last hour. */
    boolean tellOfLimit(Instant now) {
        boolean due = limitToldAt == null || !limitToldAt.isAfter(now.minus(HOUR));
        limitToldAt = due ? now : limitToldAt;
        return due;
    }

    String encode() {
        JsonObject received = new JsonObject();
        replies.forEach(received::put);
        return JsonObject.of("version", version, "limit_told_at", limitToldAt, "replies", received)
                .put("failure_told_at", failureToldAt)
                .put("failed_at", failedAt)
                .put(
                        "messages",
                        new JsonArray(
                                messages.stream().map(PhoneMessage::encode).toList()))
                .encode();
    }

    /** @param document null for an empty log */
    static PhoneLog decode(String document) {
        PhoneLog log = new PhoneLog();
        if (document != null) {
            JsonObject json = new JsonObject(document);
            log.version = json.getLong("version");
            log.limitToldAt = json.getInstant("limit_told_at");
            log.failureToldAt = json.getInstant("failure_told_at");
            log.failedAt = json.getInstant("failed_at");
            JsonObject received = json.getJsonObject("replies");
            received.fieldNames().forEach(reference -> log.replies.put(reference, received.getInstant(reference)));
            json.getJsonArray("messages").forEach(one -> log.messages.add(PhoneMessage.decode((JsonObject) one)));
        }
        return log;
    }
}
