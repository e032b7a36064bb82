package io.tocsin.collect.probe;

import io.tocsin.model.Text;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a probe says before and after the handshake of {@link StartTls}. It speaks only in its turn, never logs in, and takes its leave,
 * because mail servers log other clients as faults and may ban them. Confined to the context of its socket.
 */
final class StartTlsDialogue {
    private static final int LONGEST_REPLY = 16 * 1024;

    /** Each of these finds the last part of a reply, which has its verdict. */
    private static final Pattern SMTP_REPLY = Pattern.compile("(?dm)^(?!\\d{3}-).*\n");

    private static final Pattern IMAP_REPLY = Pattern.compile("(?dm)^(?!\\* ).*\n");
    private static final Pattern LINE = Pattern.compile("(?d)^.*\n");
    private static final Pattern BYTE = Pattern.compile("(?s).");

    private static final Pattern SMTP_OFFER = Pattern.compile("(?im)^250[- ]STARTTLS\\b");
    private static final Buffer SSL_REQUEST = Buffer.buffer().appendInt(8).appendInt(80_877_103);

    /** The server has not let it come to a handshake. The message says what it did instead. */
    static final class Refused extends Exception {
        private static final long serialVersionUID = 1;

        private Refused(String message) {
            super(message, null, false, false);
        }
    }

    private record Reply(String whole, String verdict) {}

    private final NetSocket socket;
    private final StartTls protocol;
    private final StringBuilder unread = new StringBuilder();
    private final Promise<Void> closed = Promise.promise();
    private Promise<Reply> reply = Promise.promise();
    private Pattern awaited;

    /** Create it in the turn in which the socket has connected, so that it misses no greeting. */
    StartTlsDialogue(NetSocket socket, StartTls protocol) {
        this.socket = socket;
        this.protocol = protocol;
        socket.exceptionHandler(broken -> socket.close())
                .closeHandler(any -> {
                    closed.tryComplete();
                    read();
                })
                .handler(bytes -> {
                    if (unread.length() <= LONGEST_REPLY) {
                        unread.append(bytes.toString(StandardCharsets.ISO_8859_1));
                    }
                    read();
                });
    }

    NetSocket socket() {
        return socket;
    }

    /** Completes once the server awaits the handshake; fails with {@link Refused}. Has no time limit. */
    Future<?> askForTls() {
        return switch (protocol) {
            case SMTP ->
                expect(SMTP_REPLY, "220", "the greeting of SMTP")
                        .compose(any -> say("EHLO " + ownAddress()).expect(SMTP_REPLY, "250", "250 after EHLO"))
                        .compose(offers -> SMTP_OFFER.matcher(offers.whole()).find()
                                ? say("STARTTLS").expect(SMTP_REPLY, "220", "220 after STARTTLS")
                                : Future.<Reply>failedFuture(new Refused("the server does not offer STARTTLS")));
            case IMAP ->
                expect(LINE, "* OK", "the greeting of IMAP")
                        .compose(any -> say("a STARTTLS").expect(IMAP_REPLY, "a OK", "OK after STARTTLS"));
            case POSTGRES -> {
                socket.write(SSL_REQUEST.copy());
                yield next(BYTE)
                        .compose(answer -> answer.verdict().equals("N")
                                ? Future.<Reply>failedFuture(new Refused("the server has TLS switched off"))
                                : judged(answer, "S", "PostgreSQL's consent to TLS"));
            }
        };
    }

    /** Says goodbye, unless it is the server's turn, and completes once the connection is closed. Has no time limit. */
    Future<Void> leave() {
        if (awaited != null || protocol == StartTls.POSTGRES) {
            return socket.close();
        }
        say(protocol == StartTls.SMTP ? "QUIT" : "b LOGOUT");
        return closed.future();
    }

    /** Is valid after EHLO on any host, unlike a name that may be unqualified. */
    private String ownAddress() {
        String address = socket.localAddress().hostAddress().replaceFirst("%.*", "");
        return (address.contains(":") ? "[IPv6:" : "[") + address + "]";
    }

    private StartTlsDialogue say(String line) {
        socket.write(line + "\r\n");
        return this;
    }

    private Future<Reply> expect(Pattern end, String good, String inWords) {
        return next(end).compose(answer -> judged(answer, good, inWords));
    }

    private static Future<Reply> judged(Reply answer, String good, String inWords) {
        return answer.verdict().regionMatches(true, 0, good, 0, good.length())
                ? Future.succeededFuture(answer)
                : Future.failedFuture(new Refused(
                        "the server said " + Text.quoted(answer.whole().strip(), 200) + ", expected " + inWords));
    }

    private Future<Reply> next(Pattern end) {
        reply = Promise.promise();
        awaited = end;
        Future<Reply> next = reply.future();
        read();
        return next;
    }

    private void read() {
        if (awaited == null) {
            return;
        }
        Matcher end = awaited.matcher(unread);
        if (end.find()) {
            Reply whole = new Reply(unread.toString(), end.group());
            unread.setLength(0);
            awaited = null;
            reply.tryComplete(whole);
        } else if (closed.future().isComplete()) {
            reply.tryFail(new Refused("the server closed the connection before TLS began"));
        } else if (unread.length() > LONGEST_REPLY) {
            reply.tryFail(new Refused("the server does not speak " + protocol.wire() + " on this port"));
        }
    }
}
