package io.tocsin.evaluate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.Reference;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An edit parses only the files that it concerns. */
class DrlFilesTest {
    private static String rule(String type, String constraint) {
        return """
                package rules;
                import io.tocsin.model.*;
                import static io.tocsin.model.Rules.*;

                rule "%1$s is long"
                when
                    $m : Metric(name == "%1$s", %2$s)
                then
                    insertLogical(Finding.of("%1$s", $m).warning("long"));
                end
                """.formatted(type, constraint);
    }

    /** Each test has its own folder, so that it finds nothing that another has parsed. */
    private static Map<String, String> texts(String folder) {
        return new HashMap<>(Map.of(
                folder + "/most.drl", "function double most() { return 60; }",
                folder + "/inbox.drl", rule("inbox", "value > most()"),
                folder + "/broken.drl", rule("broken", "valeu > 1"),
                folder + "/outbox.drl", rule("outbox", "value > 10")));
    }

    @Test
    void editOfOneFileKeepsTheOthersWithTheirProblems() {
        Map<String, String> texts = texts("kept");
        RuleFiles before = new RuleFiles(texts);
        texts.put("kept/outbox.drl", rule("outbox", "value > most() + 1"));

        RuleFiles after = new RuleFiles(texts);

        assertThat(after.drlFiles().parsed().byName().get("kept/inbox.drl"))
                .isSameAs(before.drlFiles().parsed().byName().get("kept/inbox.drl"));
        assertThat(after.errors()).isNotEmpty().isEqualTo(before.errors());
        assertThat(after.compilable().get("kept/inbox.drl")).contains("value > 60.0");
        assertThat(after.compilable().get("kept/outbox.drl")).contains("value > 60.0 + 1");
        Reference.reachabilityFence(before);
    }

    @Test
    void editOfAFunctionReachesTheFilesThatHaveNotChanged() {
        Map<String, String> texts = texts("changed");
        RuleFiles before = new RuleFiles(texts);
        texts.put("changed/most.drl", "function double most() { return 70; }");

        RuleFiles after = new RuleFiles(texts);

        assertThat(after.compilable().get("changed/inbox.drl")).contains("value > 70.0");
        assertThat(after.rules().get("inbox is long").text()).contains("return 70;");
        Reference.reachabilityFence(before);
    }

    @Test
    void editOfADefinitionConcernsOnlyThoseThatUseIt() {
        Map<String, String> texts = texts("used");
        texts.put("used/twice.drl", "function double twice() { return 2 * most(); }");
        texts.put("used/spool.drl", rule("spool", "value > twice()"));
        texts.put("used/hot.drl", "declare Hot node : String end");
        texts.put("used/fan.drl", rule("fan", "value > 1) Hot(node == $m.node()"));
        RuleFiles before = new RuleFiles(texts);

        texts.put("used/most.drl", "function double most() { return 70; }");
        texts.put("used/hot.drl", "declare Hot host : String end");
        RuleFiles after = new RuleFiles(texts);

        assertThat(after.drlFiles().parsed().byName().get("used/outbox.drl"))
                .isSameAs(before.drlFiles().parsed().byName().get("used/outbox.drl"));
        assertThat(after.rules().get("spool is long").text()).contains("return 70;");
        assertThat(after.compilable()).containsKey("used/spool.drl");
        assertThat(before.errors().toString()).doesNotContain("fan.drl");
        assertThat(after.errors().toString()).contains("Hot has no field \"node\"");
    }
}
