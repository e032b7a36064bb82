package io.tocsin.client;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;

/**
 * The answer of a Hazelcast port to the greeting of a member, which tells whether a join can succeed. Nothing but the greeting is
 * sent. Internal: not for other applications, as any version may change it.
 *
 * @param detail for {@link Outcome#ACCEPTED} the address from which this host has reached the port; for a port that does not respond
 *     the words of the system; otherwise null
 */
public record MemberGreeting(Outcome outcome, String detail) {
    /** What a member sends first, and gets back. */
    static final byte[] BYTES = "HZC".getBytes(StandardCharsets.US_ASCII);

    /** How a greeting has ended. */
    public enum Outcome {
        /** A member has answered. Both sides have the same key, or neither has one. */
        ACCEPTED("answers"),
        /** This process has a key, and the member has none. */
        HAS_NO_KEY("has no key, while this process has one"),
        /** The member has a key, and this process has none. */
        REQUIRES_KEY("requires a key, and this process has none"),
        /** One side does not accept the key of the other. */
        HAS_OTHER_KEY("has another key"),
        /** The connection was accepted and nothing came, as from a frozen member. */
        SILENT("does not respond"),
        /** There was no connection. */
        UNREACHABLE("does not respond"),
        /** The connection was closed, or something else has answered. */
        NO_MEMBER("is not the hazelcast.port of a member");

        private final String words;

        Outcome(String words) {
            this.words = words;
        }
    }

    /**
     * Greets a port. If it refuses, it is greeted in the other way too, with or without TLS, to find out why. Blocks.
     *
     * @param key null for none
     * @param timeoutMs for each connection and each answer
     */
    public static MemberGreeting of(InetSocketAddress member, MemberKey key, int timeoutMs) {
        MemberGreeting first = attempt(member, key, timeoutMs);
        if (first.outcome != Outcome.NO_MEMBER) {
            return first;
        }
        Outcome second = attempt(member, key == null ? MemberKey.generate() : null, timeoutMs).outcome;
        if (key == null && second == Outcome.HAS_OTHER_KEY) {
            return new MemberGreeting(Outcome.REQUIRES_KEY, null);
        }
        return second == Outcome.ACCEPTED ? new MemberGreeting(Outcome.HAS_NO_KEY, null) : first;
    }

    /** Whether a member is there, and only the keys keep this process from joining it. */
    public boolean keysDiffer() {
        return outcome == Outcome.HAS_NO_KEY || outcome == Outcome.REQUIRES_KEY || outcome == Outcome.HAS_OTHER_KEY;
    }

    /** A sentence about the port with this name, such as {@code 10.0.0.2:5701 has another key}. */
    public String describe(String member) {
        return member + " " + outcome.words + (detail == null || outcome == Outcome.ACCEPTED ? "" : ": " + detail);
    }

    private static MemberGreeting attempt(InetSocketAddress member, MemberKey key, int timeoutMs) {
        try (Socket socket = new Socket()) {
            socket.connect(member, timeoutMs);
            socket.setSoTimeout(timeoutMs);
            socket.setTcpNoDelay(true);
            return greet(socket, key);
        } catch (IOException failure) {
            return new MemberGreeting(Outcome.UNREACHABLE, failure.getMessage());
        }
    }

    private static MemberGreeting greet(Socket socket, MemberKey key) {
        String local = socket.getLocalAddress().getHostAddress();
        AtomicBoolean showedKey = new AtomicBoolean();
        try {
            Socket speaking = key == null ? socket : overTls(socket, key, showedKey);
            speaking.getOutputStream().write(BYTES);
            if (Arrays.equals(speaking.getInputStream().readNBytes(BYTES.length), BYTES)) {
                return new MemberGreeting(Outcome.ACCEPTED, local);
            }
        } catch (IOException failure) {
            if (Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                    .anyMatch(SocketTimeoutException.class::isInstance)) {
                return new MemberGreeting(Outcome.SILENT, "Read timed out");
            }
        }
        // a member that refuses our certificate just closes the connection, during our handshake or after it
        return new MemberGreeting(showedKey.get() ? Outcome.HAS_OTHER_KEY : Outcome.NO_MEMBER, null);
    }

    private static Socket overTls(Socket socket, MemberKey key, AtomicBoolean showedKey) throws IOException {
        SSLSocket tls = (SSLSocket) MemberTls.context(key, () -> showedKey.set(true))
                .getSocketFactory()
                .createSocket(socket, socket.getInetAddress().getHostAddress(), socket.getPort(), true);
        tls.setSSLParameters(MemberTls.parameters());
        return tls;
    }
}
