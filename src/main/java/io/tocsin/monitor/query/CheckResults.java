package io.tocsin.monitor.query;

import io.tocsin.model.CheckResult;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.Finding;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.Reading;
import io.tocsin.model.Text;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.silence.SilenceIndex;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;

/**
 * The last results of the probes, plugins and reported health checks of a cluster, as JSON. Scrapes and receivers are left out, as
 * they have lists of their own.
 */
final class CheckResults {
    private static final String PROBE_COLLECTOR = "collector:probe:";
    private static final int MAX_TEXT = 300;

    private CheckResults() {}

    /** @param node null for all */
    static JsonObject of(ClusterMonitor monitor, String node) {
        JsonArray checks = new JsonArray();
        monitor.session().lookup().eachRead(reading -> {
            JsonObject check = node == null || node.equals(reading.node()) ? json(reading) : null;
            if (check != null) {
                Instant silenced = reading instanceof HealthCheck result ? silencedUntil(monitor, result) : null;
                checks.add(silenced == null ? check : check.put("silenced_until", silenced.toString()));
            }
        });
        return new JsonObject().put("checks", checks);
    }

    /** Until when the alert is silenced with which the default rules page for a check; null if it is not. */
    private static Instant silencedUntil(ClusterMonitor monitor, HealthCheck check) {
        SilenceIndex silences = monitor.suppressions().silences();
        if (silences.isEmpty()) {
            return null;
        }
        Finding failure = check.observer() != null
                        && check.details().get(HealthCheck.COMPONENT) instanceof String component
                ? Finding.of(
                        "component_unhealthy",
                        new ComponentHealth(check.head(), component, HealthStatus.UNHEALTHY, Map.of(), monitor.now()))
                : Finding.of("health_check_failed", check);
        List<Map<String, String>> ofNode = monitor.session().sources().labels().of(check.node());
        return silences.wouldSuppressUntil(
                check.cluster(), failure.critical("it fails"), ofNode == null ? List.of() : ofNode, monitor.now());
    }

    private static JsonObject json(Reading reading) {
        if (reading instanceof HealthCheck check && isListed(check)) {
            Map<String, Object> details = check.details();
            return entry(check, check.checkName(), check.result().wire(), check.error())
                    .put("target", target(details))
                    .put("redirected_to", text(details.get("redirected_to")))
                    .put("component", text(details.get(HealthCheck.COMPONENT)))
                    .put("duration_ms", check.durationMs())
                    .put("certificate_expires_at", time(details.get("certificate_expires")));
        }
        // a probe that cannot run has no result; only the host that runs it says so
        if (reading instanceof ComponentHealth own
                && own.component().startsWith(PROBE_COLLECTOR)
                && own.status() != HealthStatus.HEALTHY) {
            String name = own.component().substring(PROBE_COLLECTOR.length());
            return entry(own, name, "not_running", own.details().get("error"))
                    .putNull("target")
                    .putNull("redirected_to")
                    .putNull("component")
                    .putNull("duration_ms")
                    .putNull("certificate_expires_at");
        }
        return null;
    }

    /** Whether a check is among those that are listed, and has failed in a result that is still fresh. */
    static boolean fails(HealthCheck check) {
        return check.fresh() && check.result() != CheckResult.PASS && isListed(check);
    }

    /** {@code {name, error}} of a check that {@link #fails}. */
    static JsonObject failure(HealthCheck check) {
        return new JsonObject().put("name", check.checkName()).put("error", text(check.error()));
    }

    private static boolean isListed(HealthCheck check) {
        boolean scrape = check.observer() != null && check.details().containsKey("samples");
        return !scrape && !check.checkName().startsWith(HealthCheck.RECEIVER);
    }

    private static JsonObject entry(Reading reading, String name, String result, Object error) {
        JsonObject labels = new JsonObject();
        reading.labels().forEach(labels::put);
        return new JsonObject()
                .put("name", name)
                .put("node", reading.node())
                .put("labels", labels)
                .put("result", result)
                .put("fresh", reading.fresh())
                .put("checked_at", reading.receivedAt().toString())
                .put("error", text(error));
    }

    private static String target(Map<String, Object> details) {
        if (details.get("host") != null && details.get("port") != null) {
            return text(details.get("host") + ":" + details.get("port"));
        }
        return text(details.getOrDefault("url", details.getOrDefault("command", details.get("name"))));
    }

    private static String text(Object value) {
        return value == null ? null : Text.clean(Text.cut(value.toString(), MAX_TEXT));
    }

    /** Details are free form, so a sender may have put anything there. */
    private static String time(Object value) {
        try {
            return value instanceof String text ? Instant.parse(text).toString() : null;
        } catch (DateTimeParseException noTime) {
            return null;
        }
    }
}
