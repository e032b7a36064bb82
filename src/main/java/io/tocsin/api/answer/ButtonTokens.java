package io.tocsin.api.answer;

import io.tocsin.api.access.SessionKey;
import io.tocsin.model.Sha256;
import io.tocsin.notify.AckTokens;
import io.tocsin.notify.NamedAlerts;
import io.tocsin.platform.secret.Tokens;
import io.tocsin.tracking.Transition;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes and reads the tokens that can only acknowledge. They have a key of their own, so none of them is a valid link. */
final class ButtonTokens implements AckTokens {
    private static final String PREFIX = "ack.";
    private static final Pattern FORM =
            Pattern.compile("(" + Pattern.quote(PREFIX) + "(\\d{1,18})~([\\w.-]{1,512}))~(\\d{1,12})~\\p{XDigit}{32}");

    private static final int SIGNATURE_BYTES = 16;

    private final byte[] key;
    private final Duration valid;
    private final Supplier<Instant> now;

    /**
     * A token whose signature is right.
     *
     * @param name the same for each attempt to send its message, and no secret
     * @param revision that of the alert in its message, or {@link #SEVERAL}
     */
    record Token(String name, NamedAlerts message, long revision, Instant expires) {
        boolean isOfSeveral() {
            return revision == SEVERAL;
        }

        /** Whether a change is too new for its message. */
        boolean isBefore(Transition change) {
            return isOfSeveral() ? message.isBefore(change.at()) : revision < change.revision();
        }
    }

    ButtonTokens(SessionKey key, Duration valid, Supplier<Instant> now) {
        this.key = key.derive("buttons that only acknowledge");
        this.valid = valid;
        this.now = now;
    }

    @Override
    public String sign(NamedAlerts message, long revision) {
        return signed(PREFIX + revision + "~" + message.text() + "~"
                + now.get().plus(valid).getEpochSecond());
    }

    @Override
    public boolean isSigned(String text) {
        return read(text).isPresent();
    }

    /** Empty if the text is no token of this installation. */
    Optional<Token> read(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches() || !Tokens.equal(signed(text.substring(0, parts.end(4))), text)) {
            return Optional.empty();
        }
        return NamedAlerts.parse(parts.group(3))
                .map(message -> new Token(
                        PREFIX + Sha256.hex(parts.group(1)),
                        message,
                        Long.parseLong(parts.group(2)),
                        Instant.ofEpochSecond(Long.parseLong(parts.group(4)))));
    }

    private String signed(String payload) {
        return payload + "~" + HexFormat.of().formatHex(SessionKey.sign(key, payload), 0, SIGNATURE_BYTES);
    }
}
