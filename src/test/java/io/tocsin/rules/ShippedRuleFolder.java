package io.tocsin.rules;

import io.tocsin.evaluate.engine.RuleBases;
import io.tocsin.evaluate.engine.RuleCompiler;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.rules.RuleFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.kie.api.KieBase;

/** The folder of shipped rules: its files, its rules as text, and all of it compiled as one package. */
final class ShippedRuleFolder {
    static final Path ROOT = Path.of("rules");
    private static final Pattern RULE = Pattern.compile(
            "(?:/\\*\\*((?:(?!\\*/).)*)\\*/\\s*)?^rule \"([^\"]+)\"(.*?)^end$", Pattern.DOTALL | Pattern.MULTILINE);

    private static KieBase compiled;

    private ShippedRuleFolder() {}

    /** One rule as it is written. */
    record Text(Path file, String doc, String name, String body) {
        @Override
        public String toString() {
            return file + " \"" + name + "\"";
        }
    }

    static List<Path> files() {
        try (var walk = Files.walk(ROOT)) {
            return walk.filter(file -> file.toString().endsWith(".drl"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<Text> rules() {
        List<Text> rules = new ArrayList<>();
        for (Path file : files()) {
            var match = RULE.matcher(read(file));
            while (match.find()) {
                rules.add(new Text(file, match.group(1) == null ? "" : match.group(1), match.group(2), match.group(3)));
            }
        }
        return rules;
    }

    static Path scenario(Path rule) {
        return rule.resolveSibling(rule.getFileName().toString().replace(".drl", ".scenario.yaml"));
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Compiled once for all tests. */
    static synchronized KieBase compiled() {
        compiled = compiled == null ? compile() : compiled;
        return compiled;
    }

    private static KieBase compile() {
        Map<String, String> texts = RuleFolder.read(ROOT, false).texts();
        return RuleBases.of(RuleCompiler.compile(new RuleFiles(texts).compilable()), Set.of());
    }
}
