package io.tocsin.cli.admin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.api.access.AccountChanges.Summary;
import io.tocsin.api.access.AccountsSettings;
import io.tocsin.cli.command.ConfigOptions;
import io.tocsin.cli.command.Subcommand;
import io.tocsin.cli.command.WorkingFolder;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.ServerTimes;
import io.tocsin.cli.output.Table;
import io.tocsin.config.ConfigProblems;
import io.tocsin.config.LoadedConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The base of the commands that read or change the file of users, or that of tokens. */
@WorkingFolder(WorkingFolder.Of.SERVICE)
abstract class AccountSubcommand extends Subcommand {
    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "Accounts file. Default: accounts.users_file or accounts.tokens_file of the configuration.")
    private Path file;

    @Mixin
    private ConfigOptions config;

    /** Runs the command; the message of an {@link IllegalArgumentException} is shown to the user. */
    abstract int runChecked();

    @Override
    protected final int run() {
        try {
            return runChecked();
        } catch (IllegalArgumentException invalid) {
            throw Exit.failure(invalid.getMessage());
        }
    }

    final Path usersFile() {
        return file != null ? file : named(settings().users(), "users");
    }

    final Path tokensFile() {
        return file != null ? file : named(settings().tokens(), "tokens");
    }

    /** Prints accounts and returns the exit code: 1 if there are none. */
    final int list(List<Summary> accounts, Function<Summary, ObjectNode> document, Table table) {
        reply.print(
                () -> Json.array(accounts.stream().map(document).toList()),
                accounts.stream().map(Summary::name).toList(),
                table.isEmpty() ? () -> {} : () -> reply.table(table));
        return accounts.isEmpty() ? Exit.NEGATIVE : 0;
    }

    static ObjectNode document(Summary account) {
        ObjectNode document = Json.object().put("name", account.name()).put("role", account.role());
        if (!account.matchers().isEmpty()) {
            account.matchers().forEach(document.putArray("matchers")::add);
        }
        return document;
    }

    /** The role of an account with its matchers, such as {@code responder for team="web"}. */
    static String rights(Summary account) {
        return account.role() + MatchOption.limit(account.matchers());
    }

    /** The configuration; empty if it has mistakes, which do not matter to a command that was given its file. */
    final Optional<LoadedConfig> configuration() {
        try {
            return Optional.of(config.load(terminal, null, null, null));
        } catch (ConfigProblems mistakes) {
            return Optional.empty();
        }
    }

    /** Writes times in the {@code time_zone} of the configuration; in UTC if that has mistakes. */
    final ServerTimes times() {
        return configuration()
                .map(loaded -> new ServerTimes(loaded.settings().report().zone()))
                .orElse(ServerTimes.UTC);
    }

    private AccountsSettings settings() {
        return config.valid(terminal, null, "correct them, or set the file with --file")
                .settings()
                .http()
                .accounts();
    }

    private static Path named(Path path, String what) {
        if (path == null) {
            throw Exit.failure("accounts." + what + "_file is not set; add accounts: {" + what + "_file: secrets/"
                    + what + "} to config/tocsin.yaml, or set the file with --file");
        }
        return path;
    }
}
