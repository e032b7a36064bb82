package io.tocsin.cli.rules.update.merge;

import java.util.List;
import java.util.Set;

/**
 * A rule, function, declaration or import of a rule file, or the header or a row of a table.
 *
 * @param key the same in every version of the file, unless somebody has renamed the part
 * @param title what the user calls it, such as {@code the rule "quorum is lost"}
 * @param family the alert of a row, which several rows may raise; null for any other part
 * @param above the comments and blanks before it
 * @param code as written, from its first to its last token
 * @param words its tokens or cells; two parts with the same words mean the same
 * @param traits by these a renamed part is recognized; empty for one that every file has, such as an import or the header
 */
record Part(String key, String title, String family, Gap above, String code, List<String> words, Set<String> traits) {
    /** The key of the part without code that ends each file, so that the last comments belong to something. */
    static final String END = "the end of the file";

    static Part end(Gap above) {
        return new Part(END, END, null, above, "", List.of(), Set.of());
    }

    /** Whether it is a rule, a row, a function or a declaration. */
    boolean isNamed() {
        return !traits.isEmpty();
    }

    Part with(Gap otherAbove, String otherCode) {
        return new Part(key, title, family, otherAbove, otherCode, words, traits);
    }

    Part withKey(String other) {
        return new Part(other, title, family, above, code, words, traits);
    }

    /** Whether both are rows of one alert, or rules that quote the same name, such as that of an alert, a metric or a runbook. */
    boolean isRelatedTo(Part other) {
        if (family != null) {
            return family.equals(other.family);
        }
        return words.stream()
                .filter(word -> word.matches("\"[\\p{L}_][^\\s\"]++\""))
                .anyMatch(other.words::contains);
    }

    /** From 0 for no common trait to 1 for the same traits. */
    double likeness(Part other) {
        long common = traits.stream().filter(other.traits::contains).count();
        return common == 0 ? 0 : 2.0 * common / (traits.size() + other.traits.size());
    }
}
