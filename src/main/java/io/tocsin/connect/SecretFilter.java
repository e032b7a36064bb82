package io.tocsin.connect;

import io.tocsin.model.Text;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** Removes secrets from texts that others wrote, such as answers and error messages. */
public final class SecretFilter {
    /** Shorter texts occur by chance. */
    private static final int SHORTEST = 4;

    /**
     * The token of a link to answer a notification, with which a service may quote the message that it refuses. Of a link for several
     * alerts, it is the expiry and the signature that follow their ids.
     */
    private static final Pattern ANSWER =
            Pattern.compile("(?<![\\w-])(?:[\\w-]{20,}+|(?<=\\.)\\d{9,12})\\.[0-9a-f]{32}");

    private final List<String> secrets;

    /** @param secrets texts that must not appear */
    public SecretFilter(Collection<String> secrets) {
        this.secrets = secrets.stream()
                .filter(secret -> secret.length() >= SHORTEST)
                .distinct()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
    }

    /** The text without secrets and control characters, as one line of at most this many characters. */
    public String quote(String text, int most) {
        String safe = text == null ? "" : text;
        for (String secret : secrets) {
            safe = safe.replace(secret, "***");
        }
        return Text.cut(Text.clean(ANSWER.matcher(safe).replaceAll("***").strip()), most);
    }
}
