package io.tocsin.notify.phone;

import io.tocsin.notify.Callback;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.recipients.ContactMethodKind;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.List;

/**
 * A service that makes calls and sends SMS. Numbers are in the form of E.164, {@code +436641234567}. Futures fail with a
 * {@link Refusal}. Called on an event loop; must not block.
 *
 * <p>A {@code token} consists of letters, digits, {@code -}, {@code _} and {@code .}. The provider's requests about that call
 * or SMS have to carry it, covered by their signature; null asks for no requests.
 */
public interface PhoneProvider {
    /**
     * Has a number called. A person who takes the call hears the text. If there is a token, an {@link Event.Turn} then asks
     * how the call goes on; a key that is pressed during the text ends it and is part of that turn.
     */
    Future<Report> call(String number, String text, String token);

    /**
     * Has an SMS sent.
     *
     * @param confirmed whether the number is known to be a person's, so that the provider's protection against fraud is not needed
     */
    Future<Report> sms(String number, String text, String token, boolean confirmed);

    /** What has become of a call or an SMS. */
    Future<Report> report(ContactMethodKind way, String reference);

    /** The latest calls or SMS to a number, newest first. Those of the last seconds may be missing. */
    Future<List<Report>> latest(ContactMethodKind way, String number);

    /** As {@link io.tocsin.notify.Receiver#tryConnection}; may fail with any error. */
    default Future<Void> tryConnection() {
        return Future.succeededFuture();
    }

    /** Ends a call that still rings. */
    Future<Report> cancel(String reference);

    /**
     * Checks the signature of a request and reads it.
     *
     * @throws io.vertx.core.eventbus.ReplyException a refusal, if it is forged or malformed
     */
    Event read(Callback.Request request);

    /**
     * The response that goes on with a call.
     *
     * @param text what is said
     * @param token for the {@link Event.Turn} that follows, with the key or after some seconds without one; null ends the call
     */
    Callback.Response say(String text, String token);

    /**
     * The response to any other event.
     *
     * @param text the SMS that answers an {@link Event.Reply}; null for none
     */
    Callback.Response respond(String text);

    /** How far a call or an SMS has come. Stored by name. */
    enum State {
        /** The call is queued or rings; the SMS has not arrived yet. */
        UNDER_WAY,
        /** The call was taken and goes on. */
        CONNECTED,
        /** A person has taken the call, which is over; the SMS has arrived. */
        REACHED,
        /** It has not reached the person this time. */
        MISSED,
        /** The provider has accepted it, and then it or the network has refused it. The next one may get through. */
        REFUSED,
        /** The number cannot be reached in this way until somebody changes something. */
        BAD_NUMBER,
        /** No number can be reached until somebody changes something, such as the balance of the account. */
        BAD_ACCOUNT;

        /** Whether nothing more will happen. */
        public boolean over() {
            return this != UNDER_WAY && this != CONNECTED;
        }

        /** Whether it was stopped on its way, whatever the person did. */
        public boolean failed() {
            return this == REFUSED || this == BAD_NUMBER || this == BAD_ACCOUNT;
        }
    }

    /**
     * What the provider says of a call or an SMS.
     *
     * @param reference its id there
     * @param detail the state for people: {@code the line was busy}
     * @param created when it was requested, by the provider's clock; null if the report does not say
     */
    record Report(String reference, State state, String detail, Instant created) {}

    /** A request of the provider. Any of them may be repeated, and reports come in any order. */
    sealed interface Event {
        /** A call or an SMS has changed its state. */
        record Status(String token, Report report) implements Event {}

        /**
         * A call needs its next text.
         *
         * @param key what was pressed; empty for nothing
         */
        record Turn(String token, String reference, String key) implements Event {}

        /** A number has sent an SMS. */
        record Reply(String reference, String number, String text) implements Event {}

        /** A number has told the provider to send it no SMS, or to send them again. */
        record OptOut(String number, boolean stopped) implements Event {}
    }

    /** A request has failed. The message is for people and has no secret. */
    final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final transient DeliveryResult result;
        private final Scope scope;

        /** What a failure says. */
        public enum Scope {
            /** The request may have been carried out. */
            UNKNOWN,
            /** It was not carried out, because of the number. */
            NUMBER,
            /** It was not carried out, because the provider makes no requests to the address of Tocsin. */
            CALLBACK,
            /** It was not carried out, for another reason. */
            SERVICE
        }

        /** @param result what follows for a notification */
        public Refusal(DeliveryResult result, Scope scope) {
            super(result.text(), null, false, false);
            this.result = result;
            this.scope = scope;
        }

        /** What follows for a notification. */
        public DeliveryResult result() {
            return result;
        }

        /** What the failure says. */
        public Scope scope() {
            return scope;
        }
    }
}
