package io.tocsin.monitor.simulate;

import io.tocsin.evaluate.AlertConclusions;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.oncall.Recipients;
import java.util.List;
import java.util.Optional;

/**
 * Finds the setting that explains a route better than its rule does. A phone with the key {@code alerts} rides on the default rule
 * "warning and critical go to Slack", also at a site that has no Slack, and the rota rides on "critical goes to PagerDuty".
 */
public final class RouteSetting {
    private static final String BY_DEFAULTS = "defaults: 4 sends critical alerts to oncall";

    private RouteSetting() {}

    /**
     * The setting that adds a name to those to which a rule routes an alert, such as {@code receivers.ntfy.alerts}; empty if the rule
     * has the name itself.
     */
    public static Optional<String> of(ClusterMonitor monitor, String alertId, String rule, String name) {
        AlertConclusions concluded = monitor.session().concluded();
        if (!concluded.isFallback(rule)) {
            return Optional.empty();
        }
        Recipients recipients = monitor.recipients();
        List<String> written = concluded.writtenNames(alertId, rule);
        if (recipients.settings().defaultRoutes().containsKey(name) && !written.contains(name)) {
            return Optional.of("receivers." + name + ".alerts");
        }
        return written.stream().anyMatch(one -> recipients.isAddedByDefaults(name, one))
                ? Optional.of(BY_DEFAULTS)
                : Optional.empty();
    }
}
