package io.tocsin.cli;

import io.tocsin.model.DidYouMean;
import io.tocsin.model.Text;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Words the mistakes that the parser finds in a command line like all other errors: what was found, and what is allowed. */
final class UsageErrors {
    private UsageErrors() {}

    /**
     * One line, without control characters.
     *
     * @param words the whole command line
     */
    static String text(ParameterException problem, List<String> words) {
        return Text.clean(describe(problem, words));
    }

    private static String describe(ParameterException problem, List<String> words) {
        if (problem instanceof UnmatchedArgumentException unmatched
                && !unmatched.getUnmatched().isEmpty()) {
            return unknown(
                    unmatched.getUnmatched().get(0), problem.getCommandLine().getCommandSpec(), words);
        }
        if (problem instanceof OverwrittenOptionException twice) {
            return name(twice.getOverwritten()) + " is given more than once";
        }
        String message = String.valueOf(problem.getMessage()).replaceFirst("^Error: ", "");
        if (problem instanceof MissingParameterException missing
                && !missing.getMissing().isEmpty()) {
            return missing(missing.getMissing(), message);
        }
        ArgSpec argument = problem.getArgSpec();
        if (argument == null || problem.getValue() == null) {
            return message;
        }
        String found = name(argument) + " " + Text.cut(problem.getValue(), 60) + ": ";
        if (argument.typeInfo().isMap()) {
            return found + "has no value; write " + Text.cut(problem.getValue(), 60) + "=VALUE";
        }
        if (List.of(int.class, Integer.class, long.class, Long.class).contains(argument.type())) {
            return found + "is not a whole number";
        }
        if (List.of(double.class, Double.class).contains(argument.type())) {
            return found + "is not a number";
        }
        return problem.getCause() == null ? message : found + problem.getCause().getMessage();
    }

    private static String unknown(String word, CommandSpec command, List<String> words) {
        if (word.startsWith("-") && word.length() > 1) {
            // the value can be a secret
            String option = word.replaceFirst("(?s)=.*", "");
            CommandSpec meant = lastCommand(command.root(), words);
            OptionSpec later = meant == command ? null : meant.optionsMap().get(option);
            if (later != null) {
                return option + " belongs after the command; write ./" + meant.qualifiedName() + " " + option
                        + (later.arity().max() == 0 ? "" : " " + later.paramLabel());
            }
            List<String> known = command.options().stream()
                    .sorted(Comparator.comparing(HelpPages::commonRank))
                    .flatMap(each -> Arrays.stream(each.names()))
                    .filter(name -> name.startsWith("--"))
                    .toList();
            return "unknown option " + option + meant(option, known);
        }
        if (!command.subcommands().isEmpty()) {
            return "unknown command " + word + meant(word, command.subcommands().keySet());
        }
        return "unexpected argument \"" + Text.cut(word, 60) + "\"; put a text with blanks in quotes";
    }

    /** The command that the words lead to, whatever stands between its names. */
    private static CommandSpec lastCommand(CommandSpec root, List<String> words) {
        CommandSpec command = root;
        for (String word : words) {
            if (command.subcommands().containsKey(word)) {
                command = command.subcommands().get(word).getCommandSpec();
            }
        }
        return command;
    }

    /** Suggests the word that differs by a typing error, else one that begins with what was typed. */
    private static String meant(String found, Collection<String> known) {
        Optional<String> near = DidYouMean.of(found, known)
                .or(() -> known.stream().filter(word -> word.startsWith(found)).findFirst());
        return DidYouMean.question(near);
    }

    private static String missing(List<ArgSpec> arguments, String message) {
        ArgSpec first = arguments.get(0);
        // the parser has one exception for an option that is missing and for one that lacks its value
        if (first.isOption() && !message.startsWith("Missing required option")) {
            return name(first) + " has no value; write " + name(first) + " " + first.paramLabel();
        }
        return arguments.stream().map(UsageErrors::name).collect(Collectors.joining(" and "))
                + (arguments.size() == 1 ? " is missing" : " are missing");
    }

    private static String name(ArgSpec argument) {
        return argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
    }
}
