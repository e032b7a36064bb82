package io.tocsin.collect.alertmanager;

import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Rules;
import io.tocsin.model.Text;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Recognizes the alerts of Grafana's own rules, and words the states in which Grafana could not judge. Its editor asks for no severity,
 * so most of these alerts have none.
 */
final class GrafanaAlerts {
    /** The annotation that says why an alert fires or ends although its condition has not decided so. */
    private static final String REASON = "grafana_state_reason";

    /** Follows the reason {@code NoData} or {@code Error} of a rule that is set to keep its last state. */
    private static final String KEEPS_LAST = ", KeepLast";

    /** With the words around it, the name of a rule must fit into a title. */
    private static final int LONGEST_RULE = 64;

    private static final int LONGEST_ERROR = 300;

    private GrafanaAlerts() {}

    /** Whether Grafana has written the payload of a webhook. That of Alertmanager names no organization. */
    static boolean isPayload(JsonObject payload) {
        return payload.containsKey("orgId");
    }

    /**
     * Whether an alert comes from a rule of Grafana, also by way of an Alertmanager. The button <i>Test</i> of a contact point is no rule.
     *
     * @param labels without {@code alertname}
     * @param postedByGrafana whether the request is Grafana's, which may also pass on the alerts of a Prometheus
     */
    static boolean isOfRule(String name, Map<String, String> labels, JsonObject alert, boolean postedByGrafana) {
        if (name.equals("TestAlert") && "Grafana".equals(labels.get("instance"))) {
            return false;
        }
        String source = alert.getValue("generatorURL") instanceof String url ? url : "";
        return !source.contains("g0.expr=")
                && (postedByGrafana || labels.containsKey("grafana_folder") || source.contains("/alerting/grafana/"));
    }

    /**
     * The message of an alert. Grafana copies the summary of a rule also onto the alerts that only say that it has no data or has failed,
     * so for those it is quoted behind what has really happened.
     *
     * @param said what its annotations say; null for nothing
     */
    static String message(String name, Map<String, String> labels, Map<String, String> annotations, String said) {
        String reason = annotations.getOrDefault(REASON, "");
        String state = name.equals("DatasourceNoData") || name.equals("DatasourceError")
                ? name.substring("Datasource".length())
                : reason.replace(KEEPS_LAST, "");
        if (!state.equals("NoData") && !state.equals("Error")) {
            return said;
        }
        String rule = Text.cut(labels.getOrDefault("rulename", name), LONGEST_RULE);
        String error =
                state.equals("Error") ? annotations.getOrDefault("Error", "").strip() : "";
        String quote = reason.endsWith(KEEPS_LAST) ? "It keeps its last state" : "It cannot tell whether this is so";
        return (state.equals("Error") ? "Grafana cannot evaluate the rule " : "Grafana has no data for the rule ")
                + rule
                + (error.isEmpty() ? "" : ": " + Text.cut(error, LONGEST_ERROR).replaceAll("\\s+", " "))
                + (said == null ? "" : ". " + quote + ": \"" + said + "\"");
    }

    /** The same alert, marked as {@link ExternalAlert#UNCONFIRMED} if it has ended with a reason. A recovery has none. */
    static ExternalAlert withReasonOfEnd(ExternalAlert alert) {
        String reason = Rules.text(alert.context(), REASON);
        if (!alert.ended() || reason.isEmpty()) {
            return alert;
        }
        Map<String, Object> context = new LinkedHashMap<>(alert.context());
        context.put(
                ExternalAlert.UNCONFIRMED,
                switch (reason.replace(KEEPS_LAST, "")) {
                    case "MissingSeries" -> "its series has ended in Grafana";
                    case "NoData" -> "Grafana has no data for its rule";
                    case "Error" -> "Grafana cannot evaluate its rule";
                    case "Paused" -> "its rule was paused in Grafana";
                    case "Updated" -> "its rule was changed in Grafana";
                    case "RuleDeleted" -> "its rule was deleted in Grafana";
                    default -> "Grafana has ended it with the reason " + Text.cut(reason, LONGEST_RULE);
                });
        return new ExternalAlert(
                alert.head(),
                alert.alertType(),
                alert.severity(),
                alert.message(),
                context,
                alert.repeatedBy(),
                true,
                alert.posting());
    }
}
