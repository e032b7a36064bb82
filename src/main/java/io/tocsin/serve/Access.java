package io.tocsin.serve;

import io.tocsin.model.Wire;

/** Who may call a {@link HttpRoute}. */
public enum Access implements Wire {
    /** Everybody. */
    OPEN,
    /** A service that signs its requests, under any host name. The handler checks the signature. */
    SIGNED,
    /** Who has the signed link, from any site and under any host name. The handler checks the path, which is never logged. */
    LINK,
    /** An account with any role. */
    ACCOUNT,
    /** The role ingest or admin. */
    INGEST,
    /** The role viewer, responder or admin. */
    VIEWER,
    /** The role responder or admin. */
    RESPONDER,
    /** The role admin. */
    ADMIN;

    /** Whether a request needs no account. */
    public boolean anonymous() {
        return this == OPEN || this == SIGNED || this == LINK;
    }
}
