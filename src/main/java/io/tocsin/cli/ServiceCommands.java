package io.tocsin.cli;

import io.tocsin.cli.command.WorkingFolder;
import io.tocsin.cli.output.Terminal;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Lists the commands that {@linkplain WorkingFolder declare} the folder of the service. Java cannot change its working directory, so the
 * build puts this list into the Debian package for the launcher.
 */
public final class ServiceCommands {
    private ServiceCommands() {}

    /** Prints the {@link #lines}. */
    public static void main(String[] args) {
        lines().forEach(Terminal.system().out()::println);
    }

    /**
     * A line for each command, with its declaration and the options whose values are files: {@code rules list:SERVICE:--rules}.
     *
     * @throws IllegalStateException if a command reads a configuration or rules, and declares no folder
     */
    public static List<String> lines() {
        CommandLine root = Cli.commands(new String[0], Terminal.system(), null);
        // benchmarks are in a jar of their own, and never touch the service
        root.getCommandSpec().removeSubcommand("bench");
        return below("", root).sorted().toList();
    }

    private static Stream<String> below(String prefix, CommandLine parent) {
        return parent.getSubcommands().entrySet().stream()
                .flatMap(one -> Stream.concat(
                        line(prefix + one.getKey(), one.getValue().getCommandSpec()).stream(),
                        below(prefix + one.getKey() + " ", one.getValue())));
    }

    private static Optional<String> line(String name, CommandSpec command) {
        WorkingFolder folder = command.userObject().getClass().getAnnotation(WorkingFolder.class);
        List<String> files = command.options().stream()
                .filter(option -> option.type() == Path.class)
                .map(OptionSpec::longestName)
                .sorted()
                .toList();
        if (folder == null && (files.contains("--config") || files.contains("--rules"))) {
            throw new IllegalStateException(
                    "the command " + name + " has --config or --rules, so its class needs @WorkingFolder");
        }
        return folder == null || folder.value() == WorkingFolder.Of.CALLER
                ? Optional.empty()
                : Optional.of(name + ":" + folder.value() + ":" + String.join(" ", files));
    }
}
