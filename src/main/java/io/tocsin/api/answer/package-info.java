/**
 * Carries out a person's response to a notification, whether it comes by a signed link or through a service such as
 * Slack. This package imports no route of the API.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link AnswerLinks} makes and checks the link in a notification, and {@link AnswerPage} is the page with the
 *       buttons behind it.
 *   <li>{@link Answers} decides what a response does, and how long it silences. {@link ShownSeverity} limits such a silence.
 *   <li>{@link AlertGroup} reads the group of an alert, and says which of its alerts an acknowledgement would cover.
 *   <li>{@link DigestScope} decides which alerts a press on a message about several stands for, and {@link DigestAnswers}
 *       acknowledges them.
 *   <li>{@link PressJudge} takes the presses that come through ntfy. {@link ButtonTokens} signs them, and {@link OutdatedPress} says
 *       which come too late.
 *   <li>{@link ServiceAnswers} decides who may respond through a service.
 * </ul>
 */
package io.tocsin.api.answer;
