package io.tocsin.api.access;

import io.tocsin.labels.LabelMatcher;
import java.time.Instant;
import java.util.List;

/** A user or a program with a role. */
sealed interface Account permits User, Token {
    String name();

    Role role();

    /** What all that it changes has to match; empty if nothing limits it. */
    List<LabelMatcher> matchers();

    /** The account as the sender of a request; see {@link Identity} for the arguments. */
    default Identity identity(Identity.Kind kind, String session, Instant until) {
        return new Identity(
                name(), role(), kind, session, until, matchers().isEmpty() ? List.of() : List.of(matchers()));
    }

    /** The account as a line of its file. */
    String line();
}
