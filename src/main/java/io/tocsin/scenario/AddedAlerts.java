package io.tocsin.scenario;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.model.Alert;
import io.tocsin.model.Because;
import io.tocsin.platform.settings.ShippedFiles;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Recognizes the alerts that a user's rules add to a shipped scenario. Its cases expect exact lists, and were written without
 * knowing those rules, so they ignore an alert of a type that no shipped rule raises. If the user has written that type into
 * the scenario, it counts like any other. Thread-safe.
 */
final class AddedAlerts {
    private final RuleSet rules;

    AddedAlerts(RuleSet rules) {
        this.rules = rules;
    }

    /**
     * Whether a scenario ignores an alert. Blocks.
     *
     * @param scenario the path of its file
     * @param because the findings behind the alert
     */
    boolean isAddedTo(String scenario, Alert alert, List<Because> because) {
        return !because.isEmpty()
                && because.stream().allMatch(one -> isEdited(one.rule().file()))
                && isShipped(scenario)
                && !names(scenario, alert.alertType())
                && !ShippedTypes.ALL.contains(alert.alertType());
    }

    private boolean isEdited(String ruleFile) {
        String text = rules.texts().get(ruleFile);
        return text != null && !text.equals(Shipped.TEXTS.get(ruleFile));
    }

    private static boolean isShipped(String scenario) {
        String path = new File(scenario).getAbsolutePath().replace('\\', '/');
        return Shipped.SCENARIOS.stream().anyMatch(name -> path.endsWith("/" + name));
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

    /** Read when the first alert of a case appears. */
    private static final class Shipped {
        static final List<String> SCENARIOS = ScenarioFile.shipped();
        static final Map<String, String> TEXTS = ruleFiles();

        private static Map<String, String> ruleFiles() {
            Map<String, String> texts = new TreeMap<>();
            try {
                ShippedFiles.read("rules").forEach((name, bytes) -> {
                    if (RuleFolder.isRules(name)) {
                        texts.put(name.substring("rules/".length()), new String(bytes, StandardCharsets.UTF_8));
                    }
                });
            } catch (IOException notPackaged) {
                return Map.of();
            }
            return texts;
        }
    }

    /** Parsed only if a user's rule does raise an alert in a shipped scenario. */
    private static final class ShippedTypes {
        static final Set<String> ALL = new RuleFiles(Shipped.TEXTS).alertTypes();
    }
}
