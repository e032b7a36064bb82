package io.tocsin.bus;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import io.tocsin.model.Text;
import java.nio.charset.StandardCharsets;

/** Describes why a text is not valid JSON. */
final class JsonFault {
    private JsonFault() {}

    /**
     * The place, what was found and what is allowed.
     *
     * @param fault the parser's exception
     * @param reached where the parser stopped, for exceptions without a place
     * @param lines whether the text has several lines
     */
    static String describe(JsonProcessingException fault, JsonLocation reached, boolean lines) {
        JsonLocation place = fault.getLocation() == null ? reached : fault.getLocation();
        return (lines ? "line " + place.getLineNr() + " " : "") + "column " + place.getColumnNr() + ": " + what(fault);
    }

    private static String what(JsonProcessingException fault) {
        String text = String.valueOf(fault.getOriginalMessage());
        if (fault instanceof JsonEOFException) {
            return "expected the rest of the JSON, found the end";
        }
        if (fault instanceof StreamConstraintsException) {
            return constraint(text);
        }
        // removes what the parser says about itself, its options and its source
        String bare = text.replaceFirst("(?s) at \\[Source:.*", "")
                .replaceFirst(": enable `.*", "")
                .replaceFirst(" \\(start marker at .*", "");
        return "expected JSON, found this: " + Text.cut(Text.clean(bare), 200);
    }

    private static String constraint(String text) {
        return text.startsWith("Document nesting")
                ? "expected at most " + JsonText.MAX_DEPTH + " levels of arrays and objects, found more"
                : "expected texts of at most " + JsonText.MAX_STRING + " characters and numbers of at most "
                        + JsonText.MAX_NUMBER + ", found a longer one";
    }

    /**
     * Decodes UTF-8.
     *
     * @throws InvalidMessage if the bytes are not UTF-8
     */
    static String utf8(byte[] bytes, int from, int to) {
        String text = Text.decode(
                bytes,
                from,
                to,
                StandardCharsets.UTF_8,
                at -> new InvalidMessage(
                        String.format("byte %d: expected UTF-8, found 0x%02x", at - from + 1, bytes[at] & 0xff)));
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }
}
