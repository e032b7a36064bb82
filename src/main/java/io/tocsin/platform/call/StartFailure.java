package io.tocsin.platform.call;

/** A part of the appliance could not be started or given new settings. The message tells users why. */
public final class StartFailure extends Exception {
    private static final long serialVersionUID = 1;

    /** With the reason for users, and its cause or null. */
    public StartFailure(String reason, Throwable cause) {
        super(reason, cause);
    }
}
