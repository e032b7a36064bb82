package io.tocsin.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.evaluate.rules.RuleInputs;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The property that comments, line breaks and the order of independent constraints change no result. Layouts are generated from
 * seeds, and {@code -Dtocsin.layouts=20} compiles and plays more of them.
 */
@Slow
class ConstraintLayoutTest {
    private static final int ROUNDS = Integer.getInteger("tocsin.layouts", 1);

    private static final String SERIES = """
            cases:
            - name: layouts
              series:
                b{node=n1, service=shop, code=500}: 4x5
                b{node=n2, service=shop, code=200}: 6x5
                health_check{node=n1, check=http}: 1 1 1 0 0 0
              timeline:
              - at: 5m
                expect: {alerts: [%s]}
            """;

    /** Left sides that match those series. A space may become any gap, and the constraints between « and » may be shuffled. */
    private static final List<String> MATCHING = """
            Total« metric == "b" · by == "service" · sum > 5 · labels["service"] == "shop" »
            Total« metric == "b" · by == "service" && ( sum > 9 || sum < 0 ) »
            Window« metric == "b" · where == "code=~5.." · over == "5m" · maximum < 5 »
            Total« metric == "b" · where == "code!=//,path!~x/*[)]" · over == "5m" · maximum > 5 && < 7 »
            Total« metric == "b" · where == "code=500" · $bad : series » Total« metric == "b" · series > 0 · $bad / series > 0.3 »
            Window« metric == "health_check" · over == "10m" · count > 0 · failures / count > 0.3 »
            Window« metric == "health_check" · over == "10m" · $share : ratio( failures , count ) » exists Metric« $share * value > 2 »
            $w : Window« metric == "health_check" · over == "10m" » exists Metric« $w.failures / $w.count * value > 2 »
            Window« metric == "health_check" · over == "10m" · failures / count == 0.5 · 0.3 < failures / count · failures / count > 0 »
            Window« metric == "health_check" · over == "10m" · failures * 100 / count == 50 · $f : failures / count > 0.3 »
            Window« metric == "health_check" · over == "10m" · failures > 0 · $f : failures · $c : count » Total« metric == "b" · series == $c / $f »
            Window« metric == "health_check" · over == "10m" · $f : failures » exists Total« metric == "b" · sum < ( $f + 28 ) / $f »
            Total« metric == "b" · $n : series » exists Window« metric == "health_check" · over == "10m" · count / failures == $n »
            Total« metric == "b" · $n : series » exists Window« metric == "health_check" · over == "10m" · ( count + 1 ) / failures > $n »
            Window« metric == "health_check" · over == "10m" · failures > 0 · $f : failures » exists Total« metric == "b" · series <= 7 / $f »
            Window« metric == "health_check" · over == "10m" · $f : failures » not Total« metric == "b" · sum >= 31 / $f »
            Total« metric == "b" · ( series + 1 ) / 2 == 1 && sum > 0.5 »
            Metric« $n : name in ( "a" , "b" ) · node not in ( "n2" , "*/(" ) · ! ( value > 5 || node == "x" ) »
            Metric« name == "a" || == "b" · label( this , "code" ) matches "5.." · node not matches "x.*" »
            Metric« name str[startsWith] "b" · node == 'n2' · value > five() »
            accumulate( Metric« name == "b" · $v : value » ; $sum : sum( $v * 2 ) , $n : count() ; $n > 0 , $sum / $n > 9 )
            """.lines().toList();

    private static final List<String> NOT_MATCHING = """
            Total« metric == "b" · by == "service" · sum > 50 »
            Total« metric == "b" · sum < 5 »
            Window« metric == "b" · where == "code=5.." · over == "5m" »
            Window« metric == "health_check" · over == "10m" · failures / count > 0.9 »
            Metric« name == "b" · ! fresh »
            """.lines().toList();

    private static final List<String> REFUSED = """
            Total« metric == "b" · over == "1s" · sum > 5 »
            Total« metric == "b" || metric == "c" · sum > 5 »
            Metric« name == "b" && value > "5" && fresh · node == "n1" »
            Metric« $n : node · fresh » Metric« node not in ( $n ) · fresh »
            """.lines().toList();

    @Test
    void windowsInputsAndProblemsAreThoseOfThePlainLayout() {
        for (String left :
                Stream.of(MATCHING, NOT_MATCHING, REFUSED).flatMap(List::stream).toList()) {
            Map<String, String> plain = file(rule("r", plain(left)));
            assertThat(new RuleFiles(plain).errors()).as(left).hasSize(REFUSED.contains(left) ? 1 : 0);
            List<Object> expected = meaning(plain, REFUSED.contains(left));
            for (int seed = 0; seed < 10 * ROUNDS; seed++) {
                String varied = varied(left, new Random(seed));
                assertThat(meaning(file(rule("r", varied)), REFUSED.contains(left)))
                        .as(varied)
                        .isEqualTo(expected);
            }
        }
    }

    @Test
    void sameRulesFireInEveryLayout() throws Exception {
        for (int seed = 0; seed < ROUNDS; seed++) {
            Random random = new Random(seed);
            List<String> rules = new ArrayList<>();
            List<String> alerts = new ArrayList<>();
            for (String left :
                    Stream.concat(MATCHING.stream(), NOT_MATCHING.stream()).toList()) {
                for (String layout : List.of(plain(left), varied(left, random))) {
                    String name = "r" + rules.size();
                    rules.add(rule(name, layout));
                    if (MATCHING.contains(left)) {
                        alerts.add("{alert_type: " + name + ", state: firing}");
                    }
                }
            }
            try (RuleSet compiled = RuleSet.of(file(String.join("", rules)))) {
                Scenario scenario = ScenarioReader.read("r.scenario.yaml", SERIES.formatted(String.join(", ", alerts)));
                assertThat(new ScenarioRunner(compiled).run(scenario).get(0).failures())
                        .as("seed %d", seed)
                        .isEmpty();
                assertThat(compiled.rules())
                        .filteredOn(
                                rule -> compiled.asksForStaleReadings(rule.ref().name()))
                        .hasSize(2);
            }
        }
    }

    /** A refused rule has the same mistake in every layout, but it is a warning where a comment hid it from an earlier release. */
    private static List<Object> meaning(Map<String, String> texts, boolean refused) {
        RuleFiles files = new RuleFiles(texts);
        return List.of(
                Stream.concat(files.errors().stream(), files.reviewProblems().stream())
                        .map(problem -> refused ? problem.asWarning() : problem)
                        .map(problem -> problem.warning() + " " + problem.text())
                        .sorted()
                        .toList(),
                files.errors().isEmpty() ? files.windows() : Map.of(),
                RuleInputs.of(texts).getOrDefault("r", List.of()).stream()
                        .map(input -> Set.copyOf(input.selectors()))
                        .collect(Collectors.toSet()));
    }

    private static String plain(String left) {
        return left.replace('«', '(').replace('»', ')').replace('·', ',');
    }

    private static String varied(String left, Random random) {
        String[] parts = left.split("[«»]", -1);
        for (int i = 1; i < parts.length; i += 2) {
            List<String> constraints = new ArrayList<>(List.of(parts[i].split("·")));
            Collections.shuffle(constraints, random);
            parts[i] = "(" + String.join(",", constraints) + ")";
        }
        List<String> gaps = List.of(
                "\n",
                "\n" + " ".repeat(30),
                "\t",
                " // " + plain(left) + "\n",
                " /* by == \"node\", over == \"1h\", !fresh, count > 0) */ ",
                " // it's (node == $n || \"\n",
                " /* then\n end ? */");
        return Stream.of(String.join("", parts).split(" "))
                .map(token -> token + (random.nextBoolean() ? " " : gaps.get(random.nextInt(gaps.size()))))
                .collect(Collectors.joining());
    }

    private static String rule(String name, String left) {
        return "rule \"%s\"\nwhen\n%s\nthen\ninsertLogical(Finding.of(\"%1$s\", \"n1\").info(\"found\"));\nend\n"
                .formatted(name, left);
    }

    private static Map<String, String> file(String rules) {
        return Map.of("r.drl", """
                package rules;
                import io.tocsin.model.*;
                import static io.tocsin.model.Rules.*;
                function int five() { return 5; }
                """ + rules);
    }
}
