package io.tocsin.cli.command;

import io.tocsin.cli.output.Terminal;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * The base of the commands below {@code tocsin}. It adds the output options, and provides terminal, services and reply
 * before {@link #run} is called.
 */
public abstract class Subcommand implements Callable<Integer> {
    /** The command as picocli has parsed it. */
    @Spec
    protected CommandSpec spec;

    /** The options for output that all commands have. */
    @Mixin
    protected Output output;

    /** The streams and the environment of this run. */
    protected Terminal terminal;
    /** What the root package runs on behalf of commands. */
    protected ProductServices services;
    /** Prints the result in the format that the user chose. */
    protected Reply reply;

    /**
     * Runs the command.
     *
     * @return 0, or {@link io.tocsin.cli.output.Exit#NEGATIVE} for a negative result that is printed already
     * @throws io.tocsin.cli.output.Exit to end with a message
     */
    protected abstract int run() throws Exception;

    @Override
    public final Integer call() throws Exception {
        TocsinCommand root = (TocsinCommand) spec.root().userObject();
        if (spec.parent().userObject() instanceof Subcommand parent) {
            output.inherit(parent.output);
        }
        terminal = root.terminal;
        services = root.services;
        reply = new Reply(terminal, output);
        return run();
    }
}
