package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The examples of docs/reference/drools.md do what it says, and what it calls refused is among the refused rules. */
class DroolsPageTest {
    private static final Path PAGE = Path.of("docs/reference/drools.md");

    private static Metric metric(double second, String node, String name, double value, Map<String, String> labels) {
        Instant at = MonitorFixture.at(second);
        return new Metric(new Head("default", node, at, at, labels, null, true, null), name, value);
    }

    @Test
    void examplesLoadWithoutWarningsAndRaiseTheirAlerts() throws Exception {
        Map<String, String> files = new TreeMap<>();
        Pattern.compile("(?s)```drl\n(.*?)```")
                .matcher(Files.readString(PAGE))
                .results()
                .forEach(block -> files.put("example" + files.size() + ".drl", block.group(1)));
        Map<String, String> checkout = Map.of("service", "checkout");
        Map<String, String> search = Map.of("service", "search");
        try (RuleSet rules = RuleSet.of(files);
                MonitorFixture fixture = new MonitorFixture(rules)) {
            assertThat(rules.reviewProblems()).isEmpty();
            fixture.put(
                    0,
                    metric(0, "n1", "backlog", 1001, Map.of()),
                    metric(0, "n2", "backlog", 1001, Map.of("env", "test-2")),
                    metric(0, "n3", "backlog", 1000, Map.of("env", "prod")),
                    metric(0, "n1", "errors", 2, checkout),
                    metric(0, "n1", "requests", 100, checkout),
                    metric(0, "n1", "errors", 2, search),
                    metric(0, "n1", "requests", 100, search));
            assertThat(fixture.alerts())
                    .extracting(Alert::subject)
                    .containsExactlyInAnyOrder("n1/backlog", "n1/requests{service=checkout}");
            assertThat(fixture.notified("backlog_long")).containsExactly("slack FIRED");
            assertThat(fixture.monitor()
                            .session()
                            .concluded()
                            .recoveries(fixture.alert("backlog_long").id()))
                    .hasSize(1);

            fixture.put(10, metric(10, "n1", "requests", 0, checkout));
            assertThat(fixture.isOpen("error_budget")).isFalse();
        }
    }

    @Test
    void everyConstructOfTheTableIsAmongTheRefusedRules() throws Exception {
        List<String> constructs = Files.readAllLines(PAGE).stream()
                .filter(line -> line.startsWith("| `"))
                .flatMap(line -> Pattern.compile("`([^`…]+)[^`]*`")
                        .matcher(line.split("\\|")[1])
                        .results())
                .map(code -> code.group(1))
                .toList();
        assertThat(constructs).hasSizeGreaterThan(25);
        assertThat(DroolsStyleTest.refused().stream()
                        .map(one -> one.drl().replaceAll("rule \".*", ""))
                        .toList()
                        .toString())
                .contains(constructs);
    }
}
