package io.tocsin.collect.webhook;

import io.tocsin.model.Text;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Says how a text of an alert, such as its message, is taken from a body.
 *
 * @param choices the first one counts whose pointers all find something; empty if the webhook does not set the field
 */
record Field(List<Choice> choices) {
    Field {
        choices = List.copyOf(choices);
    }

    /**
     * A pointer such as {@code /incident/title}, a text with pointers in braces such as {@code {/name}: {/reason}}, or a fixed text.
     *
     * @param texts what stands before, between and after the pointers, so one more than those
     * @param encoded the positions of the pointers that are written as {@code {/name|url}}, whose values are percent-encoded
     */
    record Choice(List<String> texts, List<String> pointers, Set<Integer> encoded) {
        private static final String FOR_URL = "|url";

        /** @throws IllegalArgumentException if a brace is not closed */
        static Choice parse(String written) {
            if (written.startsWith("/")) {
                return new Choice(List.of("", ""), List.of(written), Set.of());
            }
            List<String> texts = new ArrayList<>();
            List<String> pointers = new ArrayList<>();
            Set<Integer> encoded = new HashSet<>();
            int from = 0;
            for (int open = written.indexOf("{/"); open >= 0; open = written.indexOf("{/", from)) {
                int close = written.indexOf('}', open);
                if (close < 0) {
                    throw new IllegalArgumentException(
                            Text.quoted(written, 80) + " lacks a }; write pointers as in \"{/name}: {/reason}\"");
                }
                texts.add(written.substring(from, open));
                String pointer = written.substring(open + 1, close);
                if (pointer.endsWith(FOR_URL)) {
                    encoded.add(pointers.size());
                    pointer = pointer.substring(0, pointer.length() - FOR_URL.length());
                }
                pointers.add(pointer);
                from = close + 1;
            }
            texts.add(written.substring(from));
            return new Choice(List.copyOf(texts), List.copyOf(pointers), Set.copyOf(encoded));
        }

        /** Its text if it has no pointer; else null. */
        String fixed() {
            return pointers.isEmpty() ? texts.get(0) : null;
        }

        /** Null if a pointer finds nothing. */
        private String filled(UnaryOperator<String> valueAt) {
            StringBuilder text = new StringBuilder(texts.get(0));
            for (int i = 0; i < pointers.size(); i++) {
                String value = valueAt.apply(pointers.get(i));
                if (value == null) {
                    return null;
                }
                text.append(
                                encoded.contains(i)
                                        ? URLEncoder.encode(value, StandardCharsets.UTF_8)
                                                .replace("+", "%20")
                                        : value)
                        .append(texts.get(i + 1));
            }
            return text.toString();
        }
    }

    /** What the choices give for a body, in their order. The texts are not cleaned. */
    Stream<String> in(JsonBody body) {
        return choices.stream().map(choice -> choice.filled(body::text)).filter(Objects::nonNull);
    }

    /** The same where a pointer may also find {@linkplain JsonBody#listing several values}. */
    Stream<String> listedIn(JsonBody body) {
        return choices.stream().map(choice -> choice.filled(body::listing)).filter(Objects::nonNull);
    }

    /** Why {@link #in} gives nothing, for a field that is set. */
    String whyNothingIn(JsonBody body) {
        return whyNothingAt(
                choices.stream()
                        .flatMap(choice -> choice.pointers.stream())
                        .filter(pointer -> body.text(pointer) == null)
                        .distinct()
                        .toList(),
                body);
    }

    /** {@code nothing is at /id, as the body has name, state}. */
    static String whyNothingAt(List<String> pointers, JsonBody body) {
        return "nothing is at " + String.join(" or ", pointers) + ", as " + body.whyNothingAt(pointers.get(0));
    }
}
