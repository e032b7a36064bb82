package io.tocsin.collect.alertmanager;

import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps the annotations of an alert for receivers and templates. Unlike other texts of an alert, they keep their lines. */
final class PostedAnnotations {
    @Limit("characters of an annotation")
    private static final int MAX_CHARACTERS = 4096;

    @Limit("annotations of an alert that receivers get")
    private static final int MAX_ANNOTATIONS = 64;

    private static final Pattern BETWEEN_BREAKS = Pattern.compile("[^\\n\\r\\t]++");

    private PostedAnnotations() {}

    /** The annotations within the limits, with other control characters than line breaks and tabs made visible. */
    static Map<String, String> kept(Map<String, String> posted) {
        Map<String, String> kept = new HashMap<>();
        posted.entrySet().stream()
                .filter(one -> !one.getKey().isBlank())
                .limit(MAX_ANNOTATIONS)
                .forEach(one -> kept.put(Text.cut(Text.clean(one.getKey()), MAX_CHARACTERS), kept(one.getValue())));
        return kept;
    }

    private static String kept(String text) {
        String cut = Text.cut(text, MAX_CHARACTERS);
        return Text.isClean(cut)
                ? cut
                : Text.cut(
                        BETWEEN_BREAKS
                                .matcher(cut)
                                .replaceAll(part -> Matcher.quoteReplacement(Text.clean(part.group()))),
                        MAX_CHARACTERS);
    }
}
