package io.tocsin.cli.output;

import com.fasterxml.jackson.databind.node.TextNode;
import io.tocsin.model.Text;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes texts into YAML files so that they stay texts, each in one line. */
public final class YamlText {
    private static final Pattern PLAIN =
            Pattern.compile("(?!(?i:true|false|null|yes|no|on|off|y|n)$)[A-Za-z/][\\w./-]*");

    private YamlText() {}

    /** A value, in quotes if it needs them. */
    public static String of(String text) {
        return PLAIN.matcher(text).matches() ? text : quoted(text);
    }

    /** A mapping. */
    public static String of(Map<String, String> entries) {
        return entries.entrySet().stream()
                .map(entry -> of(entry.getKey()) + ": " + of(entry.getValue()))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    /** A text in quotes, as JSON, YAML and Java read it. */
    public static String quoted(String text) {
        return new TextNode(text).toString();
    }

    /** A text that does not end the comment it is in. */
    public static String comment(String text) {
        return Text.clean(text);
    }
}
