package io.tocsin.cli.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.api.access.AccountChanges;
import io.tocsin.api.access.AccountsSettings;
import io.tocsin.cli.command.ConfigOptions;
import io.tocsin.cli.command.ProductServices;
import io.tocsin.cli.command.Subcommand;
import io.tocsin.cli.command.WorkingFolder;
import io.tocsin.cli.output.AnsiStyle;
import io.tocsin.cli.output.Columns;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.rules.update.DefaultFiles;
import io.tocsin.cli.rules.update.Installation;
import io.tocsin.cli.rules.update.KeptFileCheck;
import io.tocsin.cli.rules.update.UpdatePlan;
import io.tocsin.cli.run.check.CriticalAlertCheck;
import io.tocsin.cli.run.check.NodeCheck;
import io.tocsin.cli.run.check.ProbeExceptionCheck;
import io.tocsin.cli.run.check.ReferenceCheck;
import io.tocsin.cli.run.check.RotaCheck;
import io.tocsin.cli.run.check.TestPageCheck;
import io.tocsin.cli.run.check.VerticleCheck;
import io.tocsin.config.ConfigPlace;
import io.tocsin.config.ConfigProblem;
import io.tocsin.config.ConfigProblems;
import io.tocsin.config.LoadedConfig;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.tables.ExternalReference;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.platform.files.FileText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code check}. */
@Command(
        name = "check",
        description = {
            "Check the configuration, the rules and the account files.",
            "Prints each problem as file:line:column: problem; hint.",
            "Exits with 1 if there is an error, not for warnings."
        },
        footer = {
            "",
            "Examples:",
            "  ./tocsin check",
            "  ./tocsin check rules/threshold/memory.drl",
            "  ./tocsin check --show"
        })
@WorkingFolder(WorkingFolder.Of.SERVICE_UNLESS_GIVEN_FILES)
public final class CheckCommand extends Subcommand {
    private static final List<String> RULES = List.of(".drl", ".csv");
    private static final String SCENARIO = ".scenario.yaml";

    @Parameters(
            arity = "0..1",
            paramLabel = "PATH",
            description =
                    "Rules folder, project folder with rules/ and config/, or a single rule file; for a file, only its"
                            + " own problems are shown. Default: the working directory.")
    private Path folder;

    @Option(names = "--show", description = "Also print the effective configuration, with secrets as ***.")
    private boolean show;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description =
                    "Data folder with the active rotas and the known nodes. Default: data, or /var/lib/tocsin for the service.")
    private Path data;

    @Mixin
    private ConfigOptions config;

    @Override
    protected int run() throws Exception {
        boolean file = folder != null && Files.isRegularFile(folder);
        if (folder != null && !file && !Files.isDirectory(folder)) {
            throw Exit.failure(folder + ": no such file or folder");
        }
        boolean ownConfig = file && isConfig(folder);
        if (file && !ownConfig && !isRules(folder)) {
            throw Exit.failure(folder
                    + ": cannot be checked; expected a rule file (.drl), a table (.csv), the scenario of one of"
                    + " them, or the configuration file that --config names");
        }
        Path project = !file && folder != null && Files.isDirectory(folder.resolve("rules")) ? folder : null;
        Path place = ownConfig ? null : file ? RulesFolder.above(folder) : folder;
        Path given = config.rules() != null ? config.rules() : project == null ? place : null;
        CheckRun run = new CheckRun(
                config.file(project), services.rules(), terminal.clock().instant());
        run.config(() -> config.load(terminal, project, given, data));
        run.rotas(services.rotas());
        run.accounts();
        run.verticles();
        Path path = given != null ? given : run.rulesPath();
        boolean alone = file && place != null && path.equals(place) && !RulesFolder.named(place);
        Path rules = project != null && given == null ? project.resolve(path) : path;
        DefaultFiles defaults = DefaultFiles.shipped();
        run.rules(rules, alone, new KeptFileCheck(defaults));
        if (!file || ownConfig) {
            run.criticalAlert(rules);
        }
        if (file) {
            run.keepOnly(absolute(folder));
        }
        reply.print(() -> document(run), () -> print(run));
        if (!file && Files.isDirectory(rules)) {
            noteNewerDefaults(new Installation(rules, config.file(project)), defaults);
        }
        return run.errors() == 0 ? 0 : Exit.NEGATIVE;
    }

    /** This is a remark and no warning, as it is fine to stay with the former defaults. */
    private void noteNewerDefaults(Installation site, DefaultFiles defaults) {
        try {
            int files = UpdatePlan.of(site, defaults).changes().size();
            if (files > 0) {
                reply.note("newer defaults are available for " + Text.counted(files, "file")
                        + "; \"tocsin rules update --dry-run\" lists them");
            }
        } catch (IOException unreadable) {
            reply.note("your files were not compared with the defaults: " + FileErrors.text(unreadable));
        }
    }

    /** Whether a file is the configuration in force, or one that belongs to it. */
    private boolean isConfig(Path file) throws IOException {
        Path inForce = config.file(null);
        return inForce != null
                && Files.exists(inForce)
                && (Files.isSameFile(file, inForce)
                        || absolute(inForce.resolveSibling("exporters"))
                                .equals(absolute(file).getParent()));
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    private static boolean isRules(Path file) {
        String name = file.getFileName().toString();
        String stem = name.endsWith(SCENARIO) ? name.substring(0, name.length() - SCENARIO.length()) : null;
        return RULES.stream()
                .anyMatch(ending ->
                        stem == null ? name.endsWith(ending) : Files.exists(file.resolveSibling(stem + ending)));
    }

    private void print(CheckRun run) {
        AnsiStyle ansi = reply.ansi();
        if (show && !output.quiet()) {
            run.values()
                    .forEach(value -> reply.styled(
                            value.key() + " = " + Text.clean(value.shown()) + ansi.faint("  # " + value.from())));
        }
        ProblemText text = new ProblemText(ansi, terminal.outIsTerminal());
        run.found().forEach(found -> text.lines(found).forEach(reply::styled));
        int warnings = run.found().size() - run.errors();
        reply.note(
                run.summary() + ": " + Text.counted(run.errors(), "error") + ", " + Text.counted(warnings, "warning"));
    }

    private ObjectNode document(CheckRun run) {
        ObjectNode document = Json.object();
        document.put("errors", run.errors()).put("warnings", run.found().size() - run.errors());
        var problems = document.putArray("problems");
        for (RuleProblem found : run.found()) {
            problems.addObject()
                    .put("file", found.file())
                    .put("line", found.line())
                    .put("column", found.column())
                    .put("what", found.what())
                    .put("hint", found.hint())
                    .put("severity", found.warning() ? "warning" : "error")
                    .put("warning", found.warning());
        }
        if (show) {
            ObjectNode values = document.putObject("config");
            run.values().forEach(value -> values.put(value.key(), value.shown()));
        }
        return document;
    }

    /** Finds the rules folder of a file. */
    private static final class RulesFolder {
        private static final String NAME = "rules";

        private RulesFolder() {}

        /** Whether a folder is named {@code rules}; any other may contain unrelated subfolders. */
        static boolean named(Path folder) {
            Path name = absolute(folder).getFileName();
            return name != null && name.toString().equals(NAME);
        }

        /** The nearest parent folder named {@code rules}, else the file's own folder. */
        static Path above(Path file) {
            Path full = absolute(file);
            Path named = file.getParent();
            for (Path path = full.getParent(), shown = named; path != null; path = path.getParent()) {
                if (named(path)) {
                    return shown == null ? path : shown;
                }
                shown = shown == null ? null : shown.getParent();
            }
            return named == null ? Path.of(".") : named;
        }
    }

    /**
     * Formats problems as {@code file:line:column: problem; hint}, which editors and terminals recognize. On a
     * terminal, the source line follows with a marker under the position.
     */
    private static final class ProblemText {
        private static final int MAX_WIDTH = 160;
        private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}_$]+|\"[^\"]*\"|\\S");

        private final AnsiStyle ansi;
        private final boolean marks;
        private final Map<String, List<String>> files = new HashMap<>();

        ProblemText(AnsiStyle ansi, boolean marks) {
            this.ansi = ansi;
            this.marks = marks;
        }

        List<String> lines(RuleProblem found) {
            String hint = found.hint().isEmpty() ? "" : "; " + found.hint();
            String text = found.what();
            String place =
                    Text.clean(found.file()) + (found.line() > 0 ? ":" + found.line() + ":" + found.column() : "");
            List<String> lines = new ArrayList<>();
            lines.add(ansi.bold(place) + ": " + (found.warning() ? ansi.amber("warning: " + text) : ansi.red(text))
                    + hint);
            if (marks && found.line() > 0) {
                source(found, lines);
            }
            return lines;
        }

        private void source(RuleProblem found, List<String> lines) {
            List<String> file = files.computeIfAbsent(found.file(), ProblemText::read);
            if (found.line() > file.size() || file.get(found.line() - 1).isBlank()) {
                return;
            }
            String line = file.get(found.line() - 1);
            int at = line.offsetByCodePoints(0, Math.min(found.column() - 1, line.codePointCount(0, line.length())));
            if (Columns.of(line) > MAX_WIDTH) {
                return;
            }
            Matcher word = WORD.matcher(line);
            int end = word.find(Math.min(at, line.length())) && word.start() == at ? word.end() : at + 1;
            String number = String.format("%5d", found.line());
            String mark = "^".repeat(Math.max(1, Columns.of(shown(line.substring(at, Math.min(end, line.length()))))));
            lines.add(ansi.faint(number + " │ ") + shown(line));
            lines.add(ansi.faint("      │ ")
                    + " ".repeat(Columns.of(shown(line.substring(0, at))))
                    + (found.warning() ? ansi.amber(mark) : ansi.red(mark)));
        }

        private static String shown(String line) {
            return Text.clean(line.replace("\t", "    "));
        }

        private static List<String> read(String file) {
            try {
                Path path = Path.of(file);
                if (!Files.isRegularFile(path) || Files.size(path) > 4 << 20) {
                    return List.of();
                }
                return FileText.decode(Files.readAllBytes(path)).lines().toList();
            } catch (IOException notReadable) {
                return List.of();
            }
        }
    }

    /** Checks a configuration and a rules folder, and collects the problems. */
    private static final class CheckRun {
        private final Path configFile;
        private final ProductServices.Rules rules;
        private final Instant now;
        private final List<RuleProblem> found = new ArrayList<>();
        private LoadedConfig loaded;
        private ProductServices.CheckResult checked = new ProductServices.CheckResult(List.of(), 0, 0, List.of());

        CheckRun(Path configFile, ProductServices.Rules rules, Instant now) {
            this.configFile = configFile;
            this.rules = rules;
            this.now = now;
        }

        /** Loads the configuration. */
        @FunctionalInterface
        interface Load {
            LoadedConfig load() throws ConfigProblems;
        }

        void config(Load load) {
            List<ConfigProblem> warnings;
            try {
                loaded = load.load();
                warnings = loaded.warnings();
            } catch (ConfigProblems problems) {
                problems.problems().forEach(problem -> found.add(found(problem, false)));
                warnings = problems.warnings();
            }
            warnings.forEach(warning -> found.add(found(warning, true)));
        }

        /** Finds gaps in the rotas, and what a start would change in them. */
        void rotas(ProductServices.Rotas inForce) {
            if (loaded != null) {
                found.addAll(RotaCheck.gaps(loaded, now));
                found.addAll(RotaCheck.changes(loaded, inForce, now));
            }
        }

        /** Checks the jars that the configuration names. */
        void verticles() {
            if (loaded != null) {
                found.addAll(VerticleCheck.found(loaded));
            }
        }

        /** Checks the account files that the configuration names. */
        void accounts() {
            AccountsSettings named = loaded == null
                    ? AccountsSettings.NONE
                    : loaded.settings().http().accounts();
            if (named.required()) {
                for (AccountChanges.Problem one : AccountChanges.problems(named.users(), named.tokens())) {
                    found.add(split(one.file().toString(), one.line(), 1, one.what(), false));
                }
            }
        }

        /**
         * Checks a rules folder.
         *
         * @param alone whether to skip subfolders
         */
        void rules(Path folder, boolean alone, KeptFileCheck keptFiles) throws Exception {
            if (!Files.isDirectory(folder)) {
                found.add(new RuleProblem(
                        folder.toString(),
                        0,
                        0,
                        "no such rules folder",
                        "set it with --rules, or write the shipped one with tocsin init",
                        false));
                return;
            }
            checked = rules.check(folder, alone);
            List<RuleProblem> all = new ArrayList<>(checked.problems());
            all.addAll(new ReferenceCheck(checked.references(), loaded, configFile).found(folder));
            Map<String, String> texts = RuleFolder.read(folder, alone).texts();
            all.addAll(keptFiles.warnings(
                    texts,
                    checked.references(),
                    loaded == null ? null : loaded.settings().sources().exporters()));
            if (loaded != null) {
                all.addAll(NodeCheck.found(texts, loaded.settings()));
                all.addAll(ProbeExceptionCheck.found(texts, loaded.settings().probes()));
            }
            all.stream()
                    .map(each -> new RuleProblem(
                            folder.resolve(each.file()).normalize().toString(),
                            each.line(),
                            each.column(),
                            each.what(),
                            each.hint(),
                            each.warning()))
                    .sorted()
                    .forEach(found::add);
            found.addAll(ReferenceCheck.unroutedReceivers(checked.references(), loaded));
            if (loaded != null) {
                found.addAll(TestPageCheck.untested(loaded, checked.references()));
            }
            if (loaded != null) {
                found.addAll(RotaCheck.phonesOffDuty(checked.references(), loaded));
            }
        }

        /** Finds out whether a critical alert reaches anybody, if all else is without errors. */
        void criticalAlert(Path folder) throws Exception {
            if (loaded != null
                    && errors() == 0
                    && checked.references().stream()
                            .anyMatch(one -> one.kind() != ExternalReference.Kind.METRIC
                                    && one.kind() != ExternalReference.Kind.NODE)) {
                String config = configFile == null ? "config" : configFile.toString();
                found.addAll(new CriticalAlertCheck(loaded).found(folder, config, now));
            }
        }

        /** Drops the problems of all other files. */
        void keepOnly(Path file) {
            found.removeIf(each -> !absolute(Path.of(each.file())).equals(file));
        }

        /** The problems, in the order found. */
        List<RuleProblem> found() {
            return found;
        }

        int errors() {
            return (int) found.stream().filter(each -> !each.warning()).count();
        }

        /** The rules folder of the configuration; {@code rules} if the configuration cannot be read. */
        Path rulesPath() {
            return loaded == null ? Path.of("rules") : loaded.settings().rules().path();
        }

        List<LoadedConfig.Value> values() {
            return loaded == null ? List.of() : loaded.values();
        }

        /** What was checked, for the last line of output. */
        String summary() {
            String config = configFile == null ? "default configuration" : configFile.toString();
            return config + ", " + Text.counted(checked.rules(), "rule") + " in "
                    + Text.counted(checked.files(), "file");
        }

        private static RuleProblem found(ConfigProblem problem, boolean warning) {
            ConfigPlace place = problem.place();
            String file = place.text();
            if (place.line() > 0) {
                file = file.substring(0, file.length() - (":" + place.line() + ":" + place.column()).length());
            }
            return split(file, place.line(), place.column(), problem.message(), warning);
        }

        /** A problem whose message has the form {@code what; hint}, or no hint. */
        private static RuleProblem split(String file, int line, int column, String message, boolean warning) {
            String[] parts = message.split("; ", 2);
            return new RuleProblem(file, line, column, parts[0], parts.length > 1 ? parts[1] : "", warning);
        }
    }
}
