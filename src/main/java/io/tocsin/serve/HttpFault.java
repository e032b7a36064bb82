package io.tocsin.serve;

import io.tocsin.model.Text;

/** A request that fails with an HTTP status. The message goes to the client: where, what was found and what is allowed. */
public final class HttpFault extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int status;
    private final String reason;

    /** Without a reason for counters. */
    public HttpFault(int status, String message) {
        this(status, null, message);
    }

    /** With one word under which an intake counts it, such as {@code too_large}. */
    public HttpFault(int status, String reason, String message) {
        // without a stack trace: the fault is an answer, not an error in the code
        super(message, null, false, false);
        this.status = status;
        this.reason = reason;
    }

    /** Status 400. */
    public static HttpFault invalid(String message) {
        return new HttpFault(400, message);
    }

    /** Status 404. */
    public static HttpFault notFound(String message) {
        return new HttpFault(404, message);
    }

    /** Status 503. */
    public static HttpFault busy(String message) {
        return new HttpFault(503, message);
    }

    /** Quotes text of a request for a message: shortened, with control characters escaped. */
    public static String quoted(String found) {
        return Text.quoted(found, 80);
    }

    /** The HTTP status. */
    public int status() {
        return status;
    }

    /** The word for counters; null if it has none. */
    public String reason() {
        return reason;
    }
}
