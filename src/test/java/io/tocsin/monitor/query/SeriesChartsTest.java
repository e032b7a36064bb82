package io.tocsin.monitor.query;

import static io.tocsin.monitor.SampleTelemetry.component;
import static io.tocsin.monitor.SampleTelemetry.memory;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Head;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.Metric;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.SharedRulesFixture;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The order and completeness of pages of charts. */
class SeriesChartsTest extends SharedRulesFixture {
    private SeriesCharts charts;

    @Override
    public RuleSet rules() throws Exception {
        return shipped();
    }

    @BeforeEach
    void emptyCharts() {
        charts = new SeriesCharts(new ChartLimit(1000).forLane(0));
    }

    @Test
    void seriesAtFaultAreOnTheFirstPage() {
        for (int i = 0; i < 60; i++) {
            fixture.put(i, memory("n" + i, i, i % 20 == 7 ? 97 : 20));
        }
        charts.sample(fixture.monitor(), MonitorFixture.at(60));

        List<String> nodes = new ArrayList<>();
        String cursor = "";
        while (cursor != null) {
            JsonObject page = page(cursor);
            page.getJsonArray("series").forEach(one -> nodes.add(((JsonObject) one).getString("node")));
            cursor = page.getString("next_cursor");
        }
        assertThat(nodes.subList(0, 3)).containsExactlyInAnyOrder("n7", "n27", "n47");
        assertThat(nodes).hasSize(60).doesNotHaveDuplicates();
    }

    @Test
    void seriesThatRulesReadComeBeforeTheOthers() {
        for (int i = 0; i < 30; i++) {
            fixture.put(0, scraped("n" + i, i % 10 == 7 ? "pg_up" : "raw_" + i));
        }
        charts.sample(fixture.monitor(), MonitorFixture.at(1));

        JsonObject first = page("");
        assertThat(first.getJsonArray("series").stream().map(JsonObject.class::cast))
                .extracting(one -> one.getString("node") + " " + one.getBoolean("read_by_rules"))
                .containsExactlyInAnyOrder("n7 true", "n17 true", "n27 true");
        assertThat(page(first.getString("next_cursor")).getJsonArray("series").stream()
                        .map(JsonObject.class::cast))
                .extracting(one -> one.getBoolean("read_by_rules"))
                .containsOnly(false);
    }

    @Test
    void onlyTheSeriesThatAnAlertIsAboutNamesIt() {
        fixture.put(0, memory("n1", 0, 97));
        fixture.put(0, memory("n2", 0, 20));
        charts.sample(fixture.monitor(), MonitorFixture.at(1));

        assertThat(page("").getJsonArray("series").stream().map(JsonObject.class::cast))
                .extracting(one -> one.getString("node") + " " + one.getJsonArray("alert_keys"))
                .containsExactly("n1 [\"default/memory_usage/n1\"]", "n2 []");
    }

    @Test
    void readingsThatArriveLateAreDrawnAtTheirTime() {
        fixture.put(0, memory("n1", 0, 10));
        charts.sample(fixture.monitor(), MonitorFixture.at(0));
        charts.sample(fixture.monitor(), MonitorFixture.at(1800));
        for (int minute = -5; minute < 30; minute++) {
            double received = 1801 + minute / 100.0;
            Head head = new Head(
                    "default",
                    "n1",
                    MonitorFixture.at(minute * 60),
                    MonitorFixture.at(received),
                    Map.of(),
                    null,
                    true,
                    null);
            fixture.monitor().put(List.of(memory("n1", 0, 50 + minute).with(head)), MonitorFixture.at(received));
        }
        fixture.monitor().put(List.of(memory("n1", 1802, 10)), MonitorFixture.at(1802));
        charts.addPast(fixture.monitor().drainPast());
        charts.sample(fixture.monitor(), MonitorFixture.at(1815));

        JsonArray points = page("").getJsonArray("series").getJsonObject(0).getJsonArray("points");
        assertThat(points.getJsonArray(0))
                .isEqualTo(new JsonArray()
                        .add(MonitorFixture.at(-300).toEpochMilli())
                        .add(45.0));
        assertThat(points.getJsonArray(points.size() - 1).getDouble(1)).isEqualTo(10);
    }

    @Test
    void rawMetricsGiveWayToWhatRulesReadThenToUsagesThenToAlerts() {
        charts = new SeriesCharts(new ChartLimit(4).forLane(0));
        fixture.put(0, scraped("n0", "raw_a"), scraped("n0", "raw_b"));
        assertThat(chartedNodes(charts, 1)).containsExactly("n0");

        List.of("r1", "r2", "r3", "r4").forEach(node -> fixture.put(2, scraped(node, "pg_up")));
        assertThat(chartedNodes(charts, 3)).containsExactly("r1", "r2", "r3", "r4");

        List.of("u1", "u2", "u3", "u4").forEach(node -> fixture.put(4, memory(node, 4, 20)));
        assertThat(chartedNodes(charts, 5)).containsExactly("u1", "u2", "u3", "u4");
        assertThat(charts.seriesWithoutChart()).isEqualTo(6);

        fixture.put(6, memory("full", 6, 97));
        assertThat(chartedNodes(charts, 7)).hasSize(4).contains("full");
    }

    @Test
    void lanesShareOneBudgetAndAReplacedLaneFreesItsPart() {
        ChartLimit limit = new ChartLimit(3);
        SeriesCharts first = new SeriesCharts(limit.forLane(0));
        SeriesCharts second = new SeriesCharts(limit.forLane(1));
        fixture.put(0, memory("n1", 0, 20), memory("n2", 0, 20));
        assertThat(chartedNodes(first, 1)).hasSize(2);
        assertThat(chartedNodes(second, 1)).hasSize(1);

        SeriesCharts successor = new SeriesCharts(limit.forLane(0));
        assertThat(chartedNodes(second, 2)).hasSize(2);
        first.close();
        assertThat(chartedNodes(successor, 2)).hasSize(1);
    }

    @Test
    void largeClusterIsSeldomScannedUntilASeriesIsNew() {
        charts = new SeriesCharts(new ChartLimit(40).forLane(0));
        fixture.put(
                0,
                IntStream.range(0, 6000)
                        .mapToObj(i -> scraped("n0", "raw_" + i))
                        .toArray(Metric[]::new));
        fixture.put(0, component("n0", "without_figure", 0, HealthStatus.HEALTHY));
        for (int second = 1; second <= 41; second++) {
            charts.sample(fixture.monitor(), MonitorFixture.at(second));
        }
        assertThat(charts.seriesWithoutChart()).isEqualTo(5990);
        assertThat(charts.scans()).isEqualTo(3);

        fixture.put(42, memory("new", 42, 20));
        for (int second = 42; second < 45; second++) {
            charts.sample(fixture.monitor(), MonitorFixture.at(second));
        }
        assertThat(chartedNodes(charts, 45)).contains("new");
    }

    @Test
    void chartShowsTheLatestLabelsOfItsSeries() {
        for (int second = 1; second <= 2; second++) {
            Instant at = MonitorFixture.at(second);
            Head head = new Head(
                    "default", "n1", at, at, Map.of("version", "v" + second), null, true, null, Set.of("version"));
            fixture.put(second, new Metric(head, "queue", second));
            charts.sample(fixture.monitor(), at);
        }
        JsonObject chart = page("").getJsonArray("series").getJsonObject(0);
        assertThat(chart.getJsonObject("labels").getString("version")).isEqualTo("v2");
        assertThat(chart.getJsonArray("points")).hasSize(2);
    }

    private static Metric scraped(String node, String name) {
        return new Metric(
                Head.of("default", node, MonitorFixture.at(0), null).labelled(Map.of("job", "node")), name, 1);
    }

    private List<String> chartedNodes(SeriesCharts of, int second) {
        of.sample(fixture.monitor(), MonitorFixture.at(second));
        return of
                .page(JsonObject.of("since_ms", 60_000L, "limit", 100), MonitorFixture.at(second))
                .get()
                .getJsonArray("series")
                .stream()
                .map(one -> ((JsonObject) one).getString("node"))
                .toList();
    }

    private JsonObject page(String after) {
        JsonObject query =
                new JsonObject().put("since_ms", 3_600_000L).put("limit", 3).put("after", after);
        return charts.page(query, MonitorFixture.at(60)).get();
    }
}
