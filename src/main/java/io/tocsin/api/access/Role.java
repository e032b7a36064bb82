package io.tocsin.api.access;

import io.tocsin.model.Text;
import io.tocsin.model.Wire;
import io.tocsin.serve.Access;
import java.util.Arrays;
import java.util.List;

/** The permissions of an account. */
public enum Role implements Wire {
    /** Send telemetry, and nothing else. */
    INGEST,
    /** Read everything but the audit log. */
    VIEWER,
    /** Read the same, and answer alerts: acknowledge, resolve, silence. */
    RESPONDER,
    /** Everything. */
    ADMIN;

    /** The names, in the order of the constants. */
    public static final List<String> NAMES =
            Arrays.stream(values()).map(Role::wire).toList();

    /** Whether an account with this role has that access. */
    public boolean grants(Access needed) {
        return switch (needed) {
            case OPEN, SIGNED, LINK, ACCOUNT -> true;
            case INGEST -> this == INGEST || this == ADMIN;
            case VIEWER -> this != INGEST;
            case RESPONDER -> this == RESPONDER || this == ADMIN;
            case ADMIN -> this == ADMIN;
        };
    }

    /** Whether this role has all permissions of another. */
    public boolean includes(Role other) {
        return Arrays.stream(Access.values()).filter(other::grants).allMatch(this::grants);
    }

    /**
     * The role of a name.
     *
     * @throws IllegalArgumentException naming what was found and what is allowed
     */
    public static Role of(String name) {
        int index = NAMES.indexOf(name);
        if (index < 0) {
            throw new IllegalArgumentException(
                    Text.quoted(name, 40) + " is not a role; allowed: " + String.join(", ", NAMES));
        }
        return values()[index];
    }
}
