package io.tocsin.collect.query;

import java.util.List;
import java.util.Map;

/**
 * A successful answer to an instant query.
 *
 * @param results one for each series; a scalar is one result without labels
 * @param warnings the first warnings of the server
 */
record QueryAnswer(List<Result> results, List<String> warnings) {
    /**
     * One series of an answer.
     *
     * @param value may be NaN or infinite; null for a native histogram
     */
    record Result(Map<String, String> labels, Double value) {}

    /**
     * Whether series may be missing, as when Thanos cannot reach one of its stores. Prometheus begins its remarks about the
     * expression itself with {@code PromQL}.
     */
    boolean mayBePartial() {
        return warnings.stream().anyMatch(warning -> !warning.startsWith("PromQL "));
    }
}
