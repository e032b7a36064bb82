package io.tocsin.tracking;

import io.tocsin.model.Finding;
import io.tocsin.model.RuleRef;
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
public record ActiveFinding(Finding finding, RuleRef rule, List<Object> facts, int omitted, CountedSeries counted) {
    public ActiveFinding {
        facts = List.copyOf(facts);
    }

    /** A finding that counts no series. */
    public ActiveFinding(Finding finding, RuleRef rule, List<Object> facts, int omitted) {
        this(finding, rule, facts, omitted, null);
    }

    /** The same as a reason that is stored with the alert. */
    public StoredFinding because() {
        return new StoredFinding(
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
