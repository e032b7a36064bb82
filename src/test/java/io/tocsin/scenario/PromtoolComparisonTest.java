package io.tocsin.scenario;

import static io.tocsin.scenario.GeneratedSeries.IDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.DebianPackage;
import io.tocsin.Release;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.scenario.GeneratedSeries.Target;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The rules of the cookbook fire and resolve within one resolution step of their equivalents in PromQL. Tocsin runs generated
 * series as a scenario. Then {@code promtool test rules} gets the same series and the states of Tocsin's alerts, and fails if
 * these differ from its own for longer than a step. For subjects that lose samples, the longest gap is allowed on top, as
 * Prometheus drops the increase across a gap when the sample before it leaves the period, and Tocsin when the one after it does.
 *
 * <p>The same holds for each form of rule that {@code tocsin import} translates, with 200 seeds, and there the labels must agree too. A
 * series that ends takes Tocsin two more scrapes to notice, which is as long as the longest gap.
 *
 * <p>{@code -Dtocsin.seeds=20} runs more seeds of the cookbook.
 */
@Release
class PromtoolComparisonTest {
    private static final Path COOKBOOK = Path.of("docs/cookbook/windows");
    private static final String HTTP = "http_requests_total";
    private static final int SEEDS = Integer.getInteger("tocsin.seeds", 2);

    private static final String RULES = """
            groups:
            - name: comparison
              interval: %1$ds
              rules:
              - {alert: Prometheus, expr: '%2$s', for: %3$s}
              - record: prometheus_fires
                expr: max by (id) (label_replace(ALERTS{alertname="Prometheus", alertstate="firing"}, "id", "$1", "%4$s", "(.*)"))
              - record: only
                expr: >
                  label_replace(prometheus_fires unless on (id) tocsin_fires == 1, "in", "prometheus", "", "")
                  or label_replace(tocsin_fires == 1 unless on (id) prometheus_fires, "in", "tocsin", "", "")
              - {alert: Apart, expr: 'only{id=~".*whole"}', for: %5$ds}
              - {alert: ApartWithGaps, expr: 'only{id=~".*lossy"}', for: %6$ds}
              - {record: apart_at_second, expr: 'timestamp(ALERTS{alertname=~"Apart.*", alertstate="firing"})'}
            """;

    private static final String TEST = """
            - name: seed %d
              interval: %ds
              promql_expr_test:
              - {expr: 'min_over_time(apart_at_second[%3$ds])', eval_time: %3$ds, exp_samples: []}
              input_series:
            """;

    /** Seeds for one import. Every second import has scrape jobs. */
    private static final int BATCH = 20;

    /** Alerts may differ for one interval and a thirtieth of the longest window, which has 15 minutes. */
    private static final String JUDGE_OF_IMPORT = """
            groups:
            - name: judge
              rules:
              - record: prometheus_fires
                expr: >
                  max without (alertname, alertstate)
                  (label_replace(ALERTS{alertstate="firing", severity="page"}, "rule", "$1", "alertname", "(.*)"))
              - record: only
                expr: >
                  label_replace(prometheus_fires unless tocsin_fires == 1, "in", "prometheus", "", "")
                  or label_replace(tocsin_fires == 1 unless prometheus_fires, "in", "tocsin", "", "")
              - {alert: Apart, expr: 'only{pool!~".*lossy"}', for: 90s}
              - {alert: ApartWithGaps, expr: 'only{pool=~".*lossy"}', for: 210s}
              - {record: apart_at_second, expr: 'timestamp(ALERTS{alertname=~"Apart.*", alertstate="firing"})'}
            """;

    @TempDir
    static Path folder;

    private static Path promtool;
    private static RuleSet rules;

    /**
     * One rule and its equivalent.
     *
     * @param id the label that tells its subjects apart
     * @param step the resolution of its longest period, in seconds
     * @param interval of the samples, in seconds
     * @param length the number of samples
     */
    record Recipe(
            String alertType,
            String promql,
            String hold,
            String id,
            int step,
            int interval,
            int length,
            Consumer<GeneratedSeries> generator) {
        @Override
        public String toString() {
            return alertType;
        }
    }

    @BeforeAll
    static void compile() throws Exception {
        promtool = DebianPackage.program("/usr/bin/promtool", "prometheus");
        Map<String, String> texts = new TreeMap<>();
        try (Stream<Path> files = Files.list(COOKBOOK)) {
            for (Path file :
                    files.filter(one -> one.toString().endsWith(".drl")).toList()) {
                texts.put(file.getFileName().toString(), separateBurnRates(Files.readString(file)));
            }
        }
        rules = RuleSet.of(texts);
    }

    /** The three rules of the burn rate are levels of one alert. To be compared one by one, each gets its own type and metric. */
    private static String separateBurnRates(String drl) {
        String separate = drl;
        for (String type : List.of("burn_fast", "burn_steady", "burn_slow")) {
            int end = separate.indexOf("error_budget_burn") + 1;
            separate = separate.substring(0, end).replace("rpc_requests", type) + separate.substring(end);
            separate = separate.replaceFirst("error_budget_burn", type);
        }
        return separate;
    }

    @AfterAll
    static void discard() {
        rules.close();
    }

    static List<Recipe> recipes() {
        String restarts = "kube_pod_container_status_restarts_total";
        String kills = "container_oom_events_total";
        return List.of(
                new Recipe(
                        "error_ratio",
                        errors(HTTP, "5m", 0.05) + " and sum by (service) (increase(http_requests_total[5m])) >= 100",
                        "2m",
                        "service",
                        10,
                        10,
                        400,
                        all -> requests(all, HTTP, 45, 20, 250)),
                burn("burn_fast", "1h", "5m", 14.4, 120, 200),
                burn("burn_steady", "6h", "30m", 6, 720, 80),
                burn("burn_slow", "3d", "6h", 1, 8640, 15),
                new Recipe(
                        "crash_loop",
                        "round(increase(" + restarts + "[1h])) > 3",
                        "0s",
                        "node",
                        120,
                        30,
                        600,
                        all -> events(all, restarts, 100, 30, 6)),
                new Recipe(
                        "oom_kill",
                        "increase(" + kills + "[30m]) > 0",
                        "0s",
                        "node",
                        60,
                        30,
                        400,
                        all -> events(all, kills, 60, 3, 2)),
                new Recipe(
                        "check_unreliable",
                        "count_over_time(health_check[10m]) - sum_over_time(health_check[10m]) >= 5",
                        "0s",
                        "node",
                        20,
                        10,
                        400,
                        PromtoolComparisonTest::checks),
                new Recipe(
                        "value_stuck",
                        "changes(consumer_offset[30m]) == 0 and consumer_offset offset 27m and consumer_offset",
                        "0s",
                        "node",
                        60,
                        30,
                        400,
                        PromtoolComparisonTest::offsets),
                new Recipe(
                        "unlike_peers",
                        "avg_over_time(node_load5[15m]) > 1 and avg_over_time(node_load5[15m]) > 2 * "
                                + others("sum") + " / " + others("count")
                                + " and node_load5 offset 13m30s and on (pool) count by (pool) (node_load5) >= 3",
                        "0s",
                        "node",
                        30,
                        15,
                        400,
                        PromtoolComparisonTest::loads));
    }

    private static String errors(String metric, String period, double limit) {
        return ("sum by (service) (rate(%3$s{code=~\"5..\"}[%1$s]))" + " / sum by (service) (rate(%3$s[%1$s])) > %2$s")
                .formatted(period, limit, metric);
    }

    private static Recipe burn(String type, String over, String lately, double factor, int step, int failing) {
        String metric = type + "_total";
        String promql = errors(metric, over, factor / 1000) + " and " + errors(metric, lately, factor / 1000)
                + " and on () vector(time()) > " + 15 * step;
        return new Recipe(
                type, promql, "0s", "service", step, step / 4, 500, all -> requests(all, metric, 100, 20, failing));
    }

    private static String others(String function) {
        return "(sum by (pool) (%1$s_over_time(node_load5[15m])) - on (pool) group_right %1$s_over_time(node_load5[15m]))"
                .formatted(function);
    }

    /** Each service has a pod that stays, and one that is replaced. In an incident, so many of 1,000 requests fail. */
    private static void requests(GeneratedSeries all, String metric, int calm, int incident, int failing) {
        for (String id : IDS) {
            boolean[] bad = all.incidents(calm, incident);
            int replaced = all.length / 4 + all.random.nextInt(all.length / 2);
            List<Target> pods = List.of(
                    all.target(id, 0, all.length), all.target(id, 0, replaced), all.target(id, replaced, all.length));
            for (int pod = 0; pod < pods.size(); pod++) {
                String name = metric + "{node=\"%s-%d\", service=\"%1$s\", code=\"%%d\"}".formatted(id, pod);
                all.counter(
                        name.formatted(200),
                        pods.get(pod),
                        i -> 950 + all.random.nextInt(100) - (bad[i] ? failing : 0));
                all.counter(name.formatted(503), pods.get(pod), i -> bad[i] ? failing + all.random.nextInt(5) : 0);
            }
        }
    }

    /** In an incident, one of so many intervals has an event. */
    private static void events(GeneratedSeries all, String metric, int calm, int incident, int oneOf) {
        for (String id : IDS) {
            boolean[] bad = all.incidents(calm, incident);
            all.counter(
                    metric + "{node=\"" + id + "\"}",
                    all.target(id, bad),
                    i -> bad[i] && all.random.nextInt(oneOf) == 0 ? 1 : 0);
        }
    }

    private static void checks(GeneratedSeries all) {
        for (String id : IDS) {
            boolean[] bad = all.incidents(50, 12);
            all.gauge(
                    "health_check{node=\"" + id + "\", check=\"http\"}",
                    all.target(id, bad),
                    i -> bad[i] && all.random.nextInt(3) == 0 ? 0 : 1);
        }
    }

    private static void offsets(GeneratedSeries all) {
        for (String id : IDS) {
            boolean[] stuck = all.incidents(30, 40);
            all.counter(
                    "consumer_offset{node=\"" + id + "\"}",
                    all.target(id, stuck),
                    i -> stuck[i] ? 0 : 1 + all.random.nextInt(9));
        }
    }

    /** Each subject has three peers, of which one may begin late or end. */
    private static void loads(GeneratedSeries all) {
        for (int pool = 0; pool < IDS.size(); pool++) {
            String id = IDS.get(pool);
            boolean[] busy = all.incidents(60, 20);
            String name = "node_load5{node=\"%s\", pool=\"" + pool + "\"}";
            all.gauge(
                    name.formatted(id),
                    all.target(id, 0, all.length),
                    i -> (busy[i] ? 100 : 18) + all.random.nextInt(5));
            for (int peer = 0; peer < 3; peer++) {
                Target life = peer == 0 ? all.target(id, busy) : all.target(id, 0, all.length);
                all.gauge(name.formatted("peer" + pool + peer), life, i -> 18 + all.random.nextInt(5));
            }
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("recipes")
    void firesAndResolvesAsItsEquivalentInPromql(Recipe recipe) throws Exception {
        StringBuilder tests = new StringBuilder(
                "rule_files: [%s.rules.yaml]\nevaluation_interval: %ds\ntests:\n".formatted(recipe, recipe.interval()));
        int resolved = 0;
        for (int seed = 1; seed <= SEEDS; seed++) {
            GeneratedSeries series = new GeneratedSeries(seed, recipe.length());
            recipe.generator().accept(series);
            List<TimelineEvent> events = runInTocsin(recipe, series);
            resolved += (int)
                    events.stream().filter(one -> one.what().equals("resolved")).count();
            Map<String, String> lines = new TreeMap<>(series.lines());
            IDS.forEach(id -> lines.put("tocsin_fires{id=\"" + id + "\"}", states(recipe, id, events)));
            tests.append(TEST.formatted(seed, recipe.interval(), (recipe.length() - 1) * recipe.interval()));
            lines.forEach((name, values) -> tests.append("  - {series: '%s', values: '%s'}\n".formatted(name, values)));
        }
        assertThat(resolved).as("alerts that fired and resolved").isGreaterThanOrEqualTo(2 * SEEDS);

        int withGaps = recipe.step() + GeneratedSeries.LONGEST_GAP * recipe.interval();
        Files.writeString(
                folder.resolve(recipe + ".rules.yaml"),
                RULES.formatted(
                        recipe.interval(), recipe.promql(), recipe.hold(), recipe.id(), recipe.step(), withGaps));
        assertAgreed(Files.writeString(folder.resolve(recipe + ".test.yaml"), tests));
    }

    @ParameterizedTest(name = "from seed {0}")
    @ValueSource(ints = {1, 21, 41, 61, 81, 101, 121, 141, 161, 181})
    void importedRulesFireAndResolveAsTheyDoInPrometheus(int first) throws Exception {
        Path own = folder.resolve("import-" + first);
        boolean scraped = first / BATCH % 2 == 0;
        StringBuilder tests =
                new StringBuilder("rule_files: [forms.yaml, judge.yaml]\ngroup_eval_order: [forms, judge]\ntests:\n");
        Set<String> ended = new TreeSet<>();
        try (ImportedForms forms = new ImportedForms(own, scraped)) {
            for (int seed = first; seed < first + BATCH; seed++) {
                GeneratedSeries series = ImportedForms.series(seed);
                Map<String, String> lines = forms.states(series);
                lines.forEach((name, states) -> ended.add(states.contains("1 0") ? name.split("\"")[1] : ""));
                lines.putAll(series.lines());
                tests.append(TEST.formatted(seed, 60, (ImportedForms.LENGTH - 1) * 60));
                lines.forEach(
                        (name, values) -> tests.append("  - {series: '%s', values: '%s'}\n".formatted(name, values)));
            }
        }
        Files.copy(ImportedForms.RULES, own.resolve("forms.yaml"));
        Files.writeString(own.resolve("judge.yaml"), JUDGE_OF_IMPORT);
        assertAgreed(Files.writeString(own.resolve("test.yaml"), tests));
        assertThat(ended)
                .as("rules that fired and resolved")
                .containsAll(Pattern.compile("alert: (\\w++)")
                        .matcher(Files.readString(ImportedForms.RULES))
                        .results()
                        .map(found -> found.group(1))
                        .toList());
    }

    private static void assertAgreed(Path file) throws Exception {
        Process process = new ProcessBuilder(promtool.toString(), "test", "rules", file.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    /** The changes of the alerts of a recipe. */
    private static List<TimelineEvent> runInTocsin(Recipe recipe, GeneratedSeries series) throws Exception {
        // the samples fall anywhere between the steps of the windows
        Instant begins = ScenarioSimulator.BEGIN.plusSeconds(series.random.nextInt(recipe.step()));
        StringBuilder text = new StringBuilder("cases:\n- name: generated\n  begins: " + begins + "\n  interval: "
                + recipe.interval() + "s\n  series:\n");
        series.lines().forEach((name, values) -> text.append("    " + name + ": " + values + "\n"));
        text.append(
                "  timeline: [{at: " + (recipe.length() - 1) * recipe.interval() + "s, expect: {recoveries: []}}]\n");
        Path file = Files.writeString(folder.resolve(recipe + ".scenario.yaml"), text);
        CaseResult result =
                new ScenarioRunner(rules).run(ScenarioReader.read(file)).get(0);
        assertThat(result.failures()).isEmpty();
        assertThat(result.events())
                .as("events, of which none is left out")
                .noneMatch(one -> one.what().equals("…"));
        return result.events().stream()
                .filter(one -> List.of("fired", "resolved").contains(one.what()))
                .filter(one -> one.text().contains(" " + recipe.alertType() + " "))
                .toList();
    }

    /** Whether the alert of a subject fires at each sample. */
    private static String states(Recipe recipe, String id, List<TimelineEvent> events) {
        boolean[] fires = new boolean[recipe.length()];
        for (TimelineEvent event : events) {
            if (event.text().substring(0, event.text().indexOf(": ")).contains(id)) {
                int from = (int) Math.ceil(event.at().toMillis() / 1000.0 / recipe.interval());
                Arrays.fill(fires, from, fires.length, event.what().equals("fired"));
            }
        }
        return GeneratedSeries.notation(fires);
    }
}
