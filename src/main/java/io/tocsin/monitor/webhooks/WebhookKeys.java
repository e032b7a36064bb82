package io.tocsin.monitor.webhooks;

import io.tocsin.evaluate.LastingReadings;
import io.tocsin.model.AlertKey;
import io.tocsin.model.Limit;
import io.tocsin.model.Reading;
import io.tocsin.model.Severity;
import io.tocsin.monitor.webhooks.LatestMessage.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * The {@link LatestMessage} of each key of all webhooks. They are stored as {@link LastingReadings} are, in the transaction that has
 * their alerts, so a restart, a failover and a backup find the two in agreement.
 */
public final class WebhookKeys {
    @Limit("ended keys of all incoming webhooks whose time is remembered")
    private static final int MOST_ENDED = 20_000;

    private final Map<AlertKey, LatestMessage> latest = new LinkedHashMap<>();
    private final Map<Group, Integer> counts = new HashMap<>();

    /** The keys that are over, the oldest first. */
    private final Set<AlertKey> over = new LinkedHashSet<>();

    private final NavigableSet<LatestMessage> byDeadline = new TreeSet<>(Comparator.comparing(LatestMessage::dueAt)
            .thenComparing(one -> one.key().toString()));

    /** The keys that have changed since the last {@link #addChangesTo}, each with a message that tells its row. */
    private Map<AlertKey, LatestMessage> unwritten = new LinkedHashMap<>();

    private record Group(String alertType, State state, Severity severity) {
        static Group of(LatestMessage one) {
            return new Group(one.key().alertType(), one.state(), one.severity());
        }
    }

    /** Goes on with those among some stored readings. */
    public WebhookKeys(List<Reading> stored) {
        stored.forEach(reading -> LatestMessage.of(reading).ifPresent(this::put));
        unwritten = new LinkedHashMap<>();
    }

    /** Whether a stored reading belongs here, and not into the session of the rules. */
    public static boolean isOwn(Reading stored) {
        return LatestMessage.of(stored).isPresent();
    }

    /** Null for a key of which nothing is known. */
    LatestMessage get(AlertKey key) {
        return latest.get(key);
    }

    /** How many keys of one webhook are in a state. */
    int count(String alertType, State state) {
        return count(alertType, state, Severity.INFO);
    }

    /** How many of those have at least a severity. */
    int count(String alertType, State state, Severity least) {
        return Arrays.stream(Severity.values())
                .filter(severity -> severity.compareTo(least) >= 0)
                .mapToInt(severity -> counts.getOrDefault(new Group(alertType, state, severity), 0))
                .sum();
    }

    /** The highest severity among those; the lowest of all if there is none. */
    Severity worst(String alertType, State state) {
        return Arrays.stream(Severity.values())
                .filter(severity -> counts.containsKey(new Group(alertType, state, severity)))
                .max(Comparator.naturalOrder())
                .orElse(Severity.INFO);
    }

    /** A copy of the keys of one webhook. */
    List<LatestMessage> all(String alertType) {
        return latest.values().stream()
                .filter(one -> one.key().alertType().equals(alertType))
                .toList();
    }

    /** Replaces what is known of a key. One that is over is kept only for its time, so it is dropped if it has none. */
    void put(LatestMessage one) {
        remove(one.key());
        if (one.state().isOver() && one.time() == null) {
            return;
        }
        latest.put(one.key(), one);
        unwritten.put(one.key(), one);
        counts.merge(Group.of(one), 1, Integer::sum);
        if (one.dueAt() != null) {
            byDeadline.add(one);
        }
        if (one.state().isOver() && over.add(one.key()) && over.size() > MOST_ENDED) {
            remove(over.iterator().next());
        }
    }

    void remove(AlertKey key) {
        LatestMessage one = latest.remove(key);
        if (one != null) {
            unwritten.put(key, one);
            counts.computeIfPresent(Group.of(one), (any, n) -> n == 1 ? null : n - 1);
            over.remove(key);
            if (one.dueAt() != null) {
                byDeadline.remove(one);
            }
        }
    }

    /** When the state of a key ends next by itself; null for never. */
    public Instant nextDeadline() {
        return byDeadline.isEmpty() ? null : byDeadline.first().dueAt();
    }

    /** The key whose state ends first, if that is due; else null. */
    LatestMessage due(Instant now) {
        return byDeadline.isEmpty() || nextDeadline().isAfter(now) ? null : byDeadline.first();
    }

    /** Whether no key is known. */
    public boolean isEmpty() {
        return latest.isEmpty();
    }

    /** Some changes of stored readings, and those here since the last call. */
    public LastingReadings.Changes addChangesTo(LastingReadings.Changes others) {
        if (unwritten.isEmpty()) {
            return others;
        }
        List<Reading> stored = new ArrayList<>(others.stored());
        List<String> gone = new ArrayList<>(others.gone());
        unwritten.forEach((key, one) -> {
            if (latest.containsKey(key)) {
                stored.add(one.stored());
            } else {
                gone.add(one.stored().key());
            }
        });
        unwritten = new LinkedHashMap<>();
        return new LastingReadings.Changes(stored, gone);
    }

    /** Some stored readings, and all of these keys. */
    public List<Reading> addAllTo(List<Reading> others) {
        List<Reading> all = new ArrayList<>(others);
        latest.values().forEach(one -> all.add(one.stored()));
        return all;
    }

    /** Has all keys written again, as a jump of the clock has moved their deadlines. */
    public void storeAgain() {
        unwritten.putAll(latest);
    }
}
