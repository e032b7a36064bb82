package io.tocsin.evaluate.engine;

import io.tocsin.evaluate.cache.BuildId;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.rules.RuleFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * Compiles rules into the {@link CompiledRuleCache} of a jar before a test starts it: a new process would spend more time on
 * warming up the compiler than on all the rest.
 */
public final class RulesForJar {
    private RulesForJar() {}

    /** Does nothing for a missing folder and for the shipped rules; the jar reports rules with errors itself. */
    public static void compile(Path rules, Path jar, Path cache) {
        if (!Files.isDirectory(rules)) {
            return;
        }
        RuleFiles files =
                new RuleFiles(RuleFolder.read(rules, false).withoutDrafts().texts());
        Map<String, String> texts = files.compilable();
        if (!texts.isEmpty() && !ShippedRuleModule.contains(texts)) {
            CompiledRuleCache.compile(texts, cache, BuildId.of(jar));
        }
    }
}
