package io.tocsin.cli.admin;

import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Terminal;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code completion}. */
@Command(
        name = "completion",
        description = {
            "Print a completion script for the shell.",
            "It completes commands, options and their values.",
            "",
            "bash:  source <(./tocsin completion bash)",
            "       or save it as ~/.local/share/bash-completion/completions/tocsin",
            "zsh:   source <(./tocsin completion zsh)  in ~/.zshrc, after compinit",
            ""
        },
        footer = {"", "Example:", "  ./tocsin completion bash > tocsin.bash"})
public final class CompletionCommand implements Callable<Integer> {
    private static final List<String> SHELLS = List.of("bash", "zsh");

    private final Terminal terminal;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "bash|zsh", completionCandidates = Shells.class, description = "The shell.")
    private String shell;

    /** Completion candidates of the parameter. */
    static final class Shells implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return SHELLS.iterator();
        }
    }

    /** The command prints its script on this terminal. */
    public CompletionCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        if (!SHELLS.contains(shell)) {
            throw Exit.failure("unknown shell " + shell + "; expected " + String.join(" or ", SHELLS));
        }
        // the script works in both shells
        terminal.out().print(AutoComplete.bash("tocsin", spec.root().commandLine()));
        return 0;
    }
}
