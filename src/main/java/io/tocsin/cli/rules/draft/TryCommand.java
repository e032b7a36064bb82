package io.tocsin.cli.rules.draft;

import io.tocsin.cli.command.ConfigOptions;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.command.ServiceFiles;
import io.tocsin.cli.command.WorkingFolder;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.rules.replay.ProgressBar;
import io.tocsin.cli.rules.test.WatchLoop;
import io.tocsin.config.ConfiguredNodes;
import io.tocsin.config.LoadedConfig;
import io.tocsin.model.Text;
import io.tocsin.monitor.simulate.AssumedAlert;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.platform.log.LogOutput;
import io.tocsin.replay.Replays;
import io.tocsin.scenario.ScenarioFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code try}. */
@Command(
        name = "try",
        description = {
            "Show what a rule would do, before it is active.",
            "Runs a draft beside your rules on the recorded readings, and notifies nobody.",
            "A draft is code, and runs in this command with your rights."
        },
        footer = {
            "",
            "Examples:",
            "  ./tocsin try queue.drl --watch",
            "  ./tocsin try 'Metric(name == \"node_load1\", value > 4)'",
            "  ./tocsin try dba.drl --alert \"team=db severity=critical\""
        })
@WorkingFolder(WorkingFolder.Of.SERVICE)
public final class TryCommand extends RemoteCommand {
    private static final Pattern WORD = Pattern.compile("(?:[^\\s\"]++|\"[^\"]*+\"?)++");

    @Parameters(
            index = "0",
            paramLabel = "DRAFT",
            description = "A .drl file, a .csv table, or one pattern. A file replaces one of the same name.")
    private String argument;

    @Parameters(
            index = "1..*",
            paramLabel = "FILE",
            description = "Readings as replay takes them. Default: those of the running Tocsin.")
    private List<Path> files = List.of();

    @Option(
            names = "--since",
            paramLabel = "DURATION",
            description = "The period up to now, or to the end of the files. Default: 1h, or all of the files.")
    private String since;

    @Option(
            names = "--alert",
            paramLabel = "NAME=VALUE",
            description = "An alert to route, in the words of route test; repeatable. Default: the open alerts.")
    private List<String> labels = List.of();

    @Option(names = "--watch", description = "Answer again at each save, until Ctrl-C.")
    private boolean watch;

    @Option(names = "--save", description = "Write what was seen as a scenario beside the draft, unless there is one.")
    private boolean save;

    @Mixin
    private ConfigOptions config;

    @Override
    protected int run() throws IOException, InterruptedException {
        Path file = Draft.isPattern(argument) ? null : Draft.fileOf(argument);
        checkOptions(file);
        LogOutput.start();
        LoadedConfig loaded = config.valid(terminal, config.rules(), "correct them first");
        Path folder = loaded.settings().rules().path();
        TryRunner.Options options = new TryRunner.Options(
                loaded,
                files.stream().map(ServiceFiles::ofCaller).toList(),
                period(),
                described(loaded),
                !files.isEmpty() || spec.commandLine().getParseResult().hasMatchedOption("--config"),
                save);
        try (TryRunner runner =
                new TryRunner(options, this::api, new ProgressBar(terminal, output.quiet()), terminal.clock())) {
            if (watch) {
                return new WatchLoop(List.of(file), folder, null)
                        .run(terminal, changed -> answerAndGoOn(runner, folder));
            }
            answer(runner, folder);
            return 0;
        }
    }

    private void checkOptions(Path file) {
        if (file == null && (watch || save)) {
            throw Exit.failure(
                    (watch ? "--watch" : "--save") + ": found a pattern; allowed: a .drl file or a .csv table");
        }
        if (watch && save) {
            throw Exit.failure("--save: writes its scenario only once, so leave out --watch");
        }
        if (save && Files.exists(scenarioOf(file), LinkOption.NOFOLLOW_LINKS)) {
            throw Exit.failure("--save: " + scenarioOf(file) + " exists, and is not overwritten; move it away first");
        }
        files.stream()
                .filter(one -> one.toString().endsWith(".drl"))
                .findFirst()
                .ifPresent(second -> {
                    throw Exit.failure(
                            second + ": found a second draft; allowed: one draft, and then files with readings");
                });
    }

    private Duration period() {
        if (since == null) {
            return null;
        }
        String problem = "--since: found " + Text.quoted(since, 40)
                + "; allowed: a duration such as 30m or 6h, from 1s to " + Replays.MAX_DAYS + "d";
        try {
            Duration period = Text.duration(since);
            if (period.toSeconds() < 1 || period.compareTo(Duration.ofDays(Replays.MAX_DAYS)) > 0) {
                throw Exit.failure(problem);
            }
            return period;
        } catch (IllegalArgumentException noDuration) {
            throw Exit.failure(problem);
        }
    }

    private AssumedAlert described(LoadedConfig loaded) {
        List<String> words = labels.stream()
                .flatMap(some -> WORD.matcher(some).results())
                .map(MatchResult::group)
                .toList();
        try {
            AssumedAlert alert = AssumedAlert.of(words, ConfiguredNodes.mapping(loaded.settings()));
            if (!alert.dying().isEmpty()) {
                throw Exit.failure("--alert: found " + Text.quoted(alert.dying().get(0), 60)
                        + "; allowed: name=value, such as node=db-1");
            }
            alert.notes().forEach(reply::note);
            return words.isEmpty() ? null : alert;
        } catch (IllegalArgumentException invalid) {
            throw Exit.failure("--alert: " + invalid.getMessage());
        }
    }

    private void answerAndGoOn(TryRunner runner, Path folder) throws InterruptedException {
        try {
            answer(runner, folder);
        } catch (Exit failure) {
            terminal.err().println("tocsin: " + failure.getMessage());
        }
        reply.note("");
        reply.note("watching " + argument + ", press Ctrl-C to stop");
    }

    private void answer(TryRunner runner, Path folder) throws InterruptedException {
        Draft draft = Draft.read(argument, folder);
        if (draft.active()) {
            Path copy = Path.of("drafts", draft.name());
            reply.warn(draft.file()
                    + " is an active file, so each save goes live. To work on a copy outside of the rules folder:");
            reply.warn("  mkdir -p " + copy.getParent() + " && cp " + draft.file() + " " + copy + " && ./tocsin try "
                    + copy + " --watch");
        }
        TryRunner.Answer answer = runner.answer(draft);
        Report report = answer.report();
        if (watch && output.json()) {
            reply.styled(Json.line(report.json()));
        } else {
            reply.print(
                    report::json,
                    subjects(report),
                    new ReportText(report, answer.subjects(), reply, runner.zone())::print);
        }
        if (save) {
            save(answer, scenarioOf(draft.file()));
        }
    }

    /** Those of the alerts that would fire now, and of the facts that are listed. */
    private static List<String> subjects(Report report) {
        return report.rules().stream()
                .flatMap(rule -> rule.alerts() == null
                        ? rule.facts().stream()
                                .map(fact -> fact.get("subject"))
                                .filter(Objects::nonNull)
                                .map(Object::toString)
                        : rule.alerts().stream()
                                .filter(one -> one.until() == null)
                                .map(one -> one.alert().subject()))
                .distinct()
                .toList();
    }

    private static Path scenarioOf(Path draft) {
        return draft.resolveSibling(ScenarioFile.beside(draft.getFileName().toString()));
    }

    private void save(TryRunner.Answer answer, Path scenario) {
        if (answer.cases().isEmpty()) {
            throw Exit.negative(
                    "--save: nothing is written, as no small set of these readings shows a rule of the draft firing or staying quiet");
        }
        try {
            Files.writeString(scenario, SeenScenario.file(answer.cases()), StandardOpenOption.CREATE_NEW);
        } catch (IOException fault) {
            throw Exit.failure("--save: " + scenario + ": " + FileErrors.reason(fault));
        }
        reply.note("wrote " + scenario + " with " + Text.counted(answer.cases().size(), "passing case"));
        answer.notesOnCases().forEach(reply::note);
    }
}
