package io.tocsin.monitor.port;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.tocsin.model.Alert;
import io.tocsin.model.Headline;
import io.tocsin.model.PageAlert;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.platform.json.JavaName;
import io.tocsin.platform.json.Required;
import io.tocsin.sources.WebhookAlert;
import io.tocsin.tracking.EscalationSchedule;
import io.tocsin.tracking.GroupKey;
import io.tocsin.tracking.StoredAlert;
import java.time.Duration;
import java.time.Instant;

/**
 * An alert as one receiver knows it, and as members send it to each other; see {@link Query#notified}.
 *
 * @param namedAs the id by which the message names it, which is that of an earlier alert if its problem has come back; null if the
 *     message does not name it
 * @param group equal for alerts of one cluster, type and {@code group_by}
 * @param within alerts with the same {@code group} are a group if they fire within this time of one another
 * @param title its headline
 * @param raisedAt when its severity rose; null unless that was its last change of severity
 * @param acknowledged whether it is acknowledged, for everybody or for the receiver's team
 * @param suppressed whether a silence, a maintenance window or a cause holds it back
 */
public record NotifiedAlert(
        String id,
        String namedAs,
        String group,
        @Required @JsonProperty("within_ms") Duration within,
        String title,
        @Required @JavaName Severity severity,
        @Required Instant firedAt,
        Instant raisedAt,
        @Required boolean acknowledged,
        @Required boolean suppressed) {
    /** The default {@code group_wait}. A storm is one storm also if its route does not group, or names a shorter time. */
    private static final Duration LEAST_WITHIN = Duration.ofSeconds(30);

    private static final int TITLE = 200;

    /**
     * Describes an alert that has fired.
     *
     * @param groupBy as {@link io.tocsin.model.Route#group}
     * @param groupWait as {@link io.tocsin.model.Route#grouping}
     */
    public static NotifiedAlert of(
            StoredAlert life, String receiver, String namedAs, String groupBy, Duration groupWait) {
        Alert alert = life.alert();
        EscalationSchedule.Rise rise = life.tracking().schedule().rise();
        boolean forTeam = !alert.teamAcks().given().isEmpty()
                && life.tracking().paging().relieved().contains(receiver);
        return new NotifiedAlert(
                alert.id(),
                namedAs,
                String.join(
                        "\n",
                        alert.cluster(),
                        GroupKey.of(alert, PageAlert.is(alert) ? alert.subject() : WebhookAlert.group(alert, groupBy))),
                groupWait.compareTo(LEAST_WITHIN) > 0 ? groupWait : LEAST_WITHIN,
                Text.cut(Headline.of(alert), TITLE),
                alert.severity(),
                alert.firedAt() == null ? alert.since() : alert.firedAt(),
                rise == null ? null : rise.at(),
                alert.acknowledged() || forTeam,
                !life.phase().mayNotify());
    }
}
