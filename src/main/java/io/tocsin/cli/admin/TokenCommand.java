package io.tocsin.cli.admin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.api.access.AccountChanges;
import io.tocsin.api.access.AccountChanges.Summary;
import io.tocsin.cli.command.CommandGroup;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.ServerTimes;
import io.tocsin.cli.output.Table;
import io.tocsin.model.Text;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code token}. */
@Command(
        name = "token",
        description = {
            "Manage API tokens of programs.",
            "These commands use tokens too. A running Tocsin applies changes within seconds."
        },
        subcommands = {TokenCommand.Create.class, TokenCommand.ListTokens.class, TokenCommand.Revoke.class},
        footer = {"", "Example:", "  ./tocsin token create shop --role ingest > shop.token"})
public final class TokenCommand extends CommandGroup {
    /** The command {@code token create}. */
    @Command(
            name = "create",
            description = {
                "Create a token and print it once; only its hash is stored.",
                "Store it in a file that only the program can read."
            },
            footer = {
                "",
                "Examples:",
                "  ./tocsin token create shop --role ingest > shop.token",
                "  ./tocsin token create dashboard --role viewer --expires 90d"
            })
    static final class Create extends AccountSubcommand {
        @Parameters(paramLabel = "NAME", description = "Name of the program.")
        private String name;

        @Option(
                names = "--role",
                paramLabel = "ROLE",
                required = true,
                description =
                        "Role: ingest sends telemetry, viewer reads, responder also acknowledges, admin may do everything.")
        private String role;

        @Option(
                names = "--expires",
                paramLabel = "DURATION",
                description = "Lifetime, such as 90d. Default: no expiry.")
        private String expires;

        @Mixin
        private MatchOption match;

        @Override
        int runChecked() {
            Path file = tokensFile();
            Instant now = Instant.ofEpochSecond(terminal.clock().instant().getEpochSecond());
            Instant expiry = expiry(now);
            Summary account = new Summary(name, role, expiry, AccountChanges.check(name, role, match.matchers()));
            String token = AccountChanges.createToken(file, name, role, now, expiry, account.matchers());
            reply.print(() -> withExpiry(account).put("token", token), () -> reply.line(token));
            reply.note("created token " + name + " with role " + rights(account)
                    + (expiry == null ? "" : ", valid until " + times().minute(expiry.toString()))
                    + "; only its hash is stored, in " + file);
            return 0;
        }

        private Instant expiry(Instant now) {
            if (expires == null) {
                return null;
            }
            try {
                Instant expiry = now.plus(Text.duration(expires));
                if (expiry.isAfter(now)) {
                    return expiry;
                }
            } catch (IllegalArgumentException invalid) {
                throw Exit.failure("--expires: " + invalid.getMessage());
            }
            throw Exit.failure("--expires: expected more than 0s");
        }
    }

    /** The command {@code token list}. */
    @Command(
            name = "list",
            description = "List tokens with their roles and expiry.",
            footer = {"", "Example:", "  ./tocsin token list"})
    static final class ListTokens extends AccountSubcommand {
        @Override
        int runChecked() {
            List<Summary> tokens = AccountChanges.tokens(tokensFile());
            Table table = new Table("NAME", "ROLE", "EXPIRES");
            ServerTimes times = times();
            tokens.forEach(token -> table.row(token.name(), rights(token), expiry(token.expires(), times)));
            return list(tokens, TokenCommand::withExpiry, table);
        }

        private String expiry(Instant expires, ServerTimes times) {
            return expires == null
                    ? "never"
                    : times.minute(expires.toString())
                            + (terminal.clock().instant().isBefore(expires) ? "" : " (expired)");
        }
    }

    /** The command {@code token revoke}. */
    @Command(
            name = "revoke",
            description = {"Revoke a token.", "Exits with 1 if the token does not exist."},
            footer = {"", "Example:", "  ./tocsin token revoke shop"})
    static final class Revoke extends AccountSubcommand {
        @Parameters(paramLabel = "NAME", description = "Name of the program.")
        private String name;

        @Override
        int runChecked() {
            Path file = tokensFile();
            if (!AccountChanges.revokeToken(file, name)) {
                throw Exit.negative("no token " + name + " in " + file);
            }
            reply.note("revoked token " + name);
            return 0;
        }
    }

    private static ObjectNode withExpiry(Summary token) {
        return AccountSubcommand.document(token).put("expires_at", Objects.toString(token.expires(), null));
    }
}
