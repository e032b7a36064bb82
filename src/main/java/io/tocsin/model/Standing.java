package io.tocsin.model;

import java.util.List;

/**
 * A finding that holds, with its rule and the facts that the rule matched.
 *
 * @param finding the finding
 * @param rule the rule
 * @param facts the matched facts with their values; at most 16
 * @param omitted how many further facts there were
 */
public record Standing(Finding finding, RuleRef rule, List<Object> facts, int omitted) {
    public Standing {
        facts = List.copyOf(facts);
    }

    /** The same as a reason that is stored with the alert. */
    public Because because() {
        return new Because(
                        rule,
                        finding.severity(),
                        finding.message(),
                        finding.holdFor(),
                        finding.quietFor(),
                        facts,
                        omitted)
                .withDerivedAsText();
    }
}
