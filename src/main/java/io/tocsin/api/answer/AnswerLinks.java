package io.tocsin.api.answer;

import io.tocsin.api.access.SessionKey;
import io.tocsin.model.Limit;
import io.tocsin.notify.AckTokens;
import io.tocsin.notify.AnswerPaths;
import io.tocsin.notify.NamedAlerts;
import io.tocsin.notify.NotificationText;
import io.tocsin.platform.secret.Tokens;
import io.tocsin.tracking.Notification;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Makes and checks the links by which a notification is answered without a log-in. The signature covers the notification, its
 * receiver and the expiry. Members that share {@code accounts.session_key} accept each other's links.
 */
public final class AnswerLinks implements AnswerPaths {
    /** Where links lead; the token follows. */
    public static final String PATH = "/answer/";

    /** The id of the alert in a test message begins with this. */
    private static final String TEST = "test-";

    private static final Set<String> NOTICES = Set.of(NotificationText.NOTICE_TYPE, NotificationText.REPORT_TYPE);

    @Limit("characters of the token in a link to respond to a notification")
    private static final int MAX_LENGTH = 512;

    /** 128 bits, so that the link stays short. */
    private static final int SIGNATURE_BYTES = 16;

    private static final int PARTS = 4;

    private final byte[] key;
    private final ButtonTokens buttons;
    private final Duration valid;
    private final Supplier<Instant> now;
    private final UnaryOperator<String> names;

    /**
     * For one member.
     *
     * @param valid how long links work; zero for no links
     * @param names the name of the person whom a receiver notifies; its own name if that is no one in particular
     */
    public AnswerLinks(SessionKey key, Duration valid, Supplier<Instant> now, UnaryOperator<String> names) {
        this.names = names;
        this.key = key.derive("links to answer notifications");
        this.buttons = new ButtonTokens(key, valid, now);
        this.valid = valid;
        this.now = now;
    }

    /**
     * A link whose signature is right.
     *
     * @param name names the notification and its receiver; the same for each link to it, and no secret
     * @param alertId the alert
     * @param by the person or the receiver in whose name it answers
     * @param expires when it becomes invalid
     * @param several the alerts that its message names, of which {@code alertId} is the first; null for a message about one alert
     */
    public record Link(String name, String alertId, String by, Instant expires, NamedAlerts several) {
        /** That of a message about one alert. */
        public Link(String name, String alertId, String by, Instant expires) {
            this(name, alertId, by, expires, null);
        }

        /** The receiver in whose message it stands. */
        public String receiver() {
            return several != null ? several.receiver() : name.substring(name.lastIndexOf('|') + 1);
        }

        /** The revision of the alert that its message has shown. Only for the link of a notification about one alert. */
        public long revision() {
            return Long.parseLong(name.split("\\|")[1]);
        }

        /** Whether it came with a test message, which no stored alert belongs to. */
        public boolean test() {
            return alertId.startsWith(TEST);
        }
    }

    /** The path of the link for a notification; empty if its alert is over, if it is a notice, or if there are no links. */
    @Override
    public Optional<String> path(Notification notification) {
        String id = notification.alertId();
        // the notice of a shift travels like a test message, but only a test is there to try the link
        boolean test =
                id.startsWith(TEST) && !NOTICES.contains(notification.alert().alertType());
        if (off() || !notification.alert().open() && !test) {
            return Optional.empty();
        }
        long expires = now.get().plus(valid).getEpochSecond();
        String payload =
                String.join("|", id, Long.toString(notification.revision()), notification.receiver()) + "|" + expires;
        byte[] bytes = payload.getBytes(StandardCharsets.UTF_8);
        // mail programs leave punctuation at the end out of a link; hex has none
        return Optional.of(PATH + Tokens.encode(bytes) + "." + HexFormat.of().formatHex(signature(payload)));
    }

    /** The path of the link for a message about several alerts; empty if there are no links. */
    @Override
    public Optional<String> path(NamedAlerts named) {
        if (off()) {
            return Optional.empty();
        }
        // it has no "|", so its signature is never that of a link for one alert
        String payload = named.text() + "." + now.get().plus(valid).getEpochSecond();
        return Optional.of(PATH + payload + "." + HexFormat.of().formatHex(signature(payload)));
    }

    @Override
    public Optional<AckTokens> ackTokens() {
        return off() ? Optional.empty() : Optional.of(buttons);
    }

    /** The token of a button, which may have expired; empty if it is damaged or forged, or there are no links. */
    Optional<ButtonTokens.Token> readButton(String token) {
        return off() ? Optional.empty() : buttons.read(token);
    }

    /** The person or the receiver in whose name the messages of a receiver are answered. */
    String responder(String receiver) {
        return names.apply(receiver);
    }

    /** Whether there are no links; those of earlier messages do not work then. */
    public boolean off() {
        return valid.isZero();
    }

    /** The link with this token, which may have expired; empty if it is damaged or forged, or there are no links. */
    public Optional<Link> read(String token) {
        int dot = token.indexOf('.');
        if (off() || dot < 1 || token.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        if (dot < token.lastIndexOf('.')) {
            return readOfSeveral(token);
        }
        String payload;
        byte[] signature;
        try {
            payload = Tokens.decodeText(token.substring(0, dot));
            signature = HexFormat.of().parseHex(token.substring(dot + 1));
        } catch (IllegalArgumentException damaged) {
            return Optional.empty();
        }
        String[] parts = payload.split("\\|");
        if (!MessageDigest.isEqual(signature(payload), signature) || parts.length != PARTS) {
            return Optional.empty();
        }
        return Optional.of(new Link(
                payload.substring(0, payload.lastIndexOf('|')),
                parts[0],
                names.apply(parts[2]),
                Instant.ofEpochSecond(Long.parseLong(parts[3]))));
    }

    private Optional<Link> readOfSeveral(String token) {
        String payload = token.substring(0, token.lastIndexOf('.'));
        if (!Tokens.equal(payload + "." + HexFormat.of().formatHex(signature(payload)), token)) {
            return Optional.empty();
        }
        int dot = payload.lastIndexOf('.');
        return NamedAlerts.parse(payload.substring(0, dot))
                .map(named -> new Link(
                        payload.substring(0, dot),
                        named.firstId(),
                        names.apply(named.receiver()),
                        Instant.ofEpochSecond(Long.parseLong(payload.substring(dot + 1))),
                        named));
    }

    private byte[] signature(String payload) {
        return Arrays.copyOf(SessionKey.sign(key, payload), SIGNATURE_BYTES);
    }
}
