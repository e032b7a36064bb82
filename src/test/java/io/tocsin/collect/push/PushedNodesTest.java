package io.tocsin.collect.push;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.RequestBudget;
import io.tocsin.collect.metrics.MetricType;
import io.tocsin.collect.metrics.SampleBatch;
import io.tocsin.collect.metrics.ShippedMappings;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.SharedRulesFixture;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The nodes and clusters of series that arrive by remote write. A sample is written as {@code name label=value … VALUE}. */
class PushedNodesTest {
    private static final String SEARCH = " job=es instance=es-1:9114 ";

    private final Map<String, KnownSeries> known = new HashMap<>();
    private SeriesFinder finder;

    @BeforeEach
    void start() throws Exception {
        finder = new SeriesFinder(ShippedMappings.mapper(), MappingSettings.DEFAULT);
    }

    private List<Telemetry> push(int second, String... samples) {
        Instant now = MonitorFixture.at(second);
        PushedSamples request = new PushedSamples(finder.mapper(), now, 100, RequestBudget.withRoomFor(32 << 20));
        for (String sample : samples) {
            int blank = sample.lastIndexOf(' ');
            double value = sample.endsWith("stale") ? SampleBatch.END : Double.parseDouble(sample.substring(blank));
            request.add(known.computeIfAbsent(sample.substring(0, blank), this::find), value, now.toEpochMilli());
        }
        return request.decoded().accepted();
    }

    private KnownSeries find(String series) {
        Map<String, String> labels = new HashMap<>();
        List<String> words = List.of(series.split(" +"));
        words.stream().skip(1).forEach(label -> labels.put(label.split("=")[0], label.split("=")[1]));
        return finder.series(words.get(0), MetricType.UNKNOWN, labels);
    }

    private static List<String> metrics(List<Telemetry> messages) {
        return messages.stream()
                .filter(one -> one instanceof Metric metric && !metric.name().equals("up"))
                .map(one -> one.cluster() + " " + ((Metric) one).subject())
                .toList();
    }

    private static List<String> states(String type, List<Telemetry> messages) {
        return messages.stream()
                .filter(one ->
                        one instanceof SystemState state && state.snapshotType().equals(type))
                .map(one -> one.cluster() + " " + one.node())
                .toList();
    }

    @Test
    void listedLabelGivesWayToThatOfTheTarget() {
        String[] scrape = {
            "elasticsearch_shards" + SEARCH + "cluster=logs 5",
            "elasticsearch_pool" + SEARCH + "cluster=shop 5",
            "up" + SEARCH + "cluster=shop 1"
        };
        assertThat(metrics(push(0, scrape))).isEmpty();

        List<Telemetry> second = push(15, scrape);

        assertThat(metrics(second))
                .containsExactly(
                        "shop es-1/elasticsearch_shards{exported_cluster=logs, instance=es-1:9114, job=es}",
                        "shop es-1/elasticsearch_pool{instance=es-1:9114, job=es}");
        assertThat(states(SystemState.FORMER_NODE, second)).containsExactly("logs es-1");
    }

    @Test
    void listedLabelIsRenamedAlsoIfNoUpIsSent() {
        String sample = "haproxy_process_node job=lb instance=lb-1 node=3f2a9c 1";
        push(0, sample);

        assertThat(metrics(push(30, sample)))
                .containsExactly("default lb-1/haproxy_process_node{exported_node=3f2a9c, job=lb}");
    }

    @Test
    void removedTargetEndsItsOtherNodesAndNotThoseOfAnotherCluster() {
        String target = " job=ksm instance=ksm:8080 cluster=";
        for (String cluster : List.of("a", "b")) {
            push(0, "kube_node_info" + target + cluster + " node=worker-1 1", "up" + target + cluster + " 1");
        }

        assertThat(states(SystemState.SERIES_GONE, push(15, "up" + target + "a stale")))
                .containsExactly("a ksm", "a worker-1");
    }

    @Test
    void nodeThatAlloysAddressWasIsForgottenWithoutAnAlert() throws Exception {
        try (MonitorFixture monitor = new MonitorFixture(SharedRulesFixture.shipped())) {
            String target = " job=integrations/mysql instance=tcp(db-1:3306)/ ";
            List<Telemetry> first = push(0, "mysql_up" + target + "1");
            Metric now = (Metric) first.get(0);
            monitor.put(0, new Metric(Head.of("default", "tcp(db-1:3306)/", now.receivedAt(), null), "mysql_up", 1));
            monitor.put(0, first);
            for (int second = 15; second < 300; second += 15) {
                monitor.put(second, push(second, "mysql_up" + target + "1"));
            }
            assertThat(monitor.monitor().session().nodes()).containsExactly("db-1");
            assertThat(monitor.alerts()).isEmpty();
        }
    }

    /** The labels before relabelling are those that the source of Alloy gives its targets. */
    @Test
    void exampleForAlloyNamesTheMachineAndTheSite() throws Exception {
        String guide = Files.readString(Path.of("docs/guides/remote-write.md"));
        Matcher here = Pattern.compile("target_label = \"(\\w+)\"\\s+replacement += constants.hostname")
                .matcher(guide);
        Matcher site = Pattern.compile("(?s)address = \"(\\S+)\".*\\[\"__param_target\"]\\s+target_label += \"(\\w+)\"")
                .matcher(guide);
        assertThat(here.find() && site.find()).isTrue();
        String database =
                " job=integrations/postgres instance=postgresql://localhost:5432/shop " + here.group(1) + "=db-1 ";
        String probe = " job=integrations/blackbox/shop instance=prometheus.exporter.blackbox.sites " + site.group(2)
                + "=" + site.group(1) + " ";
        String unnamed = " job=integrations/redis instance=localhost:6379 ";
        RuleSet rules = SharedRulesFixture.shipped();
        try (MonitorFixture monitor = new MonitorFixture(rules)) {
            for (int second = 0; second < 120; second += 15) {
                monitor.put(
                        second,
                        push(
                                second,
                                "pg_up" + database + "0",
                                "up" + database + "1",
                                "probe_success" + probe + "0",
                                "up" + probe + "1",
                                "up" + unnamed + "1"));
            }
            assertThat(monitor.alert("postgresql_down").node()).isEqualTo("db-1");
            assertThat(monitor.alert("blackbox_probe_failed").message()).contains("https://shop.example.org/");
            assertThat(monitor.alert("program_without_node").node()).isEqualTo("localhost");
            assertThat(monitor.isOpen("program_down")).isFalse();
        }
    }
}
