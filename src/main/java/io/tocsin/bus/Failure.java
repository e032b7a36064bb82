package io.tocsin.bus;

/** Codes of failed requests on the bus. They equal HTTP status codes, so the API can return them. */
public final class Failure {
    private Failure() {}

    /** The message is invalid; the text says where. */
    public static final int INVALID = 400;

    /** The sender did not prove who it is; the text says what is missing. */
    public static final int UNAUTHENTICATED = 401;

    /** The account may not do this; the text says what it may. */
    public static final int FORBIDDEN = 403;

    /** No such alert, cluster or rule. */
    public static final int NOT_FOUND = 404;

    /** The state of the alert does not allow it; the text says why. */
    public static final int CONFLICT = 409;

    /** Another member owns it, or no member does yet: try again. */
    public static final int ELSEWHERE = 421;

    /** The named object exists but cannot be used; the text says why. */
    public static final int UNPROCESSABLE = 422;

    /** Overloaded, or the store is unavailable: try again in a second. */
    public static final int BUSY = 503;
}
