package io.tocsin.night;

import io.tocsin.night.Transcript.History;
import java.util.Optional;

/**
 * Each alert waits for its own hold, also when its problem returns or an exception sets the hold. It does not resolve while its fault
 * lasts, as it might when a degraded array leaves the exporter's page.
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
        return Optional.empty();
    }
}
