package io.tocsin.replay;

import io.tocsin.model.Limit;
import io.tocsin.record.ReadingSelection;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;

/** Answers questions about the past from the recordings of all members. */
public interface Replays {
    @Limit("seconds that a replay on a running member may wait and run")
    int MAX_SECONDS = 60;

    @Limit("days of the excerpt of named metrics")
    int MAX_DAYS = 31;

    @Limit("further alerts in a request for the readings behind one")
    int MAX_ALSO = 50;

    /** How long a request may wait and run on one member. */
    Duration TIME_LIMIT = Duration.ofSeconds(MAX_SECONDS);

    /** How much of the time before an alert belongs to it, unless more is asked for. */
    Duration USUAL_LEAD = Duration.ofMinutes(30);

    /**
     * Why a rule had no finding at an instant, under the rules of that time. The answer is that of the present, with the fields
     * {@code recording} and {@code notes}. Fails with {@code NOT_FOUND} and the reason if no member has recorded the instant.
     *
     * @param node null for any
     * @param cluster null for the only one, else the one that has the node at present, else the default one
     * @param at such as {@code yesterday 03:10}; see {@link PastTime}
     * @param zone that of this time and of those in the answer; null for the key {@code time_zone}
     */
    Future<JsonObject> whyNot(String rule, String node, String cluster, String at, ZoneId zone);

    /**
     * The readings behind an alert, as the JSON of an {@link io.tocsin.record.Excerpt}. What is not recorded is a gap, and no failure.
     *
     * @param also the ids of further alerts. The field {@code also} has the same for those whose readings were found in the same pass
     * @param lead how much of the time before the alert began is wanted
     */
    Future<Buffer> behind(String alertId, List<String> also, Duration lead);

    /**
     * The readings of some metrics up to now, as the JSON of a {@link io.tocsin.record.MetricExcerpt}. They are only the newest ones if
     * no recording reaches the present.
     *
     * @param period zero for the newest ones
     */
    Future<Buffer> ofMetrics(String cluster, ReadingSelection selection, Duration period);

    /** {@code {members: [...], unanswered: [...]}}: how far back the recording of each member reaches. */
    Future<JsonObject> recordings();
}
