/**
 * The commands about who is on call and who is notified. This package may not import {@code cli.alerts}, which uses it.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link OnCallCommand} has the subcommands of {@code oncall}, except for {@link SwapCommand}, {@link AwayCommand},
 *       {@link WaysCommand} and {@link FeedCommand}.
 *   <li>{@link PageCommand} pages a rota or a person, and follows what becomes of that.
 *   <li>{@link RouteCommand} prints the result of {@code route test}, and {@link NotifyCommand} sends test messages.
 * </ul>
 */
package io.tocsin.cli.oncall;
