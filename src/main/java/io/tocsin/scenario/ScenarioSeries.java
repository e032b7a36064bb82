package io.tocsin.scenario;

import io.tocsin.scenario.SeriesNotation.Kind;
import io.tocsin.scenario.SeriesNotation.Sample;
import java.util.AbstractList;
import java.util.List;

/**
 * One line below {@code series} in a case.
 *
 * @param name as written: {@code http_requests_total{node=n1, code=500}}
 * @param counter whether its samples are those of a counter, which become rates
 * @param message its reading, apart from time and value
 * @param samples one for each interval from the beginning of the case
 */
record ScenarioSeries(String name, boolean counter, ScenarioMessage message, List<Sample> samples) {
    /** Whether it has had no value since its last {@code stale}, up to an interval. */
    boolean isMissingAt(int interval) {
        int last = interval;
        while (last >= 0 && samples.get(last).kind() == Kind.GAP) {
            last--;
        }
        return last >= 0 && samples.get(last).kind() == Kind.STALE;
    }

    /** The same with gaps up to a number of intervals if it is missing at its end, so that there are scrapes which lack it. */
    ScenarioSeries missingUntil(int intervals) {
        if (!isMissingAt(samples.size() - 1)) {
            return this;
        }
        return new ScenarioSeries(name, counter, message, new AbstractList<>() {
            @Override
            public Sample get(int interval) {
                return interval < samples.size() ? samples.get(interval) : Sample.GAP;
            }

            @Override
            public int size() {
                return intervals;
            }
        });
    }
}
