package io.tocsin.it.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Releases;
import io.tocsin.Slow;
import io.tocsin.docs.CodeBlocks;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.TestClassPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** What the manual shows is the promise to programs: the rules and Java examples of today's and of the previous one compile. */
@Slow
class ManualExamplesIT {
    private static final List<Path> MANUALS =
            List.of(PackagedJar.PROJECT, Releases.folder(Releases.PREVIOUS).resolve("manual"));

    private static final String HEADER = """
            package rules;
            import io.tocsin.model.*;
            import java.util.List;
            import static io.tocsin.model.Rules.*;
            """;

    @ParameterizedTest
    @FieldSource("MANUALS")
    void javaExamplesCompileAgainstTheClientJarAlone(Path manual, @TempDir Path classes) {
        Path examples = manual.resolve("docs/examples");
        ShopProcess.WITH_CLIENT.compile(examples.resolve("client"), classes);
        ShopProcess.WITH_CLIENT.compile(examples.resolve("shop"), classes);
        // a verticle needs no class of Tocsin
        TestClassPath.of("vertx-core", "slf4j-api").compile(examples.resolve("tickets"), classes);
    }

    @ParameterizedTest
    @FieldSource("MANUALS")
    void rulesCompile(Path manual) throws Exception {
        Map<String, String> texts = new TreeMap<>();
        for (Path file : files(PackagedJar.PROJECT.resolve("rules/facts"), ".drl")) {
            texts.put("facts/" + file.getFileName(), CodeBlocks.read(file));
        }
        for (Path file : files(manual.resolve("docs"), ".drl")) {
            texts.put(manual.relativize(file).toString(), CodeBlocks.read(file));
        }
        List<Path> pages = new ArrayList<>(files(manual.resolve("docs"), ".md"));
        pages.add(manual.resolve("README.md"));
        for (Path page : pages) {
            for (CodeBlocks.Block block : CodeBlocks.of(page)) {
                if (block.language().equals("drl")) {
                    // several pages show a rule of the same name
                    String text = wholeFile(block.text()).replaceAll("(?m)^rule \"", "$0" + texts.size() + ": ");
                    texts.put(manual.relativize(page) + "-" + texts.size() + ".drl", text);
                }
            }
        }
        assertThat(texts).hasSizeGreaterThan(50);
        RuleSet.of(texts).close();
    }

    /** Completes a block that shows only rules, only an action, only a call on a finding, or only conditions. */
    private static String wholeFile(String block) {
        if (block.lines().anyMatch(line -> line.startsWith("package "))) {
            return block;
        }
        if (block.lines().anyMatch(line -> line.matches("(rule|function) .*"))) {
            return HEADER + block;
        }
        String rule = HEADER + "rule \"example\"\nwhen\n%s\nthen\n%s\nend\n";
        if (block.startsWith("insertLogical")) {
            return rule.formatted("$a : Alert()", block);
        }
        if (block.startsWith(".")) {
            String finding = "insertLogical(Finding.of(\"example\", $r).warning(\"example\")%s);";
            return rule.formatted("$r : Metric(name == \"example\", value > 0)", finding.formatted(block));
        }
        return rule.formatted(
                block, "insertLogical(Finding.ofCluster(\"example\", \"default\").warning(\"example\"));");
    }

    private static List<Path> files(Path folder, String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(suffix)).toList();
        }
    }
}
