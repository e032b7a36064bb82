package io.tocsin.collect.query;

import io.tocsin.collect.TargetsResponse.QueryRun;
import io.tocsin.model.Metric;
import java.time.Instant;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;

/**
 * The last run of a query, for {@code GET /api/v1/targets}.
 *
 * @param at when it ended; null before the first
 * @param tookMs how long the request took
 * @param results how many the answer had
 * @param values those that became readings
 * @param problem why there are no results, why some were left out, or the warnings of the server; null for nothing
 */
record QueryStatus(State state, Instant at, long tookMs, int results, DoubleSummaryStatistics values, String problem) {
    enum State {
        /** It has not run yet. */
        NEW,
        /** The last answer had results. */
        OK,
        /** No answer to this expression has had a result. */
        NEVER_MATCHED,
        /** The last answer had no result, and an earlier one had. */
        EMPTY,
        /** The server works, but the last run gave nothing that rules could use. */
        FAILED,
        /** The server does not answer. */
        SERVER_FAILED,
        /** It is configured, and this member does not run it. */
        NOT_RUNNING
    }

    /** Without a run. */
    static QueryStatus of(State state, String problem) {
        return new QueryStatus(state, null, 0, 0, valuesOf(List.of()), problem);
    }

    static DoubleSummaryStatistics valuesOf(List<Metric> readings) {
        return readings.stream().mapToDouble(Metric::value).summaryStatistics();
    }

    /** @param member {@code host:port} of the member that runs it; null for none, and without a cluster */
    QueryRun shown(QuerySettings query, String member) {
        return new QueryRun(
                query.name(),
                query.server(),
                query.expr(),
                new TreeMap<>(query.labels()),
                state.name().toLowerCase(Locale.ROOT),
                at,
                at == null ? null : tookMs,
                results,
                values.getCount() == 0 ? null : values.getMin(),
                values.getCount() == 0 ? null : values.getMax(),
                problem,
                member);
    }
}
