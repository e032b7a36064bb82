package io.tocsin.cli.rules;

import io.tocsin.cli.command.ConfigOptions;
import io.tocsin.cli.command.ProductServices;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.command.WorkingFolder;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.rules.update.DefaultFiles;
import io.tocsin.cli.rules.update.Installation;
import io.tocsin.cli.rules.update.KeptFileCheck;
import io.tocsin.cli.rules.update.UpdateCheck;
import io.tocsin.cli.rules.update.UpdatePlan;
import io.tocsin.cli.rules.update.UpdateTrial;
import io.tocsin.cli.rules.update.UpdateWriter;
import io.tocsin.cli.run.check.ReferenceCheck;
import io.tocsin.collect.metrics.ExporterSettings;
import io.tocsin.config.LoadedConfig;
import io.tocsin.config.Settings;
import io.tocsin.config.share.RuleTree;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.scenario.ScenarioFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code rules update}. */
@Command(
        name = "update",
        description = {
            "Update the default rules, mappings and runbooks in your folders.",
            "Your edits are merged, and deleted files stay away. Changes nothing and exits with 1 if the result would fail"
                    + " check or a rule guard, or if the folder is behind the shared rules."
        },
        footer = {
            "",
            "Examples:",
            "  ./tocsin rules update --dry-run",
            "  ./tocsin rules update",
            "  ./tocsin rules update --take rules/threshold/disk.drl",
            "  ./tocsin rules update --base rules/nginx/nginx.csv=9ca00f9b"
        })
@WorkingFolder(WorkingFolder.Of.SERVICE)
final class RulesUpdateCommand extends RemoteCommand {
    @Option(names = "--dry-run", description = "Only show what would change.")
    private boolean dryRun;

    @Option(
            names = "--take",
            paramLabel = "FILE",
            description =
                    "Take the default of this file and its scenario, although you have edited or deleted it; repeatable.")
    private List<Path> take = new ArrayList<>();

    @Option(
            names = "--base",
            paramLabel = "FILE=RELEASE",
            description = "Say which release this file comes from, if the update cannot tell; repeatable.")
    private List<String> bases = new ArrayList<>();

    @Option(
            names = "--copies",
            paramLabel = "DIR",
            description = "Folder for copies of the former files. Default: before-update beside the rules folder.")
    private Path copies;

    @Option(names = "--offline", description = "Do not ask a member for the shared rules, as when all are stopped.")
    private boolean offline;

    @Mixin
    private ConfigOptions config;

    private LoadedConfig loaded;
    private Installation site;
    private DefaultFiles defaults;

    @Override
    protected int run() throws Exception {
        loaded = config.valid(terminal, config.rules(), "correct them, and run the update again");
        Path rules = loaded.settings().rules().path();
        if (!Files.isDirectory(rules)) {
            throw Exit.failure(rules
                    + ": no such rules folder; set it with --rules. A Tocsin without one runs the newest defaults");
        }
        site = new Installation(rules, config.file(null));
        if (copies != null && absolute(copies).startsWith(absolute(rules))) {
            throw Exit.failure("--copies " + copies + ": is in the rules folder, where the copies would be active too");
        }
        try {
            defaults = DefaultFiles.shipped();
            return update();
        } catch (IOException fault) {
            throw Exit.failure("nothing was changed: " + FileErrors.text(fault));
        } catch (RuleProblems invalid) {
            throw Exit.negative(
                    "nothing was changed: " + rules + "/" + invalid.problems().get(0));
        }
    }

    private int update() throws Exception {
        UpdatePlan plan = plan();
        plan.ignoredRecords().forEach(why -> reply.warn(why + "; it is ignored, and the update writes it again"));
        Optional<Path> interrupted = UpdateWriter.interrupted(site);
        if (plan.changes().isEmpty() && interrupted.isEmpty()) {
            return upToDate(plan);
        }
        // a half-updated folder differs from the shared rules by itself, and was compared when its update began
        RuleTree shared = interrupted.isPresent() ? null : sharedRules();
        Path former = interrupted.map(folder -> folder.resolve("rules")).orElse(site.rules());
        reply.note("checking the rules with " + Text.counted(plan.changes().size(), "updated file") + " ...");
        try (UpdateCheck check = new UpdateCheck(site, defaults, former, this::errors)) {
            UpdateCheck.Result checked = check.of(plan);
            if (checked.plan().changes().isEmpty() && interrupted.isEmpty()) {
                return upToDate(checked.plan());
            }
            UpdateTrial trial = checked.trial();
            UpdateReport report = report(checked.plan(), trial.rules(), trial.mappings());
            List<String> behind = behind(shared, trial);
            if (!behind.isEmpty()) {
                return report.behind(behind);
            }
            if (!checked.errors().isEmpty()) {
                return report.failsCheck(checked.errors(), trial.keep());
            }
            UpdateTrial.Scenarios scenarios = checked.scenarios();
            if (!scenarios.brokenGuards().isEmpty()) {
                return report.breaksGuards(scenarios.brokenGuards(), trial.keep());
            }
            if (dryRun) {
                return report.dryRun(scenarios.failedCases(), trial.keep(), former);
            }
            requireUnchanged(plan);
            Path copied = write(checked.plan());
            return report.updated(scenarios.failedCases(), interrupted.orElse(copied));
        }
    }

    private UpdatePlan plan() throws IOException {
        return UpdatePlan.of(site, defaults, taken(), namedBases());
    }

    /** The bases are recorded even so, because they are easiest to tell before git or apt replaces the unedited files. */
    private int upToDate(UpdatePlan plan) {
        try {
            if (!dryRun) {
                UpdateWriter.record(site, plan);
            }
        } catch (IOException fault) {
            reply.warn("which release your files come from was not recorded: " + FileErrors.text(fault));
        }
        return report(plan, site.rules(), loaded.settings().sources().exporters())
                .upToDate();
    }

    /** @param rules the folder as the plan leaves it, with the mappings that are then in force */
    private UpdateReport report(UpdatePlan plan, Path rules, ExporterSettings mappings) {
        boolean allAsShipped =
                plan.entries().stream().allMatch(one -> one.outcome().changes() && one.merge() == null);
        List<RuleProblem> idle = allAsShipped ? List.of() : new KeptFileCheck(defaults).idleRules(rules, mappings);
        return new UpdateReport(
                reply,
                site,
                defaults,
                plan,
                loaded.settings().telemetry().record().folder(),
                idle);
    }

    /** The names of the files of {@code --take}, and of the rules or scenarios that belong to them. */
    private List<String> taken() {
        List<String> pairs = take.stream()
                .map(file -> ScenarioFile.beside(nameOf("--take", file)))
                .toList();
        return site.names(defaults).stream()
                .filter(name -> pairs.contains(ScenarioFile.beside(name)))
                .toList();
    }

    /** By the name of each file of {@code --base}, its version in that release. */
    private Map<String, String> namedBases() {
        Map<String, String> versions = new HashMap<>();
        for (String given : bases) {
            int sign = given.lastIndexOf('=');
            if (sign < 0) {
                throw Exit.failure("--base " + given + ": expected FILE=RELEASE, such as "
                        + site.path("rules/nginx/nginx.csv") + "=9ca00f9b");
            }
            String name = nameOf("--base", Path.of(given.substring(0, sign)));
            String version = defaults.versionIn(name, given.substring(sign + 1));
            if (version == null) {
                throw Exit.failure("--base " + given + ": is no release that has this file; expected one of "
                        + defaults.releases().stream()
                                .filter(release -> defaults.versionIn(name, release) != null)
                                .collect(Collectors.joining(", ")));
            }
            versions.put(name, version);
        }
        return versions;
    }

    private String nameOf(String option, Path file) {
        return site.names(defaults).stream()
                .filter(name -> absolute(site.path(name)).equals(absolute(file)))
                .findFirst()
                .orElseThrow(() -> Exit.failure(option + " " + file
                        + ": is not a default file; expected a path such as " + site.path("rules/threshold/disk.drl")));
    }

    /** Null if there are none, or no member is to be asked. */
    private RuleTree sharedRules() {
        Settings settings = loaded.settings();
        boolean shares = settings.rules().share()
                && settings.store().shared()
                && settings.hazelcast().enabled();
        if (offline || !shares && !namesMember()) {
            return null;
        }
        try {
            return RulesFolderOption.sharedRules(api());
        } catch (Exit unanswered) {
            throw Exit.failure(Stream.concat(
                            unanswered.getMessage().lines(),
                            Stream.of(
                                    "nothing was changed, as the folder may be behind the shared rules; name a running member"
                                            + " with --url, or add --offline if none runs"))
                    .toList());
        }
    }

    /** The files whose shared version the folder has neither now nor after the update. */
    private List<String> behind(RuleTree shared, UpdateTrial trial) throws RuleProblems {
        return shared == null
                ? List.of()
                : shared.differences(RuleTree.read(site.rules())).stream()
                        .filter(shared.differences(RuleTree.read(trial.rules()))::contains)
                        .toList();
    }

    /** The errors that {@code check} would report after the update. */
    private List<RuleProblem> errors(Path rules) throws Exception {
        ProductServices.CheckResult checked = services.rules().check(rules, false);
        List<RuleProblem> problems = new ArrayList<>(checked.problems());
        problems.addAll(new ReferenceCheck(checked.references(), loaded, config.file(null)).found(rules));
        return problems.stream().filter(one -> !one.warning()).sorted().toList();
    }

    private void requireUnchanged(UpdatePlan plan) throws IOException {
        if (!plan.equals(plan())) {
            throw Exit.negative(
                    "nothing was changed, as a default file was saved during the check; run the update again");
        }
    }

    /** Returns the folder with the copies. */
    private Path write(UpdatePlan plan) throws IOException {
        Path parent = copies == null ? site.besideRules("before-update") : copies;
        String time = terminal.clock()
                .instant()
                .truncatedTo(ChronoUnit.SECONDS)
                .toString()
                .replace(":", "");
        Path folder = parent.resolve(time);
        for (int number = 2; Files.exists(folder); number++) {
            folder = parent.resolve(time + "-" + number);
        }
        try {
            new UpdateWriter(site, plan, folder).write();
            return folder;
        } catch (IOException fault) {
            String state = UpdateWriter.interrupted(site).isPresent()
                    ? "the update is unfinished, and Tocsin keeps its former rules: "
                    : "nothing was changed: ";
            throw Exit.failure(
                    List.of(
                            state + FileErrors.text(fault),
                            "run it again once you can write there; --copies DIR puts the copies of the former files elsewhere"));
        }
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }
}
