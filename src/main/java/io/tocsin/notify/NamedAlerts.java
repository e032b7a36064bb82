package io.tocsin.notify;

import io.tocsin.model.Severity;
import io.tocsin.platform.secret.Tokens;
import io.tocsin.tracking.Notification;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the link or button of a message about several alerts stands for. It travels in the message as {@link #text}, so every member
 * understands it, also after a restart and without the store.
 *
 * @param receiver who got the message
 * @param asOf when the latest change in the message was decided, in whole microseconds as the store keeps it
 * @param severities by id, the unacknowledged alerts that the message names, with the severity that it shows; not empty
 */
public record NamedAlerts(String receiver, Instant asOf, Map<String, Severity> severities) {
    /** With its signature and Tocsin's address, a link then stays within the 512 characters that Pushover takes. */
    private static final int LONGEST = 400;

    private static final Pattern TEXT =
            Pattern.compile("([\\w-]++)\\.([0-9a-z]{1,11})((?:\\.[cwi][\\w-]++){1," + Digest.NAMED + "})");

    private static final Map<Character, Severity> BY_LETTER =
            Map.of('c', Severity.CRITICAL, 'w', Severity.WARNING, 'i', Severity.INFO);

    public NamedAlerts {
        asOf = asOf.truncatedTo(ChronoUnit.MICROS);
        severities = Collections.unmodifiableMap(new LinkedHashMap<>(severities));
    }

    /**
     * Those of a message; empty if it names no alert that waits for an acknowledgement.
     *
     * @param named how many alerts the message has room to name
     */
    public static Optional<NamedAlerts> of(Digest digest, int named) {
        List<Notification> all = digest.notifications();
        Map<String, Severity> severities = new LinkedHashMap<>();
        all.stream()
                .limit(Math.min(named, Digest.NAMED))
                .map(Notification::alert)
                .filter(alert -> alert.open() && !alert.acknowledged())
                .forEach(alert -> severities.put(alert.id(), alert.severity()));
        return all.stream()
                .map(Notification::createdAt)
                .max(Comparator.naturalOrder())
                .filter(any -> !severities.isEmpty())
                .map(latest -> new NamedAlerts(all.get(0).receiver(), latest, severities));
    }

    /**
     * The form for an address, such as {@code YW5u.hgm2k1zt34.c0123456789ab-1.w3f2a456789ab-7}. Links that were sent keep it. If very long
     * names leave no room for the last alerts, these count only with their groups.
     */
    public String text() {
        StringBuilder text = new StringBuilder(Tokens.encode(receiver))
                .append('.')
                .append(Long.toString(micros(asOf), Character.MAX_RADIX));
        severities.forEach((id, severity) -> {
            String part = "." + severity.wire().charAt(0) + id;
            if (text.length() + part.length() <= LONGEST) {
                text.append(part);
            }
        });
        return text.toString();
    }

    private static long micros(Instant at) {
        return at.getEpochSecond() * 1_000_000 + at.getNano() / 1000;
    }

    /** Reads a {@link #text}; empty for any other text, such as the id of an alert. */
    public static Optional<NamedAlerts> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        Map<String, Severity> severities = new LinkedHashMap<>();
        for (String part : parts.group(3).substring(1).split("\\.")) {
            severities.put(part.substring(1), BY_LETTER.get(part.charAt(0)));
        }
        Instant asOf = Instant.EPOCH.plus(Long.parseLong(parts.group(2), Character.MAX_RADIX), ChronoUnit.MICROS);
        try {
            return Optional.of(new NamedAlerts(Tokens.decodeText(parts.group(1)), asOf, severities));
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }

    /** The id of the most important alert. */
    public String firstId() {
        return severities.keySet().iterator().next();
    }

    /** Whether something that happened at an instant is too new for the message. */
    public boolean isBefore(Instant at) {
        return asOf.isBefore(at.truncatedTo(ChronoUnit.MICROS));
    }
}
