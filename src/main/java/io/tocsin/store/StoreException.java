package io.tocsin.store;

import io.tocsin.platform.call.UnavailableException;

/** An operation of the store failed; the message says where, what was found and what to do. */
public class StoreException extends UnavailableException {
    private static final long serialVersionUID = 1;

    /** With a message for users and its cause, or null. */
    public StoreException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Wraps a fault, unless it is a store exception already. */
    static StoreException of(String what, Throwable fault) {
        return fault instanceof StoreException known
                ? known
                : new StoreException(what + " failed: " + SqlErrors.text(fault), fault);
    }
}
