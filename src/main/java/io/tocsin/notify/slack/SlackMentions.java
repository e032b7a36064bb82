package io.tocsin.notify.slack;

import io.tocsin.model.Severity;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.oncall.PersonSettings;
import io.tocsin.oncall.Recipients;
import io.tocsin.store.outbox.ChangeFilter;
import io.tocsin.tracking.Circumstance;
import io.tocsin.tracking.Notification;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds the line {@code On call: @ann} to a message that asks for a response. The people are looked up as it is sent. Only the
 * configured ids become mentions: https://docs.slack.dev/messaging/formatting-message-text#mentioning-users.
 *
 * @param ids the id at Slack of each person; a receiver without any mentions nobody
 */
record SlackMentions(Map<String, String> ids, ReceiverServices services) {
    /** So many people fit into a section. */
    private static final int MOST = 50;

    private static final int NAME = 50;

    /** The message with that line in a block of its own, where no text of an alert is read as markup. */
    JsonObject addTo(JsonObject message, List<Notification> about) {
        List<String> people = people(about);
        if (people.isEmpty()) {
            return message;
        }
        String text = message.getString("text");
        if (about.stream().anyMatch(SlackReceiver::plain)) {
            return message.put(
                    "text",
                    line(people.stream().filter(one -> idOf(one).isPresent()).toList()) + text);
        }
        // Slack shows blocks in place of the text
        return message.put(
                "blocks",
                JsonArray.of(
                        SlackMessage.section(SlackMessage.escaped(text)),
                        SlackMessage.section(SlackMessage.marked(line(people).strip()))));
    }

    /** Somebody without an id is only named. */
    private String line(List<String> people) {
        return people.isEmpty()
                ? ""
                : people.stream()
                        .map(one -> idOf(one).map(id -> "<@" + id + ">").orElse(SlackText.code(one, NAME)))
                        .collect(Collectors.joining(", ", "On call: ", "\n"));
    }

    /** The key may be written as {@code Ann}, unless that is another person. */
    private Optional<String> idOf(String person) {
        Set<String> known = services.onCall().get().settings().people().keySet();
        return ids.keySet().stream()
                .filter(key -> known.contains(key) ? key.equals(person) : key.equalsIgnoreCase(person))
                .findFirst()
                .map(ids::get);
    }

    private List<String> people(List<Notification> about) {
        if (ids.isEmpty()) {
            return List.of();
        }
        Recipients present = services.onCall().get();
        Instant now = services.now().get();
        return about.stream()
                .filter(ChangeFilter::asks)
                .flatMap(one -> asked(one, present, now))
                .distinct()
                .limit(MOST)
                .toList();
    }

    private static Stream<String> asked(Notification one, Recipients present, Instant now) {
        Severity severity = one.alert().severity();
        return one.circumstances().stream()
                .filter(fact -> fact.kind() == Circumstance.Kind.ASKS && present.isOnCall(fact.value()))
                .map(fact -> present.person(fact.value(), severity, now))
                .filter(Objects::nonNull)
                .filter(person -> severity == Severity.CRITICAL || !isInQuietHours(person, present, now));
    }

    private static boolean isInQuietHours(String person, Recipients present, Instant now) {
        PersonSettings own = present.settings().personSettings().get(person);
        return own != null && own.quietHours() != null && own.quietHours().endAfter(now) != null;
    }
}
