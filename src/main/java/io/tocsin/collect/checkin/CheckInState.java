package io.tocsin.collect.checkin;

import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.model.Wire;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;

/**
 * How a job is doing at an instant, as a pure function of what it has reported.
 *
 * @param kind the state
 * @param message what is wrong, for people; null if nothing is
 * @param severity the severity of what is wrong; null if nothing is
 * @param dueAt when the next run is due; null if nothing says so
 * @param deadline until when it may come; null if nothing says so
 */
public record CheckInState(Kind kind, String message, Severity severity, Instant dueAt, Instant deadline) {
    /** States of a job; those from {@link #SLOW} on are an alert. */
    public enum Kind implements Wire {
        /** It has never reported. */
        NEW,
        /** Its last run succeeded. */
        OK,
        /** Its run has begun and not ended. */
        RUNNING,
        /** A run is due, and may still come. */
        DUE,
        /** Its run takes far longer than usual. */
        SLOW,
        /** Its last run failed. */
        FAILED,
        /** No run has come, or none has ended, in time. */
        MISSED
    }

    /** Fewer runs do not tell what is usual. */
    private static final int FEWEST_RUNS = 3;

    /** So much longer than the longest run is usual for short jobs. */
    private static final Duration TOLERATED = Duration.ofMinutes(5);

    /** A job without times that begins again after this long has begun another run, and not repeated its call. */
    private static final Duration NEXT_RUN = Duration.ofHours(1);

    /** How long such a job may go on without ending any run: a night's run has an hour after that of the night before. */
    private static final Duration LONGEST_WITHOUT_END = Duration.ofHours(25);

    static CheckInState of(String name, CheckIn job, CheckInSettings plan, Instant now) {
        return of(name, null, job, plan, now);
    }

    /**
     * The state of a job.
     *
     * @param node where it runs, for the message; null if unknown
     */
    static CheckInState of(String name, String node, CheckIn job, CheckInSettings plan, Instant now) {
        String on = node == null ? "" : " on " + node;
        Instant from = job.countedFrom(plan);
        Instant dueAt = plan.due(from);
        Instant deadline = dueAt == null ? deadlineWithoutTimes(job, from) : plan.deadline(from);
        Severity severity = plan.severity() == null ? Severity.WARNING : plan.severity();
        if (deadline != null && !now.isBefore(deadline)) {
            return new CheckInState(Kind.MISSED, missed(name + on, job, plan, dueAt), severity, dueAt, deadline);
        }
        if (job.results().failed()) {
            String code = job.results().exitCode() == null
                    ? ""
                    : " with exit code " + job.results().exitCode();
            return new CheckInState(Kind.FAILED, name + " failed" + on + code, severity, dueAt, deadline);
        }
        if (job.running() && !now.isBefore(from.plus(longest(job)))) {
            String message = name + on + " has been running since " + time(from) + ", the longest of its last "
                    + job.results().runs().size() + " runs took "
                    + Text.duration(Collections.max(job.results().runs()).truncatedTo(ChronoUnit.SECONDS));
            Severity milder = severity == Severity.CRITICAL ? Severity.WARNING : severity;
            return new CheckInState(Kind.SLOW, message, milder, dueAt, deadline);
        }
        Kind kind = job.running()
                ? Kind.RUNNING
                : dueAt != null && !now.isBefore(dueAt)
                        ? Kind.DUE
                        : job.results().endedAt() == null ? Kind.NEW : Kind.OK;
        return new CheckInState(kind, null, null, dueAt, deadline);
    }

    /** Until when a run must end if the job has begun again without ending one; else null. */
    private static Instant deadlineWithoutTimes(CheckIn job, Instant from) {
        return job.running() && !job.beganAt().isBefore(from.plus(NEXT_RUN)) ? from.plus(LONGEST_WITHOUT_END) : null;
    }

    private static String missed(String name, CheckIn job, CheckInSettings plan, Instant dueAt) {
        if (!job.running()) {
            String last = job.beganAt() == null
                    ? " has never checked in"
                    : " has not checked in since " + time(job.results().endedAt());
            return name + last + ", was due at " + time(dueAt) + " (" + plan.words() + ")";
        }
        String success = job.results().succeededAt() == null
                ? " has never succeeded"
                : " has not succeeded since " + time(job.results().succeededAt());
        return name + success + ", its last run began at " + time(job.beganAt()) + " and has not ended (" + plan.words()
                + ")";
    }

    /** How long a run may take: twice the longest of the last ones, and at least five minutes longer than it. */
    private static Duration longest(CheckIn job) {
        if (job.results().runs().size() < FEWEST_RUNS) {
            return Duration.ofDays(36_500);
        }
        Duration longest = Collections.max(job.results().runs());
        return longest.plus(longest.compareTo(TOLERATED) > 0 ? longest : TOLERATED);
    }

    private static String time(Instant instant) {
        return instant.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** Whether it is an alert. */
    boolean isAlert() {
        return kind.compareTo(Kind.SLOW) >= 0;
    }
}
