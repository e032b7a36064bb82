package io.tocsin.evaluate;

import io.tocsin.model.CheckResult;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Reading;
import io.tocsin.model.Rules;
import io.tocsin.model.UnknownImpact;

/**
 * An Alertmanager's report that a heartbeat has ended. It is about one alert, which is told by all of its labels, whereas Tocsin has one
 * check for each sender.
 */
record HeartbeatEnd(Reading reading) {
    /** Null for any other reading. */
    static HeartbeatEnd of(Reading reading) {
        return reading instanceof HealthCheck check
                        && check.result() == CheckResult.FAIL
                        && !fingerprint(check).isEmpty()
                ? new HeartbeatEnd(reading)
                : null;
    }

    /** Whether its sender has gone on with another alert, as after a change of {@code external_labels}. The series may be null. */
    boolean isSupersededBy(Series own) {
        String present = own == null ? "" : fingerprint(own.reading);
        return !present.isEmpty() && !present.equals(fingerprint(reading));
    }

    /** Whether a series is the same alert under another sender's name. Replicas with equal labels are named in turns, and end only once. */
    boolean alsoEnds(Series other) {
        return other.fresh
                && !other.key.equals(reading.key())
                && !other.isNewerThan(reading)
                && fingerprint(other.reading).equals(fingerprint(reading));
    }

    private static String fingerprint(Reading reading) {
        return reading instanceof HealthCheck check && UnknownImpact.isOfMonitoringSystem(check)
                ? Rules.text(check.details(), UnknownImpact.FINGERPRINT)
                : "";
    }
}
