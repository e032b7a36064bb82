package io.tocsin.collect.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.metrics.ExporterSettings.Computed;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.ConfigOrigin;
import io.tocsin.config.ConfigProblem;
import io.tocsin.config.ConfigProblems;
import io.tocsin.config.LoadedConfig;
import io.tocsin.config.Overrides;
import io.tocsin.config.Settings;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Metric;
import io.tocsin.sources.HeapBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExportersConfigTest {
    @TempDir
    Path folder;

    private Path exporter;

    @BeforeEach
    void project() throws IOException {
        Files.writeString(folder.resolve("tocsin.yaml"), "rehearse: false\n");
        exporter = Files.createDirectories(folder.resolve("exporters")).resolve("shop.yaml");
    }

    private ExporterSettings load() throws ConfigProblems {
        return ConfigLoader.load(folder.resolve("tocsin.yaml"), Map.of(), Map.of(), new Overrides(null, null))
                .settings()
                .sources()
                .exporters();
    }

    @Test
    void filesBesideTheConfigurationReplaceTheShippedOnes() throws Exception {
        Files.writeString(exporter, """
                drop: [shop_debug_*]
                metric:
                  shop_cache_percent:
                    used: max(shop_a{tier="a,b", kind!~"x|y"} + shop_b?, shop_c - shop_d)
                    total: shop_limit
                """);
        ExporterSettings read = load();
        assertThat(read.drop()).containsExactly("shop_debug_*");
        Computed percent = read.computed().get(0);
        assertThat(percent.used())
                .isEqualTo(List.of(
                        List.of(
                                MetricsFixtures.term(
                                        "shop_a",
                                        List.of(
                                                LabelMatcher.equal("tier", "a,b"),
                                                new LabelMatcher("kind", "x|y", true, false)),
                                        false,
                                        false),
                                MetricsFixtures.term("shop_b", List.of(), false, true)),
                        List.of(
                                MetricsFixtures.term("shop_c", List.of(), false, false),
                                MetricsFixtures.term("shop_d", List.of(), true, false))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            count(a)                    | 2
            highest(a)                  | -3
            a + count(b)? + 0.5         | -7.5
            max(0, 1 + highest(a{n=1})) | 0
            count - a                   | 9
            """)
    void expressionsCountSeriesAndTakeTheHighestAndNumbers(String expression, double value) throws Exception {
        Files.writeString(exporter, "{drop: [a, count], metric: {c: {value: '" + expression + "'}}}");
        MetricsMapper mapper = new MetricsMapper(
                MappingSettings.DEFAULT, load(), Set.of(), 100, HeapBudget.unlimited(), new SimpleMeterRegistry());
        List<MetricSeries> series = List.of(
                mapper.series("a", MetricType.GAUGE, Map.of("node", "n1", "n", "1")),
                mapper.series("a", MetricType.GAUGE, Map.of("node", "n1", "n", "2")),
                mapper.series("count", MetricType.GAUGE, Map.of("node", "n1")));
        SampleBatch scrape = mapper.batch(Instant.parse("2026-01-05T03:00:00Z"), Duration.ofMinutes(1));
        scrape.add(series.get(0), -5, 0);
        scrape.add(series.get(1), -3, 0);
        scrape.add(series.get(2), 1, 0);
        assertThat(scrape.telemetry())
                .singleElement()
                .isInstanceOfSatisfying(
                        Metric.class, read -> assertThat(read.value()).isEqualTo(value));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            dorp: [a]                                 | :1:1: exporters.shop.dorp: unknown key; did you mean drop?
            resource_usage: {gpu: {used: a}}          | is not a resource; allowed: cpu, memory, disk, network
            resource_usage: {cpu: {used: a}}          | exporters.shop.resource_usage.cpu: needs two of used, free and total
            metric: {a: {value: 'b c'}}               | found "c"; allowed: names of metrics
            metric: {a: {value: 'b{c}'}}              | found "c"; allowed: name=value
            resource_usage: {disk: {used: a, free: b, datasets: c=d}} | has datasets and needs labels and one_per
            metric: {a: {value: '* b'}}               | found "* b"; allowed: names of metrics
            metric: {a: {used: a, total: b, per: c}}  | has per and needs value
            metric: {a: {value: 'max()'}}             | found ")"; allowed: names of metrics
            metric: {a: {value: 'count(b'}}           | found "count(b"; allowed: names of metrics
            metric: {a: {value: 'b) + 1'}}            | found ") + 1"; allowed: names of metrics
            metric: {a: {value: '2 b'}}               | found "b"; allowed: names of metrics
            metric: {a: {value: '1 + 2'}}             | exporters.shop.metric.a: has only numbers
            metric: {a: {value: 'max(b,)'}}           | found ")"; allowed: names of metrics
            metric: {a: {value: '2 * (b + c'}}        | found "(b + c"; its closing parenthesis is missing
            metric: {a: {value: '(b, c)'}}            | found ", c)"; allowed: names of metrics
            metric: {a: {value: '1 < b < 3'}}         | found "< 3"; allowed: names of metrics
            metric: {a: {value: 'b = 1'}}             | found "= 1"; allowed: names of metrics
            metric: {a: {value: 'b orders'}}          | found "orders"; allowed: names of metrics
            metric: {a: {value: 'min(b, c)'}}         | found "min(b, c)"; allowed: names of metrics
            metric: {a: {value: 'b? or c'}}           | what stands before or is never missing
            metric: {a: {value: '(((((((((((((((((b'}} | 16 levels of parentheses at most
            metric: {a: {value: 'b{c=~"("}'}}         | is not a regular expression
            health_check: {a: {labels: {b: c}}}       | exporters.shop.health_check.a: needs value
            work: {a: {succeeded: b}}                 | exporters.shop.work.a: needs succeeded and failed
            work: {a: {succeeded: b, failed: 'c d'}}  | found "d"; allowed: names of metrics
            work: {a: {succeeded: '1', failed: '2'}}  | has only numbers
            work: {a: {succeeded: b, failed: c, program: 'my shop'}} | with which no type of alert can begin
            replica: {applied: a}                     | exporters.shop.replica: needs applied and behind
            """)
    void mistakesNameTheirFile(String text, String problem) throws IOException {
        Files.writeString(exporter, text);
        ConfigProblems problems = catchThrowableOfType(ConfigProblems.class, this::load);
        assertThat(problems.problems())
                .singleElement()
                .satisfies(found -> assertThat(found.toString())
                        .startsWith(exporter + ":1:")
                        .contains(problem));
    }

    @Test
    void fileWithAnotherEndingIsNamed() throws Exception {
        Path ignored = Files.writeString(exporter.resolveSibling("shop.yml"), "drop: [a]");
        LoadedConfig read =
                ConfigLoader.load(folder.resolve("tocsin.yaml"), Map.of(), Map.of(), new Overrides(null, null));
        assertThat(read.warnings())
                .extracting(ConfigProblem::toString)
                .contains(ignored + ":1:1: exporters: this file is ignored; rename it to end with .yaml");
    }

    @Test
    void folderIsWarnedOfUntilItHasADefaultMapping() throws Exception {
        Files.writeString(exporter, "drop: [a]");
        assertThat(warnings())
                .singleElement()
                .asString()
                .startsWith(exporter.getParent() + ":1:1: exporters: this folder replaces the default mappings")
                .contains("./tocsin init");

        Files.copy(Path.of("config/exporters/node.yaml"), exporter.resolveSibling("node.yaml"));
        assertThat(warnings()).isEmpty();
    }

    private List<ConfigProblem> warnings() throws ConfigProblems {
        return ConfigLoader.load(folder.resolve("tocsin.yaml"), Map.of(), Map.of(), new Overrides(null, null))
                .warnings();
    }

    /** A restart, as after a crash, goes on without the reading or the file that has a mistake. */
    @Test
    void restartLeavesMistakesOut() throws Exception {
        Files.writeString(exporter, "metric: {a: {value: b}, c: {value: d, except: ['!']}}");
        Files.writeString(exporter.resolveSibling("torn.yaml"), "metric: {");
        Settings settings = ConfigLoader.loadValidParts(
                        folder.resolve("tocsin.yaml"), Map.of(), Map.of(), new Overrides(null, null))
                .settings();
        assertThat(settings.sources().exporters().computed())
                .extracting(Computed::name)
                .containsExactly("a");
        assertThat(settings.mistakes())
                .anySatisfy(line -> assertThat(line).contains("torn.yaml"))
                .contains("ignored until a reload without these errors: exporters.shop.metric.c")
                .allMatch(line -> line.contains(": exporters."));
    }

    @ParameterizedTest
    @CsvSource({
        "etcd, etcd_member_has_leader",
        "mysql, mysql_replica_sound_threads mysql_replica_paused",
        "postgresql, pg_archiver_net_failures_per_second",
        "redis, redis_primary_contact redis_unevictable_percent"
    })
    void anEditedOlderMappingGetsOnlyTheReadingsThatReleasedAlertsNowNeed(String file, String readings)
            throws Exception {
        Files.writeString(
                exporter.resolveSibling(file + ".yaml"), "{metric: {own: {value: a}}, work: {}, replica: {}}");
        assertThat(load().computed()).map(Computed::name).containsExactly(("own " + readings).split(" "));
    }

    @Test
    void aSitesOwnDefinitionOfSuchAReadingIsTheOnlyOne() throws Exception {
        Files.writeString(exporter.resolveSibling("etcd.yaml"), "work: {}");
        assertThat(load().computed()).map(Computed::name).containsExactly("etcd_member_has_leader");
        Files.writeString(exporter, "metric: {etcd_member_has_leader: {value: b}}");
        assertThat(load().computed())
                .map(Computed::used)
                .containsExactly(List.of(List.of(MetricsFixtures.term("b", List.of(), false, false))));
    }

    @Test
    void filesAreReadAgainForAReload() throws Exception {
        Files.writeString(exporter, "drop: [a]");
        ConfigOrigin origin = ConfigLoader.load(folder.resolve("tocsin.yaml"), Map.of(), Map.of(), Overrides.NONE)
                .settings()
                .origin();
        Files.writeString(exporter, "drop: [b]");
        assertThat(origin.reload().settings().sources().exporters()).isEqualTo(load());
        assertThat(origin.reload().differences()).map(Object::toString).containsExactly("exporters.shop: changed");
        Files.writeString(exporter, "drop: [a");
        ConfigProblems problems = catchThrowableOfType(ConfigProblems.class, origin::reload);
        assertThat(problems).hasMessageContaining("shop.yaml:1:");
    }

    @Test
    void theProgramContainsAllShippedFiles() throws Exception {
        try (Stream<Path> files = Files.list(Path.of("config/exporters"))) {
            assertThat(files.map(file -> file.getFileName().toString().replace(".yaml", "")))
                    .containsExactlyInAnyOrderElementsOf(ExportersReader.SHIPPED);
        }
    }
}
