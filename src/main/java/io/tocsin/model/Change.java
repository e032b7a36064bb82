package io.tocsin.model;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Something that was done to a node, such as a reboot or a deploy. It is an alert that a rule has marked with {@link
 * Finding#change}, so it is stored like any other. This is what the later alerts of the node keep of it.
 *
 * @param alertId the id of that alert
 * @param alertType its type, such as {@code new_kernel}
 * @param node the node; null for a change that several nodes share
 * @param at when it happened
 * @param message what happened, in a few words: {@code new kernel 6.12.9}
 */
public record Change(String alertId, String alertType, String node, Instant at, String message) {
    /** The name in the context for the list of {@linkplain Change#encode encoded} changes, the oldest first. */
    public static final String BEFORE_CONTEXT = "changes_before";

    /** The name in the context of an alert which says that it is a change. */
    public static final String MARK = "is_change";

    /** The name in the context of a change for the time at which it happened, if that is not when its alert fired. */
    public static final String AT = "changed_at";

    /** The type of the changes that scripts and people report. */
    public static final String REPORTED = "reported_change";

    @Limit("characters of a change in the messages about later alerts")
    public static final int LONGEST = 200;

    private static final Set<String> REBOOTS = Set.of("linux_rebooted", "windows_rebooted");
    private static final Set<String> RESTARTS = Set.of("service_restarted", "unit_restarted");

    /** Whether a symptom has the mark. An exception may have made a problem of it all the same; see {@link Alert#change}. */
    public static boolean isMarked(Symptom symptom) {
        return Boolean.TRUE.equals(symptom.context().get(MARK));
    }

    /** The change that an alert stands for; null unless it is marked, has fired and is about a node. */
    public static Change of(Alert alert) {
        if (!isMarked(alert.symptom()) || alert.firedAt() == null || alert.node() == null) {
            return null;
        }
        Instant at = instant(alert.symptom().context().get(AT));
        String message = alert.firedMessage() == null ? alert.message() : alert.firedMessage();
        return new Change(
                alert.id(),
                alert.alertType(),
                alert.node(),
                at == null ? alert.firedAt() : at,
                Text.clean(Text.cut(message, LONGEST)));
    }

    /** Whether an alert type is one of the default rules for a reboot. */
    public static boolean isReboot(String alertType) {
        return REBOOTS.contains(alertType);
    }

    /** Whether it is the restart of a service. These come by the dozen with a reboot or a deploy, and say less than those. */
    public boolean isRestart() {
        return RESTARTS.contains(alertType);
    }

    /**
     * Whether only the rows and rules that name its type may route an alert. The reboots were released as ordinary alerts, so a row
     * for {@code team=db} still gets them.
     */
    public static boolean isRoutedOnlyByType(Alert alert) {
        return alert.change() && !isReboot(alert.alertType());
    }

    /** The same at another time. */
    public Change movedTo(Instant other) {
        return new Change(alertId, alertType, node, other, message);
    }

    /** The form that it has in the context of an alert and in recordings. */
    public Map<String, Object> encode() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("alert_id", alertId);
        fields.put("alert_type", alertType);
        if (node != null) {
            fields.put("node", node);
        }
        fields.put("at", at.toString());
        fields.put("message", message);
        return fields;
    }

    /** The inverse of {@link #encode}; null for anything else, as other systems can put what they like into a context. */
    public static Change decode(Object encoded) {
        if (encoded instanceof Map<?, ?> fields
                && fields.get("alert_id") instanceof String id
                && fields.get("alert_type") instanceof String type
                && fields.get("message") instanceof String message) {
            Instant at = instant(fields.get("at"));
            String node = fields.get("node") instanceof String name ? name : null;
            return at == null ? null : new Change(id, type, node, at, message);
        }
        return null;
    }

    private static Instant instant(Object written) {
        try {
            Instant at = written instanceof String text ? Instant.parse(text) : null;
            // a year such as +999999999 parses, but cannot be shown or added to
            return at == null || at.isBefore(Instant.EPOCH) || at.getEpochSecond() > 1L << 37 ? null : at;
        } catch (DateTimeParseException noTime) {
            return null;
        }
    }
}
