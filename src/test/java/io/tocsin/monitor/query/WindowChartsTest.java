package io.tocsin.monitor.query;

import static io.tocsin.monitor.SampleTelemetry.metric;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.SharedRulesFixture;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The charts of alerts that rest on windows and totals. */
class WindowChartsTest extends SharedRulesFixture {
    private SeriesCharts charts;
    private int second;

    @Override
    public RuleSet rules() throws Exception {
        return MonitorFixture.rules("""
                rule "peak"
                when
                    $w : Window(metric == "depth", over == "1m", maximum > 10)
                then
                    insertLogical(Finding.of("peak", $w).warning("peak").value($w.maximum()).max(10));
                end
                rule "share"
                when
                    Total(metric == "bad", $bad : sum)
                    $t : Total(metric == "all", ratio($bad, sum) > 0.5)
                then
                    insertLogical(Finding.of("share", $t).warning("share").value(ratio($bad, $t.sum())).max(0.5));
                end
                """);
    }

    @BeforeEach
    void emptyCharts() {
        charts = new SeriesCharts(new ChartLimit(10).forLane(0));
        second = 0;
    }

    private void sample(String name, double value) {
        second += 15;
        fixture.put(second, metric("n1", name, second, value), metric("n1", "all", second, 8));
        charts.sample(fixture.monitor(), MonitorFixture.at(second));
    }

    /** Each chart as its type, figure, values and limits. */
    private List<String> chartsOf(String alertId) {
        JsonObject query = new JsonObject().put("since_ms", 3_600_000L).put("alert_id", alertId);
        return charts.page(query, MonitorFixture.at(second)).get().getJsonArray("series").stream()
                .map(JsonObject.class::cast)
                .map(one ->
                        one.getString("type") + " " + one.getJsonObject("key").getString("figure") + " "
                                + one.getJsonArray("points").stream()
                                        .map(point -> ((JsonArray) point).getDouble(1))
                                        .toList()
                                + " "
                                + one.getJsonArray("limits").stream()
                                        .map(each -> ((JsonObject) each).getDouble("limit"))
                                        .toList())
                .toList();
    }

    @Test
    void windowIsChartedWithItsLimitUntilAnHourAfterItsAlert() {
        sample("depth", 20);
        String id = fixture.alert("peak").id();
        for (int i = 0; i < 5; i++) {
            sample("depth", 1);
        }
        assertThat(fixture.isOpen("peak")).isFalse();
        assertThat(chartsOf(id))
                .singleElement()
                .asString()
                .startsWith("window maximum [20.0, 20.0")
                .endsWith("1.0] [10.0]");
        for (int i = 0; i < SeriesCharts.SLOTS; i++) {
            sample("depth", 1);
        }
        assertThat(chartsOf(id)).isEmpty();
    }

    @Test
    void totalsShowWhatLedUpToTheAlertAndTheirRatioHasTheLimit() {
        sample("bad", 1);
        sample("bad", 6);
        assertThat(chartsOf(fixture.alert("share").id()))
                .containsExactlyInAnyOrder(
                        "finding null [0.75] [0.5]", "total sum [1.0, 6.0] []", "total sum [8.0, 8.0] []");
    }
}
