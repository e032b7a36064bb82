package io.tocsin.api.answer;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.Severity;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Limits a silence that is made from an alert to the severity that its author was shown. Whoever silences a disk at 86 % still wants the
 * page at 96 %. The web UI does the same in {@code silence-actions.js}.
 */
public final class ShownSeverity {
    private ShownSeverity() {}

    /** The matcher for the severity of an alert and all lower ones, such as {@code severity=~"info|warning"}; empty if it is critical. */
    public static Optional<LabelMatcher> matcher(Alert alert) {
        // a label of that name hides the severity from matchers, and may stay the same when the alert gets worse
        boolean isHidden =
                alert.perLabelSet().stream().anyMatch(one -> one.labels().containsKey("severity"));
        return matcher(isHidden ? LabelMatcher.SEVERITY : "severity", alert.severity());
    }

    private static Optional<LabelMatcher> matcher(String name, Severity shown) {
        String upTo = Stream.of(Severity.values())
                .filter(one -> one.compareTo(shown) <= 0)
                .map(Severity::wire)
                .collect(Collectors.joining("|"));
        return shown == Severity.CRITICAL
                ? Optional.empty()
                : Optional.of(new LabelMatcher(name, upTo, shown != Severity.INFO, true));
    }
}
