package io.tocsin.evaluate.routes;

import io.tocsin.model.RuleRef;
import io.tocsin.silence.MatcherSet;

/**
 * A row of a table of routes.
 *
 * @param rule its name and place as a rule
 * @param text its line
 * @param condition the alerts that it fits
 * @param target what it says about them
 * @param continues whether later rows count too for these alerts
 */
public record RouteRow(RuleRef rule, String text, RowCondition condition, RowTarget target, boolean continues) {
    /** Whether it asks for an alert type by its full name, and not only by a wildcard such as {@code postgresql_*}. */
    boolean names(String alertType) {
        MatcherSet matchers = condition.matchers();
        return text.contains(alertType)
                && (matchers.asksFor("__type__", alertType) || matchers.asksFor("alertname", alertType));
    }
}
