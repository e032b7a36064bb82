/**
 * Twilio as the provider of calls and SMS, with its REST API, TwiML and signatures. This package imports no kind of
 * receiver but {@code notify.phone}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link TwilioReports} says what Twilio's states and errors mean.
 * </ul>
 */
package io.tocsin.notify.phone.twilio;
