package io.tocsin.cli;

import io.tocsin.cli.admin.BackupCommand;
import io.tocsin.cli.admin.CompletionCommand;
import io.tocsin.cli.admin.ExposeCommand;
import io.tocsin.cli.admin.HelpCommand;
import io.tocsin.cli.admin.KeyCommand;
import io.tocsin.cli.admin.RestoreCommand;
import io.tocsin.cli.admin.TokenCommand;
import io.tocsin.cli.admin.UserCommand;
import io.tocsin.cli.alerts.AckCommand;
import io.tocsin.cli.alerts.AlertsCommand;
import io.tocsin.cli.alerts.EscalateCommand;
import io.tocsin.cli.alerts.HandsOffCommand;
import io.tocsin.cli.alerts.NoteCommand;
import io.tocsin.cli.alerts.ReportCommand;
import io.tocsin.cli.alerts.ResolveCommand;
import io.tocsin.cli.alerts.SilenceCommand;
import io.tocsin.cli.alerts.UnackCommand;
import io.tocsin.cli.alerts.WatchCommand;
import io.tocsin.cli.alerts.WhyCommand;
import io.tocsin.cli.command.Output;
import io.tocsin.cli.command.ProductServices;
import io.tocsin.cli.command.TocsinCommand;
import io.tocsin.cli.oncall.NotifyCommand;
import io.tocsin.cli.oncall.OnCallCommand;
import io.tocsin.cli.oncall.PageCommand;
import io.tocsin.cli.oncall.RouteCommand;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Terminal;
import io.tocsin.cli.rules.NewCommand;
import io.tocsin.cli.rules.ReplayCommand;
import io.tocsin.cli.rules.RulesCommand;
import io.tocsin.cli.rules.TestCommand;
import io.tocsin.cli.rules.TuneCommand;
import io.tocsin.cli.rules.WhyNotCommand;
import io.tocsin.cli.rules.draft.TryCommand;
import io.tocsin.cli.run.CheckCommand;
import io.tocsin.cli.run.ConfigCommand;
import io.tocsin.cli.run.DemoCommand;
import io.tocsin.cli.run.ImportCommand;
import io.tocsin.cli.run.InitCommand;
import io.tocsin.cli.run.ReloadCommand;
import io.tocsin.cli.run.RunCommand;
import io.tocsin.cli.run.StatusCommand;
import io.tocsin.cli.sources.AddCommand;
import io.tocsin.cli.sources.ChangeCommand;
import io.tocsin.cli.sources.CheckInCommand;
import io.tocsin.cli.sources.ForgetCommand;
import io.tocsin.cli.sources.RemoveCommand;
import io.tocsin.cli.sources.TargetsCommand;
import io.tocsin.cli.sources.WebhookCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Parameters;

/** The command line: finds and runs a command, and turns errors into exit codes. */
public final class Cli {
    private static final String COMPLETION = "completion";
    private static final String HELP = "help";

    /** Bits of a file's mode, see {@code man 7 inode}. */
    private static final int FILE_TYPE = 0xf000;

    private static final int PIPE = 0x1000;

    private Cli() {}

    /**
     * Runs a command line.
     *
     * @param args the arguments of {@code tocsin}
     * @param terminal where to print
     * @param services the services that commands use
     * @return the exit code: 0 success, 1 a negative answer, 2 wrong usage or a failure
     */
    public static int run(String[] args, Terminal terminal, ProductServices services) {
        int code = commands(args, terminal, services).execute(args);
        // flushes, too
        boolean incomplete = terminal.out().checkError() && !isPipe();
        if (incomplete) {
            terminal.err().println("tocsin: the output cannot be written; is the disk full?");
        }
        terminal.err().flush();
        return incomplete ? Exit.FAILURE : code;
    }

    /** Whether the output goes to another program. If that has read enough, as {@code head} does, it closes the pipe. */
    private static boolean isPipe() {
        try {
            int mode = (int) Files.getAttribute(Path.of("/dev/stdout"), "unix:mode");
            return (mode & FILE_TYPE) == PIPE;
        } catch (IOException | UnsupportedOperationException unknown) {
            return true;
        }
    }

    /** The parser for a command line; it has all commands unless the first word names one. */
    static CommandLine commands(String[] args, Terminal terminal, ProductServices services) {
        Map<String, Supplier<Object>> all = commands(terminal);
        // building all commands takes longer than running most of them; only help and completion need all
        boolean one = args.length > 0
                && all.containsKey(args[0])
                && !List.of(COMPLETION, HELP).contains(args[0]);
        CommandLine commands = new CommandLine(new TocsinCommand(terminal, services));
        all.forEach((name, make) -> {
            if (!one || name.equals(args[0])) {
                commands.addSubcommand(name, make.get());
            }
        });
        Ansi ansi = Output.helpAnsi(args, terminal);
        HelpPages.addTo(commands);
        // "@ann please look" is the text of a page, and names no file of arguments
        commands.setExpandAtFiles(!(one && args[0].equals("page")));
        return commands.setColorScheme(CommandLine.Help.defaultColorScheme(ansi))
                .setOut(new PrintWriter(terminal.out(), true, StandardCharsets.UTF_8))
                .setErr(new PrintWriter(terminal.err(), true, StandardCharsets.UTF_8))
                .setParameterExceptionHandler((problem, words) -> usage(problem, words, terminal))
                .setExecutionExceptionHandler((problem, line, result) -> failed(problem, terminal));
    }

    /** The commands; {@link HelpPages} groups them. Lambdas, as a constructor reference loads its class at once. */
    private static Map<String, Supplier<Object>> commands(Terminal terminal) {
        Map<String, Supplier<Object>> all = new LinkedHashMap<>();
        all.put(HELP, () -> new HelpCommand());
        all.put("run", () -> new RunCommand());
        all.put("check", () -> new CheckCommand());
        all.put("test", () -> new TestCommand());
        all.put("try", () -> new TryCommand());
        all.put("replay", () -> new ReplayCommand());
        all.put("tune", () -> new TuneCommand());
        all.put("alerts", () -> new AlertsCommand());
        all.put("ack", () -> new AckCommand());
        all.put("unack", () -> new UnackCommand());
        all.put("escalate", () -> new EscalateCommand());
        all.put("resolve", () -> new ResolveCommand());
        all.put("note", () -> new NoteCommand());
        all.put("silence", () -> new SilenceCommand());
        all.put("oncall", () -> new OnCallCommand());
        all.put("page", () -> new PageCommand());
        all.put("route", () -> new RouteCommand());
        all.put("notify", () -> new NotifyCommand());
        all.put("checkin", () -> new CheckInCommand());
        all.put("webhook", () -> new WebhookCommand());
        all.put("add", () -> new AddCommand());
        all.put("remove", () -> new RemoveCommand());
        all.put("targets", () -> new TargetsCommand());
        all.put("change", () -> new ChangeCommand());
        all.put("forget", () -> new ForgetCommand());
        all.put("hands-off", () -> new HandsOffCommand());
        all.put("why", () -> new WhyCommand());
        all.put("why-not", () -> new WhyNotCommand());
        all.put("report", () -> new ReportCommand());
        all.put("status", () -> new StatusCommand());
        all.put("reload", () -> new ReloadCommand());
        all.put("watch", () -> new WatchCommand());
        all.put("demo", () -> new DemoCommand());
        all.put(COMPLETION, () -> new CompletionCommand(terminal));
        all.put("init", () -> new InitCommand());
        all.put("config", () -> new ConfigCommand());
        all.put("import", () -> new ImportCommand());
        all.put("new", () -> new NewCommand());
        all.put("expose", () -> new ExposeCommand());
        all.put("user", () -> new UserCommand());
        all.put("token", () -> new TokenCommand());
        all.put("key", () -> new KeyCommand());
        all.put("backup", () -> new BackupCommand());
        all.put("restore", () -> new RestoreCommand());
        all.put("rules", () -> new RulesCommand());
        all.put(
                "bench",
                () -> ServiceLoader.load(CommandProvider.class)
                        .findFirst()
                        .<Object>map(provider -> provider.bench(terminal))
                        .orElseGet(MissingBenchCommand::new));
        return all;
    }

    /** Replaces {@code bench} if its jar is missing. */
    @Command(
            name = "bench",
            description = {
                "Run benchmarks of this version on this machine.",
                "Needs tocsin-bench.jar in the folder of tocsin.jar."
            },
            footer = {"", "Example:", "  ./tocsin bench engine"})
    private static final class MissingBenchCommand implements Callable<Integer> {
        @Parameters(hidden = true)
        private List<String> words = List.of();

        @Override
        public Integer call() {
            throw Exit.failure(
                    "tocsin-bench.jar is missing; the build writes it beside tocsin.jar, copy it to the same folder");
        }
    }

    private static int usage(CommandLine.ParameterException problem, String[] words, Terminal terminal) {
        String name = problem.getCommandLine().getCommandSpec().qualifiedName();
        terminal.err().println("tocsin: " + UsageErrors.text(problem, List.of(words)));
        terminal.err().println("see ./" + name + " --help");
        return Exit.FAILURE;
    }

    private static int failed(Exception problem, Terminal terminal) {
        if (problem instanceof Exit exit) {
            terminal.err().println("tocsin: " + exit.getMessage());
            return exit.code();
        }
        StringWriter trace = new StringWriter();
        problem.printStackTrace(new PrintWriter(trace));
        terminal.err().println("tocsin: internal error; please report it with this stack trace:");
        terminal.err().print(trace);
        return Exit.FAILURE;
    }
}
