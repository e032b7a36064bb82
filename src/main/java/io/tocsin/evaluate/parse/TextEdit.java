package io.tocsin.evaluate.parse;

import java.util.Comparator;
import java.util.List;

/** Replaces the characters of a text from one offset up to the one before {@code to}. */
public record TextEdit(int from, int to, String replacement) {
    /** A part of a text with edits that lie within it and do not overlap; all offsets refer to the text as it is given. */
    public static String apply(CharSequence text, int from, int to, List<TextEdit> edits) {
        StringBuilder edited = new StringBuilder();
        int at = from;
        for (TextEdit edit :
                edits.stream().sorted(Comparator.comparingInt(TextEdit::from)).toList()) {
            edited.append(text, at, edit.from).append(edit.replacement);
            at = edit.to;
        }
        return edited.append(text, at, to).toString();
    }
}
