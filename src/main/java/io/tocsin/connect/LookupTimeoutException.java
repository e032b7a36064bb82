package io.tocsin.connect;

import java.net.SocketTimeoutException;

/** The time to connect was over before the resolver had answered. */
final class LookupTimeoutException extends SocketTimeoutException {
    private static final long serialVersionUID = 1;

    LookupTimeoutException(String message) {
        super(message);
    }
}
