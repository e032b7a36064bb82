package io.tocsin.notify.phone;

import io.tocsin.model.Loopback;
import io.tocsin.notify.MessageLinks;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.WayServiceSettings;
import io.tocsin.notify.WaySettings;
import io.tocsin.recipients.ContactMethodKind;
import java.net.URI;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Set;

/**
 * The section {@code phone}.
 *
 * @param account the provider, and how to log in there
 * @param link the address at which phones reach Tocsin, for the links in an SMS; null for none
 * @param callsPerHour the calls to a person in any hour after which only critical alerts call
 * @param smsPerHour the most SMS to a person in any hour, apart from first ones about critical alerts
 * @param callbackUrl the address at which the provider reaches Tocsin; null for none
 */
public record PhoneSettings(Account account, String link, int callsPerHour, int smsPerHour, String callbackUrl)
        implements WayServiceSettings {
    /** The settings of a {@link PhoneProvider}. */
    public interface Account {
        /** The base address of its API. */
        String api();

        /**
         * Creates the provider.
         *
         * @param callbacks the URL at which it reaches Tocsin; null for none
         * @throws IllegalArgumentException naming the config key, if its address is invalid or not allowed
         */
        PhoneProvider provider(String callbacks, ReceiverServices services);

        /** Whether it has a number to call from. */
        default boolean calls() {
            return true;
        }

        /** Whether a person can reply to the sender of its SMS. */
        default boolean takesReplies() {
            return true;
        }
    }

    /** Whether the provider can send keys, replies and reports: an address of this host serves a provider on this host only. */
    public boolean takesAnswers() {
        return callbackUrl != null && (!isLoopback(callbackUrl) || isLoopback(account.api()));
    }

    PhoneProvider provider(ReceiverServices services) {
        return account.provider(callbackUrl == null ? null : callbackUrl + PhoneKind.CALLBACK_PATH, services);
    }

    @Override
    public boolean hasAnswerLink() {
        return link != null;
    }

    static boolean isLoopback(String url) {
        return Loopback.is(URI.create(url).getHost());
    }

    @Override
    public Set<ContactMethodKind> ways() {
        return account.calls() ? Set.of(ContactMethodKind.SMS, ContactMethodKind.CALL) : Set.of(ContactMethodKind.SMS);
    }

    @Override
    public WaySettings settings(String person, ContactMethodKind way, ZoneId zone) {
        return new Way(this, person, way, zone);
    }

    /**
     * The receiver {@code PERSON/call} or {@code PERSON/sms}.
     *
     * @param zone the time zone of the person
     */
    public record Way(PhoneSettings phone, String person, ContactMethodKind way, ZoneId zone) implements WaySettings {
        /** So slow that all that waits shares a message; {@link #perHour} bounds the costs. */
        @Override
        public Rate rate() {
            return new Rate(100, Duration.ofMinutes(10));
        }

        @Override
        public boolean confirmsTests(boolean signing) {
            return way == ContactMethodKind.CALL
                    ? phone.takesAnswers()
                    : phone.takesAnswers() && phone.account.takesReplies()
                            || signing && MessageLinks.of(phone.link).reachPhones();
        }

        /** The limit of this way. */
        int perHour() {
            return way == ContactMethodKind.CALL ? phone.callsPerHour : phone.smsPerHour;
        }
    }
}
