package io.tocsin.model;

import java.util.List;

/**
 * A finding that holds, with its rule and the facts that the rule matched.
 *
 * @param finding the finding
 * @param rule the rule
 * @param facts the matched facts with their values; at most 16
 * @param omitted how many further facts there were
 * @param counted the series behind the rule's sums, counts and {@code exists}; null if it has none, or collects their facts
 */
public record Standing(Finding finding, RuleRef rule, List<Object> facts, int omitted, CountedSeries counted) {
    public Standing {
        facts = List.copyOf(facts);
    }

    /** A finding that counts no series. */
    public Standing(Finding finding, RuleRef rule, List<Object> facts, int omitted) {
        this(finding, rule, facts, omitted, null);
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
                        omitted,
                        null,
                        null,
                        counted)
                .withDerivedAsText();
    }
}
