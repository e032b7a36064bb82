package io.tocsin.collect.checkin;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.platform.json.Required;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * What a job has reported so far, as it is stored.
 *
 * @param plan what its calls say about its times
 * @param createdAt when it became known
 * @param beganAt when its last run began, or reported its end without having reported its beginning; null before the first
 * @param running whether that run has not ended
 * @param results what is known of its runs that have ended
 * @param open its runs that have not ended
 * @param tokenHash the SHA-256 hash of its own token, hexadecimal; null without one
 * @param alertPlace what its last alert was about, if its calls say something else: the configuration overrides them, or the
 *     end of the alert at the former node was not delivered yet; else null
 */
record CheckIn(
        @Required CheckInSettings plan,
        @Required Instant createdAt,
        Instant beganAt,
        @Required boolean running,
        @JsonUnwrapped Results results,
        OpenRuns open,
        @JsonProperty("token_sha256") String tokenHash,
        @JsonProperty("configured") Place alertPlace) {
    private static final int MOST_RUNS = 20;

    CheckIn {
        // a document of an earlier version knows of its last run only
        if (open == null) {
            open = running ? OpenRuns.NONE.started(OpenRuns.NO_ID, beganAt, beganAt) : OpenRuns.NONE;
        }
    }

    /** What the alerts of a job are about. */
    record Place(String cluster, String node) {
        static Place of(CheckInSettings plan) {
            return new Place(plan.clusterName(), plan.node());
        }
    }

    /**
     * What is known of the runs that have ended.
     *
     * @param endedAt when a run last ended; null before the first
     * @param succeededAt when one last ended without a failure; null before the first
     * @param exitCode of the last run that ended: 0 if it succeeded, null if it failed without a code
     * @param output the end of the output of that run; null if it sent none
     * @param runs how long the last successful runs took, oldest first, of those that reported their beginning
     */
    record Results(
            Instant endedAt,
            Instant succeededAt,
            Integer exitCode,
            String output,
            @JsonProperty("runs_ms") List<Duration> runs) {
        static final Results NONE = new Results(null, null, null, null, List.of());

        Results {
            runs = List.copyOf(runs.subList(Math.max(0, runs.size() - MOST_RUNS), runs.size()));
        }

        /** Whether the last run has failed. */
        boolean failed() {
            return endedAt != null && (exitCode == null || exitCode != 0);
        }

        private Results withTimes(UnaryOperator<Instant> change) {
            return new Results(change.apply(endedAt), change.apply(succeededAt), exitCode, output, runs);
        }
    }

    /** One that is expected from an instant on. */
    static CheckIn since(Instant now) {
        return new CheckIn(CheckInSettings.NONE, now, null, false, Results.NONE, OpenRuns.NONE, null, null);
    }

    /**
     * From when the time until its next run counts: the beginning of its last run. A beginning does not count while the run
     * before has not ended or the job is missed. A run that ended after that time counts from its end.
     *
     * @param times the plan in force
     */
    Instant countedFrom(CheckInSettings times) {
        if (open.since() != null) {
            return open.since();
        }
        Instant began = beganAt == null ? createdAt : beganAt;
        Instant ended = results.endedAt;
        return ended != null && times.isMissed(began, ended) ? ended : began;
    }

    /**
     * After a run has begun.
     *
     * @param times the plan in force until now
     * @param id of the run, or {@link OpenRuns#NO_ID}
     */
    CheckIn started(CheckInSettings times, String id, Instant now) {
        Instant from = countedFrom(times);
        OpenRuns begun = open.started(id, running || times.isMissed(from, now) ? from : now, now);
        return withRuns(createdAt, now, true, results, begun);
    }

    /**
     * After a run has ended. The job goes on running if another run has begun after this one.
     *
     * @param id of the run, or {@link OpenRuns#NO_ID}
     * @param code 0 if it succeeded; null for a failure without a code
     * @param said its output, or null
     */
    CheckIn ended(String id, Integer code, String said, Instant now) {
        boolean success = code != null && code == 0;
        Instant began = open.starts().get(id);
        List<Duration> all = new ArrayList<>(results.runs);
        if (success && began != null) {
            all.add(Duration.between(began, now));
        }
        return withRuns(
                createdAt,
                running || began != null ? beganAt : now,
                running && began != null && began.isBefore(beganAt),
                new Results(now, success ? now : results.succeededAt, code, OpenRuns.joined(open.log(), said), all),
                open.ended(id));
    }

    /** After it has sent output without beginning or ending; null for none. */
    CheckIn logged(String said) {
        return withRuns(createdAt, beganAt, running, results, open.logged(said));
    }

    CheckIn with(CheckInSettings other) {
        return with(other, tokenHash, alertPlace);
    }

    CheckIn withToken(String hash) {
        return with(plan, hash, alertPlace);
    }

    private CheckIn with(CheckInSettings otherPlan, String hash, Place place) {
        return new CheckIn(otherPlan, createdAt, beganAt, running, results, open, hash, place);
    }

    private CheckIn withRuns(Instant created, Instant began, boolean isRunning, Results ended, OpenRuns begun) {
        return new CheckIn(plan, created, began, isRunning, ended, begun, tokenHash, alertPlace);
    }

    /** What its last alert was about. */
    Place place() {
        return alertPlace == null ? Place.of(plan) : alertPlace;
    }

    /** With alerts about this. */
    CheckIn at(Place place) {
        return with(plan, tokenHash, place.equals(Place.of(plan)) ? null : place);
    }

    /** With no instant later than one; this if none is. */
    CheckIn notAfter(Instant latest) {
        CheckIn earlier = withTimes(at -> at != null && at.isAfter(latest) ? latest : at);
        return earlier.equals(this) ? this : earlier;
    }

    /** The same with all that was reported so much later, as the clock has jumped ahead. */
    CheckIn later(Duration by) {
        return withTimes(at -> at == null ? null : at.plus(by));
    }

    private CheckIn withTimes(UnaryOperator<Instant> change) {
        return withRuns(
                change.apply(createdAt),
                change.apply(beganAt),
                running,
                results.withTimes(change),
                open.withTimes(change));
    }

    String encode() {
        return JsonBinder.encode(this);
    }

    static CheckIn decode(String document) {
        return JsonBinder.decode(document, CheckIn.class);
    }

    /** The instant in UTC; null for null. */
    static String text(Instant instant) {
        return instant == null ? null : instant.toString();
    }
}
