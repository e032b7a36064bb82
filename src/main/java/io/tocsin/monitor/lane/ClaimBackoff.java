package io.tocsin.monitor.lane;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** When to claim clusters again whose monitor failed or which another process still holds. */
final class ClaimBackoff {
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);
    private static final Duration PAUSE_WHILE_HELD = Duration.ofMillis(100);

    /** The pause grows further if a cluster fails again so soon after it was opened; later it begins anew. */
    private static final Duration SOON = Duration.ofMinutes(5);

    /**
     * A cluster that failed or was held.
     *
     * @param at when to try it again
     * @param openedAt when it was opened again; null if it waits
     * @param heldAt when a claim found that another process holds it; null if none did
     */
    private record Retry(Instant at, Duration pause, Instant openedAt, Instant heldAt) {
        Retry(Instant at, Duration pause) {
            this(at, pause, null, null);
        }

        boolean isWaiting() {
            return openedAt == null;
        }

        boolean isOver(Instant now) {
            return openedAt != null && openedAt.plus(SOON).isBefore(now);
        }
    }

    private final Map<String, Retry> retries = new HashMap<>();
    private boolean storeWorked = true;

    /** Doubles the pause of a cluster. Returns whether it also failed at its last attempt. */
    boolean failed(String cluster, Instant now) {
        Retry last = retries.get(cluster);
        Duration doubled = last == null || last.isOver(now) ? FIRST_PAUSE : last.pause.multipliedBy(2);
        Duration pause = doubled.compareTo(MAX_PAUSE) > 0 ? MAX_PAUSE : doubled;
        retries.put(cluster, new Retry(now.plus(pause), pause));
        return last != null && last.isWaiting();
    }

    /** Retries a cluster soon that another process still holds. Returns whether it was not waiting before. */
    boolean held(String cluster, Instant now) {
        Retry last = retries.put(cluster, new Retry(now.plus(PAUSE_WHILE_HELD), PAUSE_WHILE_HELD, null, now));
        return last == null || !last.isWaiting();
    }

    /** Whether a claim of a cluster has just found that another process holds it, so that the next one can wait. */
    boolean wasJustHeld(String cluster, Instant now) {
        Retry last = retries.get(cluster);
        return last != null
                && last.heldAt != null
                && last.heldAt.plus(PAUSE_WHILE_HELD).isAfter(now);
    }

    boolean isWaiting(String cluster) {
        Retry retry = retries.get(cluster);
        return retry != null && retry.isWaiting();
    }

    /** The clusters that are tried again later. */
    List<String> waiting() {
        return retries.keySet().stream().filter(this::isWaiting).toList();
    }

    /** Stops retrying a cluster, since it belongs to another member. Returns whether it was waiting. */
    boolean forget(String cluster) {
        Retry last = retries.remove(cluster);
        return last != null && last.isWaiting();
    }

    void succeeded(String cluster, Instant now) {
        retries.computeIfPresent(cluster, (name, retry) -> new Retry(retry.at, retry.pause, now, null));
    }

    /**
     * The clusters to claim now. These are all waiting ones when the store becomes available again, as it most likely
     * caused the failures.
     *
     * @param storeWorks whether the store is available
     * @param held whether another process is known to hold a cluster, so that a claim would fail
     */
    List<String> due(Instant now, boolean storeWorks, Predicate<String> held) {
        boolean storeReturned = storeWorks && !storeWorked;
        storeWorked = storeWorks;
        List<String> due = new ArrayList<>();
        retries.replaceAll((cluster, retry) -> {
            if (!retry.isWaiting() || retry.at.isAfter(now) && !storeReturned) {
                return retry;
            }
            if (held.test(cluster)) {
                return new Retry(now.plus(PAUSE_WHILE_HELD), PAUSE_WHILE_HELD, null, retry.heldAt);
            }
            due.add(cluster);
            return storeReturned ? new Retry(now, FIRST_PAUSE) : retry;
        });
        return due;
    }
}
