package io.tocsin.monitor.port;

import java.time.Duration;

/** Creates values of this package with defaults for what most tests leave open. */
public final class PortFixtures {
    private PortFixtures() {}

    /** By a person. */
    public static Command.Acknowledge acknowledge(
            String alertId, String by, String message, Duration lasts, String answeredAt) {
        return new Command.Acknowledge(alertId, by, message, lasts, answeredAt, false, answeredAt);
    }

    /** To whoever is next. */
    public static Command.NextPerson nextPerson(String alertId, String by) {
        return new Command.NextPerson(alertId, by, null);
    }
}
