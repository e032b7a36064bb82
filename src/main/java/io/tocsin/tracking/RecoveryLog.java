package io.tocsin.tracking;

import io.tocsin.model.Alert;
import io.tocsin.model.Text;
import io.tocsin.model.Wire;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The recovery actions that were tried for an alert.
 *
 * @param attempts in the order of their beginning; an attempt is known by its number, from 1
 * @param handsOff the person who has stopped further attempts; null if none has
 */
public record RecoveryLog(List<Attempt> attempts, String handsOff) {
    /** Nothing was tried. */
    public static final RecoveryLog NONE = new RecoveryLog(List.of(), null);

    /** From then on, an alert that is still open shows that an action did not help. */
    private static final Duration TAKES_EFFECT = Duration.ofMinutes(1);

    private static final int LONGEST_REASON = 200;

    public RecoveryLog {
        attempts = List.copyOf(attempts);
    }

    /** What became of an attempt. */
    public enum Outcome implements Wire {
        /** It has begun. */
        RUNNING,
        /** It ended without an error. */
        DONE,
        /** It did not run, or ended with an error or at its time limit. */
        FAILED,
        /** It is unknown whether it ran, so it is not tried again. */
        UNKNOWN,
        /** The configuration asks for a dry run: it did not run. */
        DRY_RUN
    }

    /**
     * One attempt.
     *
     * @param action the name of the action
     * @param text what it does, in the past, for people: {@code restarted store}
     * @param startedAt when it was decided
     * @param endedAt when its outcome was known; null while it runs
     * @param detail why it failed; empty otherwise
     */
    public record Attempt(
            String action, String text, Instant startedAt, Instant endedAt, Outcome outcome, String detail) {
        /** Whether an outcome may still arrive. */
        public boolean awaitsOutcome() {
            return outcome == Outcome.RUNNING || outcome == Outcome.UNKNOWN;
        }
    }

    /** The attempts with one action. */
    public List<Attempt> of(String action) {
        return attempts.stream().filter(one -> one.action().equals(action)).toList();
    }

    /** The same with one more attempt. */
    public RecoveryLog with(Attempt added) {
        List<Attempt> all = new ArrayList<>(attempts);
        all.add(added);
        return new RecoveryLog(all, handsOff);
    }

    /** The same with the outcome of an attempt. */
    public RecoveryLog ended(int number, Outcome outcome, String detail, Instant at) {
        Attempt before = attempts.get(number - 1);
        List<Attempt> all = new ArrayList<>(attempts);
        all.set(number - 1, new Attempt(before.action(), before.text(), before.startedAt(), at, outcome, detail));
        return new RecoveryLog(all, handsOff);
    }

    /** The same, stopped by a person. */
    public RecoveryLog stoppedBy(String person) {
        return new RecoveryLog(attempts, person);
    }

    /** The latest attempt for people, {@code restarted store on n3, did not help}; empty if there is none. */
    public String summary(Alert alert, Instant now) {
        if (attempts.isEmpty()) {
            return "";
        }
        Attempt last = attempts.get(attempts.size() - 1);
        String on = alert.node() == null ? "" : " on " + alert.node();
        return switch (last.outcome()) {
            case RUNNING -> last.action() + " is running" + on;
            case DONE -> last.text() + on + effect(last, alert, now);
            case FAILED -> last.action() + on + " failed: " + Text.cut(last.detail(), LONGEST_REASON);
            case UNKNOWN -> "unknown whether " + last.action() + " ran" + on + ", so it is not tried again";
            case DRY_RUN -> last.action() + " would have run" + on + " (dry run)";
        };
    }

    private static String effect(Attempt done, Alert alert, Instant now) {
        Duration since = Duration.between(done.endedAt(), now);
        return alert.open() && since.compareTo(TAKES_EFFECT) >= 0
                ? ", did not help"
                : " " + Text.duration(Duration.ofSeconds(Math.max(0, since.toSeconds()))) + " earlier";
    }
}
