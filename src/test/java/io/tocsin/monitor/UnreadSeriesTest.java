package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.tocsin.Release;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.CounterStep;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Series that no rule reads cost the engine nothing, and behave like all others. */
class UnreadSeriesTest extends SharedRulesFixture {
    private static final Duration TTL = Duration.ofSeconds(50);
    /** The samples of a scraped series share their labels. */
    private static final Map<String, String> LABELS = Map.of("job", "node");

    private static final String RULES = """
            rule "a node is silent"
            when
                $s : Source(check == null, silent)
            then
                insertLogical(Finding.of("silent", $s.node()).warning("silent"));
            end
            rule "the load is high"
            when
                $m : Metric(name == "load", value > 100)
            then
                insertLogical(Finding.of("load_high", $m).warning("high"));
            end
            """;
    private static final String ON_QUEUES = """
            rule "a queue is missing"
            when
                Source(check == null, $n : node)
                not Metric(name == "queue", node == $n, fresh)
            then
                insertLogical(Finding.of("queue_missing", $n).warning("missing"));
            end
            rule "a queue is long"
            when
                $m : Metric(name == "queue", value > 10)
            then
                insertLogical(Finding.of("queue_long", $m).warning("long").value($m.value()));
            end
            rule "the queues are long together"
            when
                $t : Total(metric == "queue", sum > 10)
            then
                insertLogical(Finding.of("queues_long", $t).warning("long").value($t.sum()));
            end
            """;

    @Override
    public RuleSet rules() throws Exception {
        return MonitorFixture.rules(RULES);
    }

    private static Metric sample(String name, int second, double value) {
        return new Metric(Head.of("default", "n1", at(second), TTL).labelled(LABELS), name, value);
    }

    private static List<Telemetry> page(int second) {
        return IntStream.range(0, 2000)
                .<Telemetry>mapToObj(i -> sample(i == 0 ? "load" : "raw_" + i, second, second))
                .toList();
    }

    private List<Object> facts() {
        return fixture.monitor().session().lookup().facts(List.of(Metric.class), 10_000);
    }

    @Test
    void theyAreListedButAreNoFacts() {
        fixture.put(0, page(0));
        fixture.put(15, page(15));

        assertThat(facts()).containsExactly(sample("load", 15, 15));
        assertThat(fixture.monitor().session().readings()).isEqualTo(page(15));
    }

    @Test
    void theirSamplesAreNotKeptAndAllocateNothingInTheMonitor() {
        fixture.put(0, page(0));
        fixture.put(15, page(15));
        List<Telemetry> page = page(30);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

        long before = threads.getCurrentThreadAllocatedBytes();
        fixture.monitor().put(page, at(30));
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;

        assertThat(allocated / page.size())
                .as("bytes for each sample; the smallest object has 16")
                .isLessThan(16);
        assertThat(fixture.monitor().session().readings().get(1))
                .isEqualTo(page.get(1))
                .isNotSameAs(page.get(1));
    }

    @Test
    void newestReadingIsListedExactlyWhateverChanges() {
        Random random = new Random(1);
        for (int second = 10; second < 2000; second += 10) {
            Instant received = at(second).plusNanos(random.nextInt(1_000_000));
            Head head = new Head(
                    "default",
                    "n1",
                    received.minusNanos(random.nextInt(3)),
                    received,
                    Map.of("version", "v" + second / 70),
                    TTL.plusSeconds(second / 110),
                    true,
                    null,
                    Set.of("version"));
            CounterStep step =
                    new CounterStep(second, random.nextDouble(), CounterStep.Kind.values()[random.nextInt(3)]);
            Metric sent = new Metric(head, "raw", random.nextDouble(), random.nextBoolean() ? step : null);

            fixture.put(second + 1, sent);

            assertThat(fixture.monitor().session().readings()).containsExactly(sent);
        }
    }

    @Test
    void theyAreASignOfLifeUntilTheLastOneTurnsStale() {
        for (int second = 0; second <= 300; second += 15) {
            fixture.put(second, sample("raw", second, second));
        }
        fixture.advance(349);
        assertThat(fixture.alerts()).isEmpty();

        fixture.advance(351);

        Metric last = sample("raw", 300, 300);
        assertThat(fixture.isOpen("silent")).isTrue();
        assertThat(fixture.monitor().session().readings())
                .containsExactly(last.with(last.head().fresh(false)));
    }

    @Test
    void seriesWhoseKeysHaveTheSameHashCodeStayApart() {
        assertThat(sample("Aa", 0, 0).key())
                .hasSameHashCodeAs(sample("BB", 0, 0).key());

        fixture.put(0, sample("Aa", 0, 1), sample("BB", 0, 2));
        fixture.put(15, sample("BB", 15, 4), sample("Aa", 15, 3));

        assertThat(fixture.monitor().session().readings()).containsExactly(sample("Aa", 15, 3), sample("BB", 15, 4));
    }

    @Test
    @Release
    void ruleThatBeginsToRead100000SeriesSeesThemAllAndWorksInProportion() throws Exception {
        try (RuleSet more = MonitorFixture.rules(RULES + ON_QUEUES)) {
            long few = bytesOfReading(10_000, more);
            long many = bytesOfReading(100_000, more);

            assertThat(many).as("bytes that the reload allocates").isLessThan(15 * few);
        }
    }

    private long bytesOfReading(int series, RuleSet more) {
        try (MonitorFixture large = new MonitorFixture(rules)) {
            for (int second = 0; second <= 15; second += 15) {
                Instant at = at(second);
                large.put(
                        second,
                        IntStream.range(0, series)
                                .<Telemetry>mapToObj(i -> new Metric(
                                        Head.of("default", "n" + i / 1000, at, TTL)
                                                .labelled(Map.of("queue", "q" + i % 1000)),
                                        "queue",
                                        i == series - 1 ? 11 : 0))
                                .toList());
            }
            ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
            long before = threads.getCurrentThreadAllocatedBytes();

            large.reload(16, more);

            long allocated = threads.getCurrentThreadAllocatedBytes() - before;
            assertThat(large.monitor().session().lookup().facts(List.of(Metric.class), 2 * series))
                    .hasSize(series);
            assertThat(large.alert("queue_long").symptom().value()).isEqualTo(11);
            return allocated;
        }
    }

    @Test
    void newRulesSeeTheNewestSampleAtOnceAndTheirRemovalEndsTheFact() throws Exception {
        RuleSet former = fixture.monitor().session().rules();
        for (int second = 0; second <= 90; second += 15) {
            fixture.put(second, sample("queue", second, second));
        }
        try (RuleSet more = MonitorFixture.rules(RULES + ON_QUEUES)) {
            fixture.reload(91, more);

            assertThat(fixture.alerts())
                    .extracting(
                            alert -> alert.alertType() + " " + alert.symptom().value())
                    .containsExactlyInAnyOrder("queue_long 90.0", "queues_long 90.0");

            fixture.reload(92, former);
            fixture.put(105, sample("queue", 105, 105));

            assertThat(fixture.alerts()).isEmpty();
            assertThat(facts()).isEmpty();
        }
    }
}
