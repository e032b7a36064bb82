package io.tocsin.evaluate;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.routes.RowRouting;
import io.tocsin.model.Alert;
import io.tocsin.model.Change;
import io.tocsin.model.Consequence;
import io.tocsin.model.FlapDetection;
import io.tocsin.model.Route;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Keeps the rules that were written for problems away from the open {@linkplain Change changes}. A rule that routes every alert of a
 * team would otherwise send it each deploy, and a failed node would become the cause of its own reboot.
 */
final class OpenChanges {
    /** The constraint in {@code Alert(change)} or {@code Alert(node == $n, change == true)}. */
    private static final Pattern ASKS_FOR_CHANGES = Pattern.compile("[(,]\\s*+change\\s*+(?:==\\s*+true\\s*+)?+[,)]");

    private final Map<String, Alert> open = new HashMap<>();
    private final Function<String, RuleInfo> rules;

    /** @param rules a rule by its name; null if it has no text */
    OpenChanges(Function<String, RuleInfo> rules) {
        this.rules = rules;
    }

    /** Takes the latest revision of any alert, before the rules see it. */
    void put(Alert alert) {
        if (alert.open() && alert.change()) {
            open.put(alert.id(), alert);
        } else {
            open.remove(alert.id());
        }
    }

    /** Whether a conclusion of a rule about an alert is void, because it concerns a change. */
    boolean voids(Object conclusion, String alertId, String rule) {
        if (conclusion instanceof Consequence link && open.containsKey(link.causeId())) {
            return true;
        }
        Alert change = open.get(alertId);
        if (change == null || conclusion instanceof Route route && RowRouting.LOG.equals(route.receiver())) {
            return false;
        }
        return conclusion instanceof Consequence
                || conclusion instanceof FlapDetection
                || Change.isRoutedOnlyByType(change) && !asksFor(rules.apply(rule), change);
    }

    private static boolean asksFor(RuleInfo rule, Alert change) {
        return rule != null
                && (rule.text().contains('"' + change.alertType() + '"')
                        || ASKS_FOR_CHANGES.matcher(rule.text()).find());
    }
}
