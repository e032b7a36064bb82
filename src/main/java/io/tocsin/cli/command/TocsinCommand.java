package io.tocsin.cli.command;

import io.tocsin.cli.output.Terminal;
import picocli.CommandLine.Command;

/** The command {@code tocsin}, the parent of all others; it holds their terminal and services. */
@Command(
        name = "tocsin",
        description = {
            "Monitors clusters, sends alerts, and escalates until a person acknowledges.",
            "",
            "Start with ./tocsin run, and open http://127.0.0.1:8626 in your browser.",
            "Then name your servers and sites: ./tocsin add web-1 https://shop.example.org"
        },
        footer = {
            "",
            "Exit codes: 0 success; 1 a negative result, such as a failed scenario, an unknown alert, or mistakes that check"
                    + " finds; 2 wrong usage, a configuration with which run cannot start, or no connection.",
            "",
            "./tocsin help handbook lists the pages to read first, in their order.",
            "./tocsin help COMMAND shows the options of a command, and examples.",
            "./tocsin help WORDS searches the manual, as in ./tocsin help forgot password.",
            "./tocsin --version shows the version."
        })
public final class TocsinCommand extends CommandGroup {
    final Terminal terminal;
    final ProductServices services;

    /** All subcommands use this terminal and these services. */
    public TocsinCommand(Terminal terminal, ProductServices services) {
        this.terminal = terminal;
        this.services = services;
    }
}
