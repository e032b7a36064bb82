/**
 * Calls and SMS to a person, and what the person responds there, with any provider. This package imports no provider
 * and no other kind of receiver.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link CallText} and {@link SmsText} word a call and an SMS. {@link SmsCoding} has the length and alphabet of
 *       an SMS.
 *   <li>{@link CallDialogue} has the keys in a call, and {@link PhoneAnswers} confirms a key or a reply.
 *   <li>{@link PhoneAnswerVerticle} takes the replies to an SMS, and {@link SmsReply} has their words.
 *   <li>{@link PhoneHealth} decides when calls or SMS to a person count as failing, and {@link HourlyLimit} how many
 *       are made in an hour.
 *   <li>Another provider is a {@link PhoneProvider} like {@code notify/phone/twilio/TwilioProvider.java}, with a reader
 *       like {@code notify/phone/twilio/TwilioReader.java} that {@code config/Kinds.java} hands to {@link PhoneKind}.
 * </ul>
 */
package io.tocsin.notify.phone;
