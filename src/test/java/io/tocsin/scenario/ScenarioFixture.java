package io.tocsin.scenario;

import io.tocsin.evaluate.RuleSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs scenarios that are written in a test. */
final class ScenarioFixture implements AutoCloseable {
    private final RuleSet rules;
    private final Path folder;
    private int files;

    ScenarioFixture(Path rules) throws Exception {
        this.rules = RuleSet.load(rules);
        folder = Files.createTempDirectory("scenarios");
    }

    /** The result of one case with this timeline, which is not indented. */
    CaseResult run(String timeline) throws Exception {
        return runFile("cases:\n- name: a case\n  timeline:\n" + timeline.indent(2));
    }

    /** The result of the first case of a file. */
    CaseResult runFile(String text) throws Exception {
        Path file = Files.writeString(folder.resolve(++files + ".scenario.yaml"), text);
        return runAll(file).get(0);
    }

    /** The results of all cases of a file. */
    List<CaseResult> runAll(Path file) throws Exception {
        return new ScenarioRunner(rules).run(ScenarioReader.read(file));
    }

    @Override
    public void close() throws IOException {
        rules.close();
        List<Path> all = new ArrayList<>();
        try (var walk = Files.walk(folder)) {
            walk.forEach(path -> all.add(0, path));
        }
        for (Path path : all) {
            Files.delete(path);
        }
    }
}
