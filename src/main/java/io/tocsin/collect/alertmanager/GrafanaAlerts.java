package io.tocsin.collect.alertmanager;

import io.vertx.core.json.JsonObject;
import java.util.Map;

/** Recognizes the alerts of Grafana's own rules. Its editor asks for no severity, so most of them have none. */
final class GrafanaAlerts {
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
}
