package io.tocsin.evaluate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.display.RuleInfo;
import io.tocsin.model.RuleRef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which edits of a rule change only its numbers. */
class RuleShapeTest {
    private static final String RULE = """
            rule "memory is above 85 percent"
            when
                $u : ResourceUsage(node != "n1", usagePercent > 85, sampleCount >= 20)   // 85: see above
            then
                insertLogical(Finding.of("memory_usage", $u)
                    .warning("memory is above 85 % for 5 minutes")
                    .value($u.usagePercent()).max(85).holdFor("30s").runbook("docs/runbooks/memory.md"));
            end""";

    private static String shape(String file, String text) {
        return RuleShape.of(new RuleInfo(new RuleRef("a rule", file, 1), "threshold", "", text));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "85 | 92",
                "> 85 | > 85.5",
                "> 85 | > -1e3",
                "\"30s\" | \"1m30s\"",
                ">= 20) | >= 5L)",
                "5 minutes | 10 minutes",
                "memory is above 85 percent | memory is too high",
                "// 85: see above | /* why 92: \"else too late */"
            })
    void numbersAreNoPartOfTheShape(String old, String replacement) {
        assertThat(RULE).contains(old);
        assertThat(shape("memory.drl", RULE.replace(old, replacement))).isEqualTo(shape("memory.drl", RULE));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "> 85 | >= 85",
                "\"n1\" | \"n2\"",
                "warning( | critical(",
                "memory_usage | memory_used",
                ", sampleCount >= 20 | ``",
                ".holdFor(\"30s\") | ``",
                "usagePercent > 85 | usagePercent > 85 - 5",
                "is above 85 % | is over 85 %"
            })
    void anythingElseIsPartOfTheShape(String old, String replacement) {
        assertThat(RULE).contains(old);
        assertThat(shape("memory.drl", RULE.replace(old, replacement))).isNotEqualTo(shape("memory.drl", RULE));
    }

    @Test
    void shapeOfARowIsItsName() {
        assertThat(shape("limits.csv", "queue_depth,*,max,1000,800,1m,warning,none: no"))
                .isEqualTo(shape("limits.csv", "queue_depth,*,max,900,,,warning,none: no"));
    }
}
