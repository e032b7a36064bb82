/**
 * The command line. Each command is a class that extends {@link io.tocsin.cli.command.Subcommand}, or {@link io.tocsin.cli.command.RemoteCommand} if it calls a
 * running member, and prints through {@link io.tocsin.cli.command.Reply}. Remote commands use only the JDK's HTTP client, so that they start
 * fast.
 *
 * <p>This package may not import the root package, which hands it the services that it runs. Of {@code api} it may
 * import only the accounts and the settings.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>The options, help and output of a command are in the class of its name, such as {@link io.tocsin.cli.rules.WhyNotCommand}.
 *       {@link Cli} lists the commands.
 *   <li>A subcommand is in the file of its command, except for {@link io.tocsin.cli.oncall.NotifyStatusCommand},
 *       {@link io.tocsin.cli.oncall.NotifyPreviewCommand}, {@link io.tocsin.cli.rules.RulesDiffCommand}, {@link io.tocsin.cli.rules.NewRuleCommand}, {@link io.tocsin.cli.oncall.WaysCommand} and
 *       {@link io.tocsin.cli.oncall.FeedCommand}.
 *   <li>{@link io.tocsin.cli.command.Output} has the options that commands share, and {@link io.tocsin.cli.command.ApiOption} those of commands that call a member.
 *   <li>{@link io.tocsin.cli.command.ApiClient} calls a member and words the errors of that. {@link UsageErrors} words mistakes in a command
 *       line.
 *   <li>{@link io.tocsin.cli.output.AlertTable} has the columns of {@code alerts}, and {@link io.tocsin.cli.output.AlertRows} the form for a narrow terminal.
 *       {@link io.tocsin.cli.output.OpenProblem} folds open alerts into problems.
 *   <li>{@link io.tocsin.cli.alerts.AlertFilter} has the filters of {@code alerts}, {@code ack} and others. {@link io.tocsin.cli.alerts.AlertSelection} acts on
 *       several alerts.
 *   <li>{@link io.tocsin.cli.alerts.WatchScreen} draws the screen of {@code watch}, and {@link io.tocsin.cli.alerts.WatchLines} writes its lines to a pipe.
 *   <li>{@link io.tocsin.cli.oncall.RouteCommand} prints the result of {@code route test}.
 *   <li>{@link io.tocsin.cli.run.check.ReferenceCheck} finds the unknown receivers and actions that {@code check} warns about, and
 *       {@link io.tocsin.cli.run.check.RotaCheck} the gaps in rotas.
 * </ul>
 */
package io.tocsin.cli;
