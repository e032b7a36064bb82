package io.tocsin.monitor.query;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.KeepingText;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.model.Alert;
import io.tocsin.model.FactScope;
import io.tocsin.model.RuleRef;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.StoredFinding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Warns of each {@code staysWhile} whose series has a label that the alert which it holds lacks. Any value of that label keeps the alert
 * open, so an idle spare pool would outlast the repair of the one that failed.
 */
public final class KeptAlertWarnings {
    private KeptAlertWarnings() {}

    /** One warning for each such call, with one alert as its example; call it on the lane's thread. */
    public static List<RuleProblem> of(Collection<ClusterMonitor> monitors, RuleSet rules) {
        Map<String, KeepingText.JoinedByLabels> unreported = new HashMap<>();
        for (RuleInfo rule : rules.rules()) {
            unreported.computeIfAbsent(rule.ref().name(), name -> KeepingText.joinedByLabels(rule));
        }
        List<RuleProblem> warnings = new ArrayList<>();
        for (ClusterMonitor monitor : unreported.isEmpty() ? List.<ClusterMonitor>of() : monitors) {
            for (StoredAlert life : monitor.registry().openLives()) {
                for (StoredFinding reason : life.because()) {
                    String name = reason.rule().name();
                    if (unreported.containsKey(name)) {
                        Stream.concat(
                                        reason.facts().stream(),
                                        monitor
                                                .session()
                                                .conclusions()
                                                .declaredUnder(life.alert().key(), name)
                                                .stream())
                                .flatMap(fact ->
                                        warning(reason.rule(), unreported.get(name), life.alert(), fact).stream())
                                .findFirst()
                                .ifPresent(warning -> {
                                    warnings.add(warning);
                                    unreported.remove(name);
                                });
                    }
                }
            }
        }
        return warnings;
    }

    private static Optional<RuleProblem> warning(
            RuleRef rule, KeepingText.JoinedByLabels pattern, Alert alert, Object fact) {
        if (!fact.getClass().getSimpleName().equals(pattern.type())) {
            return Optional.empty();
        }
        return FactScope.labelsBeyond(alert, fact).stream()
                .filter(label -> !pattern.names(label))
                .findFirst()
                .map(label -> RuleProblem.error(
                                rule.file(),
                                rule.line(),
                                1,
                                Objects.requireNonNullElseGet(FactScope.subjectOf(fact), fact::toString) + " keeps "
                                        + alert.alertType() + " of " + alert.subject()
                                        + " open, and so would any other "
                                        + label + ", as the alert lacks that label",
                                "give the finding .label(\"" + label + "\", …), or say in staysWhile which " + label
                                        + " counts")
                        .asWarning());
    }
}
