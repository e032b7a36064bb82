/**
 * Writes a rule and its scenario from a template, for {@code tocsin new rule}. {@link RuleKind} lists the templates,
 * which are resources such as {@code cli/rules/template/threshold.drl}. This package starts no appliance, and does not import
 * {@code config}.
 */
package io.tocsin.cli.rules.template;
