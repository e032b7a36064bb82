package io.tocsin.cli.command;

import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Terminal;
import io.tocsin.model.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The option {@code --by}: the name recorded for an action. */
public final class ActorOption {
    private static final Path HOSTNAME_FILE = Path.of("/proc/sys/kernel/hostname");

    @Option(
            names = "--by",
            paramLabel = "NAME",
            description =
                    "Name to record for this action. Default: user@host. With a token, the account's name is recorded.")
    private String by;

    /** The value of {@code --by}, or else {@code user@host}. A blank value ends the command with an error. */
    public String name(Terminal terminal) {
        if (by != null && by.isBlank()) {
            throw Exit.failure("--by: is empty; expected a name");
        }
        return by != null
                ? by
                : Text.clean(terminal.env("USER", System.getProperty("user.name"))) + "@" + host(terminal);
    }

    private static String host(Terminal terminal) {
        try {
            return Files.isReadable(HOSTNAME_FILE)
                    ? Files.readString(HOSTNAME_FILE).trim()
                    : terminal.env("HOSTNAME", "localhost");
        } catch (IOException e) {
            return "localhost";
        }
    }
}
