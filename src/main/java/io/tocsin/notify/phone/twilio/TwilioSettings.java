package io.tocsin.notify.phone.twilio;

import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.phone.PhoneProvider;
import io.tocsin.notify.phone.PhoneSettings;
import io.tocsin.platform.secret.Secret;

/**
 * An account at Twilio.
 *
 * @param accountSid {@code AC} and 32 hexadecimal digits
 * @param authToken signs Twilio's requests, and logs in unless there is an API key; null if it is needed for neither
 * @param from a number of the account, {@code +15551234567}; null if there are SMS only
 * @param api base address of the REST API, {@code https://api.twilio.com}
 * @param smsFrom the sender of SMS: another number, or a name such as {@code Tocsin}; null for {@code from} or the messaging service
 * @param messagingServiceSid {@code MG} and 32 hexadecimal digits; null to send SMS without a messaging service
 * @param apiKeySid {@code SK} and 32 hexadecimal digits; null to log in with the auth token
 * @param apiKeySecret that of the API key; null without one
 */
public record TwilioSettings(
        String accountSid,
        Secret authToken,
        String from,
        String api,
        String smsFrom,
        String messagingServiceSid,
        String apiKeySid,
        Secret apiKeySecret)
        implements PhoneSettings.Account {
    @Override
    public PhoneProvider provider(String callbacks, ReceiverServices services) {
        return new TwilioProvider(this, callbacks, services);
    }

    @Override
    public boolean calls() {
        return from != null;
    }

    @Override
    public boolean takesReplies() {
        return smsFrom == null || smsFrom.matches("\\+\\d+");
    }

    /** The sender that a request for an SMS names; null if the messaging service chooses it. */
    String smsSender() {
        return smsFrom == null && messagingServiceSid == null ? from : smsFrom;
    }
}
