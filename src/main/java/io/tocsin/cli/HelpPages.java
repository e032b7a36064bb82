package io.tocsin.cli;

import io.tocsin.cli.command.ApiOption;
import io.tocsin.cli.command.Output;
import io.tocsin.cli.output.Columns;
import io.tocsin.platform.process.ProductVersion;
import java.lang.reflect.Field;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Sets up {@code --help} of all commands. The options for output and connection are explained once, by {@code tocsin --help};
 * a command only names those that it has.
 */
final class HelpPages {
    private static final int NAME_WIDTH = 12;

    /** The commands of the top level by task, in the order of {@code tocsin --help} and {@code docs/reference/commands.md}. */
    private static final List<Group> GROUPS = List.of(
            new Group("Run Tocsin", "init run demo status check reload config import"),
            new Group("Alerts", "alerts watch why ack unack escalate resolve note silence hands-off report"),
            new Group("On call and notifications", "oncall page route notify"),
            new Group("Sources", "add remove targets checkin webhook change forget"),
            new Group("Rules", "rules new try test why-not tune replay"),
            new Group("Administration", "expose user token key backup restore bench completion help"));

    private HelpPages() {}

    /** @param commands their names, separated by blanks */
    private record Group(String title, String commands) {}

    @Command(sortOptions = false)
    private static final class CommonOptions {
        @Mixin
        private Output output;

        @Mixin
        private ApiOption server;
    }

    /** Adds {@code --help} to a command and those below it, and {@code --version} to the topmost. */
    static void addTo(CommandLine line) {
        CommandSpec spec = line.getCommandSpec();
        spec.addOption(OptionSpec.builder("-h", "--help")
                .usageHelp(true)
                .description("Show this help.")
                .build());
        spec.version("tocsin " + ProductVersion.running().description());
        spec.usageMessage().sortOptions(false).abbreviateSynopsis(true);
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_SYNOPSIS, HelpPages::synopsis);
        if (spec.parent() == null) {
            spec.addOption(OptionSpec.builder("-V", "--version")
                    .versionHelp(true)
                    .description("Show the version.")
                    .build());
            line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_FOOTER_HEADING, HelpPages::commonOptions);
            line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, help -> "");
            line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, help -> "");
            line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, HelpPages::groupedCommands);
        } else {
            line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, HelpPages::ownOptions);
        }
        line.getSubcommands().values().forEach(HelpPages::addTo);
    }

    /** The short synopsis, with the options that are required. */
    private static String synopsis(Help help) {
        String required = help.commandSpec().options().stream()
                .filter(option -> option.required() && option.group() == null)
                .map(option -> option.longestName() + "=" + option.paramLabel() + " ")
                .collect(Collectors.joining());
        return help.synopsis(help.synopsisHeadingLength()).replace("[OPTIONS]", required + "[OPTIONS]");
    }

    /** A line for each command, with the first line of its description. */
    private static String groupedCommands(Help help) {
        StringBuilder text = new StringBuilder();
        for (Group group : GROUPS) {
            text.append('\n').append(group.title()).append(":\n");
            for (String name : group.commands().split(" ")) {
                CommandSpec command = help.commandSpec().subcommands().get(name).getCommandSpec();
                text.append("  ")
                        .append(help.colorScheme().commandText(Columns.pad(name, NAME_WIDTH)))
                        .append(command.usageMessage().description()[0])
                        .append('\n');
            }
        }
        return text.toString();
    }

    private static String commonOptions(Help help) {
        return "\nCommon options, after the command:\n"
                + new Help(CommandSpec.forAnnotatedObject(new CommonOptions()), help.colorScheme()).optionList();
    }

    /** The place of an option among the common ones; negative for an option of the command itself. */
    static int commonRank(OptionSpec option) {
        return option.userObject() instanceof Field field
                ? List.of(ApiOption.class, Output.class).indexOf(field.getDeclaringClass())
                : -1;
    }

    private static String ownOptions(Help help) {
        List<OptionSpec> common = help.commandSpec().options().stream()
                .filter(option -> commonRank(option) >= 0)
                .sorted(Comparator.comparing(HelpPages::commonRank))
                .toList();
        List<OptionSpec> own = help.commandSpec().options().stream()
                .filter(option -> !option.hidden() && !common.contains(option))
                .toList();
        String names = common.stream().map(OptionSpec::shortestName).collect(Collectors.joining(", "));
        return help.optionListExcludingGroups(own)
                + help.optionListGroupSections()
                + (common.isEmpty() ? "" : "Also " + names + "; see ./tocsin --help.\n");
    }
}
