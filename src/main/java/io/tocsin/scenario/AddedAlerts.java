package io.tocsin.scenario;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.model.Alert;
import io.tocsin.model.Change;
import io.tocsin.tracking.StoredFinding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Recognizes the alerts that a user's rules add to a shipped scenario. Its cases expect exact lists, and were written without
 * knowing those rules, so they ignore an alert of a type that no shipped rule raises. If the user has written that type into
 * the scenario, it counts like any other. Every scenario treats changes in that way. Thread-safe.
 */
final class AddedAlerts {
    private final RuleSet rules;
    private final String scenario;

    /** The types that shipped rules raise; null if the scenario is the user's own, or no rule is. */
    private final Set<String> shippedTypes;

    /**
     * May parse the shipped rules, so call it before the time limit of a case begins.
     *
     * @param scenario the path of its file
     */
    AddedAlerts(RuleSet rules, String scenario) {
        this.rules = rules;
        this.scenario = scenario;
        this.shippedTypes = ShippedRules.scenarioAt(scenario).isPresent()
                        && rules.texts().keySet().stream().anyMatch(this::isEdited)
                ? ShippedTypes.ALL
                : null;
    }

    /**
     * Whether the scenario ignores an alert. Blocks.
     *
     * @param because the findings behind the alert
     */
    boolean isAdded(Alert alert, List<StoredFinding> because) {
        // a case about a process that restarts in a loop need not list each restart
        if (Change.isRoutedOnlyByType(alert)) {
            return !names(scenario, alert.alertType());
        }
        return shippedTypes != null
                && !shippedTypes.contains(alert.alertType())
                && !because.isEmpty()
                && because.stream().allMatch(one -> isEdited(one.rule().file()))
                && !names(scenario, alert.alertType());
    }

    private boolean isEdited(String ruleFile) {
        return rules.texts().containsKey(ruleFile) && !ShippedRules.isUnedited(rules, ruleFile);
    }

    private static boolean names(String scenario, String alertType) {
        try {
            return Pattern.compile("alert_type\\W++" + Pattern.quote(alertType) + "(?!\\w)")
                    .matcher(Files.readString(Path.of(scenario)))
                    .find();
        } catch (IOException unreadable) {
            // in doubt, the alert is compared
            return true;
        }
    }

    /** Parsed only if a shipped scenario runs with a user's rules. */
    private static final class ShippedTypes {
        static final Set<String> ALL = new RuleFiles(ShippedRules.texts()).alertTypes();
    }
}
