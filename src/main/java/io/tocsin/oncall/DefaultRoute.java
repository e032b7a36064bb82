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
    /** The receivers that a default rule names, apart from the log. */
    public static final Set<String> NAMES = Set.of("slack", "pagerduty");

    /** The rota to which the default rules route critical alerts, and escalate. */
    public static final String ROTA = "oncall";

    /** In a route, this stands for the receivers that ask for critical alerts alone. */
    public static final String CRITICAL_ONLY = "alerts: critical";

    /** In a route, this stands for the receivers that ask for warnings too, by day or at any hour. */
    public static final String WITH_WARNINGS = "alerts: critical_and_warnings";

    /** The file of the default rule for the rota, below the rules folder. */
    public static final String ROTA_FILE = "routing/oncall_rota.drl";

    /** The file of the default rules for the key {@code alerts}. */
    public static final String ALERTS_FILE = "routing/receiver_alerts.drl";

    /** The names in the default routes that stand for nobody unless the configuration has somebody for them. */
    public static final Set<String> OPTIONAL = Set.of(ROTA, CRITICAL_ONLY, WITH_WARNINGS);

    /** Whether a name in a route stands for the receivers with a value of the key {@code alerts}. */
    public static boolean isSelector(String name) {
        return name.equals(CRITICAL_ONLY) || name.equals(WITH_WARNINGS);
    }

    /** The name by which rules route to such a receiver. */
    public String nameInRules() {
        return warnings ? WITH_WARNINGS : CRITICAL_ONLY;
    }
}
