package io.tocsin.collect.probe;

import io.tocsin.model.Wire;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A protocol that begins in plain text, and turns to TLS when the client asks for it. */
public enum StartTls implements Wire {
    /** RFC 3207. */
    SMTP(25, 587),
    /** RFC 9051. */
    IMAP(143),
    /** The message SSLRequest of PostgreSQL, which PgBouncer knows too. */
    POSTGRES(5432, 6432);

    private final List<Integer> usualPorts;

    StartTls(Integer... usualPorts) {
        this.usualPorts = List.of(usualPorts);
    }

    /** The protocol of a word such as {@code smtp}; empty for any other, and for null. */
    public static Optional<StartTls> named(String word) {
        return Stream.of(values())
                .filter(one -> one.wire().equalsIgnoreCase(word))
                .findFirst();
    }

    static Optional<StartTls> usualAt(int port) {
        return Stream.of(values()).filter(one -> one.usualPorts.contains(port)).findFirst();
    }
}
