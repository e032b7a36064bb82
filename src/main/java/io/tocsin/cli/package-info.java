/**
 * The command line. Each command is a class that extends {@link Subcommand}, or {@link RemoteCommand} if it calls a
 * running member, and prints through {@link Reply}. Remote commands use only the JDK's HTTP client, so that they start
 * fast.
 *
 * <p>This package may not import the root package, which hands it the services that it runs. Of {@code api} it may
 * import only the accounts and the settings.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>The options, help and output of a command are in the class of its name, such as {@link WhyNotCommand}.
 *       {@link Cli} lists the commands.
 *   <li>A subcommand is in the file of its command, except for {@link NotifyStatusCommand},
 *       {@link NotifyPreviewCommand}, {@link RulesDiffCommand}, {@link NewRuleCommand}, {@link WaysCommand} and
 *       {@link FeedCommand}.
 *   <li>{@link Output} has the options that commands share, and {@link ApiOption} those of commands that call a member.
 *   <li>{@link ApiClient} calls a member and words the errors of that. {@link UsageErrors} words mistakes in a command
 *       line.
 *   <li>{@link AlertTable} has the columns of {@code alerts}, and {@link AlertRows} the form for a narrow terminal.
 *       {@link OpenProblem} folds open alerts into problems.
 *   <li>{@link AlertFilter} has the filters of {@code alerts}, {@code ack} and others. {@link AlertSelection} acts on
 *       several alerts.
 *   <li>{@link WatchScreen} draws the screen of {@code watch}, and {@link WatchLines} writes its lines to a pipe.
 *   <li>{@link RouteCommand} prints the result of {@code route test}.
 *   <li>{@link ReferenceCheck} finds the unknown receivers and actions that {@code check} warns about, and
 *       {@link RotaCheck} the gaps in rotas.
 * </ul>
 */
package io.tocsin.cli;
