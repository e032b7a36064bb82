package io.tocsin.notify.mail;

import io.tocsin.connect.ClientTlsSettings;
import io.tocsin.connect.Connector;
import io.tocsin.connect.ConnectorVertx;
import io.tocsin.connect.SecretFilter;
import io.tocsin.model.Text;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.FencingCheck;
import io.tocsin.notify.ReceiverHealth.Fault;
import io.tocsin.notify.mail.MailSettings.Encryption;
import io.tocsin.notify.mail.MailSettings.Login;
import io.tocsin.notify.mail.MailSettings.Server;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.ext.auth.authentication.UsernamePasswordCredentials;
import io.vertx.ext.mail.LoginOption;
import io.vertx.ext.mail.MailClient;
import io.vertx.ext.mail.MailConfig;
import io.vertx.ext.mail.MailMessage;
import io.vertx.ext.mail.SMTPException;
import io.vertx.ext.mail.StartTLSOptions;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * Hands messages to one mail server and classifies its answers for each address. Each exchange has a connection of its own.
 * The {@link FencingCheck} runs once the server has greeted, before anything is sent.
 */
final class MailTransport {
    private static final Duration CONNECT = Duration.ofSeconds(8);

    /** A server that scans messages or slows senders down may take half a minute for an answer. */
    private static final Duration SILENCE = Duration.ofSeconds(60);

    /** Some services accept three connections from one sender. */
    private static final int CONNECTIONS = 2;

    /** All of the mail client but XOAUTH2, with which it would offer the password as a token first. */
    private static final String BY_PASSWORD = "NTLM DIGEST-MD5 CRAM-SHA256 CRAM-SHA1 CRAM-MD5 LOGIN PLAIN";

    private static final String NONE_ACCEPTED = "no recipient addresses were accepted";

    /**
     * Servers may refuse the sender as late as at a recipient or at the end of the message, and Microsoft 365 does so with the status
     * of a mailbox. The codes are those of RFC 3463 and RFC 7505 for a sender, and Microsoft's for sending as somebody else.
     */
    private static final Pattern OF_SENDER = Pattern.compile(
            "^\\d{3}[ -]5\\.(?:1\\.[78]|7\\.27|7\\.60)\\b|SendAsDenied|Submission\\.Exception:(?:\\w*Quota|OutboundSpam)"
                    + "|sender (?:address rejected|rejected|verify failed)|\\bfrom address",
            Pattern.CASE_INSENSITIVE);

    private final Server server;
    private final String sender;
    private final Vertx vertx;
    private final FencingCheck fence;

    /** Null for none. */
    private final Login login;

    /** Null without OAuth. */
    private final AccessTokens tokens;

    private volatile UsernamePasswordCredentials credentials;
    private volatile SecretFilter filter;

    /** Sends to the addresses that the server accepts, and does not tell why it refuses the others. */
    private final MailClient toAccepted;

    /** Sends to one address and tells why it is refused. */
    private final MailClient toOne;

    /** Another member may send by now. */
    private static final class NotHeldException extends Exception {
        private static final long serialVersionUID = 1;

        NotHeldException() {
            super(FencingCheck.NOT_HELD, null, false, false);
        }
    }

    MailTransport(Connector connector, MailSettings settings, FencingCheck fence, Supplier<Instant> now) {
        this.server = settings.server();
        this.sender = settings.from().mail();
        this.vertx = new ConnectorVertx(connector, CONNECT, ClientTlsSettings.DEFAULT);
        this.fence = fence;
        this.login = settings.login();
        this.tokens = login == null || login.oauth() == null ? null : new AccessTokens(settings, connector, now);
        logInWith(login == null || tokens != null ? "" : login.password().reveal());
        this.toAccepted = client(settings.from().domain(), CONNECTIONS, true);
        this.toOne = client(settings.from().domain(), 1, false);
    }

    /** Connects to the server's port, and leaves before its greeting. */
    Future<Void> tryConnection() {
        NetClient client = vertx.createNetClient(new NetClientOptions());
        return client.connect(server.port(), server.host())
                .onComplete(any -> client.close())
                .mapEmpty();
    }

    /** Sets the password or token of the next connections, which no text may quote in any form in which it is sent. */
    private void logInWith(String secret) {
        String user = login == null ? "" : login.user();
        credentials = new UsernamePasswordCredentials(user, secret);
        Stream<String> encoded = Stream.of(
                        secret, "\0" + user + "\0" + secret, "user=" + user + "\1auth=Bearer " + secret + "\1\1")
                .map(form -> Base64.getEncoder().encodeToString(form.getBytes(StandardCharsets.UTF_8)));
        filter = new SecretFilter(
                secret.isEmpty()
                        ? List.of()
                        : Stream.concat(Stream.of(secret), encoded).toList());
    }

    private MailClient client(String domain, int connections, boolean allowRefused) {
        // the client changes its configuration, so each needs one of its own
        MailConfig config = new MailConfig(server.host(), server.port())
                .setSsl(server.encryption() == Encryption.TLS)
                .setStarttls(
                        server.encryption() == Encryption.STARTTLS
                                ? StartTLSOptions.REQUIRED
                                : StartTLSOptions.DISABLED)
                .setLogin(login == null ? LoginOption.DISABLED : LoginOption.REQUIRED)
                .setAuthMethods(tokens == null ? BY_PASSWORD : "XOAUTH2")
                .setOwnHostname(domain)
                .setUserAgent("tocsin")
                .setKeepAlive(false)
                // with it, a message would be interrupted half-way if one of several addresses is refused
                .setPipelining(false)
                .setMaxPoolSize(connections)
                .setAllowRcptErrors(allowRefused)
                .setIdleTimeout((int) SILENCE.toSeconds())
                .setIdleTimeoutUnit(TimeUnit.SECONDS);
        if (server.ca() != null) {
            config.setTrustOptions(new PemTrustOptions().addCertPath(server.ca().toString()));
        }
        return MailClient.builder(vertx)
                .with(config)
                .withCredentialsSupplier(this::credentials)
                .build();
    }

    /** The mail client asks for them when the server has greeted. */
    private Future<UsernamePasswordCredentials> credentials() {
        Context here = vertx.getOrCreateContext();
        return Future.future(promise -> fence.leaseHeld()
                .timeout(CONNECT.toMillis(), TimeUnit.MILLISECONDS)
                .otherwise(false)
                .onSuccess(held -> here.runOnContext(any -> {
                    if (Boolean.TRUE.equals(held)) {
                        promise.complete(credentials);
                    } else {
                        promise.fail(new NotHeldException());
                    }
                })));
    }

    /** Sends once. The result for each address; the future never fails. */
    Future<Map<String, DeliveryResult>> send(MailMessage message, List<String> addresses) {
        return tokens == null ? transmit(message, addresses) : send(message, addresses, tokens.hasValid());
    }

    /** @param reused whether the token was issued for an earlier message */
    private Future<Map<String, DeliveryResult>> send(MailMessage message, List<String> addresses, boolean reused) {
        return tokens.get()
                .compose(token -> {
                    logInWith(token.reveal());
                    // a token that was revoked before its end is replaced once
                    return transmit(message, addresses)
                            .compose(results -> reused
                                            && !tokens.hasValid()
                                            && results.values().stream()
                                                    .allMatch(DeliveryResult.GiveUp.class::isInstance)
                                    ? send(message, addresses, false)
                                    : Future.succeededFuture(results));
                })
                .otherwise(error -> results(addresses, failed(error)));
    }

    private Future<Map<String, DeliveryResult>> transmit(MailMessage message, List<String> addresses) {
        if (addresses.size() < 2) {
            return each(message, addresses, Map.of());
        }
        return toAccepted
                .sendMail(new MailMessage(message).setTo(addresses))
                .map(sent -> results(sent.getRecipients(), new DeliveryResult.Delivered("accepted")))
                .recover(error -> Future.succeededFuture(
                        String.valueOf(error.getMessage()).startsWith(NONE_ACCEPTED)
                                ? Map.of()
                                : results(addresses, failed(error))))
                .compose(results -> each(
                        message,
                        addresses.stream()
                                .filter(address -> !results.containsKey(address))
                                .toList(),
                        results));
    }

    private static Map<String, DeliveryResult> results(List<String> addresses, DeliveryResult result) {
        Map<String, DeliveryResult> results = new LinkedHashMap<>();
        addresses.forEach(address -> results.put(address, result));
        return results;
    }

    /** Sends to one address after the other. */
    private Future<Map<String, DeliveryResult>> each(
            MailMessage message, List<String> addresses, Map<String, DeliveryResult> before) {
        Map<String, DeliveryResult> results = new LinkedHashMap<>(before);
        Future<?> last = Future.succeededFuture();
        for (String address : addresses) {
            last = last.compose(any -> toOne.sendMail(new MailMessage(message).setTo(address))
                    .<DeliveryResult>map(sent -> new DeliveryResult.Delivered("accepted"))
                    .otherwise(this::failed)
                    .onSuccess(result -> results.put(address, result)));
        }
        return last.map(results);
    }

    private DeliveryResult failed(Throwable error) {
        if (error instanceof NotHeldException) {
            return new DeliveryResult.Unsent(error.getMessage());
        }
        if (error instanceof AccessTokens.NoTokenException none) {
            return none.result;
        }
        String text = filter.quote(error.getMessage(), 200);
        if (error instanceof SMTPException refusal) {
            String answer = filter.quote(String.join(" ", refusal.getReplyMessages()), 200);
            if (tokens != null && refusal.getReplyCode() == 535) {
                tokens.forget();
            }
            String advice = advice(refusal.getReplyCode(), answer);
            boolean ofSender = advice.isEmpty()
                    && (text.startsWith("sender address not accepted")
                            || OF_SENDER.matcher(answer).find());
            // the sender comes first, as the answer of Microsoft 365 is longer than a headline
            String reason = ofSender
                    ? "the server refuses the sender " + sender
                            + ": check from, and that the account may send as that address. It says: " + answer
                    : answer + advice;
            // all advice is about the log-in or the sender
            boolean ofAccount = ofSender || !advice.isEmpty();
            // the status codes of an address and of a mailbox, RFC 3463
            boolean ofAddress = answer.matches("\\d{3}[ -]5\\.[12]\\..*");
            Fault fault = ofAccount ? Fault.ACCOUNT : ofAddress ? Fault.ADDRESS : Fault.REFUSAL;
            return refusal.isPermanent() ? new DeliveryResult.GiveUp(reason, fault) : DeliveryResult.Retry.of(answer);
        }
        if (text.startsWith("STARTTLS required")) {
            return new DeliveryResult.GiveUp(
                    "the server offers no STARTTLS; set encryption to tls if its port is encrypted from the start"
                            + (login == null ? ", or to none for a relay without TLS" : ""),
                    true);
        }
        if (text.startsWith("login is required")) {
            return new DeliveryResult.GiveUp(
                    tokens == null
                            ? "the server offers no way to log in with a password; leave user and password out, or set oauth"
                            : "the server offers no XOAUTH2; set a password in place of oauth",
                    true);
        }
        if (text.startsWith("message exceeds")) {
            return new DeliveryResult.GiveUp("the message is larger than the server accepts");
        }
        return DeliveryResult.Retry.of(unanswered(error, text), DeliveryResult.Retry.Cause.NO_RESPONSE);
    }

    private String advice(int code, String answer) {
        String words = answer.toLowerCase(Locale.ROOT);
        if (words.contains("smtpclientauthentication is disabled")) {
            return "; an administrator of Microsoft 365 has to switch Authenticated SMTP on for the mailbox";
        }
        if (words.contains("5.7.30 ") || words.contains("basic authentication is")) {
            return "; Microsoft 365 accepts no passwords for SMTP any more: replace password by oauth, see ./tocsin help guides/mail#microsoft-365";
        }
        if (words.contains("application-specific password")) {
            return "; Google needs an app password, or oauth in place of password";
        }
        return switch (code) {
            case 530 -> "; the server requires user and password";
            case 534, 535 ->
                tokens == null
                        ? "; check user and password"
                        : "; the token was issued, but is not valid for " + login.user()
                                + ": check user, and that the application may send mail for this mailbox";
            default -> "";
        };
    }

    private String unanswered(Throwable error, String text) {
        String from = "no response from " + server.host() + ":" + server.port() + ": ";
        if (error instanceof SSLException) {
            return from + "TLS failed: " + text;
        }
        if (error instanceof SocketTimeoutException
                || !(error instanceof IOException)
                || !text.startsWith("socket was")) {
            return from + (text.isEmpty() ? error.getClass().getSimpleName() : text);
        }
        return "the server closed the connection or was silent for " + Text.duration(SILENCE)
                + ", unknown whether the message arrived";
    }

    Future<Void> close() {
        return toAccepted
                .close()
                .eventually(toOne::close)
                .eventually(() -> tokens == null ? Future.succeededFuture() : tokens.close());
    }
}
