package io.tocsin.cli;

import io.tocsin.cli.output.Terminal;
import java.util.ServiceLoader;
import picocli.CommandLine;

/** Provides {@code tocsin bench} from its own jar; found by {@link ServiceLoader}. */
public interface CommandProvider {
    /** Creates the command with its subcommands. */
    CommandLine bench(Terminal terminal);
}
