package io.tocsin.connect;

import io.tocsin.model.Text;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Says why a TLS connection failed. Java, Netty and Vert.x each wrap the reason in an exception of their own. */
public final class TlsError {
    private static final int MOST_CAUSES = 20;

    private TlsError() {}

    /** Whether a failure is one of TLS. */
    public static boolean is(Throwable failure) {
        return causes(failure).stream().anyMatch(SSLException.class::isInstance);
    }

    /** Whether the server has presented a certificate that was rejected. */
    public static boolean isAboutCertificate(Throwable failure) {
        return rejection(failure).isPresent();
    }

    /** The path of a trusted certificate that was rejected because it has expired; empty after any other failure. */
    public static Optional<CertificatePath> expired(Throwable failure) {
        return rejection(failure).flatMap(RejectedCertificateException::expired);
    }

    /** The reason in plain words; empty if the failure is not one of TLS. */
    static Optional<String> words(Throwable failure) {
        if (!is(failure)) {
            return Optional.empty();
        }
        return rejection(failure)
                .map(rejected -> rejected.getMessage()
                        + rejected.remedy().map(remedy -> "; " + remedy).orElse(""))
                .or(() -> Optional.of(ofProtocol(innermost(failure))));
    }

    private static String ofProtocol(Throwable cause) {
        String message = String.valueOf(cause.getMessage());
        if (cause instanceof ClosedChannelException || message.contains("reset")) {
            return "the server closed the connection during the TLS handshake";
        } else if (message.contains("not an SSL/TLS record")) {
            return "the server does not speak TLS on this port";
        } else if (message.contains("Empty server certificate")) {
            return "the server sent no certificate";
        } else if (message.matches(".*alert: (certificate_\\w+|\\w+_certificate|unknown_ca)")) {
            return "the server wants a valid client certificate (" + alert(message) + "); check tls.cert and tls.key";
        } else if (message.contains("protocol_version") || message.contains("protocol version")) {
            return "the server supports no TLS version that Java allows";
        } else if (message.endsWith("alert: unrecognized_name")) {
            return "the server has no certificate for this name";
        } else if (message.endsWith("alert: handshake_failure")) {
            return "the server refused the TLS handshake: it has no certificate for this name, shares no cipher with Java,"
                    + " or wants a client certificate";
        }
        return "the TLS handshake failed: " + Text.cut(message, 200);
    }

    private static String alert(String message) {
        return message.substring(message.lastIndexOf(' ') + 1);
    }

    private static Optional<RejectedCertificateException> rejection(Throwable failure) {
        return causes(failure).stream()
                .filter(RejectedCertificateException.class::isInstance)
                .map(RejectedCertificateException.class::cast)
                .findFirst();
    }

    static Throwable innermost(Throwable failure) {
        List<Throwable> causes = causes(failure);
        return causes.get(causes.size() - 1);
    }

    private static List<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MOST_CAUSES)
                .toList();
    }
}
