package io.tocsin.collect.query;

import java.util.List;
import java.util.Map;

/**
 * A successful answer to an instant query.
 *
 * @param results one for each series; a scalar is one result without labels
 * @param warnings the first warnings of the server
 * @param partial why the server may have computed it from only a part of its data; null if it is whole
 */
record QueryAnswer(List<Result> results, List<String> warnings, String partial) {
    /**
     * One series of an answer.
     *
     * @param value may be NaN or infinite; null for a native histogram
     */
    record Result(Map<String, String> labels, Double value) {}

    /** Whether series may be missing and sums too low, as when Thanos cannot reach one of its stores. */
    boolean mayBePartial() {
        return partial != null;
    }
}
