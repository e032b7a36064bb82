package io.tocsin.monitor.paging;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Pages for the alerts of one cluster. Its caller tells it what the rules conclude and what people do, and then lets it {@link #decide}. It
 * calls that again at {@link #nextDue}, which after a change is at once, until nothing more follows from it. The caller puts all changes of a
 * moment before it decides, and its time never falls. After an exception, it discards the pager.
 *
 * <p>The key of an alert stays the same when the alert comes back.
 */
public final class Pager {
    /** More related alerts are decided at most once a second. Each server of an outage has its own deadlines, and each decision sees them all. */
    private static final int MANY = 100;

    private final Predicate<String> keepsIncidents;
    private final Map<String, TrackedAlert> alerts = new HashMap<>();
    private final Set<TrackedAlert> changed = new LinkedHashSet<>();
    private final Agenda agenda = new Agenda(this::alert);
    private long numbers;

    /** @param keepsIncidents whether the receiver with a name keeps incidents and escalates them by itself, as PagerDuty does */
    public Pager(Predicate<String> keepsIncidents) {
        this.keepsIncidents = keepsIncidents;
    }

    /** Takes the present facts of an alert. A change of a row's hours is a change of its facts too. */
    public void put(String key, AlertFacts facts) {
        TrackedAlert alert = alert(key);
        if (!facts.equals(alert.facts)) {
            alert.arrival = alert.facts == null ? nextNumber() : alert.arrival;
            alert.facts = facts;
            changed.add(alert);
        }
    }

    /** Takes note that an alert is resolved, or no longer pending. */
    public void remove(String key, Instant now) {
        TrackedAlert alert = alerts.get(key);
        if (alert != null && alert.facts != null) {
            alert.facts = null;
            alert.goneSince = now;
            alert.endIsUnseen = true;
            changed.add(alert);
        }
    }

    /** Covers the alerts that the message of a response has named. */
    public void respond(Response response) {
        for (String key : response.message().names().keySet()) {
            TrackedAlert alert = alerts.get(key);
            if (alert != null) {
                Coverage.respond(response, alert, title -> alerts.containsKey(title) && alert(title).facts != null);
                changed.add(alert);
            }
        }
    }

    /**
     * Ends a response before its time, for all the alerts that it covers.
     *
     * @param passedOnBy the receivers of the person who passes them on, and is not paged before the next step; otherwise empty
     */
    public void withdraw(Response response, Set<String> passedOnBy, Instant now) {
        for (TrackedAlert alert : alerts.values()) {
            if (alert.cover != null && alert.cover.response().equals(response)) {
                alert.uncover(now);
                passedOnBy.forEach(receiver -> alert.passedOn.put(receiver, now));
                changed.add(alert);
            }
        }
    }

    /** The response that covers an alert. */
    public Optional<Response> responseTo(String key) {
        return Optional.ofNullable(alerts.get(key)).map(alert -> alert.cover).map(TrackedAlert.Cover::response);
    }

    /** Returns the messages to send now, in their order. It looks only at incidents that have changed or are due. */
    public List<Message> decide(Instant at) {
        List<Message> messages = new ArrayList<>();
        for (List<TrackedAlert> related : agenda.take(changed, at)) {
            Now now = new Now(at);
            List<Object> before = states(related);
            List<Message> sent = new Round(this, related, now).decide();
            messages.addAll(sent);
            if (!sent.isEmpty() || !states(related).equals(before)) {
                agenda.put(related, at);
            } else if (related.stream().allMatch(alert -> alert.isOver(now))) {
                related.forEach(alert -> alerts.remove(alert.key));
            } else {
                boolean isRounded = related.size() > MANY && now.next().isBefore(Instant.MAX);
                agenda.put(related, isRounded ? nextWholeSecond(now.next()) : now.next());
            }
        }
        changed.clear();
        return messages;
    }

    /** When it has to decide again although it is told nothing; empty if never. */
    public Optional<Instant> nextDue() {
        return agenda.nextDue();
    }

    /** How many keys it remembers. One that has ended is forgotten after a quarter of an hour, but not before the title of its page has ended. */
    public int size() {
        return alerts.size();
    }

    private static Instant nextWholeSecond(Instant at) {
        return at.minusNanos(1).truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
    }

    private static List<Object> states(List<TrackedAlert> related) {
        return related.stream().map(TrackedAlert::state).toList();
    }

    TrackedAlert alert(String key) {
        return alerts.computeIfAbsent(key, TrackedAlert::new);
    }

    boolean keepsIncidents(String receiver) {
        return keepsIncidents.test(receiver);
    }

    long nextNumber() {
        return numbers++;
    }
}
