package io.tocsin.scenario;

import static io.tocsin.scenario.GeneratedSeries.IDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.cli.CliFixture;
import io.tocsin.collect.metrics.Conversion;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.evidence.InternalFindings;
import io.tocsin.monitor.registry.Step;
import io.tocsin.oncall.Recipients;
import io.tocsin.scenario.GeneratedSeries.Target;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules of {@code forms.rules.yml} as {@code tocsin import} translates them, and what they do with the series of a seed. */
final class ImportedForms implements AutoCloseable {
    static final Path RULES = Path.of("src/test/resources/io/tocsin/scenario/forms.rules.yml");

    /** Samples of each series, one in a minute. */
    static final int LENGTH = 120;

    private static final String CONFIGURATION = """
            scrape_configs:
            - {job_name: shop, static_configs: [{targets: ["shop-1:9100"]}]}
            - {job_name: probe, static_configs: [{targets: ["shop-1:9115"]}]}
            """;

    private final Path folder;
    private final RuleSet rules;

    /** @param scraped whether to import scrape jobs too; some forms have another translation for remote write */
    ImportedForms(Path folder, boolean scraped) throws Exception {
        this.folder = Files.createDirectories(folder);
        Path site = folder.resolve("site");
        Path jobs = Files.writeString(folder.resolve("prometheus.yml"), scraped ? CONFIGURATION : "rule_files: []");
        CliFixture.Result result =
                new CliFixture().run("import", "--strict", jobs.toString(), RULES.toString(), site.toString());
        assertThat(result.code())
                .as(result.out() + result.err() + Files.readString(site.resolve("NOT-IMPORTED.md")))
                .isZero();
        Map<String, String> texts = new TreeMap<>();
        try (Stream<Path> files = Files.list(site.resolve("rules/prometheus"))) {
            for (Path file :
                    files.filter(one -> !one.toString().endsWith(".yaml")).toList()) {
                texts.put(file.getFileName().toString(), Files.readString(file));
            }
        }
        rules = RuleSet.of(texts);
    }

    /**
     * Two servers for each subject. One is known by an instance without a port, and one of its queues has no label for it. Only the
     * lossy subjects have gaps, and series that begin late or end.
     */
    static GeneratedSeries series(int seed) {
        GeneratedSeries all = new GeneratedSeries(seed, LENGTH);
        for (String id : IDS.subList(0, 2)) {
            boolean lossy = id.endsWith("lossy");
            boolean[] deep = all.incidents(16, 16);
            boolean[] failing = all.incidents(18, 18);
            for (String instance : List.of(id + "-a", id + "-b:9100")) {
                String labels = "{job=\"shop\", instance=\"%s\", pool=\"%s\"".formatted(instance, id);
                Target target = all.target(id, 0, LENGTH);
                for (String queue : List.of(", queue=\"mail\"}", instance.endsWith("a") ? "}" : ", queue=\"print\"}")) {
                    boolean passing = lossy && queue.contains("mail");
                    int end =
                            passing && all.random.nextBoolean() ? LENGTH - 10 - all.random.nextInt(LENGTH / 2) : LENGTH;
                    int begin = passing && all.random.nextBoolean() ? all.random.nextInt(LENGTH / 4) : 0;
                    Target life = new Target(begin, end, withoutGapNear(target.lost(), end), target.resets());
                    boolean[] broken = all.incidents(12, 12);
                    all.gauge("queue_depth" + labels + queue, life, i -> (deep[i] ? 90 : 10) + all.random.nextInt(5));
                    all.gauge("queue_limit" + labels + queue, life, _ -> 100);
                    all.gauge("replica_ok" + labels + queue, life, i -> broken[i] ? 0 : 1);
                }
                all.counter(
                        "requests_total" + labels + ", code=\"200\"}",
                        target,
                        i -> (failing[i] ? 700 : 1000) + all.random.nextInt(10));
                all.counter(
                        "requests_total" + labels + ", code=\"503\"}",
                        target,
                        i -> failing[i] ? 300 + all.random.nextInt(5) : 0);
                all.gauge(
                        "pool_owner" + labels + ", owner=\"" + instance.charAt(id.length() + 1) + "\"}",
                        target,
                        _ -> 1);
                long[] last = {0};
                all.gauge("last_success_seconds" + labels + "}", target, i -> last[0] = deep[i] ? last[0] : 60L * i);
                boolean[] down = all.incidents(12, 8);
                Target always = new Target(0, LENGTH, new boolean[LENGTH], new boolean[LENGTH]);
                all.gauge("up" + labels.replace("shop", "probe") + "}", always, i -> down[i] ? 0 : 1);
            }
        }
        int runs = 20 + all.random.nextInt(20);
        all.lines()
                .put(
                        "batch_running{job=\"shop\", instance=\"id1-lossy-a\", pool=\"id1-lossy\"}",
                        "1x%d stale _x%d 1x%d".formatted(runs, 10 + all.random.nextInt(20), LENGTH));
        return all;
    }

    /** A gap just before its end would end a series in Tocsin before Prometheus gets the marker. */
    private static boolean[] withoutGapNear(boolean[] lost, int end) {
        boolean[] others = lost.clone();
        Arrays.fill(others, Math.max(0, end - 3), end, false);
        return others;
    }

    /** For each alert that has fired, its series {@code tocsin_fires} with whether it fires at each sample. */
    Map<String, String> states(GeneratedSeries series) throws Exception {
        // promtool begins in 1970, and the samples fall anywhere between the steps of the windows
        Instant begins = ScenarioSimulator.BEGIN.plusSeconds(series.random.nextInt(30));
        StringBuilder text = new StringBuilder("cases:\n- name: generated\n  begins: " + begins + "\n  scraped:\n");
        series.lines()
                .forEach((name, values) -> text.append("    '%s': %s\n"
                        .formatted(
                                name,
                                name.startsWith("last_success") ? shifted(values, begins.getEpochSecond()) : values)));
        text.append("  timeline: [{at: " + (LENGTH - 1) + "m, expect: {recoveries: []}}]\n");
        Path file = Files.writeString(folder.resolve("seed.scenario.yaml"), text);
        Scenario.Case one = ScenarioReader.read(file).cases().getFirst();

        Map<String, boolean[]> states = new TreeMap<>();
        BiConsumer<ClusterMonitor, Step> observer = (_, step) -> step.changes().forEach(change -> {
            Alert alert = change.alert();
            if (!InternalFindings.isInternal(alert)) {
                long millis = Duration.between(begins, change.transition().at()).toMillis();
                Arrays.fill(
                        states.computeIfAbsent(seriesName(alert), _ -> new boolean[LENGTH]),
                        (int) Math.ceilDiv(millis, 60_000),
                        LENGTH,
                        alert.open() && alert.state() != AlertState.PENDING);
            }
        });
        try (ScenarioSimulator simulator = new ScenarioSimulator(
                rules,
                one.start(),
                new Recipients(Set.of()),
                Set.of(),
                Map.of(),
                List.of(),
                Set.of(),
                observer::accept)) {
            for (Scenario.TimedAction action : one.timeline()) {
                simulator.advance(action.at());
                if (action.action() instanceof Scenario.Scrape scrape) {
                    simulator.scrape(scrape, Conversion.shipped());
                }
            }
            assertThat(simulator.faults()).isEmpty();
        }
        Map<String, String> lines = new TreeMap<>();
        states.forEach((name, fires) -> lines.put(name, GeneratedSeries.notation(fires)));
        return lines;
    }

    private static String shifted(String values, long seconds) {
        return Stream.of(values.split(" "))
                .map(term -> {
                    String first = term.split("[+x-]", 2)[0];
                    return first.matches("\\d++")
                            ? (Long.parseLong(first) + seconds) + term.substring(first.length())
                            : term;
                })
                .collect(Collectors.joining(" "));
    }

    private static String seriesName(Alert alert) {
        return new TreeMap<>(alert.labels())
                .entrySet().stream()
                        .map(label -> label.getKey() + "=\"" + label.getValue() + "\"")
                        .collect(Collectors.joining(", ", "tocsin_fires{rule=\"" + alert.alertType() + "\", ", "}"));
    }

    @Override
    public void close() {
        rules.close();
    }
}
