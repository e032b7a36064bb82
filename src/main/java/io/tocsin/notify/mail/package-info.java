/**
 * The receiver {@code mail}, which sends by SMTP. This package imports no other kind of receiver.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link MailContent}, {@link MailBody} and {@link MailHeaders} write the content, the HTML and the headers of a
 *       mail.
 *   <li>{@link MailTransport} speaks SMTP and interprets the server's replies. {@link AccessTokens} logs in by OAuth.
 * </ul>
 */
package io.tocsin.notify.mail;
