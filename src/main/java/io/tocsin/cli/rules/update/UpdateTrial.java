package io.tocsin.cli.rules.update;

import io.tocsin.collect.metrics.Conversion;
import io.tocsin.collect.metrics.ExporterSettings;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.ConfigProblems;
import io.tocsin.config.Overrides;
import io.tocsin.config.share.RuleTree;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.platform.files.TemporaryFolders;
import io.tocsin.scenario.CaseThreads;
import io.tocsin.scenario.GuardCheck;
import io.tocsin.scenario.Scenario;
import io.tocsin.scenario.ScenarioFault;
import io.tocsin.scenario.ScenarioReader;
import io.tocsin.scenario.ScenarioRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The rules and mappings of an installation as an update would leave them, in a temporary folder. Methods block. */
public final class UpdateTrial implements AutoCloseable {
    private static final Duration MAX_ACTION_TIME = Duration.ofSeconds(10);

    private final Path folder;
    private final Conversion.Loader conversion;
    private boolean kept;
    private ExporterSettings mappings;

    private UpdateTrial(Path folder, Conversion.Loader site) {
        this.conversion = () -> mappings == null ? site.load() : site.load().with(mappings);
        this.folder = folder;
    }

    /**
     * Writes the result of a plan.
     *
     * @throws IOException if a file cannot be read, or the temporary folder cannot be written
     */
    public static UpdateTrial of(Installation site, UpdatePlan plan) throws IOException {
        UpdateTrial trial = new UpdateTrial(Files.createTempDirectory("tocsin-update-"), site.conversion());
        try {
            site.copyTo(trial.folder, List.of());
            for (UpdatePlan.Entry one : plan.changes()) {
                Path file = trial.folder.resolve(one.name());
                Files.deleteIfExists(file);
                if (one.result() != null) {
                    Files.createDirectories(file.getParent());
                    Files.writeString(file, one.result());
                }
            }
            return trial;
        } catch (IOException fault) {
            trial.close();
            throw fault;
        }
    }

    /** The folder of the updated rules. */
    public Path rules() {
        return folder.resolve(Area.RULES.prefix);
    }

    /** Returns {@link #rules}, and leaves the folder for the user to look at. */
    public Path keep() {
        kept = true;
        return rules();
    }

    /** The updated mappings; null if the installation has no folder of them, or {@link #mappingErrors} has not loaded them. */
    public ExporterSettings mappings() {
        return mappings;
    }

    /** The errors of the updated mappings, each in a line. */
    List<String> mappingErrors() throws IOException {
        Path exporters = folder.resolve(Area.MAPPINGS.prefix);
        try {
            if (Files.isDirectory(exporters)) {
                Path config = Files.writeString(exporters.resolveSibling("tocsin.yaml"), "");
                mappings = ConfigLoader.load(config, Map.of(), Map.of(), new Overrides(rules(), folder.resolve("data")))
                        .settings()
                        .sources()
                        .exporters();
            }
            return List.of();
        } catch (ConfigProblems invalid) {
            return invalid.problems().stream()
                    .map(one -> one.toString().replace(folder + "/", ""))
                    .toList();
        }
    }

    /**
     * What the scenarios say of the updated rules.
     *
     * @param brokenGuards the guards that the former rules pass and the updated ones fail
     * @param failedCases the cases of other scenarios that fail
     */
    public record Scenarios(List<RuleProblem> brokenGuards, List<RuleProblem> failedCases) {}

    /**
     * Runs the guards and the other scenarios, unless the result is just what this build ships.
     *
     * @param former the folder of the rules before the update
     * @throws RuleProblems if the updated rules do not load
     */
    Scenarios runScenarios(Path former, DefaultFiles defaults) throws RuleProblems {
        RuleTree files = RuleTree.read(rules());
        if (isAsShipped(files, defaults)) {
            return new Scenarios(List.of(), List.of());
        }
        try (RuleSet updated = RuleSet.loadWithoutDrafts(rules())) {
            List<RuleProblem> broken = brokenGuards(former, updated, GuardCheck.guardsAmong(files.texts(), Map.of()));
            return new Scenarios(broken, broken.isEmpty() ? failedCases(files, updated) : List.of());
        }
    }

    private static boolean isAsShipped(RuleTree files, DefaultFiles defaults) {
        String prefix = Area.RULES.prefix;
        return files.texts().entrySet().stream()
                        .allMatch(file -> file.getValue().equals(defaults.text(prefix + file.getKey())))
                && defaults.names().stream()
                        .filter(name -> RuleTree.isScenario(name) && defaults.text(name) != null)
                        .allMatch(name -> files.texts().containsKey(name.substring(prefix.length())));
    }

    private List<RuleProblem> brokenGuards(Path former, RuleSet updated, Map<String, String> guards) {
        if (guards.isEmpty()) {
            return List.of();
        }
        GuardCheck check = new GuardCheck(new CaseThreads(MAX_ACTION_TIME), conversion);
        GuardCheck.Version after = new GuardCheck.Version(updated, guards);
        try (RuleSet before = RuleSet.loadWithoutDrafts(former)) {
            return check.judge(new GuardCheck.Version(before, guards), after).stream()
                    .filter(one -> !one.warning())
                    .toList();
        } catch (RuleProblems formerRulesDoNotLoad) {
            // nothing shows that a guard has failed before, so each failure counts
            return check.judge(after, after).stream()
                    .map(one -> RuleProblem.error(
                            one.file(), one.line(), 1, "this rule guard fails under the new rules", ""))
                    .toList();
        }
    }

    private List<RuleProblem> failedCases(RuleTree files, RuleSet updated) {
        ScenarioRunner runner = new ScenarioRunner(updated, conversion);
        List<RuleProblem> failed = new ArrayList<>();
        for (String name :
                files.texts().keySet().stream().filter(RuleTree::isScenario).toList()) {
            try {
                Scenario scenario = ScenarioReader.read(rules().resolve(name));
                if (!scenario.guard()) {
                    scenario.cases().stream()
                            .map(one -> runner.run(scenario.file(), one))
                            .filter(result -> !result.passed())
                            .forEach(
                                    result -> failed.add(RuleProblem.error(name, result.line(), 1, result.name(), "")));
                }
            } catch (ScenarioFault invalid) {
                RuleProblem first = invalid.problems().get(0);
                failed.add(RuleProblem.error(name, first.line(), first.column(), first.what(), first.hint()));
            }
        }
        return failed;
    }

    @Override
    public void close() {
        if (!kept) {
            TemporaryFolders.delete(folder);
        }
    }
}
