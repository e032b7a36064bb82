package io.tocsin.recipients;

import io.tocsin.model.Wire;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A way by which Tocsin itself reaches a person. The configuration derives a receiver for each person and each way whose service
 * it has, named like {@code ann/sms}; no other receiver has a slash in its name.
 */
public enum ContactMethodKind implements Wire {
    /** A notification on the devices on which the person has switched them on. */
    PUSH,
    /** A text message to the person's number. */
    SMS,
    /** A call to the person's number. */
    CALL;

    /** The way that is spelled like this; empty if there is none. */
    public static Optional<ContactMethodKind> named(String word) {
        return Stream.of(values()).filter(way -> way.wire().equals(word)).findFirst();
    }

    /** The way behind the name of a receiver; empty for a receiver of the section {@code receivers}. */
    public static Optional<ContactMethodKind> of(String receiver) {
        return isWay(receiver) ? named(receiver.substring(receiver.indexOf('/') + 1)) : Optional.empty();
    }

    /** Whether a receiver is a way of a person. */
    public static boolean isWay(String receiver) {
        return receiver.indexOf('/') >= 0;
    }

    /** The person whose way a receiver {@linkplain #isWay is}. */
    public static String person(String receiver) {
        return receiver.substring(0, receiver.indexOf('/'));
    }

    /** The name of the receiver that is this way of a person. */
    public String receiver(String person) {
        return person + "/" + wire();
    }

    /** Whether it leads to the person's phone number. */
    public boolean needsNumber() {
        return this != PUSH;
    }
}
