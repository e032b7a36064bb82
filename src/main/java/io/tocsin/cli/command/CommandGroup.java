package io.tocsin.cli.command;

import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that only has subcommands; without one it fails and lists them. */
public abstract class CommandGroup implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Override
    public final Integer call() {
        if (spec.parent() == null) {
            throw new CommandLine.ParameterException(spec.commandLine(), "no command given; start with ./tocsin run");
        }
        throw new CommandLine.ParameterException(
                spec.commandLine(),
                "no command given; expected: "
                        + String.join(", ", spec.subcommands().keySet()));
    }
}
