package io.tocsin.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.tocsin.Appliance;
import io.tocsin.FreePorts;
import io.tocsin.Slow;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.platform.clock.RunningClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The list in {@code docs/metrics.md} names what is served and nothing else, and each has a help text; the rest of that page,
 * the dashboard and the alerting rules name what it lists.
 */
@Slow
class MetricsDocTest {
    private static final Path DOC = Path.of("docs/metrics.md");
    private static final Path DASHBOARD = Path.of("config/grafana/tocsin.json");
    private static final Path ALERTS = Path.of("config/prometheus/tocsin.yaml");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(tocsin_\\w+)` \\| (\\w+) \\| ([^|]*) \\|");
    private static final Pattern METER =
            Pattern.compile("(?:counter|builder|gauge|timer|count)\\(\\s*\"(tocsin[._][a-z_.]+)\"");
    private static final Pattern ASKED = Pattern.compile("(tocsin_\\w+)(?:\\{([^}]*)})?");
    private static final Pattern PART = Pattern.compile("_(bucket|count|sum|max)$");

    private static final Pattern SELECTOR = Pattern.compile("((?:tocsin|jvm)_\\w+)(?:\\{([^}]*)})?");

    /** With TLS, with a component that reports its performance, and with PostgreSQL. */
    private static final Set<String> ONLY_IF_USED =
            Set.of("tocsin_tls_expires_seconds", "tocsin_performance", "tocsin_member_beat_age_seconds");

    private record Documented(String kind, Set<String> labels) {}

    private final Map<String, Documented> documented = documented();

    private static Map<String, Documented> documented() {
        Map<String, Documented> all = new TreeMap<>();
        ROW.matcher(CodeBlocks.read(DOC)).results().forEach(row -> {
            Set<String> labels = Pattern.compile("\\w+")
                    .matcher(row.group(3))
                    .results()
                    .map(MatchResult::group)
                    .collect(Collectors.toSet());
            assertThat(all.put(row.group(1), new Documented(row.group(2), labels)))
                    .as(row.group(1))
                    .isNull();
        });
        return all;
    }

    private static String sources() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .map(CodeBlocks::read)
                    .collect(Collectors.joining());
        }
    }

    /** The names under which a meter of this name may be served. */
    private static List<String> served(String meter) {
        String name = meter.replace('.', '_');
        return List.of(name, name + "_total", name + "_seconds", name.replaceAll("_info$", ""));
    }

    @Test
    void everyMeterOfTheCodeIsDocumentedAndTheOtherWayRound() throws IOException {
        String sources = sources();
        Set<String> meters = new TreeSet<>();
        METER.matcher(sources).results().map(found -> found.group(1)).forEach(meters::add);
        assertThat(meters)
                .hasSizeGreaterThan(60)
                .allSatisfy(meter -> assertThat(served(meter)).as(meter).containsAnyElementsOf(documented.keySet()));
        Set<String> literals = Pattern.compile("\"(tocsin[._][a-z_.]+)\"")
                .matcher(sources)
                .results()
                .flatMap(found -> served(found.group(1)).stream())
                .collect(Collectors.toSet());
        assertThat(literals).containsAll(documented.keySet());
    }

    @Test
    void whatAnApplianceServesIsAsDocumented(@TempDir Path home) throws Exception {
        String port = Integer.toString(FreePorts.free());
        Map<String, String> sets = Map.of(
                "http.port",
                "0",
                "hazelcast.port",
                port,
                "hazelcast.members",
                "127.0.0.1:" + port,
                "rehearse",
                "false");
        try (RunningClock time = new RunningClock();
                Appliance appliance = Appliance.start(
                        ConfigLoader.load(null, sets, Map.of(), new Overrides(Path.of("rules"), home))
                                .settings(),
                        time.clock())) {
            // the nodes are counted every 15 seconds
            time.skipping(Duration.ofSeconds(15)).untilAsserted(() -> {
                String text = scrape(appliance);
                assertThat(missing(text, documented.keySet().stream()))
                        .isSubsetOf(ONLY_IF_USED)
                        .hasSizeLessThanOrEqualTo(ONLY_IF_USED.size());
                assertThat(missing(text, dashboard().stream())).isEmpty();
            });
            // a scrape fails while the meters of a row are replaced
            String text = await().until(() -> scrape(appliance), served -> true);
            assertThat(Pattern.compile("(?m)^# HELP (\\w+) *$")
                            .matcher(text)
                            .results()
                            .map(found -> found.group(1)))
                    .as("metrics without a help text")
                    .isEmpty();
            Map<String, String> kinds = new TreeMap<>();
            Pattern.compile("(?m)^# TYPE (tocsin_\\w+) (\\w+)$")
                    .matcher(text)
                    .results()
                    .filter(type -> !type.group(1).endsWith("_seconds_max"))
                    .forEach(type -> kinds.put(type.group(1), type.group(2)));
            assertThat(kinds).hasSizeGreaterThan(40);
            kinds.forEach((name, kind) -> {
                assertThat(documented).as(name).containsKey(name);
                String documentedKind = documented.get(name).kind();
                assertThat(documentedKind.equals("info") ? "gauge" : documentedKind)
                        .as(name)
                        .isEqualTo(kind);
            });
            Pattern.compile("(?m)^(tocsin_\\w+)\\{([^}]*)}")
                    .matcher(text)
                    .results()
                    .forEach(line -> {
                        Set<String> labels = labels(line.group(2));
                        labels.remove("le");
                        assertThat(labels)
                                .as(line.group())
                                .isEqualTo(documented.get(base(line.group(1))).labels());
                    });
        }
    }

    /** The selectors in expressions, such as {@code tocsin_members{state="ready"}}, of which a scrape has no series. */
    private static List<String> missing(String text, Stream<String> expressions) {
        Map<String, List<String>> series =
                text.lines().filter(line -> !line.startsWith("#")).collect(Collectors.groupingBy(MetricsDocTest::name));
        return expressions
                .flatMap(one -> SELECTOR.matcher(one).results())
                .filter(selector -> Stream.of("", "_count", "_sum", "_info")
                        .flatMap(part -> series.getOrDefault(selector.group(1) + part, List.of()).stream())
                        .noneMatch(line -> labels(selector).allMatch(line::contains)))
                .map(MatchResult::group)
                .distinct()
                .toList();
    }

    /** The name of the series in a line of a scrape. */
    private static String name(String line) {
        return line.split("[{ ]", 2)[0];
    }

    private static Stream<String> labels(MatchResult selector) {
        return selector.group(2) == null
                ? Stream.empty()
                : Stream.of(selector.group(2).split(","));
    }

    private static String scrape(Appliance appliance) {
        return appliance.metrics().scrape();
    }

    private String base(String name) {
        return documented.containsKey(name) ? name : PART.matcher(name).replaceAll("");
    }

    private static Set<String> labels(String matchers) {
        return Pattern.compile("(\\w+)\\s*(?:=~|!=|=)\\s*\"")
                .matcher(matchers)
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static List<String> dashboard() throws IOException {
        return new YAMLMapper().readTree(Files.readString(DASHBOARD)).findValuesAsText("expr");
    }

    @Test
    void theManualNamesWhatThereIsAndAllThatAScrapeMayLack() {
        String withoutList = ROW.matcher(CodeBlocks.read(DOC)).replaceAll("");
        Set<String> named = ASKED.matcher(withoutList)
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toSet());
        assertThat(named).containsAll(ONLY_IF_USED).isSubsetOf(documented.keySet());
    }

    @Test
    void theDashboardAsksForWhatThereIs() throws IOException {
        JsonNode board = new YAMLMapper().readTree(Files.readString(DASHBOARD));
        Set<Integer> ids = new HashSet<>();
        Set<String> cells = new HashSet<>();
        List<String> asked = new ArrayList<>();
        for (JsonNode panel : board.get("panels")) {
            assertThat(ids.add(panel.get("id").asInt())).as(panel.toString()).isTrue();
            JsonNode place = panel.get("gridPos");
            assertThat(place.get("x").asInt() + place.get("w").asInt()).isLessThanOrEqualTo(24);
            for (int x = 0; x < place.get("w").asInt(); x++) {
                for (int y = 0; y < place.get("h").asInt(); y++) {
                    String cell =
                            place.get("x").asInt() + x + " " + (place.get("y").asInt() + y);
                    assertThat(cells.add(cell))
                            .as("%s overlaps", panel.get("title"))
                            .isTrue();
                }
            }
            panel.path("targets").forEach(target -> {
                asked.add(target.get("expr").asText());
                assertThat(target.get("legendFormat").asText()).isNotEmpty();
            });
        }
        assertThat(asked).hasSizeGreaterThan(20).allSatisfy(this::fits);
    }

    @Test
    void theAlertingRulesAskForWhatThereIs() throws IOException {
        JsonNode rules = new YAMLMapper().readTree(Files.readString(ALERTS)).at("/groups/0/rules");
        Set<String> names = new HashSet<>();
        assertThat(rules).hasSizeGreaterThan(10).allSatisfy(rule -> {
            assertThat(names.add(rule.get("alert").asText()))
                    .as(rule.toString())
                    .isTrue();
            assertThat(rule.at("/labels/severity").asText()).isIn("warning", "critical");
            assertThat(rule.at("/annotations/summary").asText()).isNotEmpty();
            assertThat(rule.at("/annotations/description").asText()).isNotEmpty();
            fits(rule.get("expr").asText());
        });
    }

    private void fits(String expression) {
        ASKED.matcher(expression)
                .results()
                .filter(found -> !found.group(1).equals("tocsin"))
                .forEach(found -> {
                    String name = base(found.group(1));
                    assertThat(documented).as(expression).containsKey(name);
                    if (!name.equals(found.group(1))) {
                        assertThat(documented.get(name).kind()).as(expression).isEqualTo("histogram");
                    }
                    if (found.group(2) != null) {
                        assertThat(documented.get(name).labels()).as(expression).containsAll(labels(found.group(2)));
                    }
                });
        assertThat(expression.chars().filter(c -> c == '(').count())
                .as(expression)
                .isEqualTo(expression.chars().filter(c -> c == ')').count());
    }
}
