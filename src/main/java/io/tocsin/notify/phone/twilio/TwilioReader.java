package io.tocsin.notify.phone.twilio;

import static io.tocsin.platform.settings.Key.Attribute.REQUIRED;

import io.tocsin.notify.phone.PhoneKind;
import io.tocsin.platform.settings.ConfigSection;

/** Reads the keys of the section {@code phone} that describe an account at Twilio. */
public final class TwilioReader implements PhoneKind.AccountReader {
    @Override
    public TwilioSettings read(ConfigSection phone, String api, boolean callbacks) {
        if (phone.has("api_key_sid") || phone.has("api_key_secret")) {
            phone.declare("api_key_sid", REQUIRED, "write the SID of the key that api_key_secret belongs to")
                    .declare("api_key_secret", REQUIRED, "write the secret that Twilio showed with the key");
            phone.declare(
                    "auth_token",
                    REQUIRED,
                    callbacks
                            ? "Twilio signs its callbacks with it, so set callback_url: none, or write the Auth Token"
                            : null);
        } else {
            phone.declare("auth_token", REQUIRED, "write the Auth Token of Twilio's console");
        }
        if (!phone.has("sms_from") && !phone.has("messaging_service_sid")) {
            phone.declare("from", REQUIRED, "write a number of the account, such as \"+15551234567\"");
        }
        return phone.with("api", api).build(TwilioSettings.class);
    }
}
