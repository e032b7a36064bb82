package io.tocsin.notify.webpush;

import io.tocsin.notify.WaySettings;
import io.tocsin.notify.template.WordingSettings;
import io.tocsin.recipients.ContactMethodKind;
import java.time.Duration;
import java.time.ZoneId;

/**
 * The receiver that notifies the devices of one person.
 *
 * @param zone the time zone of the person
 * @param push what all people share
 */
public record PushWaySettings(String person, ZoneId zone, WebPushSettings push) implements WaySettings {
    @Override
    public ContactMethodKind way() {
        return ContactMethodKind.PUSH;
    }

    @Override
    public boolean confirmsTests(boolean signing) {
        return signing;
    }

    /** More than a person reads; what exceeds it comes as a digest. */
    @Override
    public Rate rate() {
        return new Rate(30, Duration.ofMinutes(1));
    }

    /** So that it gets the end of each alert that has a notification. */
    @Override
    public boolean updatesInPlace() {
        return true;
    }

    @Override
    public WordingSettings wording() {
        return new WordingSettings(null, null, zone, false, true);
    }
}
