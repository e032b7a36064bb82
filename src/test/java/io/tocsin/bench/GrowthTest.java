package io.tocsin.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.cli.output.AnsiStyle;
import io.vertx.core.json.JsonObject;
import java.io.StringReader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.xml.sax.InputSource;

@Slow
class GrowthTest {
    private static final Duration SHORT = Duration.ofMillis(70);

    @Test
    void curvesHaveTimeMemoryAndAChart() throws Exception {
        // a real measurement would stop all tests for a full collection
        AtomicLong heap = new AtomicLong();
        Growth growth = new Growth(SHORT, 1000, () -> heap.addAndGet(500_000), text -> {});
        List<GrowthCurve> curves = List.of(growth.series(), growth.alerts());

        assertThat(curves.stream().map(GrowthCurve::name)).containsExactly("series", "open_alerts");
        assertThat(curves.get(1).values("open_alerts")).containsExactly(0.0, 1000.0);
        assertThat(curves.get(0).values(GrowthCurve.BYTES)).containsExactly(500.0);
        assertThat(curves.stream().flatMap(curve -> curve.rows().stream()))
                .allSatisfy(row -> assertThat(row.figure(GrowthCurve.CPU)).isPositive());

        GrowthReport report = new GrowthReport(new Machine(2, "a JVM", 2048, "a collector", "an OS", 0.5), curves);
        assertThat(new JsonObject(report.json()).getJsonArray("results")).hasSize(3);
        assertThat(report.table(new AnsiStyle(false)).lines().map(String::strip))
                .anySatisfy(line -> assertThat(line).startsWith("1,000"));
        var svg = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(new Plot(curves).svg())));
        assertThat(svg.getElementsByTagName("circle").getLength())
                .as("time and memory; no alerts take none")
                .isEqualTo(5);
    }

    @Test
    void parallelLanesAreMeasured() {
        GrowthCurve lanes = ParallelSessions.measure(SHORT, text -> {});

        assertThat(Stream.of(
                        lanes.values("lanes").get(0),
                        lanes.values(GrowthCurve.TIMES_FIRST).get(0)))
                .containsOnly(1.0);
    }
}
