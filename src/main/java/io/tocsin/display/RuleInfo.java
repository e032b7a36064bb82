package io.tocsin.display;

import io.tocsin.model.RuleRef;

/**
 * A rule as it is displayed.
 *
 * @param ref name, file, line
 * @param family the folder, such as {@code threshold}
 * @param doc the comment above it, without comment marks; empty if there is none
 * @param text its DRL text from {@code rule} to {@code end}
 * @param madeOf the name of the rule whose {@code staysWhile} or {@code clear} it stands for; null if a person has written it, or if it
 *     comes from the store
 */
public record RuleInfo(RuleRef ref, String family, String doc, String text, String madeOf) {
    /** A rule that a person has written. */
    public RuleInfo(RuleRef ref, String family, String doc, String text) {
        this(ref, family, doc, text, null);
    }

    /** The same rule with another text. */
    public RuleInfo withText(String other) {
        return new RuleInfo(ref, family, doc, other, madeOf);
    }
}
