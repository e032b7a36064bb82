package io.tocsin.fake;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.ServerSSLOptions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.X509KeyManager;

/** A server on loopback that speaks SMTP as Postfix does, or IMAP as Dovecot does, as far as STARTTLS. */
public final class StartTlsServer {
    private static final Map<String, String> SMTP = Map.of(
            "", "220-mail ESMTP\r\n220 mail ESMTP\r\n",
            "EHLO [127.0.0.1]", "250-mail\r\n250-STARTTLS\r\n250 CHUNKING\r\n",
            "STARTTLS", "220 2.0.0 Ready to start TLS\r\n",
            "QUIT", "221 2.0.0 Bye\r\n");
    private static final Map<String, String> IMAP = Map.of(
            "", "* OK [CAPABILITY IMAP4rev1 STARTTLS] ready.\r\n",
            "a STARTTLS", "* OK [ALERT] Maintenance tonight\r\na OK Begin TLS negotiation now.\r\n",
            "b LOGOUT", "* BYE Logging out\r\nb OK Logout completed.\r\n");

    /** By the line of the client; the greeting has the empty one. */
    public final Map<String, String> replies;

    /** The lines of all clients, with {@code TLS } before those that were encrypted. */
    public final List<String> heard = new CopyOnWriteArrayList<>();

    private final ServerSSLOptions tls;
    private final int port;

    /** @param protocol smtp or imap */
    public StartTlsServer(Vertx vertx, String protocol, X509KeyManager certificates) throws TimeoutException {
        replies = new ConcurrentHashMap<>(protocol.equals("smtp") ? SMTP : IMAP);
        tls = new ServerSSLOptions().setKeyCertOptions(KeyCertOptions.wrap(certificates));
        port = vertx.createNetServer()
                .connectHandler(socket -> socket.exceptionHandler(reset -> {})
                        .handler(line -> answer(socket, line.toString().strip()))
                        .write(replies.get("")))
                .listen(0, "127.0.0.1")
                .await(60, TimeUnit.SECONDS)
                .actualPort();
    }

    public int port() {
        return port;
    }

    private void answer(NetSocket socket, String line) {
        heard.add((socket.isSsl() ? "TLS " : "") + line);
        Buffer reply = Buffer.buffer(replies.getOrDefault(line, "500 Error\r\n"));
        if (line.endsWith("STARTTLS") && reply.toString().matches("(?s)220 .*|.*a OK .*")) {
            socket.upgradeToSsl(tls, reply);
        } else if (line.endsWith("QUIT") || line.endsWith("LOGOUT")) {
            socket.end(reply);
        } else {
            socket.write(reply);
        }
    }
}
