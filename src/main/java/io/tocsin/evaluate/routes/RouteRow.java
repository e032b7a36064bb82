package io.tocsin.evaluate.routes;

import io.tocsin.model.RuleRef;

/**
 * A row of a table of routes.
 *
 * @param rule its name and place as a rule
 * @param text its line
 * @param condition the alerts that it fits
 * @param target what it says about them
 * @param continues whether later rows count too for these alerts
 */
public record RouteRow(RuleRef rule, String text, RowCondition condition, RowTarget target, boolean continues) {}
