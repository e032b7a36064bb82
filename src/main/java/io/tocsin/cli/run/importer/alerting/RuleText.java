package io.tocsin.cli.run.importer.alerting;

import io.tocsin.cli.output.YamlText;
import io.tocsin.cli.run.importer.promql.Expression.Binary;
import io.tocsin.cli.run.importer.promql.Expression.Constant;
import io.tocsin.cli.run.importer.promql.Expression.Selector;
import io.tocsin.evaluate.tables.LimitTable;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a translated rule as a row of a limit table if a row can say all of it, and otherwise as DRL. */
final class RuleText {
    static final String TABLE_HEAD =
            "alert,metric,node,labels,direction,limit,clear,hold,quiet_for,severity,add_labels,message,runbook,comment\n";

    static final String DRL_HEAD = """
            package rules;

            import io.tocsin.model.*;
            import static io.tocsin.model.Rules.*;
            """;

    private static final String NO_RUNBOOK = "none: the rule of Prometheus names none";

    private static final String RULE = """

            %s
            /** Fires as the rule of Prometheus in %s did. Runbook: %s */
            rule "%s"
            when
            %s
            then
                insertLogical(%s);
            end
            """;

    /** The scrapes that go on are the evidence that a series is missing. */
    private static final String SCRAPES =
            "    accumulate(HealthCheck(cluster == %s, fresh); $checks : count(); $checks > 0)\n";

    private RuleText() {}

    /** As in the cells of a table and in {@code where}, with quotes only where they are needed. */
    static String matcher(LabelMatcher matcher) {
        return matcher.toString().replaceFirst("^(\\w++(?:!?=|[=!]~))\"([\\w.:/-]++)\"$", "$1$2");
    }

    /** Its line; empty if the rule is more than a threshold, or the table would not take a cell as it is. */
    static Optional<String> row(TranslatedRule rule) {
        TranslatedRule.Texts texts = rule.texts();
        if (!(rule.expression() instanceof Binary(var operator, Selector selector, Constant(double limit), var _))
                || !operator.isComparison()
                || !rule.match().series().is("Metric")
                || selector.matchers().stream().anyMatch(matcher -> SeriesMatch.MOVED.contains(matcher.name()))
                || texts.severityLabel().isEmpty()
                || !texts.details().isEmpty()
                || texts.labels().values().stream().anyMatch(label -> label.literal() == null)) {
            return Optional.empty();
        }
        List<String> message =
                texts.message().parts().stream().map(RuleText::placeholder).toList();
        if (message.contains(null)) {
            return Optional.empty();
        }
        List<LabelMatcher> added = new ArrayList<>(List.of(LabelMatcher.equal("severity", texts.severityLabel())));
        texts.labels().forEach((name, value) -> added.add(LabelMatcher.equal(name, value.literal())));
        String direction = switch (operator) {
            case ABOVE -> "max";
            case BELOW -> "min";
            case EQUAL -> "equals";
            default -> operator.sign();
        };
        String line = Stream.of(
                        rule.name(),
                        selector.metric(),
                        "*",
                        selector.matchers().stream().map(RuleText::matcher).collect(Collectors.joining(" ")),
                        direction,
                        Term.plain(limit),
                        "",
                        duration(rule.times().hold()),
                        duration(rule.times().quiet()),
                        texts.severity().wire(),
                        added.stream().map(RuleText::matcher).collect(Collectors.joining(" ")),
                        String.join("", message),
                        texts.runbook() == null ? NO_RUNBOOK : texts.runbook(),
                        "from " + rule.source().place())
                .map(cell -> cell.matches("[^,\";]*+") ? cell : '"' + cell.replace("\"", "\"\"") + '"')
                .collect(Collectors.joining(",", "", "\n"));
        // a spreadsheet would run such a message as a formula
        boolean taken = !String.join("", message).matches("[=+@-].*+")
                && rule.name().matches("[A-Za-z]\\w*+")
                && new LimitTable("row.csv", TABLE_HEAD + line).problems().isEmpty();
        return taken ? Optional.of(line) : Optional.empty();
    }

    /** Null if a row has none for it. */
    private static String placeholder(Template.Part part) {
        return switch (part) {
            case Template.Literal(String text) -> text.contains("{") || text.contains("}") ? null : text;
            case Template.Label(String name) when name.equals("node") || name.equals("cluster") -> null;
            case Template.Label(String name) ->
                name.matches("(?i)value|limit") ? "{label:" + name + "}" : "{" + name + "}";
            case Template.Value(Template.Format format) ->
                "{value:" + format.name().toLowerCase(Locale.ROOT) + "}";
            case Template.Labels _ -> "{labels:all}";
            case Template.Choice _ -> null;
        };
    }

    private static String duration(Duration duration) {
        return duration.isZero() ? "" : Text.duration(duration);
    }

    /**
     * The rule in DRL, below its expression.
     *
     * @param title unique among all rules
     * @param variant tells its alerts from those of other rules of its name; empty if it needs none
     */
    static String drl(TranslatedRule rule, String title, String variant) {
        TranslatedRule.Texts texts = rule.texts();
        SeriesMatch match = rule.match();
        boolean absence = rule.missedIn() != null;
        Function<String, Term> label =
                absence ? name -> Term.quoted(labelsOfAbsent(rule).getOrDefault(name, "")) : match::label;
        Term value = absence ? Term.number(1) : match.value();
        Term allLabels = absence ? Term.quoted("") : Term.call("whichSeries(%s)", match.about());
        Function<Template, String> text = template -> template.drl(label, value, allLabels);

        String type = YamlText.quoted(rule.name());
        List<String> calls = new ArrayList<>();
        if (absence) {
            Selector missed = ExpressionTranslator.absentOf(rule.expression());
            calls.add("Finding.ofCluster(" + type + ", " + YamlText.quoted(rule.missedIn()) + ")");
            calls.add(".subject(" + YamlText.quoted(missed.metric()) + ")" + call("variant", variant));
        } else {
            calls.add("Finding.of(" + type + ", " + match.about().in(null) + ")" + call("variant", variant));
        }
        calls.add("." + texts.severity().wire() + "(" + text.apply(texts.message()) + ")");
        Map<String, String> labels = new TreeMap<>();
        match.copied().forEach((name, copied) -> labels.put(name, copied.in(null)));
        texts.labels().forEach((name, template) -> labels.put(name, text.apply(template)));
        labels.forEach((name, code) -> calls.add(".label(" + YamlText.quoted(name) + ", " + code + ")"));
        texts.details()
                .forEach((name, detail) ->
                        calls.add(".context(" + YamlText.quoted(name) + ", " + text.apply(detail) + ")"));
        calls.add((absence ? "" : ".value(" + value.in(null) + ")")
                + ".asSent(" + YamlText.quoted(texts.severityLabel()) + ")"
                + call("holdFor", duration(rule.times().hold()))
                + call("quietFor", duration(rule.times().quiet())));
        if (texts.runbook() != null) {
            calls.add(call("runbook", texts.runbook()));
        }
        return RULE.formatted(
                rule.source()
                        .expression()
                        .strip()
                        .lines()
                        .map(line -> ("// " + Text.clean(line.replace('\t', ' '))).stripTrailing())
                        .collect(Collectors.joining("\n")),
                rule.source().place().replaceAll("[^\\w.:-]", "_"),
                texts.runbook() == null ? NO_RUNBOOK + "." : texts.runbook(),
                title,
                (absence ? SCRAPES.formatted(YamlText.quoted(rule.missedIn())) : "")
                        + match.patterns().stream().map(FactPattern::text).collect(Collectors.joining("\n")),
                String.join("\n        ", calls));
    }

    private static Map<String, String> labelsOfAbsent(TranslatedRule rule) {
        return ExpressionTranslator.labelsOfAbsent(ExpressionTranslator.absentOf(rule.expression()));
    }

    private static String call(String method, String text) {
        return text.isEmpty() ? "" : "." + method + "(" + YamlText.quoted(text) + ")";
    }
}
