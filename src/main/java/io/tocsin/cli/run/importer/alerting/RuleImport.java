package io.tocsin.cli.run.importer.alerting;

import io.tocsin.cli.run.importer.promql.Expression;
import io.tocsin.cli.run.importer.promql.Expression.Aggregation;
import io.tocsin.cli.run.importer.promql.Expression.Binary;
import io.tocsin.cli.run.importer.promql.Expression.Constant;
import io.tocsin.cli.run.importer.promql.Expression.Selector;
import io.tocsin.cli.run.importer.promql.Operator;
import io.tocsin.cli.run.importer.promql.PromqlParser;
import io.tocsin.cli.run.importer.promql.Untranslatable;
import io.tocsin.cli.run.importer.scrape.ScrapeJobs;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.model.Text;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Decides for each alerting rule what becomes of it. */
final class RuleImport {
    private static final Duration LONGEST_WAIT = Duration.ofDays(30);

    private final DefaultRules defaults = new DefaultRules();
    private final MetricNeeds needs = new MetricNeeds(defaults);
    private final Map<SourceRule, Outcome> outcomes = new LinkedHashMap<>();
    private final SeriesSources sources;
    private final RuleTexts texts;

    /** What becomes of a rule. */
    sealed interface Outcome {}

    /** It stays in Prometheus. */
    record Left(String reason) implements Outcome {}

    /**
     * It is translated.
     *
     * @param cases its two cases of a scenario
     * @param remainder the expression that stays in Prometheus for the jobs that do; null if none does
     * @param notes what is different about it
     * @param overlaps the types of the default alerts that watch its metrics too
     */
    record Translated(TranslatedRule rule, String cases, String remainder, List<String> notes, Set<String> overlaps)
            implements Outcome {}

    /**
     * Translates all rules.
     *
     * @param scrapes null if the series are to come by remote write
     * @param external the external labels that alerts get
     * @param obstacle why no rule can be translated; null if there is none
     */
    RuleImport(List<SourceRule> rules, ScrapeJobs scrapes, Map<String, String> external, String obstacle)
            throws IOException {
        RecordingRules recorded = new RecordingRules(rules);
        Map<SourceRule, Expression> expressions = new LinkedHashMap<>();
        for (SourceRule rule : rules.stream().filter(SourceRule::isAlerting).toList()) {
            outcomes.put(rule, new Left(obstacle));
            attempt(rule, () -> expressions.put(rule, recorded.expressionOf(rule)));
        }
        sources = new SeriesSources(scrapes, List.copyOf(expressions.values()));
        texts = new RuleTexts(external, sources::targetsHave);
        AlertsReaders readers = new AlertsReaders(rules);
        Map<String, List<TranslatedRule>> byName = new LinkedHashMap<>();
        Map<TranslatedRule, Translated> drafts = new HashMap<>();
        expressions.forEach((source, expression) -> attempt(source, () -> {
            if (obstacle != null) {
                throw new Untranslatable(obstacle);
            }
            readers.check(source);
            Translated draft = translated(source, expression);
            byName.computeIfAbsent(source.name(), _ -> new ArrayList<>()).add(draft.rule);
            drafts.put(draft.rule, draft);
        }));
        byName.values().forEach(namesakes -> namesakes.forEach(rule -> addQuietCase(drafts.get(rule), namesakes)));
    }

    private void attempt(SourceRule rule, Runnable step) {
        try {
            step.run();
        } catch (Untranslatable reason) {
            outcomes.put(rule, new Left(reason.getMessage()));
        }
    }

    private Translated translated(SourceRule source, Expression expression) {
        if (defaults.raise(source.name())
                || !Text.isClean(source.name())
                || source.name().length() > 200) {
            throw new Untranslatable("its name is that of a default alert, is too long, or has a line break");
        }
        MetricNeeds draft = needs.draft();
        SeriesMatch match = ExpressionTranslator.translate(expression, draft, sources.nodeFollowsInstance(expression));
        String remainder = sources.check(expression);
        Selector missed = ExpressionTranslator.absentOf(expression);
        Duration hold = duration(source, "for");
        if (judgesTooEarly(expression, match)) {
            hold = Collections.max(List.of(hold, sources.interval(expression)));
        }
        List<String> notes = new ArrayList<>();
        TranslatedRule rule = new TranslatedRule(
                source,
                expression,
                match,
                missed == null ? null : sources.clusterOf(missed),
                new TranslatedRule.Times(hold, duration(source, "keep_firing_for")),
                missed == null
                        ? texts.of(source, match, Map.of(), notes::add)
                        : texts.of(source, null, ExpressionTranslator.labelsOfAbsent(missed), notes::add));
        requireAccepted(rule);
        String firing = new ExampleSearch(rule).firing();
        draft.accept();
        return new Translated(
                rule,
                firing,
                remainder == null
                        ? null
                        : remainder.formatted(source.expression().strip()),
                notes,
                expression.all(Selector.class).stream()
                        .flatMap(selector -> defaults.alertsOn(selector.metric()).stream())
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    /** Tocsin refuses some joins as too costly, and a whole folder with them. */
    private static void requireAccepted(TranslatedRule rule) {
        if (rule.match().patterns().size() > 1) {
            new RuleFiles(Map.of("joined.drl", RuleText.DRL_HEAD + RuleText.drl(rule, "joined", "")))
                    .errors()
                    .forEach(error -> {
                        throw new Untranslatable("Tocsin would refuse its translation: " + error.what());
                    });
        }
    }

    private void addQuietCase(Translated draft, List<TranslatedRule> namesakes) {
        attempt(draft.rule.source(), () -> {
            String quiet = new ExampleSearch(draft.rule)
                    .quiet(namesakes.stream().map(TranslatedRule::expression).toList());
            outcomes.put(
                    draft.rule.source(),
                    new Translated(draft.rule, draft.cases + quiet, draft.remainder, draft.notes, draft.overlaps));
        });
    }

    /**
     * Whether it could fire while the series arrive one by one after a start, which Prometheus bridges with what it has stored. A sum
     * or count that is too high already can only grow by further series.
     */
    private static boolean judgesTooEarly(Expression expression, SeriesMatch match) {
        boolean tooMany = expression instanceof Binary(Operator operator, Aggregation sum, Constant _, var _)
                && (operator == Operator.ABOVE || operator == Operator.AT_LEAST)
                && Set.of("sum", "count", "max").contains(sum.function());
        return match.patterns().stream().anyMatch(FactPattern::isNegated)
                || !tooMany && !expression.all(Aggregation.class).isEmpty();
    }

    private static Duration duration(SourceRule rule, String key) {
        String text = rule.node().get(key).text();
        Duration duration = text.isEmpty() ? Duration.ZERO : PromqlParser.duration(text);
        if (duration.compareTo(LONGEST_WAIT) > 0) {
            throw new Untranslatable("its " + key + " is longer than 30 days");
        }
        return duration;
    }

    /** Of all alerting rules, in the order of their files. */
    Map<SourceRule, Outcome> outcomes() {
        return outcomes;
    }

    List<Translated> translated() {
        return outcomes.values().stream()
                .filter(Translated.class::isInstance)
                .map(Translated.class::cast)
                .toList();
    }

    /** The mapping that the rules need; empty if they need none. */
    String mapping() {
        return needs.mapping();
    }
}
