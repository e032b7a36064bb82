package io.tocsin.monitor.scenario;

import io.tocsin.monitor.scenario.SeriesNotation.Sample;
import java.util.List;

/**
 * One line below {@code series} in a case.
 *
 * @param name as written: {@code http_requests_total{node=n1, code=500}}
 * @param counter whether its samples are those of a counter, which become rates
 * @param message its reading, apart from time and value
 * @param samples one for each interval from the beginning of the case
 */
record ScenarioSeries(String name, boolean counter, ScenarioMessage message, List<Sample> samples) {}
