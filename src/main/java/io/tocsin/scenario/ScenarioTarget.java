package io.tocsin.scenario;

import io.tocsin.scenario.SeriesNotation.Kind;
import io.tocsin.scenario.SeriesNotation.Sample;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The lines below {@code scraped} that belong to one target.
 *
 * @param labels those of the target, with {@code job} and {@code instance}
 * @param every the interval of its scrapes
 * @param types as a page declares them, by metric
 */
record ScenarioTarget(Map<String, String> labels, Duration every, Map<String, String> types, List<Line> lines) {
    /**
     * One series.
     *
     * @param written as in the file: {@code http_requests_total{node=n1, code=500}}
     * @param samples one for each interval from the beginning of the case
     */
    record Line(String written, String metric, Map<String, String> labels, List<Sample> samples) {
        /** Whether it says if the target answers, and is on no page. */
        boolean isUp() {
            return metric.equals("up");
        }

        boolean hasValue(int interval) {
            return interval < samples.size() && samples.get(interval).kind() == Kind.VALUE;
        }
    }

    /** The number of intervals of its longest line. */
    int length() {
        return lines.stream().mapToInt(line -> line.samples.size()).max().orElse(0);
    }

    boolean isScraped(int interval) {
        return lines.stream().anyMatch(line -> line.hasValue(interval));
    }

    boolean isDown(int interval) {
        return lines.stream()
                .anyMatch(line -> line.isUp()
                        && line.hasValue(interval)
                        && line.samples.get(interval).value() == 0);
    }

    /** Its page in the text format of Prometheus. */
    String page(int interval) {
        StringBuilder page = new StringBuilder();
        types.forEach((metric, type) -> page.append("# TYPE " + quoted(metric) + " " + type + "\n"));
        for (Line line : lines) {
            if (!line.isUp() && line.hasValue(interval)) {
                page.append('{').append(quoted(line.metric));
                line.labels.forEach((name, value) -> {
                    if (!value.equals(labels.get(name))) {
                        page.append("," + quoted(name) + "=" + quoted(value));
                    }
                });
                page.append("} ").append(line.samples.get(interval).value()).append('\n');
            }
        }
        return page.toString();
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }
}
