package io.tocsin.bus;

import io.tocsin.model.Statistics;
import io.tocsin.model.Total;
import io.tocsin.model.Window;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Windows and totals as they are stored and shown. A figure that is not a number is null. */
final class StatisticsJson {
    private StatisticsJson() {}

    static JsonObject encode(Statistics fact) {
        JsonObject json = new JsonObject()
                .put("type", fact instanceof Total ? "total" : "window")
                .put("key", fact.key())
                .put("node", fact.node())
                .put("subject", fact.subject())
                .put("metric", fact.metric())
                .put("where", orNull(fact.where()))
                .put("over", orNull(fact.over()))
                .put("labels", TelemetryEncoder.sorted(fact.labels()));
        if (fact instanceof Window window) {
            json.put("value", orNull(window.value()))
                    .put("previous", orNull(window.previous()))
                    .put("count", window.count())
                    .put("sum", orNull(window.sum()))
                    .put("mean", orNull(window.mean()))
                    .put("minimum", orNull(window.minimum()))
                    .put("maximum", orNull(window.maximum()))
                    .put("changes", window.changes());
            events(json, fact, window.increase(), window.failures(), window.failureShare());
        } else if (fact instanceof Total total) {
            json.put("by", orNull(total.by()))
                    .put("group", orNull(total.group()))
                    .put("series", total.series())
                    .put("count", total.count())
                    .put("sum", orNull(total.sum()))
                    .put("mean", orNull(total.mean()))
                    .put("minimum", orNull(total.minimum()))
                    .put("maximum", orNull(total.maximum()));
            events(json, fact, total.increase(), total.failures(), total.failureShare());
            JsonObject contributors = new JsonObject();
            total.contributors().forEach((subject, amount) -> contributors.put(subject, orNull(amount)));
            json.put("contributors", contributors);
        }
        return json.put("coverage", fact.coverage()).put("fresh", fact.fresh());
    }

    /** Health checks have failures, and other metrics an increase. */
    private static void events(JsonObject json, Statistics fact, double increase, long failures, double share) {
        if (fact.metric().equals(Statistics.HEALTH_CHECK)) {
            json.put("failures", failures).put("failure_share", share);
        } else {
            json.put("increase", orNull(increase));
        }
    }

    private static String orNull(String text) {
        return text.isEmpty() ? null : text;
    }

    private static Double orNull(double number) {
        return Double.isFinite(number) ? number : null;
    }

    static Statistics decode(Fields f) {
        boolean isCheck = Statistics.HEALTH_CHECK.equals(f.text("metric"));
        double increase = isCheck && f.text("over") != null ? 0 : number(f, "increase");
        long failures = isCheck ? f.required("failures") : 0;
        double failureShare = isCheck ? number(f, "failure_share") : 0;
        if (text(f, "type").equals("window")) {
            return new Window(
                    text(f, "key"),
                    f.text("node"),
                    text(f, "subject"),
                    text(f, "metric"),
                    text(f, "where"),
                    text(f, "over"),
                    f.labels("labels"),
                    number(f, "value"),
                    number(f, "previous"),
                    f.required("count").intValue(),
                    number(f, "sum"),
                    number(f, "minimum"),
                    number(f, "maximum"),
                    increase,
                    f.required("changes").intValue(),
                    (int) failures,
                    number(f, "coverage"),
                    f.flag("fresh"));
        }
        Map<String, Double> contributors = new HashMap<>();
        if (f.get("contributors") instanceof Map<?, ?> stored) {
            stored.forEach((subject, amount) ->
                    contributors.put(subject.toString(), amount instanceof Number n ? n.doubleValue() : Double.NaN));
        }
        return new Total(
                text(f, "key"),
                f.text("node"),
                text(f, "subject"),
                text(f, "metric"),
                text(f, "where"),
                text(f, "by"),
                text(f, "over"),
                text(f, "group"),
                f.labels("labels"),
                f.required("series").intValue(),
                f.required("count"),
                number(f, "sum"),
                number(f, "mean"),
                number(f, "minimum"),
                number(f, "maximum"),
                increase,
                failures,
                failureShare,
                number(f, "coverage"),
                f.flag("fresh"),
                contributors);
    }

    private static String text(Fields f, String field) {
        return Objects.requireNonNullElse(f.text(field), "");
    }

    private static double number(Fields f, String field) {
        return Objects.requireNonNullElse(f.anyNumber(field), Double.NaN);
    }
}
