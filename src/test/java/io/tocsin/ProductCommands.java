package io.tocsin;

import io.tocsin.cli.Cli;
import io.tocsin.cli.output.Terminal;

/** Runs commands with the services of the product, as {@link Main} does, without ending the process. */
public final class ProductCommands {
    private ProductCommands() {}

    /** Runs a command line and returns its exit code. */
    public static int run(Terminal terminal, String... words) {
        return Cli.run(words, terminal, Main.services());
    }
}
