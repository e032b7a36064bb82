package io.tocsin.monitor.simulate;

import io.tocsin.evaluate.AlertConclusions;
import io.tocsin.monitor.ClusterMonitor;
import java.util.Optional;

/** Finds the setting that explains a route better than its rule does, as that rule names no receiver with the key {@code alerts}. */
public final class RouteSetting {
    private RouteSetting() {}

    /**
     * The setting that adds a name to those to which a rule routes an alert, such as {@code receivers.ntfy.alerts}; empty if the rule
     * has the name itself.
     */
    public static Optional<String> of(ClusterMonitor monitor, String alertId, String rule, String name) {
        AlertConclusions concluded = monitor.session().concluded();
        boolean byKey = concluded.isFallback(rule)
                && monitor.recipients().settings().defaultRoutes().containsKey(name)
                && !concluded.writtenNames(alertId, rule).contains(name);
        return byKey ? Optional.of("receivers." + name + ".alerts") : Optional.empty();
    }
}
