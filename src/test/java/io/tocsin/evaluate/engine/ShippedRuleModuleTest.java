package io.tocsin.evaluate.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.rules.RuleFiles;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The module that the build compiled is used for the shipped rules, and for no others. */
@Slow
class ShippedRuleModuleTest {
    private final Map<String, String> texts =
            new TreeMap<>(RuleFolder.read(Path.of("rules"), false).texts());

    /** Whether the result is the module that the build compiled. */
    private static boolean isShipped(RuleCompiler.Result result) {
        return result.modules().stream()
                .map(RuleModule::index)
                .toList()
                .equals(ShippedRuleModule.index().stream().toList());
    }

    @Test
    void shippedRulesAreLoadedEachTime(@TempDir Path folder) throws Exception {
        RuleFiles files = new RuleFiles(texts);
        Map<String, String> sound = files.compilable();
        RuleCompiler.Result first = CompiledRuleCache.compile(sound, folder, "build");
        RuleCompiler.Result second = CompiledRuleCache.compile(sound, folder, "build");
        assertThat(folder).as("nothing was compiled").isEmptyDirectory();
        assertThat(isShipped(first)).isTrue();
        assertThat(isShipped(second)).as("while the first is in use").isTrue();
        assertThat(RuleCompiler.rules(first))
                .containsKey("memory is above 85 percent")
                .containsKeys(files.compilableRules().stream()
                        .map(rule -> rule.ref().name())
                        .toArray(String[]::new))
                .containsOnlyKeys(RuleCompiler.rules(second).keySet());

        try (RuleSet rules = RuleSet.of(texts)) {
            rules.prepare();
            assertThat(rules.whyNot("memory is above 85 percent")).isNotNull();
        }
    }

    @Test
    void changedRulesAreNotShipped() {
        texts.computeIfPresent("threshold/memory.drl", (name, text) -> text.replace("(85", "(86"));
        assertThat(ShippedRuleModule.contains(new RuleFiles(texts).compilable()))
                .isFalse();
    }
}
