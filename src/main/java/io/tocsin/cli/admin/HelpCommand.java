package io.tocsin.cli.admin;

import io.tocsin.cli.command.Output;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The command {@code help}, which prints what {@code --help} does. */
@Command(
        name = "help",
        description = "Show the options of a command, and examples.",
        footer = {"", "Examples:", "  ./tocsin help alerts", "  ./tocsin help silence add"})
public final class HelpCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "COMMAND", description = "A command, and one below it. Default: list all commands.")
    private List<String> words = List.of();

    /** {@link Output#helpAnsi} has read {@code --color} already. */
    @Mixin
    private Output output;

    @Override
    public Integer call() {
        CommandLine command = spec.root().commandLine();
        for (String word : words) {
            CommandLine below = command.getSubcommands().get(word);
            if (below != null) {
                command = below;
            } else if (!command.getSubcommands().isEmpty()) {
                throw new UnmatchedArgumentException(command, List.of(word));
            }
        }
        command.usage(command.getOut(), command.getColorScheme());
        return 0;
    }
}
