package io.tocsin.cli.rules.tune;

import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Finds the texts in messages that look like a secret, a mail address or a phone number, and replaces them if that is wanted. */
final class SensitiveValues {
    private static final Pattern MAIL = Pattern.compile(
            "[\\w.+-]@[\\w-]++(?:\\.[\\w-]++)*?\\.(?!service\\b|socket\\b|timer\\b|slice\\b)[A-Za-z]{2,}+(?![\\w-])");
    private static final Pattern PHONE = Pattern.compile("(?<![\\w.])\\+[1-9](?:[ ()/-]{0,2}+[0-9]){7}");
    private static final Pattern PHONE_NAME = Pattern.compile("(?i)phone|msisdn");
    private static final Pattern SECRET_NAME =
            Pattern.compile("(?i)token|secret|passw|credential|authorization|(?:api|access|private|routing)[_-]?key");
    private static final Pattern SECRET = Pattern.compile("://[^/\\s:@]*+:[^/\\s@]++@"
            + "|(?i:token|secret|password|key|signature|sig)=[^&\\s]"
            + "|\\b(?:Bearer |xox[a-z]-|gh[pousr]_|glpat-|[sr]k_live_|AKIA|eyJ)[\\w-]{8}"
            + "|(?<![A-Za-z0-9])(?=[A-Za-z]*+[0-9])(?=[0-9]*+[A-Za-z])[A-Za-z0-9]{24}");

    private final boolean redact;
    private final Map<String, String> placeholders = new LinkedHashMap<>();
    private final Set<String> found = new TreeSet<>();

    /** @param redact whether to replace what is found; equal values get equal placeholders, so series stay apart */
    SensitiveValues(boolean redact) {
        this.redact = redact;
    }

    /** A copy of a message, in which every text was checked. */
    Map<String, Object> check(Map<String, Object> message) {
        return check("", message);
    }

    private Map<String, Object> check(String path, Map<?, ?> fields) {
        Map<String, Object> copy = new LinkedHashMap<>();
        fields.forEach((name, value) -> copy.put(name.toString(), checkValue(path + name, value)));
        return copy;
    }

    private Object checkValue(String path, Object value) {
        if (value instanceof Map<?, ?> fields) {
            return check(path + ".", fields);
        }
        if (value instanceof List<?> items) {
            List<Object> copy = new ArrayList<>();
            items.forEach(item -> copy.add(checkValue(path, item)));
            return copy;
        }
        if (!(value instanceof String text) || text.isEmpty() || path.equals("info_labels")) {
            return value;
        }
        boolean secret =
                SECRET_NAME.matcher(path).find() || SECRET.matcher(text).find();
        boolean mail = MAIL.matcher(text).find();
        if (!secret
                && !mail
                && !PHONE_NAME.matcher(path).find()
                && !PHONE.matcher(text).find()) {
            return text;
        }
        found.add(Text.cut(path, 80)
                + (secret ? " may hold a secret" : mail ? " holds a mail address" : " may hold a phone number"));
        String placeholder = placeholders.computeIfAbsent(text, any -> "redacted-" + (placeholders.size() + 1));
        return redact ? placeholder : text;
    }

    /** A text that was made of checked values, such as the subject of an alert, with the same replacements. */
    String derived(String text) {
        List<String> values = new ArrayList<>(redact ? placeholders.keySet() : List.of());
        values.sort(Comparator.comparing(String::length).reversed());
        String result = text;
        for (String value : values) {
            result = result.replace(value, placeholders.get(value));
        }
        return result;
    }

    /** Where something was found, without the values: {@code labels.owner holds a mail address}. */
    List<String> found() {
        return List.copyOf(found);
    }
}
