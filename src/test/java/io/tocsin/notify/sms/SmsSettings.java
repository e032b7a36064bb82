package io.tocsin.notify.sms;

import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.template.WordingSettings;
import io.tocsin.platform.secret.Secret;
import java.time.Duration;

/**
 * A receiver of type {@code sms}.
 *
 * @param name the name that rules route to
 * @param url the address of the gateway, a secret
 * @param to a phone number
 * @param wording the title and text of messages
 */
public record SmsSettings(String name, Secret url, String to, WordingSettings wording) implements ReceiverSettings {
    @Override
    public String type() {
        return "sms";
    }

    /** What the gateway accepts. */
    @Override
    public Rate rate() {
        return new Rate(30, Duration.ofMinutes(1));
    }
}
