package io.tocsin.record;

import io.tocsin.model.Alert;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Telemetry;
import io.tocsin.tracking.StoredAlert;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;

/**
 * Keeps the reasons why a receiver, a recovery action or a reload of the configuration has failed out of recordings. They quote
 * mail servers, programs and the configuration, so they may hold an address or a key. The failure itself is recorded.
 */
final class Redaction {
    private static final String LEFT_OUT = "the reason is not recorded";

    /** How the subject of a member's problem with its configuration ends. */
    private static final String CONFIGURATION = "/configuration";

    /** The fields of alerts and of their reasons into which rules copy an error. */
    private static final Set<String> ERROR_FIELDS = Set.of("message", "fired_message", "error");

    private Redaction() {}

    /** The same reading or event; the check of a receiver without its error. */
    static Telemetry telemetry(Telemetry telemetry) {
        return telemetry instanceof HealthCheck check && quotesReceiver(check)
                ? new HealthCheck(
                        check.head(), check.checkName(), check.result(), check.durationMs(), check.details(), LEFT_OUT)
                : telemetry;
    }

    /** The JSON of a command, whose first field names its kind. */
    static String command(String json) {
        if (json.startsWith("{\"what\":\"recovered\"")) {
            return without(Set.of("detail"), json);
        }
        return json.startsWith("{\"what\":\"problem\"") && json.contains(CONFIGURATION + '"')
                ? without(Set.of("problem"), json)
                : json;
    }

    /** The JSON of an alert. */
    static String alert(Alert alert, String json) {
        return quotesFailure(alert) ? without(ERROR_FIELDS, json) : json;
    }

    /** The JSON of the alert of a life, or of its reasons. */
    static String alertOrReasons(StoredAlert life, String json) {
        boolean quotes = quotesFailure(life.alert())
                || life.because().stream()
                        .flatMap(because -> because.facts().stream())
                        .anyMatch(fact -> fact instanceof HealthCheck check && quotesReceiver(check)
                                || fact instanceof Alert other && quotesFailure(other));
        return quotes ? without(ERROR_FIELDS, json) : json;
    }

    /** The JSON of the tracking of a life. */
    static String tracking(StoredAlert life, String json) {
        return life.tracking().recovery().attempts().isEmpty() ? json : without(Set.of("detail"), json);
    }

    private static boolean quotesReceiver(HealthCheck check) {
        return check.error() != null && check.checkName().startsWith(HealthCheck.RECEIVER);
    }

    private static boolean quotesFailure(Alert alert) {
        return alert.subject().contains("/" + HealthCheck.RECEIVER)
                || alert.alertType().equals("member_problem") && alert.subject().endsWith(CONFIGURATION);
    }

    private static String without(Set<String> fields, String json) {
        Object parsed = Json.decodeValue(json);
        replace(fields, parsed);
        return Json.encode(parsed);
    }

    /** Replaces the texts of these fields at any depth. An empty text stays, as it means that nothing has failed. */
    private static void replace(Set<String> fields, Object value) {
        if (value instanceof JsonArray array) {
            array.forEach(item -> replace(fields, item));
        } else if (value instanceof JsonObject object) {
            for (String name : List.copyOf(object.fieldNames())) {
                if (fields.contains(name) && object.getValue(name) instanceof String text && !text.isEmpty()) {
                    object.put(name, LEFT_OUT);
                } else {
                    replace(fields, object.getValue(name));
                }
            }
        }
    }
}
