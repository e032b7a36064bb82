package io.tocsin.notify.health;

import io.tocsin.model.Text;
import io.tocsin.notify.ReceiverHealth;
import io.tocsin.notify.ReceiverHealth.Fault;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The health of a receiver as members share it.
 *
 * @param at when it was found; {@link #UNDATED} in the report of a member that does not say it
 */
record ReceiverReport(ReceiverHealth health, Instant at) {
    static final Instant UNDATED = Instant.EPOCH;

    private static final int LONGEST_TEXT = 2000;

    /** The report in a message; empty if it is none. Anything on the bus may have sent it. */
    static Optional<ReceiverReport> read(Object body) {
        if (!(body instanceof JsonObject json
                && text(json, "receiver") != null
                && json.getValue("up") instanceof Boolean up)) {
            return Optional.empty();
        }
        Fault fault = Stream.of(Fault.values())
                .filter(one -> one.wire().equals(text(json, "fault")))
                .findFirst()
                .orElse(Fault.OUTAGE);
        return Optional.of(new ReceiverReport(
                new ReceiverHealth(
                        text(json, "receiver"), up, text(json, "reason"), text(json, "alert_id"), up ? null : fault),
                json.getValue("at_ms") instanceof Number ms ? Instant.ofEpochMilli(ms.longValue()) : UNDATED));
    }

    private static String text(JsonObject json, String field) {
        return json.getValue(field) instanceof String text && text.length() <= LONGEST_TEXT && Text.isClean(text)
                ? text
                : null;
    }

    String receiver() {
        return health.receiver();
    }

    JsonObject json() {
        return new JsonObject()
                .put("receiver", health.receiver())
                .put("up", health.up())
                .put("reason", health.reason())
                .put("alert_id", health.alertId())
                .put("fault", health.fault() == null ? null : health.fault().wire())
                .put("at_ms", at.toEpochMilli());
    }
}
