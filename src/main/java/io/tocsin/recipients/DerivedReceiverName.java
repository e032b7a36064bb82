package io.tocsin.recipients;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a receiver that the configuration derives for one allowed value of a label in the target of another:
 * {@code teams:team=db} is notified instead of {@code teams} of alerts whose label {@code team} is {@code db}.
 *
 * @param receiver the name in the configuration and in rules
 */
public record DerivedReceiverName(String receiver, String label, String value) {
    /** The values that can be allowed. None has a meaning of its own in a path, a web address or a mail address. */
    public static final Pattern VALUE = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N}_.-]{0,63}");

    private static final Pattern WRITTEN = Pattern.compile("([^:]+):(\\w+)=(" + VALUE + ")");

    /** The parts of a name; empty for that of any other receiver. */
    public static Optional<DerivedReceiverName> of(String name) {
        Matcher parts = WRITTEN.matcher(name);
        return parts.matches()
                ? Optional.of(new DerivedReceiverName(parts.group(1), parts.group(2), parts.group(3)))
                : Optional.empty();
    }

    @Override
    public String toString() {
        return receiver + ":" + label + "=" + value;
    }
}
