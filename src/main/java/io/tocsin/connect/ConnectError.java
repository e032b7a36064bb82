package io.tocsin.connect;

import io.tocsin.model.Connection;
import io.tocsin.model.Text;
import io.vertx.core.http.HttpClosedException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/** Describes connection errors in words that do not depend on the run. */
public final class ConnectError {
    /** By the words of the operating system, which Java and Netty pass on in exceptions of various classes. */
    private static final Map<String, String> OF_THE_SYSTEM = Map.of(
            "No route to host", "there is no route to the host",
            "Host is unreachable", "there is no route to the host",
            "Network is unreachable", "the network is unreachable",
            "Connection reset", "the connection was reset",
            "Broken pipe", "the connection was closed before a response");

    private ConnectError() {}

    /** Whether the time limit was exceeded, whichever layer noticed it. */
    public static boolean isLate(Throwable cause) {
        return cause instanceof TimeoutException
                || cause.getClass().getSimpleName().contains("Timeout");
    }

    /** Whether the name has no address, or the resolver has not answered in time. */
    public static boolean isUnresolved(Throwable cause) {
        return cause instanceof UnknownHostException || cause instanceof LookupTimeoutException;
    }

    /**
     * What a failed request shows of the machine that it was sent to without a proxy.
     *
     * @param connected whether there was a connection
     */
    public static Connection connection(Throwable cause, boolean connected) {
        if (isUnresolved(cause)) {
            // a stopped container takes its name with it
            return Connection.NONE;
        }
        String message = String.valueOf(cause.getMessage());
        if (connected || cause instanceof SSLException || message.contains("reset")) {
            return Connection.ACCEPTED;
        }
        if (cause instanceof ConnectException && message.contains("refused")) {
            return Connection.REFUSED;
        }
        return isLate(cause) || cause instanceof SocketException ? Connection.NONE : Connection.UNKNOWN;
    }

    /** That the time limit was exceeded. */
    public static String late(Duration timeout) {
        return "no response within " + Text.duration(timeout);
    }

    /** The same, but it blames the resolver if that has used up the time. */
    public static String late(Throwable cause, Duration timeout) {
        return isUnresolved(cause) ? "the name does not resolve within " + Text.duration(timeout) : late(timeout);
    }

    /** The reason for which there is no connection or answer. */
    public static String words(Throwable cause) {
        if (cause instanceof UnknownHostException) {
            return "the name does not resolve";
        }
        if (cause instanceof HttpClosedException) {
            return "the connection was closed before a response";
        }
        String message = String.valueOf(cause.getMessage());
        if (cause instanceof ProxyException || cause instanceof UnreadHeadersException) {
            return Text.cut(message, 200);
        }
        if (cause instanceof ConnectException && message.contains("refused")) {
            return "the connection was refused";
        }
        if (cause instanceof NoRouteToHostException) {
            return "there is no route to the host";
        }
        if (cause instanceof IOException && !(cause instanceof SSLException)) {
            for (Map.Entry<String, String> known : OF_THE_SYSTEM.entrySet()) {
                if (message.contains(known.getKey())) {
                    return known.getValue();
                }
            }
        }
        return TlsError.words(cause).orElseGet(() -> cause.getClass().getSimpleName() + ": " + Text.cut(message, 200));
    }
}
