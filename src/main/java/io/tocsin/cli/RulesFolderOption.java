package io.tocsin.cli;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.rules.RuleProblems;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The option {@code --rules} of the commands that replay a member's alerts under the rules of a folder. */
final class RulesFolderOption {
    @Option(names = "--rules", paramLabel = "DIR", description = "Rules folder. Default: rules.")
    private Path folder = Path.of("rules");

    Path folder() {
        return folder;
    }

    /**
     * Compiles the rules as a member would. The caller closes them.
     *
     * @throws Exit if there is no such folder, or it has errors
     */
    RuleSet load() {
        if (!Files.isDirectory(folder)) {
            throw Exit.failure(folder + ": no such rules folder; set it with --rules, or let tocsin init write one");
        }
        try {
            return RuleSet.loadWithoutDrafts(folder);
        } catch (RuleProblems problems) {
            throw Exit.failure(
                    problems.problems().stream().map(one -> folder + "/" + one).toList());
        }
    }
}
