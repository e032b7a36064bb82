package io.tocsin.monitor.outage;

import io.tocsin.model.Incident;
import io.tocsin.monitor.coverage.ResponseCoverage;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.tracking.OutageResponse;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps servers out of an outage that would notify nobody of them: one with a response that does not cover them, one that flaps, one
 * whose cause is acknowledged or silenced, and one whose wave has ended before Tocsin started.
 */
record OutageAdmission(AlertRegistry alerts, NodeLosses losses, OutageResponses responses) {
    /**
     * Whether a server may become part of an outage, without being hidden by what was meant for others.
     *
     * @param wasItsServer whether the last outage that the server belonged to is this one
     */
    boolean mayJoin(TrackedOutage outage, Loss loss, boolean wasItsServer, Instant now) {
        followResponses(outage, now);
        return !outage.stillDown.contains(loss.node())
                && responses.cover(outage, alertOf(outage), loss, losses, now)
                && (wasItsServer
                        || quietSince(outage) == null
                                && !mayBeLaterThanWave(outage, loss)
                                && !isLaterThanPage(outage, loss)
                                && !hasDiedHiddenAfterWave(outage, loss, now));
    }

    /**
     * A server whose exporter has stopped with the wave was last heard then, however much later the machine has died. If a silence or another
     * cause has kept it out of the outage, no message has counted it.
     */
    private boolean hasDiedHiddenAfterWave(TrackedOutage outage, Loss loss, Instant now) {
        Instant waveEnd = outage.waveEnd(alertOf(outage));
        return hasFiredAfter(loss.life(), waveEnd)
                && loss.life().alert().alertType().equals(ResponseCoverage.DEAD)
                && loss.life().alert().firedAt().isBefore(now);
    }

    /** An outage that returns before it has resolved has a new wave, but no new page that could name a further server. */
    private boolean isLaterThanPage(TrackedOutage outage, Loss loss) {
        StoredAlert life = alertOf(outage);
        return life != null
                && life.alert().firedAt() != null
                && loss.lastHeard().isAfter(life.alert().firedAt().plus(Incident.ONE_OUTAGE));
    }

    /** A server that has died while Tocsin was down was last heard just before the stop, however much later it has died. */
    private boolean mayBeLaterThanWave(TrackedOutage outage, Loss loss) {
        Instant waveEnd = outage.waveEnd(alertOf(outage));
        return waveEnd != null && losses.mayHaveDiedUnseenAfter(waveEnd, loss);
    }

    /**
     * The servers that have to leave an outage now that one of them has a worse alert. If that is news for its people, the
     * others go with it that are about to get the same alert, provided that they make an outage of their own.
     */
    Set<String> outgrown(TrackedOutage outage, Loss worse, Instant now) {
        followResponses(outage, now);
        StoredAlert life = alertOf(outage);
        if (!responses.isOutgrown(outage, life, worse, losses, now)) {
            return Set.of();
        }
        Set<String> all = outage.down.stream()
                .map(node -> losses.of(node, now))
                .filter(loss -> loss != null
                        && (losses.isAboutToFail(loss) || responses.isOutgrown(outage, life, loss, losses, now)))
                .map(Loss::node)
                .collect(Collectors.toSet());
        return all.size() >= outage.fewest.getAsInt() ? all : Set.of(worse.node());
    }

    /** Whether each response was given for a server. Any other one has to wait for its alert, which says whom it would reach. */
    boolean isKnownToResponses(TrackedOutage outage, String node, Instant now) {
        followResponses(outage, now);
        return outage.responses.stream().allMatch(response -> response.nodes().contains(node));
    }

    private void followResponses(TrackedOutage outage, Instant now) {
        outage.mayHaveNewResponse = false;
        responses.follow(outage, alertOf(outage), losses, now);
    }

    /** Since when an outage notifies nobody of further servers, as it flaps or somebody has responded to its cause; null if it does. */
    private Instant quietSince(TrackedOutage outage) {
        if (flaps(outage)) {
            return alertOf(outage).tracking().history().since();
        }
        StoredAlert cause = alerts.life(outage.cause);
        if (cause != null && cause.alert().acknowledged()) {
            return cause.alert().ack().at();
        }
        return cause != null && NodeLosses.isSilenced(cause.alert())
                ? cause.alert().suppression().since()
                : null;
    }

    /** Since when an outage leaves servers out, as it has a response or is quiet; null if it takes all. */
    private Instant closedSince(TrackedOutage outage, Instant now) {
        return Stream.concat(responses.times(outage, alertOf(outage), now), Stream.ofNullable(quietSince(outage)))
                .min(Instant::compareTo)
                .orElse(null);
    }

    /** Whether a loss has fired since an outage began to leave servers out. */
    boolean isLaterThanResponses(TrackedOutage outage, Loss loss, Instant now) {
        return hasFiredAfter(loss.life(), closedSince(outage, now));
    }

    /** Either may be null. */
    private static boolean hasFiredAfter(StoredAlert life, Instant since) {
        return since != null
                && life != null
                && life.alert().firedAt() != null
                && life.alert().firedAt().isAfter(since);
    }

    /**
     * The ids of the racks, routers and the like that stand for servers which an outage has left out. If they were its consequences, it
     * would hide those servers after all, also if these have made an outage of their own.
     *
     * @param single the lost nodes that belong to no outage
     * @param current all outages that are not over
     */
    Set<String> causesOfOthers(
            TrackedOutage outage, Set<String> single, Collection<TrackedOutage> current, Instant now) {
        Instant closed = closedSince(outage, now);
        if (closed == null) {
            return Set.of();
        }
        Set<String> ids = new HashSet<>();
        Stream.concat(
                        single.stream(),
                        current.stream().filter(other -> other != outage).flatMap(other -> other.down.stream()))
                .map(node -> losses.of(node, now))
                .filter(loss -> loss != null && hasFiredAfter(loss.life(), closed) && losses.counts(loss, now))
                .forEach(loss -> losses.linkedCausesOf(loss).forEach(cause -> ids.add(cause.id())));
        current.stream()
                .filter(other -> other != outage && other.cause != null && hasFiredAfter(alertOf(other), closed))
                .forEach(other -> ids.add(other.cause));
        return ids;
    }

    boolean flaps(TrackedOutage outage) {
        StoredAlert life = alertOf(outage);
        return life != null && life.tracking().history().flaps();
    }

    /** The servers that a response has covered are stored with the next review, as those of the alert are. */
    void storeResponses(TrackedOutage outage, Instant now) {
        if (outage.mayHaveNewResponse) {
            followResponses(outage, now);
        }
        StoredAlert life = alertOf(outage);
        List<OutageResponse> stored =
                life == null ? outage.responses : life.tracking().responses();
        if (stored.size() != outage.responses.size()
                || outage.reviewedAt.equals(now) && !stored.equals(outage.responses)) {
            alerts.replaceAndStore(
                    new StoredAlert(life.alert(), life.tracking().withResponses(outage.responses), life.because()));
        }
    }

    private StoredAlert alertOf(TrackedOutage outage) {
        return alerts.life(outage.key);
    }
}
