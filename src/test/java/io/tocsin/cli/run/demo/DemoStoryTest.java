package io.tocsin.cli.run.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.bus.Decoded;
import io.tocsin.bus.Limits;
import io.tocsin.bus.TelemetryJson;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The messages and comments of the demo. */
class DemoStoryTest {
    private final DemoStory demo = new DemoStory("show", 1);

    @Test
    void sameSeedSendsTheSameMessages() {
        for (int step = 0; step <= DemoStory.STEPS; step++) {
            assertThat(new DemoStory("show", 1).messages(step)).isEqualTo(demo.messages(step));
        }
        assertThat(new DemoStory("show", 2).messages(5)).isNotEqualTo(demo.messages(5));
    }

    @Test
    void everyMessageIsAccepted() {
        for (int step = 0; step <= DemoStory.STEPS; step++) {
            for (var message : demo.messages(step)) {
                Decoded decoded =
                        TelemetryJson.decode(new JsonObject(message.toString()), Instant.EPOCH, Limits.DEFAULT);
                assertThat(decoded.rejected()).as(message.toString()).isEmpty();
            }
        }
    }

    @Test
    void everyMessageIsOfTheNamedCluster() {
        for (int step = 0; step <= DemoStory.STEPS; step++) {
            Set<String> clusters = new JsonArray(demo.messages(step).toString())
                    .stream()
                            .map(one -> ((JsonObject) one).getString("cluster"))
                            .collect(Collectors.toSet());
            assertThat(clusters).containsExactly("show");
        }
    }

    @Test
    void everyNodeReports() {
        assertThat(demo.messages(0).stream()
                        .map(one -> one.path("node").asText())
                        .collect(Collectors.toSet()))
                .isEqualTo(Set.copyOf(DemoStory.nodes()));
    }

    @Test
    void scenesAreInOrderFromTheFirstStepToTheLast() {
        List<Integer> steps = DemoStory.scenes().stream().map(DemoScene::step).toList();
        assertThat(steps).isSorted().doesNotHaveDuplicates().startsWith(0).endsWith(DemoStory.STEPS);
        assertThat(DemoStory.scenes()).allMatch(scene -> scene.text().length() < 100, "one line");
        assertThat(DemoStory.time(0)).hasToString("09:00");
        assertThat(DemoStory.time(DemoStory.STEPS)).hasToString("10:00");
    }

    @Test
    void clusterIsHealthyAtTheEnd() {
        assertThat(demo.messages(DemoStory.STEPS).toString())
                .doesNotContain("unhealthy")
                .doesNotContain("degraded")
                .doesNotContain("timeout");
    }
}
