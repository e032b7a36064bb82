package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.evaluate.why.WhyNot;
import io.tocsin.model.Alert;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Small rules as someone writes them who knows Drools: each is accepted and right, or refused with an alternative. */
@Slow
class DroolsStyleTest {
    record Case(String name, String expected, String drl) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static List<Case> cases(String file) throws IOException {
        return Stream.of(Files.readString(Path.of("src/test/resources/drools-style", file))
                        .split("(?m)^=== "))
                .skip(1)
                .map(one -> one.split("\n", 2))
                .map(parts -> new Case(parts[0].split(": ", 2)[0], parts[0].split(": ", 2)[1], parts[1]))
                .toList();
    }

    static List<Case> refused() throws IOException {
        return cases("refused.txt");
    }

    /** The readings of three nodes, multiplied by a factor. */
    private static List<Telemetry> readings(double second, double factor) {
        return List.of(
                metric(second, "n1", "depth", 150 * factor, Map.of("env", "prod")),
                metric(second, "n2", "depth", 50 * factor, Map.of("env", "test-1")),
                metric(second, "n3", "depth", 120 * factor, Map.of()),
                metric(second, "n1", "errors", 5 * factor, Map.of()),
                metric(second, "n1", "requests", 100 * factor, Map.of()),
                metric(second, "n2", "errors", 5 * factor, Map.of()),
                metric(second, "n2", "requests", 0, Map.of()),
                metric(second, "n3", "errors", 0, Map.of()),
                metric(second, "n3", "requests", 0, Map.of()));
    }

    private static Metric metric(double second, String node, String name, double value, Map<String, String> labels) {
        Instant at = MonitorFixture.at(second);
        return new Metric(new Head("default", node, at, at, labels, null, true, null), name, value);
    }

    @Test
    void acceptedRulesRaiseTheirAlertsAndEndThem() throws Exception {
        List<Case> cases = cases("accepted.txt");
        Map<String, String> files = cases.stream().collect(Collectors.toMap(one -> one.name + ".drl", Case::drl));
        try (RuleSet rules = RuleSet.of(files);
                MonitorFixture fixture = new MonitorFixture(rules)) {
            fixture.put(0, readings(0, 1));
            SoftAssertions all = new SoftAssertions();
            for (Case one : cases) {
                for (String raised : one.expected.split(" ")) {
                    String type = raised.substring(0, raised.indexOf('='));
                    all.assertThat(type + "=" + nodes(fixture, type)).isEqualTo(raised);
                }
                WhyNot whyNot = rules.whyNot(one.name.replace('_', ' '));
                List<Object> facts = fixture.monitor().session().lookup().facts(whyNot.factTypes(), 100);
                all.assertThat(one.expected.endsWith("=")
                                || whyNot.explain(facts, null).holds())
                        .as("why-not of %s", one)
                        .isTrue();
            }
            all.assertThat(fixture.monitor().session().quarantined()).isEmpty();
            fixture.put(10, readings(10, 0));
            all.assertThat(fixture.alerts()).extracting(Alert::alertType).isEmpty();
            all.assertAll();
        }
    }

    private static String nodes(MonitorFixture fixture, String type) {
        return fixture.alerts().stream()
                .filter(alert -> alert.alertType().equals(type))
                .map(Alert::node)
                .sorted()
                .collect(Collectors.joining(","));
    }

    @ParameterizedTest
    @MethodSource("refused")
    void refusalSaysWhatToWriteInstead(Case one) {
        RuleProblems found = catchThrowableOfType(
                RuleProblems.class, () -> MonitorFixture.rules(one.drl).close());
        assertThat(found).as("%s is refused", one).isNotNull();
        RuleProblem first = found.problems().get(0);
        assertThat(first.text()).as("%s", one).contains(one.expected).doesNotContain("Lambda", "Exception");
        assertThat(first.line()).as("%s", one).isGreaterThan(1);
    }
}
