package io.tocsin.monitor.paging;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/** One alert alone, with a stopwatch for each row, as the manual's page on escalation describes it. It shares no code with the pager. */
final class Stopwatches {
    /** When a first notification is due. */
    static final int FIRST = -1;

    /** Seconds since the alert has fired. */
    int age;

    /** Seconds since it has fired or its silence has ended. */
    private int unmuted;

    /** Seconds that each row in force has run. */
    private final Map<SiteRow, Integer> watches = new EnumMap<>(SiteRow.class);

    private Rank rank = Rank.NONE;
    private boolean held;
    private boolean muted;

    /** The watches of the problem when it was last critical and unanswered, which run on. */
    private Stopwatches critical;

    private int criticalUntil;

    /** Lets time pass up to a moment, and returns the second at which each name was last due. */
    Map<String, Integer> run(String key, Moment now, int passed) {
        boolean covered = now.covers().containsKey(key);
        pass(now.at(), passed);
        if (critical != null) {
            critical.pass(now.at(), passed);
            criticalUntil = rank == Rank.CRITICAL ? now.at() : criticalUntil;
        }
        if (rank == Rank.NONE && now.answered().contains(key)) {
            // after a response between two returns, the next one is a new problem
            critical = null;
        }
        if (held && !covered) {
            watches.replaceAll(Stopwatches::lastStep);
        }
        if (now.isOpen(key) && (now.rank(key) != rank || muted && !now.isMuted(key))) {
            boolean isBack = now.rank(key) == Rank.CRITICAL && critical != null && now.at() - criticalUntil <= 900;
            int before = now.rank(key) == rank ? age : 0;
            copy(isBack ? critical : new Stopwatches());
            // the end of a silence starts the steps again, and not the delay
            age = Math.max(age, before);
        }
        startRows(now.at());
        rank = now.rank(key);
        held = covered;
        muted = now.isOpen(key) && now.isMuted(key);
        if (held || muted) {
            critical = null;
        } else if (rank == Rank.CRITICAL) {
            critical = new Stopwatches();
            critical.copy(this);
        } else if (critical != null) {
            critical.startRows(now.at());
        }
        return now.isOpen(key) ? dues(now.facts().get(key), now.at()) : Map.of();
    }

    private void pass(int at, int passed) {
        age += passed;
        unmuted += passed;
        watches.keySet().removeIf(row -> !row.appliesAt(at));
        watches.replaceAll((_, run) -> held ? run : run + passed);
    }

    private void startRows(int at) {
        for (SiteRow row : SiteRow.values()) {
            if (row.appliesAt(at) && age >= row.delay) {
                watches.putIfAbsent(row, Math.min(Math.min(unmuted, age - row.delay), at - row.opened(at)));
            }
        }
    }

    private void copy(Stopwatches other) {
        age = other.age;
        unmuted = other.unmuted;
        watches.clear();
        watches.putAll(other.watches);
    }

    private static int lastStep(SiteRow row, int run) {
        return row.steps.stream()
                .filter(step -> run >= step.after())
                .mapToInt(step -> run - sinceLast(step, run))
                .max()
                .orElse(0);
    }

    private static int sinceLast(SiteRow.Step step, int run) {
        return step.every() == 0 ? run - step.after() : (run - step.after()) % step.every();
    }

    private Map<String, Integer> dues(Moment.Fact fact, int at) {
        Map<String, Integer> dues = new HashMap<>();
        fact.rows().stream().filter(watches::containsKey).forEach(row -> {
            row.names.forEach(name -> dues.putIfAbsent(name, FIRST));
            for (SiteRow.Step step : row.steps) {
                if (watches.get(row) >= step.after()) {
                    int due = at - sinceLast(step, watches.get(row));
                    step.names()
                            .forEach(name -> dues.merge(name, SiteRow.keepsIncidents(name) ? FIRST : due, Math::max));
                }
            }
        });
        return dues;
    }
}
