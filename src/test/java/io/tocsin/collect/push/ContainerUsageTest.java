package io.tocsin.collect.push;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.RequestBudget;
import io.tocsin.collect.metrics.ShippedMappings;
import io.tocsin.model.Reading;
import io.tocsin.model.ResourceUsage;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a container says of its memory by OTLP is marked, so that its end pages nobody. */
class ContainerUsageTest {
    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

    private static List<Reading> export(String attribute) throws Exception {
        String json = """
                {"resourceMetrics": [{"resource": {"attributes": [
                   {"key": "host.name", "value": {"stringValue": "app"}},
                   {"key": "%s", "value": {"stringValue": "x"}}]},
                  "scopeMetrics": [{"metrics": [
                   {"name": "queue.depth", "gauge": {"dataPoints": [{"timeUnixNano": "%2$d", "asInt": "1"}]}},
                   {"name": "system.memory.limit", "unit": "By", "gauge": {"dataPoints": [{"timeUnixNano": "%2$d", "asInt": "8"}]}},
                   {"name": "system.memory.usage", "unit": "By", "gauge": {"dataPoints": [{"timeUnixNano": "%2$d", "asInt": "2",
                    "attributes": [{"key": "state", "value": {"stringValue": "used"}}]}]}}]}]}]}
                """.formatted(attribute, NOW.toEpochMilli() * 1_000_000);
        SeriesFinder finder = new SeriesFinder(ShippedMappings.mapper(), MappingSettings.DEFAULT);
        PushedSamples samples = new PushedSamples(finder.mapper(), NOW, 100, RequestBudget.withRoomFor(32 << 20));
        for (int round = 0; round < 2; round++) {
            String later = json.replace(NOW.toEpochMilli() + "", NOW.toEpochMilli() + 1000L * round + "");
            OtlpDecoder.decode(
                    OtlpJson.toProtobuf(later.getBytes(StandardCharsets.UTF_8), samples.budget()),
                    finder,
                    new ResourceLabels(MappingSettings.DEFAULT, PushSettings.DEFAULT.resourceLabels()),
                    samples);
        }
        return samples.decoded().accepted().stream().map(Reading.class::cast).toList();
    }

    @Test
    void onlyItsUsageIsMarkedAndNoSeriesGetsAnotherKey() throws Exception {
        List<Reading> ofContainer = export("container.id");
        List<Reading> ofHost = export("os.type");

        assertThat(ofContainer)
                .filteredOn(ResourceUsage.class::isInstance)
                .isNotEmpty()
                .allSatisfy(usage -> assertThat(usage.labels()).containsEntry("kind", "container"));
        assertThat(ofContainer)
                .filteredOn(one -> one.key().contains("queue_depth"))
                .isNotEmpty()
                .allSatisfy(metric -> assertThat(metric.labels()).isEmpty());
        assertThat(ofHost).noneMatch(one -> one.labels().containsKey("kind"));
        assertThat(ofContainer.stream().map(Reading::key).toList())
                .isEqualTo(ofHost.stream().map(Reading::key).toList());
    }
}
