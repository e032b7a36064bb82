package io.tocsin.model;

import java.time.Instant;

/**
 * Alerts of one type and subject recur: at least two of them fired within a period, resolved or not. A fact if some rule asks for it.
 * Restarts and rule changes do not reset the count.
 *
 * @param alertType the type of alert
 * @param subject the subject of the alerts
 * @param node the node they are about; null for a cluster
 * @param over the period as the rule writes it; {@link #HOUR} if it names none
 * @param times how many fired within the period, 2 or more
 * @param first when the first of them fired
 * @param last when the last of them fired
 */
public record Recurrence(
        String alertType, String subject, String node, String over, int times, Instant first, Instant last) {
    /** The period of a pattern without {@code over}. */
    public static final String HOUR = "1h";
}
