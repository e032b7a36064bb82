package io.tocsin.monitor.trial;

import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.GroupLink;
import io.tocsin.model.Incident;
import io.tocsin.monitor.paging.Message;
import io.tocsin.monitor.paging.Page;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Turns the messages of the pager into notifications: one for each heading of a message, as for the alerts of a digest. */
final class TrialNotifications {
    /** A notification with the part of the message that a response to it covers. */
    record Sent(Notification notification, Message part) {}

    private final Function<String, Alert> latest;
    private final Function<String, Alert> fired;
    private final Predicate<String> keepsIncidents;
    private final Map<Page, String> incidents = new IdentityHashMap<>();

    /** The alerts of each page as it has shown them last, since a key may belong to a further alert by now. */
    private final Map<Page, Map<String, Alert>> shown = new IdentityHashMap<>();

    /**
     * @param latest the last alert with a key
     * @param fired the last one that has fired
     */
    TrialNotifications(
            Function<String, Alert> latest, Function<String, Alert> fired, Predicate<String> keepsIncidents) {
        this.fired = fired;
        this.latest = latest;
        this.keepsIncidents = keepsIncidents;
    }

    List<Sent> of(Message message) {
        Page page = message.page();
        boolean isIncident = keepsIncidents.test(page.receiver());
        Map<String, Set<String>> byHeading = new TreeMap<>();
        boolean endsIncident =
                isIncident && (message.kind() == Message.Kind.RESOLVED || message.kind() == Message.Kind.TAKEN);
        for (String key : message.names().keySet()) {
            String heading = endsIncident ? message.title() : message.headings().get(key);
            byHeading.computeIfAbsent(heading, _ -> new TreeSet<>()).add(key);
        }
        if (byHeading.isEmpty()) {
            byHeading.put(message.title(), Set.of());
        }
        List<Sent> sent = new ArrayList<>();
        byHeading.forEach((heading, keys) -> {
            Alert alert = shown(message, heading, keys, isIncident);
            boolean isOfItsOwn = message.occasion() != Message.Occasion.NEWS
                    || !heading.equals(page.title())
                            && title(heading)
                                    .alertType()
                                    .equals(title(page.title()).alertType());
            ChangeKind change = switch (message.kind()) {
                case RING, TRIGGER -> loud(message);
                case QUIET -> ChangeKind.FIRED;
                case NOTE ->
                    isOfItsOwn ? loud(message) : heading.equals(page.title()) ? ChangeKind.ROUTED : ChangeKind.FIRED;
                case TAKEN -> ChangeKind.ACKNOWLEDGED;
                case PARTLY_RESOLVED, RESOLVED -> ChangeKind.RESOLVED;
            };
            boolean isQuiet =
                    message.kind() == Message.Kind.QUIET || message.kind() == Message.Kind.NOTE && !isOfItsOwn;
            Notification one = saying(
                    alert,
                    page.receiver(),
                    change,
                    isQuiet ? ChangeReason.CONSEQUENCES : null,
                    message.occasion() == Message.Occasion.REMINDER ? "reminder" : "",
                    message.at());
            sent.add(new Sent(one, message.about(keys::contains)));
        });
        return sent;
    }

    static Notification saying(
            Alert alert, String receiver, ChangeKind change, ChangeReason reason, String detail, Instant at) {
        return new Notification(
                alert,
                receiver,
                change,
                reason,
                detail,
                true,
                false,
                true,
                false,
                at,
                NotificationState.PENDING,
                null,
                at,
                List.of(),
                List.of());
    }

    private Alert title(String key) {
        return latest.apply(key);
    }

    private static ChangeKind loud(Message message) {
        return message.occasion() == Message.Occasion.NEWS ? ChangeKind.FIRED : ChangeKind.ESCALATED;
    }

    private Alert shown(Message message, String heading, Set<String> keys, boolean isIncident) {
        Page page = message.page();
        Map<String, Alert> before = shown.computeIfAbsent(page, _ -> new TreeMap<>());
        boolean isEnd = message.kind() == Message.Kind.RESOLVED || message.kind() == Message.Kind.PARTLY_RESOLVED;
        Alert title = isEnd ? before.getOrDefault(heading, fired.apply(heading)) : fired.apply(heading);
        before.put(heading, title);
        List<String> others = keys.stream()
                .filter(key -> !key.equals(heading))
                .map(key -> Incident.name(latest.apply(key)))
                .toList();
        String id = isIncident ? incidents.computeIfAbsent(page, _ -> "page " + incidents.size()) : title.id();
        String notBack = message.failing().stream()
                .map(latest)
                .map(Incident::name)
                .sorted()
                .collect(Collectors.joining(", ", "Not back yet: ", ""));
        Alert alert = title.suppressed(null).in(new Incident(id, isEnd ? List.of() : others, 0));
        if (message.kind() == Message.Kind.TAKEN) {
            return alert.acknowledged(new Ack(message.at(), "somebody", "", null, false));
        }
        return message.kind() == Message.Kind.PARTLY_RESOLVED
                ? GroupLink.NONE.endingWith(notBack).on(alert)
                : alert;
    }
}
