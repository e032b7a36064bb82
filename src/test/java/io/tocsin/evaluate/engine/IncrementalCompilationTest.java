package io.tocsin.evaluate.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Release;
import io.tocsin.Slow;
import io.tocsin.evaluate.EvaluateFixtures;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.cache.CacheFolder;
import io.tocsin.evaluate.engine.RuleCompiler.Result;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.MonitorSettings;
import io.tocsin.monitor.simulate.ClusterSimulator;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.drools.model.Rule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kie.api.runtime.KieSession;

/** An edit compiles only the files that it concerns, and gives the rules that a whole compilation gives. */
@Slow
class IncrementalCompilationTest {
    private static final int FILES = 10;
    private static final String HEADER = "package rules;\n";
    private static final List<String> CONDITIONS = List.of(
            "$n : Integer(this > %d)",
            "$n : Integer(intValue == %d)",
            "$n : Integer(this > base())",
            "$n : Integer(above(this))",
            "$n : Integer(this < 9) not Integer(this == $n + %d)",
            "$n : Integer(this > top() - %d)",
            "accumulate($i : Integer(this > %d); $n : sum($i * 2); $n > 60)");

    private final Map<String, String> texts = new TreeMap<>();
    private List<RuleModule> loaded = List.of();

    private static String rule(String name, String condition) {
        return """
                rule %s
                when
                    $log : StringBuilder()
                    %s
                then
                    $log.append(drools.getRule().getName() + "=" + $n + " ");
                end
                """.formatted(name, condition);
    }

    private void writeBase(String type, int value) {
        texts.put("base.drl", HEADER + "function " + type + " base() { return " + value + "; }");
    }

    private void writeFiles() {
        writeBase("int", 3);
        texts.put("top.drl", HEADER + "function int top() { return MAX_EXPONENT / 120; }");
        texts.put("above.drl", HEADER + "function boolean above(int n) { return n * 2 > base(); }");
        texts.put("imports.drl", HEADER + "import static java.lang.Double.MAX_EXPONENT;");
        for (int i = 0; i < FILES; i++) {
            texts.put(
                    i + ".drl",
                    HEADER + rule("r" + i, CONDITIONS.get(i % CONDITIONS.size()).formatted(i)));
        }
    }

    /** What the rules fire on the numbers up to nine, in its order. */
    private static String fired(Result result) {
        if (result.failed()) {
            return "errors";
        }
        KieSession session = RuleBases.of(result, Set.of()).newKieSession();
        StringBuilder log = new StringBuilder();
        session.insert(log);
        IntStream.range(0, 10).forEach(session::insert);
        session.fireAllRules();
        session.dispose();
        return result.models().get(0).getRules().stream().map(Rule::getName).toList() + " " + log;
    }

    /** Compiles after an edit, and returns the names of the files in new modules. */
    private List<String> compiledFiles() {
        List<RuleModule> before = loaded;
        Result result = CompiledRuleCache.compile(texts, before, null);
        assertThat(result.errors()).isEmpty();
        loaded = result.modules();
        CompilerFiles files = new CompilerFiles(texts);
        return loaded.stream()
                .filter(module -> !before.contains(module))
                .flatMap(module -> module.index().among(files, files.names()).stream())
                .sorted()
                .toList();
    }

    @Test
    void onlyWhatAnEditConcernsIsCompiled() {
        writeFiles();
        assertThat(compiledFiles()).hasSize(FILES + 4);
        texts.remove("9.drl");
        texts.put("moved.drl", texts.remove("8.drl"));
        assertThat(compiledFiles()).isEmpty();
        texts.put(
                "new.drl", HEADER + "import java.util.Map\n" + rule("'a \\'new\\' one'", "$n : Integer(above(this))"));
        assertThat(compiledFiles()).containsExactly("new.drl");
        writeBase("int", 7);
        assertThat(compiledFiles()).containsExactly("2.drl", "3.drl", "above.drl", "base.drl", "new.drl");
        texts.put("0.drl", HEADER + rule("r0", "$n : Integer(this > 8)"));
        assertThat(compiledFiles()).containsExactly("0.drl");
        assertThat(fired(CompiledRuleCache.compile(texts, loaded, null)))
                .contains("r2=8")
                .doesNotContain("r2=7", "r9")
                .isEqualTo(fired(RuleCompiler.compileUncached(texts)));

        texts.remove("imports.drl");
        assertThat(CompiledRuleCache.compile(texts, loaded, null).suspects()).contains("5.drl");
    }

    @Test
    void ruleThatTheTextDoesNotShowIsNotLost() {
        texts.put("a.drl", HEADER + rule("a", "$n : Integer(this > 8)"));
        compiledFiles();
        texts.put("b.drl", "package rules; " + rule("b", "$n : Integer(this < 1)"));
        assertThat(fired(CompiledRuleCache.compile(texts, loaded, null))).contains("a=9", "b=0");
    }

    @Test
    void editOfADefaultFileStartsFromTheShippedModule() {
        Map<String, String> folder =
                new TreeMap<>(RuleFolder.read(Path.of("rules"), false).texts());
        folder.replaceAll((name, text) -> text.replace("\n", "\r\n"));
        folder.compute("threshold/memory.drl", (name, text) -> text.replace("(85", "(86"));
        Result edited = CompiledRuleCache.compile(new RuleFiles(folder).compilable(), List.of(), null);
        assertThat(edited.modules()).hasSize(2);
        assertThat(ShippedRuleModule.index()).contains(edited.modules().get(0).index());
        assertThat(edited.modules().get(1).index().fingerprints()).hasSize(1);
    }

    @Test
    void changedDeclarationConcernsOnlyTheFilesThatNameIt() {
        Map<String, String> folder =
                new TreeMap<>(RuleFolder.read(Path.of("rules"), false).texts());
        folder.put(
                "site/hot.drl",
                MonitorFixture.HEADER + "rule hot when Metric($n : node) then insertLogical(new Hot($n)); end");
        for (String fields : List.of("node : String", "node : String  weight : int = 1")) {
            folder.put("site/facts.drl", "declare Hot " + fields + " end");
            Result edited = CompiledRuleCache.compile(new RuleFiles(folder).compilable(), loaded, null);
            assertThat(edited.modules()).hasSize(2).last().isNotIn(loaded);
            assertThat(edited.modules().get(1).ruleNames()).containsExactly("hot");
            loaded = edited.modules();
        }
    }

    /** The compiled constraint still names the rules that had it when its module was compiled. */
    @Test
    void constraintThatThrowsInTwoModulesQuarantinesItsPresentRules() throws Exception {
        String drl = MonitorFixture.HEADER
                + "rule %s when $m : Metric(%s) then insertLogical(Finding.of(\"%1$s\", $m)); end";
        String throwing = "name.substring(9) == node";
        List.of("kept", "mended").forEach(name -> texts.put(name + ".drl", drl.formatted(name, throwing)));
        texts.put("other.drl", drl.formatted("other", "value > 0"));
        try (RuleSet before = RuleSet.of(texts)) {
            texts.put("mended.drl", drl.formatted("mended", "value > 0"));
            texts.put("young.drl", drl.formatted("young", throwing));
            Instant now = Instant.parse("2026-01-01T00:00:00Z");
            Duration hour = Duration.ofHours(1);
            try (RuleSet edited = before.edited(texts);
                    ClusterSimulator cluster = new ClusterSimulator(edited)) {
                cluster.open(
                        new MonitorSettings(
                                EvaluateFixtures.sessionSettings("c", null, hour, hour, new SeriesLimit(10)), Set.of()),
                        now);
                cluster.monitor().put(List.of(new Metric(Head.of("c", "n1", now, hour), "m", 1)), now);
                cluster.commit();
                assertThat(cluster.faults()).containsOnlyKeys("kept", "young");
            }
        }
    }

    /** {@code -Dtocsin.edits=1000 -Dtocsin.edits.seed=2} makes more and other edits. */
    @Test
    @Release
    void generatedEditsEqualAWholeCompilation(@TempDir Path cache) {
        Random random = new Random(Long.getLong("tocsin.edits.seed", 1));
        int edits = Integer.getInteger("tocsin.edits", 40);
        ModuleFolder stored = new ModuleFolder(new CacheFolder(cache, cache, "build"));
        writeFiles();
        int merged = 0;
        for (int i = 0; i < edits; i++) {
            Map<String, String> before = Map.copyOf(texts);
            edit(random);
            boolean restart = random.nextInt(4) == 0;
            Result result = CompiledRuleCache.compile(texts, restart ? List.of() : loaded, stored);
            assertThat(fired(result)).as("edit %s: %s", i, texts).isEqualTo(fired(RuleCompiler.compileUncached(texts)));
            assertThat(result.modules()).hasSizeLessThanOrEqualTo(4);
            merged += result.modules().size() > 1 ? 1 : 0;
            if (result.failed()) {
                texts.clear();
                texts.putAll(before);
            } else {
                loaded = result.modules();
            }
        }
        assertThat(merged).as("results of several modules").isGreaterThan(edits / 2);
    }

    private void edit(Random random) {
        String file = random.nextInt(FILES) + ".drl";
        switch (random.nextInt(10)) {
            case 0 -> texts.remove(new ArrayList<>(texts.keySet()).get(random.nextInt(texts.size())));
            case 1 -> writeBase(random.nextBoolean() ? "int" : "double", random.nextInt(10));
            case 2 ->
                texts.put(
                        "imports.drl",
                        HEADER + "import static java.lang." + (random.nextBoolean() ? "Double" : "Float")
                                + ".MAX_EXPONENT;");
            case 3 ->
                texts.put(
                        "above.drl",
                        HEADER + "function boolean above(int n) { return n > "
                                + (random.nextBoolean() ? "base()" : "MAX_EXPONENT / 120") + "; }");
            case 4 -> texts.put(file, HEADER + rule("broken", "$n : Integer(nothing > 1)"));
            default -> {
                // adds a rule, changes it, or moves it from another file
                String name = "r" + random.nextInt(FILES + 4);
                texts.replaceAll((any, text) -> text.replaceFirst("(?s)rule " + name + "\n.*?\nend\n", ""));
                String condition =
                        CONDITIONS.get(random.nextInt(CONDITIONS.size())).formatted(random.nextInt(5));
                texts.put(file, texts.getOrDefault(file, HEADER) + rule(name, condition));
            }
        }
    }
}
