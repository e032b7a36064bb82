package io.tocsin.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The ways in which a guess or a response has lost a page, played with the default rules. */
class LostPagesTest {
    @Test
    void eachCaseReachesSomebody() throws Exception {
        try (RuleSet rules = RuleSet.load(Path.of("rules"))) {
            List<CaseResult> results = new ScenarioRunner(rules)
                    .run(ScenarioReader.read(Path.of("src/test/resources/promises/lost-pages.scenario.yaml")));

            assertThat(results)
                    .isNotEmpty()
                    .allSatisfy(one -> assertThat(one.failures()).as(one.name()).isEmpty());
        }
    }
}
