package io.tocsin.monitor.port;

import io.tocsin.bus.Times;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.silence.Silence;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;

/** Silences as JSON. */
public final class SilenceJson {
    private SilenceJson() {}

    /** The {@code silence} document at an instant. */
    public static JsonObject encode(Silence silence, Instant now) {
        JsonObject json = new JsonObject()
                .put("id", silence.id())
                .put("kind", "silence")
                .put("state", silence.state(now))
                .put("matchers", matchers(silence.matchers()))
                .put("starts_at", Times.text(silence.startsAt()))
                .put("ends_at", Times.text(silence.endsAt()))
                .put("created_by", silence.createdBy())
                .put("comment", silence.comment())
                .put("updated_at", Times.text(silence.updatedAt()));
        if (silence.earlyEnd() != null) {
            json.put("expired_by", silence.earlyEnd().by())
                    .put("planned_starts_at", Times.text(silence.earlyEnd().plannedStart()))
                    .put("planned_ends_at", Times.text(silence.earlyEnd().plannedEnd()));
        }
        return silence.accountMatchers().isEmpty()
                ? json
                : json.put("account_matchers", matchers(silence.accountMatchers()));
    }

    /** Matchers as texts such as {@code node="n3"}. */
    public static JsonArray matchers(List<LabelMatcher> matchers) {
        return new JsonArray(matchers.stream().map(LabelMatcher::toString).toList());
    }
}
