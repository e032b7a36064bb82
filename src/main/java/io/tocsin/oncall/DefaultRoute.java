package io.tocsin.oncall;

import io.tocsin.oncall.PersonSettings.QuietHours;
import java.util.Set;

/**
 * Which alerts a receiver gets from the default routing, as its key {@code alerts} says.
 *
 * @param warnings whether it gets warnings in addition to critical alerts
 * @param quietHours when its warnings wait; null if they never do
 */
public record DefaultRoute(boolean warnings, QuietHours quietHours) {
    private static final String WITH_WARNINGS = "slack";
    private static final String CRITICAL_ONLY = "pagerduty";

    /** The names to which the default rules route, apart from the log. */
    public static final Set<String> NAMES = Set.of(WITH_WARNINGS, CRITICAL_ONLY);

    /** The rota to which the default rules escalate. From {@code defaults: 4} on, critical alerts are routed to it too. */
    public static final String ROTA = "oncall";

    /** Whether a name is the one to which the default rules route only critical alerts. */
    static boolean isForCriticalAlerts(String name) {
        return name.equals(CRITICAL_ONLY);
    }

    /** The name to which the default rules route these alerts. */
    public String nameInRules() {
        return warnings ? WITH_WARNINGS : CRITICAL_ONLY;
    }
}
