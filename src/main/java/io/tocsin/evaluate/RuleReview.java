package io.tocsin.evaluate;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.engine.ShippedRuleModule;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.evaluate.tables.ExternalReference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A check of a folder of rules. Stricter than {@link RuleSet}, which takes all rules that can run: here they must also be
 * documented, and must not contradict each other.
 *
 * @param problems all errors and warnings, by file and line
 * @param rules the rules that can be read, by file and line
 * @param drl the rules that a row of a table stands for, by the name of the row
 * @param files the names of the files
 * @param routeTables the names of those that are tables of routes
 * @param exceptionTables the names of those that are tables of exceptions
 * @param functionFiles the names of those that have only functions, declarations and rules that conclude facts
 * @param references the receivers and runbooks that rules name
 */
public record RuleReview(
        List<RuleProblem> problems,
        List<RuleInfo> rules,
        Map<String, String> drl,
        List<String> files,
        Set<String> routeTables,
        Set<String> exceptionTables,
        Set<String> functionFiles,
        List<ExternalReference> references) {

    /**
     * Checks everything, with the compiler.
     *
     * @param alone whether folders below it are left out
     */
    public static RuleReview of(Path folder, boolean alone) {
        RuleFolder read = RuleFolder.read(folder, alone);
        RuleFiles files = new RuleFiles(read);
        List<RuleProblem> problems = new ArrayList<>(files.reviewProblems());
        if (read.problems().isEmpty() && files.errors().isEmpty() && ShippedRuleModule.contains(files.compilable())) {
            return of(files, problems);
        }
        try {
            RuleSet.of(read.texts(), files, read.problems()).close();
        } catch (RuleProblems errors) {
            problems.addAll(errors.problems());
        }
        return of(files, problems);
    }

    /** Reads the rules without the compiler, which takes most of the time. */
    public static RuleReview read(Path folder) {
        RuleFolder read = RuleFolder.read(folder, false);
        RuleFiles files = new RuleFiles(read.texts());
        List<RuleProblem> problems = new ArrayList<>(read.problems());
        problems.addAll(files.errors());
        return of(files, problems);
    }

    /** The DRL of one of the rules; differs from its text for a row of a limit table. */
    public String drl(RuleInfo rule) {
        return drl.getOrDefault(rule.ref().name(), rule.text());
    }

    private static RuleReview of(RuleFiles files, List<RuleProblem> problems) {
        List<RuleInfo> rules = files.rules().values().stream()
                .sorted(Comparator.comparing((RuleInfo rule) -> rule.ref().file())
                        .thenComparing(rule -> rule.ref().line()))
                .toList();
        return new RuleReview(
                problems.stream().sorted().distinct().toList(),
                rules,
                Map.copyOf(files.drl()),
                files.names(),
                files.routeTables(),
                files.exceptionTables(),
                files.functionFiles(),
                files.references());
    }
}
