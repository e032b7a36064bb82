package io.tocsin.sources;

import io.tocsin.sources.ScrapeHealthMetric.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides whether the last scrapes of one target were healthy, so that a series which they lack has ended. Collectors and scenarios
 * share it. A scrape is known by any number that rises, such as its timestamp, and its samples may arrive in any order. Not
 * thread-safe.
 */
public final class ScrapeHealth {
    /** Before every scrape. */
    public static final long NEVER = Long.MIN_VALUE;

    /** A sign without a sample for so long has left without a stale marker. */
    private static final Duration FORGOTTEN_AFTER = Duration.ofMinutes(15);

    private final Map<ScrapeHealthMetric, State> signs = new HashMap<>();
    private final TreeSet<Long> latest = new TreeSet<>();
    private long failed = NEVER;
    private boolean wasHealthy;

    private static final class State {
        long scrape = NEVER;
        Instant receivedAt;
        boolean present;
        boolean failing;

        /** Whether its failure spoils a scrape. That of a collector which has never worked does not. */
        boolean counts;

        /** See {@link ScrapeHealthMetric#part}. */
        List<String> part;
    }

    /**
     * Takes a sample of a sign.
     *
     * @param target the labels of the target
     * @param value NaN if the scrape lacks it
     * @return whether it is about the target
     */
    public boolean take(ScrapeHealthMetric sign, Map<String, String> target, double value, long scrape, Instant now) {
        State state = signs.get(sign);
        if (state == null) {
            List<String> part = sign.part(target);
            if (part.isEmpty() && !sign.isAbout(target)) {
                return false;
            }
            state = new State();
            state.part = part;
            // an error may have a series only while it lasts, or carry its text in a label
            state.counts =
                    sign.kind() == Kind.ERROR ? wasHealthy || hasWorked(sign.name()) : sign.kind() != Kind.SUCCESS;
            signs.put(sign, state);
        }
        if (scrape >= state.scrape) {
            state.scrape = scrape;
            state.receivedAt = now;
            state.present = !Double.isNaN(value);
            state.failing = sign.fails(value);
            state.counts |= state.present && !state.failing;
        }
        if (sign.fails(value) && spoils(state)) {
            failed(scrape);
        }
        return true;
    }

    private boolean hasWorked(String name) {
        return signs.entrySet().stream()
                .anyMatch(one -> one.getValue().counts && one.getKey().name().equals(name));
    }

    private static boolean spoils(State state) {
        return state.counts && state.part.isEmpty();
    }

    /** Notes a scrape that has failed or was skipped, or whose page was empty or partly invalid. */
    public void failed(long scrape) {
        failed = Math.max(failed, scrape);
    }

    /** Notes that there was a scrape. It is healthy unless {@link #failed} or a sign says otherwise. */
    public void scraped(long scrape, Instant now) {
        latest.add(scrape);
        if (latest.size() > SeriesEnd.SCRAPES) {
            latest.pollFirst();
        }
        boolean healthy = latest.size() == SeriesEnd.SCRAPES && latest.first() > failed;
        wasHealthy |= healthy;
        Instant tooOld = now.minus(FORGOTTEN_AFTER);
        // what is known of a collector outlasts an outage of any length
        signs.entrySet()
                .removeIf(one -> one.getValue().receivedAt.isBefore(tooOld)
                        && (healthy || one.getValue().counts && one.getKey().kind() != Kind.SUCCESS));
    }

    /**
     * The first of the last {@link SeriesEnd#SCRAPES} scrapes if all were healthy, or an earlier one if the samples of a sign are
     * behind. Otherwise it is {@link #NEVER}.
     */
    public long healthyFrom() {
        if (latest.size() < SeriesEnd.SCRAPES || latest.first() <= failed) {
            return NEVER;
        }
        long from = latest.first();
        for (State state : signs.values()) {
            if (state.failing && spoils(state)) {
                return NEVER;
            }
            from = state.present ? Math.min(from, state.scrape) : from;
        }
        return from;
    }

    /** The signs that report a failure at present. In a healthy scrape they are of parts of the page, or of collectors that never worked. */
    public Set<ScrapeHealthMetric> failing() {
        return signs.entrySet().stream()
                .filter(one -> one.getValue().failing)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** The mounts and passed-on instances that cannot be read at present. A series with one as its node or in a label does not end. */
    public Set<String> unreadable() {
        return signs.values().stream()
                .filter(state -> state.failing)
                .flatMap(state -> state.part.stream())
                .collect(Collectors.toSet());
    }

    /** Whether a series with this node, which may be null, and these labels is of something {@link #unreadable}. */
    public static boolean isAmong(Set<String> unreadable, String node, Map<String, String> labels) {
        return node != null && unreadable.contains(node)
                || labels.values().stream().anyMatch(unreadable::contains);
    }
}
