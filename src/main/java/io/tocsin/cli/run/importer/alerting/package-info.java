/**
 * Translates the rule files of Prometheus into rows and DRL, each rule with two cases of a scenario. A rule is translated exactly or not
 * at all: every step throws {@code Untranslatable} where it would have to guess. This package writes no files, and knows neither the
 * command line nor a running member.
 *
 * <h2>The way of one rule</h2>
 *
 * <ol>
 *   <li>{@link SourceRule} is read from its file, and {@link RecordingRules} are put into its expression.
 *   <li>{@link SeriesSources} says whether Tocsin would receive its series, and {@link MetricNeeds} in which form.
 *   <li>{@link ExpressionTranslator} makes {@link FactPattern}s of it, and {@link Template} reads its annotations.
 *   <li>{@link ExampleSearch} finds series for which it fires, and others for which it does not.
 *   <li>{@link RuleText} writes it as a row or as DRL.
 * </ol>
 */
package io.tocsin.cli.run.importer.alerting;
