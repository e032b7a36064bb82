package io.tocsin.cli.tune;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.rules.AlertTypeRules;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.evaluate.rules.RuleFolder;
import io.tocsin.model.RuleRef;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VariantsTest {
    private static final Map<String, String> DEFAULT_RULES =
            RuleFolder.read(Path.of("rules"), false).texts();

    private static RuleVariant hold(String type, Duration hold) {
        return new Variants(DEFAULT_RULES, new AlertTypeRules(DEFAULT_RULES, type), List.of()).hold(hold);
    }

    @Test
    void ruleThatOnlyKeepsAnOpenAlertGetsNoHold() {
        assertThat(hold("memory_usage", Duration.ofMinutes(5)).edits())
                .isNotEmpty()
                .allMatch(edit -> edit.before().contains("holdFor"));
    }

    @Test
    void holdIsFoundOrAddedWhereverAFindingIsWritten() {
        Map<String, String> texts = Map.of("a.drl", """
                package rules;
                import io.tocsin.model.*;
                function String usual() { return "1m"; }
                rule "three findings"
                when
                    $m : Metric(value > 1)
                then
                    // .holdFor("9m")
                    insertLogical(Finding.of("a", $m).warning("(")); insertLogical(Finding.of("a", $m).critical("x").holdFor( usual() ));
                    insertLogical(Finding.of("b", $m).warning("x").holdFor("1m"));
                end
                """);
        assertThat(new RuleFiles(texts).errors()).isEmpty();
        RuleVariant variant =
                new Variants(texts, new AlertTypeRules(texts, "a"), List.of()).hold(Duration.ofMinutes(5));
        assertThat(variant.title()).isEqualTo("hold 5m instead of 0s and 1m");
        assertThat(variant.edits())
                .singleElement()
                .extracting(LineEdit::after)
                .isEqualTo(
                        "    insertLogical(Finding.of(\"a\", $m).holdFor(\"5m\").warning(\"(\")); insertLogical(Finding.of(\"a\", $m).critical(\"x\").holdFor( \"5m\" ));");
    }

    @Test
    void rulesThatConnectOtherAlertsAreNamed() {
        assertThat(new AlertTypeRules(DEFAULT_RULES, "cpu_usage").dependents()).isEmpty();
        assertThat(new AlertTypeRules(DEFAULT_RULES, "quorum_lost").dependents())
                .extracting(RuleRef::file)
                .contains("cause/quorum_lost.drl");
    }
}
