package io.tocsin.collect.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.metrics.MetricsFixtures;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.collect.metrics.ShippedMappings;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.LoadedConfig;
import io.tocsin.config.Overrides;
import io.tocsin.model.Metric;
import io.tocsin.sources.NodeSource;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the keys {@code labels} and {@code drop} of a job do, from the configuration file to the readings. */
class JobSettingsTest {
    private static final Instant NOW = Instant.parse("2026-03-02T10:00:00Z");
    private static final String PAGE = """
            queue{name="a",env="test"} 1
            queue{name="b",env="test"} 2
            queue{name="a"} 3
            other{name="a"} 4
            """;

    @TempDir
    Path folder;

    private String warnings;

    private ScrapeSettings job(String keys) throws Exception {
        Path file = Files.writeString(folder.resolve("tocsin.yaml"), "collect: {scrape: {app: {" + keys + "}}}\n");
        LoadedConfig loaded = ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE);
        warnings = loaded.warnings().toString();
        return loaded.settings().sources().scrape().get(0);
    }

    private static List<Metric> readings(ScrapeSettings job, MetricsMapper mapper) {
        ScrapeTarget target = ConfiguredTargets.targets(job, MappingSettings.DEFAULT, "default", "here")
                .get(0);
        byte[] page = PAGE.getBytes(StandardCharsets.UTF_8);
        return new PageReader(MappingSettings.DEFAULT, mapper, job, target, new SharedLines(), new HashSet<>(), NOW)
                .read(new ScrapeRequest.Body(page, page.length), false, NOW).telemetry().stream()
                        .map(Metric.class::cast)
                        .toList();
    }

    private static List<String> nodes(ScrapeSettings job) {
        return job.listedTargets(MappingSettings.DEFAULT, "default", "here").stream()
                .map(NodeSource::node)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            queue                           ; 4
            queue{name="a"}                 ; 2 4
            queue{name="a", env="test"}     ; 2 3 4
            qu*{name=~"a|b",env!="test"}    ; 1 2 4
            {name="a"}                      ; 2
            {__name__=~"oth.*"}             ; 1 2 3
            queue{job="app"}                ; 4
            """)
    void jobAndMappingDropTheSeriesThatASelectorMatches(String entry, String left) throws Exception {
        String drop = "drop: ['" + entry + "']";
        List<Metric> ofJob =
                readings(job("targets: [db], " + drop), MetricsFixtures.metricsMapper(MappingSettings.DEFAULT));
        assertThat(ofJob)
                .extracting(one -> String.valueOf((int) one.value()))
                .containsExactlyInAnyOrder(left.split(" "));
        assertThat(warnings).doesNotContain("drop");

        assertThat(readings(job("targets: [db]"), ShippedMappings.replacedBy(drop, folder)))
                .containsExactlyInAnyOrderElementsOf(ofJob);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            queue{name="a"
            queue{name}
            queue{name=''a''}
            queue{name=~"("}
            {}
            """)
    void invalidSelectorIsNamedAndDropsNothing(String entry) throws Exception {
        assertThat(readings(
                        job("targets: [db], drop: ['" + entry + "']"),
                        MetricsFixtures.metricsMapper(MappingSettings.DEFAULT)))
                .hasSize(4);
        assertThat(warnings).contains("collect.scrape.app.drop", "drops nothing: ");
    }

    @Test
    void instanceNamesTheNodeOfTheOnlyTarget() throws Exception {
        ScrapeSettings job = job("targets: ['127.0.0.1:9100'], labels: {instance: db-1}");

        assertThat(nodes(job)).containsExactly("db-1");
        assertThat(readings(job, MetricsFixtures.metricsMapper(MappingSettings.DEFAULT)))
                .extracting(Metric::node)
                .containsOnly("db-1");
        assertThat(warnings).doesNotContain("instance");
        assertThat(job.configured(job.targets(), true).get(0).labels())
                .as("each member has a loopback address")
                .isEmpty();
    }

    @Test
    void severalTargetsStayApart() throws Exception {
        assertThat(nodes(job("targets: [db-1, db-2], labels: {instance: db, job: other}")))
                .containsExactly("db-1", "db-2");
        assertThat(warnings).contains("instance is ignored", "job is ignored");
        assertThat(nodes(job("targets: [db-1], dns: ['db:9100'], labels: {instance: db}")))
                .containsExactly("db-1");
        assertThat(warnings).contains("instance is ignored");
    }

    @Test
    void listsOfAMappingThatTakeOnlyNamesSaySo() throws Exception {
        Files.writeString(
                Files.createDirectories(folder.resolve("exporters")).resolve("shop.yaml"),
                "counters: ['a{b=\"c\"}']\ndrop: ['a{b}']");
        job("targets: [db]");

        assertThat(warnings)
                .contains("exporters.shop.counters", "write only the name", "exporters.shop.drop", "drops nothing");
    }
}
