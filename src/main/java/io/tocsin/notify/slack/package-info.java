/**
 * The receiver {@code slack}, which sends to an incoming webhook or as an app, and takes what people respond there.
 * This package imports no other kind of receiver.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link SlackMessage}, {@link SlackButton} and {@link SlackDigest} write a message, its buttons and a digest.
 *   <li>{@link SlackMentions} adds the people on call.
 *   <li>{@link SlackReceiver} sends to an incoming webhook, and {@link SlackAppReceiver} as an app.
 *   <li>{@link SlackAnswerVerticle} takes what people respond in Slack.
 * </ul>
 */
package io.tocsin.notify.slack;
