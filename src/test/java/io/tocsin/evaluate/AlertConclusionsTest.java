package io.tocsin.evaluate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.evaluate.parse.RuleMarks;
import io.tocsin.model.Consequence;
import io.tocsin.model.Route;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class AlertConclusionsTest {
    private final List<String> changed = new ArrayList<>();
    private final AlertConclusions conclusions = new AlertConclusions(
            new OpenChanges(name -> null),
            new OpenPages(),
            rule -> RuleMarks.NONE,
            changed::add,
            name -> true,
            names -> false,
            List::of,
            AlertConclusions.StandIns.NONE);

    @Test
    void conclusionStandsAsLongAsAnyOfItsMatchesInWhateverOrderTheyEnd() {
        Random random = new Random(1);
        List<Map.Entry<String, Runnable>> matches = new ArrayList<>();
        Set<String> before = Set.of();
        for (int step = 0; step < 1000; step++) {
            if (random.nextInt(8) >= matches.size()) {
                String receiver = "r" + random.nextInt(3);
                matches.add(Map.entry(receiver, conclusions.add(new Route("a", receiver), "rule", null)));
            } else {
                matches.remove(random.nextInt(matches.size())).getValue().run();
            }
            Set<String> now = matches.stream().map(Map.Entry::getKey).collect(Collectors.toSet());
            assertThat(conclusions.routes("a")).isEqualTo(now);
            assertThat(changed).isEqualTo(now.equals(before) ? List.of() : List.of("a"));
            changed.clear();
            before = now;
        }
        matches.forEach(match -> match.getValue().run());
        assertThat(conclusions.alerts()).isEmpty();
    }

    @Test
    void causeKeepsItsConsequenceUntilTheLastMatchEndsAndIsNeverItsOwn() {
        conclusions.add(new Consequence("node", "node"), "itself", null);
        Runnable first = conclusions.add(new Consequence("disk", "node"), "first", null);
        Runnable second = conclusions.add(new Consequence("disk", "node"), "second", null);
        assertThat(conclusions.causes("node")).isEmpty();
        assertThat(conclusions.causeRule("disk")).isEqualTo("first");

        first.run();
        assertThat(conclusions.consequences("node")).containsExactly("disk");
        assertThat(conclusions.causeRule("disk")).isEqualTo("second");
        second.run();
        assertThat(conclusions.consequences("node")).isEmpty();
        assertThat(conclusions.causes("disk")).isEmpty();
    }

    @Test
    void routeWithoutAReceiverFailsItsRuleAndNotItsReader() {
        assertThatThrownBy(() -> conclusions.add(new Route("a", null), "rule", null))
                .hasMessageContaining("receiver");
        assertThat(conclusions.routes("a")).isEmpty();
    }
}
