package io.tocsin.night;

import io.tocsin.night.Transcript.History;
import java.util.Optional;

/**
 * Each alert waits for its own hold, also when its problem returns or an exception sets the hold. It does not resolve while its fault
 * lasts, as it might when a degraded array leaves the exporter's page. Nobody can resolve an outage while checks find its servers down.
 */
final class AlertsFollowTheirFaults implements Invariant {
    @Override
    public Optional<Violation> check(Manual manual) {
        for (History alert : manual.transcript.alerts.values()) {
            for (Span fault : manual.readings.faults(alert)) {
                if (!fault.contains(alert.firedAt) || alert.type().equals("disk_full")) {
                    continue;
                }
                if (fault.contains(alert.endedAt)) {
                    Span during = new Span(alert.endedAt, fault.until());
                    return Optional.of(Violation.missing(
                            "an alert resolves without evidence", alert + " is closed", null, during));
                }
                // nobody sees that a fault on a lost node has paused
                boolean seen = manual.isOfPrometheus(alert) || !manual.night.isEverLost(alert.node());
                if (seen && alert.firedAt < fault.from() + manual.readings.hold(alert)) {
                    Span during = new Span(fault.from(), alert.firedAt);
                    return Optional.of(Violation.missing("a hold is cut short", alert + " waits only", null, during));
                }
            }
        }
        return manual.transcript.resolvedByHand.stream()
                .filter(outage -> isFoundDown(manual, outage))
                .findFirst()
                .map(outage -> Violation.missing(
                        "an outage is resolved against its readings",
                        outage + " is resolved",
                        null,
                        new Span(outage.endedAt, outage.endedAt)));
    }

    /** An outage that flaps stays open after its servers have left it. Their losses page without it, and outlast its end. */
    private static boolean hasLeft(Manual manual, String node, History outage) {
        int at = outage.endedAt;
        return outage.flaps(at - 1)
                && manual.transcript.alerts.values().stream()
                        .filter(loss -> loss.type().equals("node_failure") && node.equals(loss.node()))
                        .anyMatch(loss -> loss.isOpen(at - 1)
                                && loss.isOpen(at)
                                && manual.transcript.speaker(loss, at - 1) != outage);
    }

    /** After a restart, no check is fresh until the next scrape. */
    private static boolean isFoundDown(Manual manual, History outage) {
        int at = outage.endedAt;
        return manual.night.all(Event.Restart.class).stream()
                        .noneMatch(restart -> new Span(at - Scrapes.INTERVAL, at + 1)
                                .contains(restart.span().from()))
                && outage.at(at - 1).namedNodes().stream()
                                .filter(node -> manual.night.isDead(node, at) && !hasLeft(manual, node, outage))
                                .count()
                        >= Manual.FEWEST_OF_AN_OUTAGE;
    }
}
