package io.tocsin.evaluate.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tocsin.Slow;
import io.tocsin.evaluate.RuleFault;
import io.tocsin.evaluate.RuleSession;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.SessionSettings;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.model.AlertKey;
import io.tocsin.model.Finding;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.drools.core.impl.InternalRuleBase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kie.api.KieBase;
import org.kie.api.runtime.KieSession;

/** An edit compiles only the rules that it changes, and gives the rules and errors that compiling all of them gives. */
@Slow
class RuleModuleTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final String HEADER = "import io.tocsin.model.*;\nimport static io.tocsin.model.Rules.*;\n";
    private static final String FUNCTIONS = """
            function double most() { return 50; }
            function double twice(double x) { return 2 * x + most(); }
            """;

    private final Map<String, String> texts = new TreeMap<>(Map.of(
            "a.drl", HEADER + rule("a1", "value > 10", "1") + rule("a2", "value > 20", "2"),
            "b.drl", HEADER + rule("b1", "value > most()", "1") + rule("b2", "value > 10", "twice($m.value())"),
            "c.drl", HEADER + rule("c1", "value > 30", "1") + rule("c2", "value > 40", "2"),
            "d.drl", HEADER + rule("d1", "value < 30", "1") + rule("d2", "value < 40", "2"),
            "functions.drl", FUNCTIONS));

    private List<RuleModule> inUse = List.of();

    private static String rule(String name, String constraint, String shown) {
        return """
                rule "%1$s"
                when
                    $m : Metric(name == "m", %2$s)
                then
                    insertLogical(Finding.of("%1$s", $m).warning("at " + %3$s));
                end
                """.formatted(name, constraint, shown);
    }

    private static Metric metric(double value) {
        return new Metric(Head.of("c", "n" + (int) value, NOW, Duration.ofHours(1)), "m", value);
    }

    private void edit(String file, String from, String to) {
        assertThat(texts.get(file)).contains(from);
        texts.put(file, texts.get(file).replace(from, to));
    }

    private Map<String, String> drl() {
        RuleFiles files = new RuleFiles(texts);
        assertThat(files.errors()).isEmpty();
        return files.compilable();
    }

    private RuleCompiler.Result compile() {
        return CompiledRuleCache.compile(drl(), inUse, null, null);
    }

    private static List<String> compiledAnew(RuleCompiler.Result result) {
        assertThat(result.errors()).isEmpty();
        return RuleCompiler.rules(result).keySet().stream()
                .filter(name -> !result.reused().contains(name))
                .toList();
    }

    /** Compiles as the next edit, compares with a compilation of everything, and returns the rules that the compiler got. */
    private List<String> next() {
        RuleCompiler.Result result = compile();
        List<String> anew = compiledAnew(result);
        assertThat(behaviour(result)).isEqualTo(behaviour(RuleCompiler.compileUncached(drl())));
        inUse = result.modules();
        return anew;
    }

    private static int nodes(KieBase network) {
        return ((InternalRuleBase) network).getNodeCount();
    }

    /** The size of the network, which shows what rules share, and the findings for some readings in the order of their firing. */
    private static List<String> behaviour(RuleCompiler.Result compiled) {
        KieBase network = RuleBases.of(compiled, Set.of());
        List<String> seen = new ArrayList<>(List.of(nodes(network) + " nodes"));
        KieSession session = network.newKieSession();
        MatchConclusions.receive(session, Set.of(Finding.class), (match, finding, before) -> {
            seen.add(match.getRule().getName() + " " + finding);
            return () -> {};
        });
        for (int value = 5; value < 80; value += 10) {
            session.insert(metric(value));
        }
        session.fireAllRules();
        session.dispose();
        assertThat(seen).hasSizeGreaterThan(5);
        return seen;
    }

    @Test
    void editsCompileWhatTheyChange() {
        assertThat(next()).hasSize(8);

        edit("a.drl", "value > 20", "value > 60");
        assertThat(next()).containsExactly("a2");

        edit("functions.drl", "return 50", "return 70");
        assertThat(next()).as("a constant, which twice calls too").containsExactly("b1", "b2");

        edit("c.drl", rule("c1", "value > 30", "1"), "// has moved\n");
        texts.put("0.drl", "import io.tocsin.model.*\n/** Moved. */\n" + rule("c1", "value > 30", "1"));
        assertThat(next()).as("a rule that moves").isEmpty();

        texts.remove("d.drl");
        assertThat(next()).as("the rest of a module that is mostly replaced").containsExactly("c1", "a1", "c2");

        edit("c.drl", "rule \"c2\"", "rule 'c2 is high'");
        assertThat(next()).containsExactly("c2 is high");

        texts.remove("b.drl");
        assertThat(next()).as("a deleted file").isEmpty();

        edit("a.drl", HEADER, HEADER + "import java.util.*;\n");
        assertThat(next()).as("an import, which all files share").hasSize(4);
    }

    @Test
    void changedNumberInTheShippedRulesCompilesOneRule() {
        texts.clear();
        texts.putAll(RuleFolder.read(Path.of("rules"), false).texts());
        RuleCompiler.Result shipped = compile();
        assertThat(compiledAnew(shipped)).isEmpty();

        edit("threshold/memory.drl", "limit(95)", "limit(94)");
        assertThat(compiledAnew(compile())).as("at a start").containsExactly("memory is at 95 percent or more");
        inUse = shipped.modules();
        RuleCompiler.Result edited = compile();
        assertThat(compiledAnew(edited)).containsExactly("memory is at 95 percent or more");
        assertThat(nodes(RuleBases.of(edited, Set.of()))).isEqualTo(nodes(RuleBases.of(shipped, Set.of())));
    }

    @Test
    void rulesInForceLendTheirClassesToAnEdit() {
        CompiledRules before = CompiledRules.of(drl());
        edit("a.drl", "value > 20", "value > 21");
        CompiledRules after = CompiledRules.of(drl());
        assertThat(RuleCompiler.rules(after.result()).get("d1"))
                .isSameAs(RuleCompiler.rules(before.result()).get("d1"));
        before.release();
        after.release();
    }

    @Test
    void startAfterEditsCompilesNothing(@TempDir Path data) {
        Path folder = data.resolve("compiled");
        inUse = CompiledRuleCache.compile(drl(), inUse, folder, "build").modules();
        edit("a.drl", "value > 20", "value > 60");
        RuleCompiler.Result edited = CompiledRuleCache.compile(drl(), inUse, folder, "build");

        RuleCompiler.Result started = CompiledRuleCache.compile(drl(), List.of(), folder, "build");
        assertThat(compiledAnew(started)).isEmpty();
        assertThat(behaviour(started)).isEqualTo(behaviour(edited));
    }

    /** The errors of the next edit, which must be those of a compilation of everything. */
    private List<RuleProblem> errors() {
        RuleFiles files = new RuleFiles(texts);
        RuleCompiler.Result result = compile();
        assertThat(result.errors()).isNotEmpty();
        List<RuleProblem> errors = CompileErrors.locate(files, result);
        assertThat(errors).isEqualTo(CompileErrors.locate(files, RuleCompiler.compileUncached(drl())));
        return errors;
    }

    @Test
    void errorsAreFoundInFilesThatHaveNotChanged() {
        texts.keySet().removeAll(Set.of("c.drl", "d.drl"));
        inUse = compile().modules();

        edit("functions.drl", "twice(", "double2(");
        assertThat(errors()).singleElement().extracting(RuleProblem::file).isEqualTo("b.drl");

        texts.put("functions.drl", FUNCTIONS + "function double unused() { return \"text\"; }\n");
        assertThat(errors()).singleElement().extracting(RuleProblem::place).isEqualTo("functions.drl:3:1");
    }

    @Test
    void nameOfARuleThatIsCompiledAlreadyIsRefused() {
        Map<String, String> drl = new TreeMap<>(drl());
        inUse = compile().modules();
        drl.put("e.drl", "package rules;\n" + rule("a1", "value > 11", "1"));
        assertThat(CompiledRuleCache.compile(drl, inUse, null, null).errors())
                .anyMatch(error -> error.text().contains("a1"));
    }

    @Test
    void ruleThatBeginsNoLineIsKept() {
        edit("a.drl", HEADER, HEADER.strip() + " " + rule("a0", "value > 0", "0"));
        inUse = compile().modules();
        edit("d.drl", "value < 30", "value < 20");
        assertThat(RuleCompiler.rules(compile())).containsKey("a0").hasSize(9);
    }

    @Test
    void correctedRuleIsNotBlamedForTheConstraintThatItHad() throws Exception {
        String throwing = "node.substring(9) == \"x\"";
        texts.put("e.drl", HEADER + rule("e1", throwing, "1") + rule("e2", throwing, "2"));
        var settings = new SessionSettings("c", null, Duration.ofHours(1), Duration.ofHours(24), new SeriesLimit(10));
        try (RuleSet before = RuleSet.of(texts)) {
            edit("e.drl", rule("e1", throwing, "1"), rule("e1", "value > 1", "1"));
            try (RuleSet after = before.edited(texts);
                    RuleSession session = new RuleSession(after, settings, Set.of(), NOW)) {
                Exception thrown = catchThrowableOfType(Exception.class, () -> {
                    session.put(metric(5));
                    session.fire();
                });
                RuleFault fault = thrown instanceof RuleFault own ? own : RuleFault.of(thrown);
                assertThat(session.quarantine(fault.rule())).containsExactly("e2");
                session.fire();
                assertThat(session.findings(new AlertKey("c", "e1", "n5/m"))).hasSize(1);
            }
        }
    }
}
