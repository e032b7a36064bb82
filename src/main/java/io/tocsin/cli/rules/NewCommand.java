package io.tocsin.cli.rules;

import io.tocsin.cli.command.CommandGroup;
import picocli.CommandLine.Command;

/** The command {@code new}, the parent of {@code new rule} and {@code new scenario}. */
@Command(
        name = "new",
        description = "Create a rule from a template, or a scenario from an alert.",
        subcommands = {NewRuleCommand.class, NewScenarioCommand.class},
        footer = {
            "",
            "Examples:",
            "  ./tocsin new rule threshold queue_depth",
            "  ./tocsin new scenario --from 3f2a --noise"
        })
public final class NewCommand extends CommandGroup {}
