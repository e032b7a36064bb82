package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SessionView;
import io.tocsin.model.CounterStep;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import io.tocsin.sources.SeriesEnd;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Plays random histories to two monitors. A rule of one reads every metric, so it packs none. All that can be seen of series and
 * nodes must be the same in both.
 */
@Slow
class UnreadHistoriesTest {
    private static final String SILENT = """
            rule "a node is silent"
            when
                $s : Source(check == null, silent)
            then
                insertLogical(Finding.of("silent", $s.node()).warning("silent"));
            end
            """;
    private static final String READING = """
            rule "a value is negative"
            when
                $m : Metric(%svalue < 0)
            then
                insertLogical(Finding.of("negative", $m).warning("negative"));
            end
            """;
    private static final List<String> NAMES = List.of("a", "b", "Aa", "BB", "x|y", "n1", "z\\");
    private static final int NODES = 3;

    private static RuleSet none;
    private static RuleSet some;
    private static RuleSet all;

    private Random random;
    private MonitorFixture packing;
    private MonitorFixture plain;
    private int second;

    @BeforeAll
    static void compile() throws Exception {
        none = MonitorFixture.rules(SILENT);
        some = MonitorFixture.rules(SILENT + READING.formatted("name in (\"a\", \"Aa\"), "));
        all = MonitorFixture.rules(SILENT + READING.formatted(""));
    }

    @AfterAll
    static void discard() {
        List.of(none, some, all).forEach(RuleSet::close);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void packedSeriesBehaveLikeAllOthers(int seed) {
        random = new Random(seed);
        try (MonitorFixture one = new MonitorFixture(none);
                MonitorFixture other = new MonitorFixture(all)) {
            packing = one;
            plain = other;
            // one history has more series on a node than fit into a page
            int devices = seed == 1 ? 90 : 4;
            for (int step = 0; step < (seed == 1 ? 60 : 300); step++) {
                second += random.nextInt(40) == 0 ? 50_000 : random.nextInt(25);
                long packingRound = session(packing).round();
                long plainRound = session(plain).round();
                act("n" + random.nextInt(NODES), devices);

                String where = "step " + step + " at second " + second;
                assertThat(session(packing).lookup().since(packingRound, "n1", Metric.TYPE))
                        .as(where)
                        .isEqualTo(session(plain)
                                .lookup()
                                .since(plainRound, "n1", Metric.TYPE)
                                .toList());
                compare(where);
            }
        }
    }

    private void act(String node, int devices) {
        int choice = random.nextInt(30);
        if (choice == 0) {
            packing.reload(second, random.nextBoolean() ? some : none);
            plain.reload(second, all);
        } else if (choice == 1) {
            both(fixture -> {
                fixture.advance(second);
                fixture.monitor().parts().removal.forget(node, null, "ann");
            });
        } else if (choice < 4) {
            Set<String> keys = page(node, 2).stream()
                    .filter(any -> random.nextInt(3) == 0)
                    .map(Reading::key)
                    .collect(Collectors.toSet());
            Telemetry end = new SeriesEnd.Named(Head.of("default", node, at(second), null), at(second), keys).message();
            both(fixture -> fixture.put(second, end));
        } else if (choice < 7) {
            both(fixture -> fixture.advance(second));
        } else {
            List<Telemetry> batch = new ArrayList<>(page(node, devices));
            if (choice < 10) {
                batch.addAll(page(node, 1));
                Collections.shuffle(batch, random);
            }
            both(fixture -> fixture.put(second, batch));
        }
    }

    private List<Reading> page(String node, int devices) {
        Instant received = at(second);
        Duration ttl = random.nextInt(5) == 0 ? null : Duration.ofSeconds(30 + 40 * random.nextInt(3));
        List<Reading> page = new ArrayList<>();
        for (String name : NAMES) {
            Instant observed = received.minusSeconds(random.nextInt(8) == 0 ? random.nextInt(4) : 0);
            for (int device = random.nextInt(6) == 0 ? devices / 2 : 0; device < devices; device++) {
                Map<String, String> labels = new HashMap<>(Map.of("job", "node", "version", "v" + second / 400));
                labels.put(node.equals("n2") && device > 0 ? HealthCheck.PROBED_BY : "device", "d" + device);
                Head head = new Head("default", node, observed, received, labels, ttl, true, null, Set.of("version"));
                CounterStep counter = new CounterStep(second, device, CounterStep.Kind.values()[random.nextInt(3)]);
                page.add(new Metric(head, name, random.nextDouble(), random.nextBoolean() ? counter : null));
            }
        }
        return page;
    }

    private void both(Consumer<MonitorFixture> action) {
        action.accept(packing);
        action.accept(plain);
    }

    private void compare(String where) {
        List<Function<SessionView, Object>> views = List.of(
                SessionView::readings,
                SessionView::size,
                session -> session.sources().all(),
                session -> session.sources().node("n1"),
                session -> new HashSet<>(session.lookup().readingsOf("n0")),
                session -> new HashSet<>(
                        Objects.requireNonNullElse(session.series().drainChanged(), List.of())),
                session -> session.readings().stream()
                        .map(one -> List.of(
                                session.lookup().reading(one.key()),
                                session.lookup().fresh(one.key()),
                                session.lookup().lastReport(List.of(one))))
                        .toList());
        for (Function<SessionView, Object> view : views) {
            assertThat(view.apply(session(packing))).as(where).isEqualTo(view.apply(session(plain)));
        }
        assertThat(changes(packing)).as(where).isEqualTo(changes(plain));
    }

    private static Set<String> changes(MonitorFixture fixture) {
        return fixture.changes.stream()
                .map(one -> one.alert().key() + " " + one.transition().kind() + " "
                        + one.transition().at())
                .collect(Collectors.toSet());
    }

    private static SessionView session(MonitorFixture fixture) {
        return fixture.monitor().session();
    }
}
