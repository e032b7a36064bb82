package io.tocsin.cli.rules.update.merge;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Cuts a kind of file into parts, and merges two changes of one part. */
sealed interface Syntax permits DrlSyntax, TableSyntax {
    /** The parts of a file in their order, of which the last is {@link Part#end}. Two may have the same key. */
    List<Part> cut(String text) throws Conflict;

    /** The code of a part with the changes of both sides. */
    String merged(Part base, Part site, Part ours) throws Conflict;

    /** The comments that the site has written inside a part. */
    List<String> commentsInside(Part site, Part base);

    /** The same as {@link #cut} with distinct keys, as overloaded functions are told apart by their order. */
    default List<Part> parts(String text) throws Conflict {
        Map<String, Integer> seen = new HashMap<>();
        List<Part> parts = new ArrayList<>();
        for (Part part : cut(text)) {
            int number = seen.merge(part.key(), 1, Integer::sum);
            parts.add(number == 1 ? part : part.withKey(part.key() + " #" + number));
        }
        return parts;
    }
}
