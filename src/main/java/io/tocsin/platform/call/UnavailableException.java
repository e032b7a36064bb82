package io.tocsin.platform.call;

/**
 * The store cannot do its work at present. HTTP answers such a failure with status 503, and needs to know nothing else about the
 * store for that.
 */
public abstract class UnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** With a message for the log, and its cause or null. */
    protected UnavailableException(String message, Throwable cause) {
        super(message, cause);
    }
}
