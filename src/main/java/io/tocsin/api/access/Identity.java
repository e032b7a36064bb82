package io.tocsin.api.access;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Sha256;
import java.time.Instant;
import java.util.List;

/**
 * The authenticated sender of a request.
 *
 * @param name the name of the account; null without accounts
 * @param role the permissions
 * @param kind how the request was authenticated
 * @param session the id of the session; null for other kinds
 * @param until when the session or token expires; null for never
 * @param matchers lists of matchers, one of which all that it changes has to satisfy; empty if nothing limits it
 */
public record Identity(
        String name, Role role, Kind kind, String session, Instant until, List<List<LabelMatcher>> matchers) {
    /** Every sender where there are no accounts. */
    static final Identity ANONYMOUS = new Identity(null, Role.ADMIN, Kind.ANONYMOUS, null, null, List.of());

    public Identity {
        matchers = List.copyOf(matchers);
    }

    /** How a request was authenticated. */
    public enum Kind {
        /** Not at all: there are no accounts. */
        ANONYMOUS,
        /** By the cookie of a session. */
        SESSION,
        /** By a token. */
        TOKEN,
        /** By user and password in the request itself. */
        PASSWORD
    }

    /** Identifies the session in the audit log and on the event bus; it cannot be used to log in. */
    public String sessionHash() {
        return Sha256.hex(session).substring(0, 32);
    }
}
