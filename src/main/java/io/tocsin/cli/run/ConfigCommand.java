package io.tocsin.cli.run;

import io.tocsin.cli.command.CommandGroup;
import io.tocsin.cli.command.Subcommand;
import io.tocsin.cli.output.Json;
import io.tocsin.config.Kinds;
import io.tocsin.platform.files.FileText;
import io.tocsin.platform.settings.ConfigPage;
import io.tocsin.platform.settings.ConfigReference;
import io.tocsin.platform.settings.ConfigSchema;
import io.tocsin.platform.settings.ShippedFiles;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code config}. It prints what this version declares and reads no file. */
@Command(
        name = "config",
        description = "Print all configuration keys, or their JSON schema.",
        subcommands = {ConfigCommand.Reference.class, ConfigCommand.Schema.class},
        footer = {"", "Example:", "  ./tocsin config reference | less"})
public final class ConfigCommand extends CommandGroup {
    /** The command {@code config reference}. */
    @Command(
            name = "reference",
            description = {
                "Print every key with its meaning, default and example.",
                "The output is a valid configuration file. ./tocsin check --show prints the active values."
            },
            footer = {"", "Example:", "  ./tocsin config reference | less"})
    static final class Reference extends Subcommand {
        @Option(names = "--markdown", description = "Print them as a page of the manual instead of YAML.")
        private boolean markdown;

        @Override
        protected int run() {
            reply.print(
                    () -> ConfigSchema.document(Kinds.KEYS),
                    () -> terminal.out()
                            .print(markdown ? ConfigPage.text(Kinds.KEYS) : ConfigReference.text(Kinds.KEYS)));
            return 0;
        }
    }

    /** The command {@code config schema}. */
    @Command(
            name = "schema",
            description = {
                "Print the JSON schema of the configuration, for editors.",
                "Save it as tocsin.schema.json beside the file, and begin that with the line",
                "# yaml-language-server: $schema=tocsin.schema.json"
            },
            footer = {"", "Example:", "  ./tocsin config schema > config/tocsin.schema.json"})
    static final class Schema extends Subcommand {
        private static final String OF_SCENARIOS = "config/scenario.schema.json";

        @Option(
                names = "--scenarios",
                description = "Print that of scenario files, to be saved as " + OF_SCENARIOS + ".")
        private boolean scenarios;

        @Override
        protected int run() throws IOException {
            reply.styled(
                    scenarios
                            ? FileText.decode(ShippedFiles.read(OF_SCENARIOS).get(OF_SCENARIOS))
                                    .strip()
                            : Json.pretty(ConfigSchema.document(Kinds.KEYS)));
            return 0;
        }
    }
}
