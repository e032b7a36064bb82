package io.tocsin.notify.phone;

import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.phone.twilio.TwilioProvider;
import io.tocsin.notify.phone.twilio.TwilioSettings;

/** Creates the provider from its settings. A new provider is added here. */
final class PhoneProviders {
    private PhoneProviders() {}

    /** @throws IllegalArgumentException naming the config key, if its address is invalid or not allowed */
    static PhoneProvider of(PhoneSettings settings, ReceiverServices services) {
        String callbacks = settings.callbackUrl() == null ? null : settings.callbackUrl() + PhoneCallbacks.PATH;
        if (settings.account() instanceof TwilioSettings twilio) {
            return new TwilioProvider(twilio, callbacks, services);
        }
        throw new IllegalArgumentException("phone.provider: is unknown; allowed: twilio");
    }
}
