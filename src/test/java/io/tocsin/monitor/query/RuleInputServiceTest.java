package io.tocsin.monitor.query;

import static io.tocsin.monitor.MonitorFixture.START;
import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.sources.HeapBudget;
import io.tocsin.store.ClusterSnapshot;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(VertxExtension.class)
class RuleInputServiceTest {
    private static final int DAY = 86_400;

    @Test
    void trendIsSeenOnceItIsWarmAndUntilItsSeriesIsForgotten(Vertx vertx) throws Exception {
        RuleInputService service = new RuleInputService(vertx, START);
        try (RuleSet rules = MonitorFixture.rules("""
                        rule "grows" when $t : Trend(metric == "orders", slopePerMinute > 5)
                        then insertLogical(Finding.of("grows", $t).warning("m")); end
                        """);
                MonitorFixture fixture = new MonitorFixture(rules)) {
            send(fixture, 0, 300);
            assertThat(input(ask(service, fixture.monitor(), rules)).getMap())
                    .containsEntry("seen", false)
                    .containsEntry("series", 1);

            send(fixture, 310, 1000);
            assertThat(input(ask(service, fixture.monitor(), rules)).getMap())
                    .containsEntry("seen", true)
                    .containsEntry("fresh", true);

            fixture.monitor().advance(at(2000));
            assertThat(input(ask(service, fixture.monitor(), rules)).getMap())
                    .containsEntry("seen", true)
                    .containsEntry("fresh", false)
                    .containsEntry("last_seen", at(1000).toString());

            fixture.monitor().advance(at(2 * DAY));
            JsonObject forgotten = ask(service, fixture.monitor(), rules);
            assertThat(input(forgotten).getBoolean("seen")).isFalse();
            assertThat(forgotten.getInstant("since")).isEqualTo(at(DAY));

            Instant takeover = at(2 * DAY + 10);
            try (ClusterMonitor next = new ClusterMonitor(
                    rules, fixture.monitor().settings(), ClusterSnapshot.of(2, List.of()), takeover)) {
                assertThat(ask(service, next, rules).getInstant("since")).isEqualTo(takeover);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Window(metric == "orders_total", over == "1h", increase > 5) | true  |
            Window(metric == "orders", over == "1h", rate > 5)           | true  |
            Window(metric == "orders", over == "1h", mean > 5)           | false | did you mean orders_per_second?
            Metric(name == "orders_total", value > 5)                    | false | did you mean orders_per_second?
            """)
    void ruleFindsACounterByItsOwnNameOrIsToldThatOfItsRate(String pattern, boolean seen, String hint, Vertx vertx)
            throws Exception {
        try (RuleSet rules = MonitorFixture.rules("""
                        rule "grows" when $w : %s
                        then insertLogical(Finding.of("grows", $w).warning("m")); end
                        """.formatted(pattern));
                MonitorFixture fixture = new MonitorFixture(rules)) {
            fixture.put(1, new Metric(Head.of("default", "n1", at(1), null), "orders_per_second", 1));
            assertThat(input(ask(new RuleInputService(vertx, START), fixture.monitor(), rules))
                            .getMap())
                    .containsEntry("seen", seen)
                    .containsEntry("hint", hint);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Metric(name == "orders", value > 5) | true  | 300 |
            Metric(name == "queues", value > 5) | false | 0   | did you mean queue?
            Source(node == "n2", silent)        | true  | 1   |
            """)
    void heapWithoutRoomToListAllSeriesStillFindsInputsAndSimilarNames(
            String pattern, boolean seen, int leastSeries, String hint, Vertx vertx) throws Exception {
        AtomicBoolean memoryLow = new AtomicBoolean();
        SeriesLimit limit = new SeriesLimit(10_000, new HeapBudget(8 << 20, 0, memoryLow::get));
        try (RuleSet rules = MonitorFixture.rules("""
                        rule "grows" when $w : %s
                        then insertLogical(Finding.of("grows", $w).warning("m")); end
                        """.formatted(pattern));
                MonitorFixture fixture = new MonitorFixture(rules, limit)) {
            for (int i = 0; i < 300; i++) {
                Map<String, String> labels = Map.of("shop", "s" + i);
                fixture.put(
                        1, new Metric(new Head("default", "n1", at(1), at(1), labels, null, true, null), "orders", 1));
                fixture.put(
                        1, new Metric(new Head("default", "n2", at(1), at(1), labels, null, true, null), "queue", 1));
            }
            memoryLow.set(true);

            JsonObject input = input(ask(new RuleInputService(vertx, START), fixture.monitor(), rules));
            assertThat(input.getMap()).containsEntry("seen", seen).containsEntry("hint", hint);
            assertThat(input.getInteger("series")).isGreaterThanOrEqualTo(leastSeries);
        }
    }

    private static void send(MonitorFixture fixture, int from, int to) {
        for (int second = from; second <= to; second += 10) {
            Head head = Head.of(fixture.monitor().cluster(), "n1", at(second), Duration.ofMinutes(1));
            fixture.put(second, new Metric(head, "orders", 1));
        }
    }

    private static JsonObject ask(RuleInputService service, ClusterMonitor monitor, RuleSet rules) {
        return (JsonObject)
                service.answer(List.of(monitor), rules, monitor.now()).await();
    }

    private static JsonObject input(JsonObject answer) {
        return answer.getJsonObject("by_rule")
                .getJsonObject("grows")
                .getJsonArray("inputs")
                .getJsonObject(0);
    }
}
