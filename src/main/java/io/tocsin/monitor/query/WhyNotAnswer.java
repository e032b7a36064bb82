package io.tocsin.monitor.query;

import static io.tocsin.model.Rules.time;

import io.tocsin.bus.AlertJson;
import io.tocsin.evaluate.parse.FactGraph;
import io.tocsin.evaluate.parse.FactTypes;
import io.tocsin.evaluate.parse.RuleAttributes;
import io.tocsin.evaluate.why.ConstraintCheck;
import io.tocsin.evaluate.why.ConstraintResult;
import io.tocsin.evaluate.why.Explanation;
import io.tocsin.evaluate.why.MatchTrace;
import io.tocsin.evaluate.why.SeriesSelector;
import io.tocsin.evaluate.why.TraceStep;
import io.tocsin.evaluate.why.ValueText;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Reading;
import io.tocsin.model.Text;
import io.tocsin.model.Total;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The answer to a {@link WhyNotRequest} as JSON. Every list in it has a limited length. */
final class WhyNotAnswer {
    /** How a constraint ends that a field has a value. */
    private static final String PRESENT = " != null";

    private static final int MAX_FACT_LENGTH = 1000;
    private static final List<String> FREE_FORM_FIELDS = List.of("details", "context", "results");

    private final WhyNotRequest request;
    private final Explanation explanation;
    private final WhyNotPhrases phrases;
    private final boolean enabled;

    /** The total about no node that was found although the request names an unknown node; null otherwise. */
    private final Total unrelated;

    WhyNotAnswer(WhyNotRequest request, Explanation explanation) {
        this.request = request;
        Object about = explanation.attempts().isEmpty()
                ? null
                : explanation.attempts().get(0).about();
        this.unrelated = !request.nodeKnown() && about instanceof Total total && total.node() == null ? total : null;
        this.explanation = unrelated == null
                ? explanation
                : new Explanation(false, explanation.complete(), true, List.of(), 0, null);
        this.phrases = new WhyNotPhrases(request);
        this.enabled = !RuleAttributes.isDisabled(request.rule());
    }

    JsonObject json() {
        JsonArray attempts = new JsonArray();
        JsonArray suppressed = new JsonArray();
        if (request.fault() != null) {
            suppressed.add(WhyNotOutcome.suppressed("quarantine", phrases.quarantined()));
        }
        String first = unrelated == null ? null : WhyNotPhrases.choice(unrelated);
        for (MatchTrace attempt : explanation.attempts()) {
            List<WhyNotOutcome> outcomes = WhyNotOutcome.ofEach(request, attempt);
            outcomes.forEach(outcome -> outcome.suppressed().forEach(suppressed::add));
            String phrase = phrase(attempt, outcomes);
            first = first == null ? phrase : first;
            attempts.add(attempt(attempt, outcomes.get(0), phrase));
        }
        return new JsonObject()
                .put("rule", rule())
                .put("rule_hash", request.ruleHash())
                .put("text", FactGraph.ownText(request.rule().text()))
                .put("cluster", request.cluster())
                .put("node", request.node())
                .put("at", request.at().toString())
                .put("enabled", enabled)
                .put("holds", enabled && explanation.holds())
                .put(
                        "says",
                        (enabled ? "" : "the rule is disabled by enabled false; ")
                                + phrases.summary(explanation, first))
                .put("about_nodes", explanation.aboutNode())
                .put("node_known", request.nodeKnown())
                .put("suppressed_by", suppressed)
                .put("attempts", attempts)
                .put("omitted", explanation.omitted())
                .put("complete", request.complete(explanation));
    }

    private String phrase(MatchTrace attempt, List<WhyNotOutcome> outcomes) {
        if (!attempt.holds()) {
            return outcomes.get(0).withExceptions(phrases.attempt(attempt, outcomes.get(0)));
        }
        return !enabled
                ? "it would hold if it were enabled"
                : outcomes.stream()
                        .map(outcome -> outcome.withExceptions(phrases.attempt(attempt, outcome)))
                        .distinct()
                        .collect(Collectors.joining("; "));
    }

    private JsonObject rule() {
        return new JsonObject()
                .put("name", request.rule().ref().name())
                .put("file", request.rule().ref().file())
                .put("line", request.rule().ref().line());
    }

    private JsonObject attempt(MatchTrace attempt, WhyNotOutcome outcome, String phrase) {
        JsonArray steps = new JsonArray();
        attempt.steps().forEach(step -> steps.add(step(step)));
        return new JsonObject()
                .put("about", attempt.about() == null ? null : ValueText.text(attempt.about()))
                .put("holds", enabled && attempt.holds())
                .put("says", phrase)
                .put("would_say", outcome.conclusion())
                .put("key", outcome.key() == null ? null : outcome.key().toString())
                .put("alert", outcome.alert())
                .put("steps", steps);
    }

    private JsonObject step(TraceStep step) {
        JsonArray examples = new JsonArray();
        step.examples()
                .forEach(example -> examples.add(new JsonObject()
                        .put("fact", fact(example.fact()))
                        .put("matches", example.matches())
                        .put("constraints", checks(example.checks()))));
        JsonObject results = new JsonObject();
        step.results().forEach((name, value) -> results.put(name, plain(value)));
        return new JsonObject()
                .put("kind", step.kind().wire())
                .put("text", step.source().oneLine())
                .put("line", step.source().line())
                .put("verdict", step.result().wire())
                .put("says", phrases.step(step))
                .put("examined", step.examined())
                .put("matched", step.matched())
                .put("seen", examples)
                .put("results", results)
                .put("constraints", checks(step.checks()));
    }

    private static JsonArray checks(List<ConstraintCheck> checks) {
        JsonArray json = new JsonArray();
        for (ConstraintCheck check : checks) {
            JsonObject values = new JsonObject();
            check.values().forEach((name, value) -> values.put(name, plain(value)));
            json.add(new JsonObject()
                    .put("text", check.text())
                    .put("line", check.line())
                    .put("verdict", check.result().wire())
                    .put("says", check.describe())
                    .put("left", check.operator() == null ? null : plain(check.left()))
                    .put("operator", check.operator())
                    .put("right", check.operator() == null ? null : plain(check.right()))
                    .put("by", check.difference())
                    .put("values", values));
        }
        return json;
    }

    private JsonObject fact(Object fact) {
        JsonObject json = AlertJson.fact(fact);
        for (String field : FREE_FORM_FIELDS) {
            if (json.getValue(field) instanceof JsonObject free) {
                int length = free.encode().length();
                if (length > MAX_FACT_LENGTH) {
                    json.put(field, length + " characters, left out");
                }
            }
        }
        if (fact instanceof Reading reading && reading.receivedAt() != null) {
            json.put("fresh_until", phrases.expiry(reading).toString());
        }
        return json;
    }

    /** A value as JSON: booleans and numbers as they are, anything else as text. */
    private static Object plain(Object value) {
        if (value == null || value instanceof Boolean || value instanceof Integer || value instanceof Long) {
            return value;
        }
        if (value instanceof Number number && Double.isFinite(number.doubleValue())) {
            return number.doubleValue();
        }
        if (value instanceof Map<?, ?> map) {
            return Text.cut(Text.clean(map.toString()), MAX_FACT_LENGTH);
        }
        return value instanceof Collection<?> many && many.isEmpty() ? "[]" : ValueText.text(value);
    }

    /**
     * The sentences of the answer: one for the rule, one for each attempt to match it, one for each element of its left
     * side.
     */
    private static final class WhyNotPhrases {
        private static final int MAX_NODES = 5;
        private static final int MAX_CONSTRAINTS = 3;

        /** Facts that are no readings of a node. */
        private static final Set<String> NOT_REPORTED = Set.of(
                "Alert",
                "NamedMetrics",
                "OverdueEvent",
                "RecentEvent",
                "Recurrence",
                "Source",
                "TimeOfDay",
                "Topology",
                "Total",
                "Trend",
                "Window");

        private final WhyNotRequest request;

        WhyNotPhrases(WhyNotRequest request) {
            this.request = request;
        }

        String quarantined() {
            return "the rule is quarantined because it failed: " + Text.clean(Text.cut(request.fault(), 300));
        }

        /**
         * The answer in one sentence.
         *
         * @param first the sentence of the first attempt; null if there is none
         */
        String summary(Explanation explanation, String first) {
            if (request.fault() != null) {
                return quarantined();
            }
            if (explanation.unsupported() != null) {
                return "the rule has an element that cannot be explained (" + explanation.unsupported() + ")";
            }
            String unknownNode = request.nodeKnown() || !explanation.aboutNode()
                    ? ""
                    : node() + " has never reported" + knownNodes() + "; ";
            return unknownNode + (first == null ? "there are no facts to match" : first);
        }

        /** What to ask instead of an unknown node, for a rule on a total. */
        static String choice(Total total) {
            return total.by().isEmpty()
                    ? "the rule is about no single node, so leave out --node"
                    : "the rule is about totals by " + total.by() + ", so --node takes one of their groups, such as "
                            + Text.quoted(total.group(), 80);
        }

        private String knownNodes() {
            List<String> nodes = request.nodes();
            int more = nodes.size() - MAX_NODES;
            return nodes.isEmpty()
                    ? ""
                    : " (known nodes: "
                            + Text.clean(String.join(", ", nodes.subList(0, Math.min(MAX_NODES, nodes.size()))))
                            + (more > 0 ? " and " + more + " more" : "") + ")";
        }

        String attempt(MatchTrace attempt, WhyNotOutcome outcome) {
            if (!attempt.holds()) {
                return step(attempt.firstFailure()) + openAlert(outcome);
            }
            if (outcome.key() == null) {
                return "it holds" + withoutFinding(outcome);
            }
            Alert alert = outcome.life() == null ? null : outcome.life().alert();
            if (alert != null && alert.state() != AlertState.PENDING) {
                return "it holds: alert " + alert.id() + " is " + alert.state().wire()
                        + (alert.suppression() == null
                                ? ""
                                : ", " + alert.suppression().text());
            }
            return outcome.suppressed().isEmpty()
                    ? "it holds; no alert is open yet"
                    : "it holds, but " + outcome.suppressed().get(0).getString("text");
        }

        /** What a rule concludes that reports no finding: a route, an escalation and others. */
        private static String withoutFinding(WhyNotOutcome outcome) {
            JsonObject conclusion = outcome.conclusion();
            if (conclusion == null) {
                return "";
            }
            if (conclusion.containsKey("fact")) {
                return " and concludes " + conclusion.getString("fact");
            }
            String alert = outcome.life() == null
                    ? ""
                    : " for alert " + outcome.life().alert().id();
            return alert
                    + switch (conclusion.getString("kind")) {
                        case "consequence" -> ", a consequence of " + conclusion.getString("cause");
                        case "recovery" -> " and tries " + conclusion.getString("action");
                        case "flap_detection" ->
                            ", which flaps above " + Text.number(conclusion.getDouble("enter")) + " % changes";
                        case "route" ->
                            " and notifies " + conclusion.getString("receiver")
                                    + (outcome.suppressed().isEmpty()
                                            ? ""
                                            : ", but "
                                                    + outcome.suppressed()
                                                            .get(0)
                                                            .getString("text"));
                        default -> " and escalates to level " + conclusion.getInteger("level") + " " + due(outcome);
                    };
        }

        private static String due(WhyNotOutcome escalation) {
            return escalation.life() == null
                    ? "after " + escalation.conclusion().getString("after")
                    : "at " + time(Instant.parse(escalation.conclusion().getString("due_at")));
        }

        /** The alert that is open although the rule does not match. */
        private static String openAlert(WhyNotOutcome outcome) {
            if (outcome.life() == null || outcome.conclusion() != null && outcome.key() == null) {
                return "";
            }
            Alert alert = outcome.life().alert();
            Instant clearSince = outcome.life().tracking().clearSince();
            return "; alert " + alert.id() + " of " + alert.subject() + " is "
                    + alert.state().wire()
                    + (alert.stale() ? " and stale" : "")
                    + (clearSince == null ? "" : ", quiet since " + time(clearSince));
        }

        String step(TraceStep step) {
            return switch (step.kind()) {
                case MATCH -> match(step);
                case NOT -> step.holds() ? "there is no matching " + step.type() : unwanted(step);
                case EXISTS ->
                    step.holds()
                            ? "there is a matching " + step.type()
                            : "there is no matching " + step.type() + nearest(step);
                case ACCUMULATE -> {
                    String counts = "counts " + step.matched() + " of " + step.examined() + " " + step.type();
                    yield step.holds() ? counts : counts + ": " + failing(step.checks());
                }
                case FORALL, GROUP -> step.holds() ? "holds" : "does not hold";
            };
        }

        private String match(TraceStep step) {
            if (step.examples().isEmpty()) {
                return missing(step);
            }
            if (step.result() == ConstraintResult.UNKNOWN) {
                return "unknown, because an element before it does not match";
            }
            TraceStep.ExaminedFact first = step.examples().get(0);
            return (step.holds() ? ValueText.text(first.fact()) : failing(first.checks())) + expired(first.fact());
        }

        private String missing(TraceStep step) {
            List<String> selectors = SeriesSelector.in(step.source().oneLine());
            String wanted = step.type() + (selectors.isEmpty() ? "" : " with " + String.join(", ", selectors));
            if (FactTypes.type(step.type()) == null && !step.type().equals("Reading")) {
                return "no rule concludes " + wanted + (request.node() == null ? "" : " for " + node());
            }
            if (request.node() != null && request.nodeKnown() && !NOT_REPORTED.contains(step.type())) {
                String article = "AEIOU".indexOf(wanted.charAt(0)) < 0 ? "a " : "an ";
                return node() + " has never reported " + article + wanted;
            }
            String of = request.node() == null || step.type().equals("Topology") ? "" : " of " + node();
            return "there is no " + wanted + of + hint(step);
        }

        private static String hint(TraceStep step) {
            return switch (step.type()) {
                case "Trend" -> "; a trend needs 10 recent readings and 10 before them that span 10 minutes";
                case "RecentEvent" -> "; it needs a value other than 0, or a new alert, within its period";
                case "OverdueEvent" -> "; it needs a start that has had no end for its whole period";
                case "Window" -> "; a window needs a reading within its period";
                case "Total" -> "; a total needs a fresh series that it selects, or a reading of one within its period";
                case "Topology" -> "; the configuration lists no nodes of this cluster under clusters:";
                case "Alert" -> "; no alert is open";
                default -> "";
            };
        }

        /** What violates a {@code not}. */
        private static String unwanted(TraceStep step) {
            String facts = step.examples().stream()
                    .map(example -> ValueText.text(example.fact()))
                    .collect(Collectors.joining(", "));
            return "must match no " + step.type() + ", but matches " + step.matched()
                    + (facts.isEmpty() ? "" : ": " + facts);
        }

        private static String nearest(TraceStep step) {
            if (step.examples().isEmpty()) {
                return "";
            }
            TraceStep.ExaminedFact first = step.examples().get(0);
            return "; the closest is " + ValueText.text(first.fact()) + ": " + failing(first.checks());
        }

        /** The constraints that fail, as in {@code usagePercent > 85: is 71.2, 13.8 short}. */
        private static String failing(List<ConstraintCheck> checks) {
            List<String> failing = checks.stream()
                    .filter(check -> !check.holds())
                    .limit(MAX_CONSTRAINTS)
                    .map(WhyNotAnswer::failure)
                    .toList();
            return failing.isEmpty() ? "has no result" : String.join("; ", failing);
        }

        private String expired(Object fact) {
            if (fact instanceof Reading last && last.ended()) {
                return " (the source has not reported this series since " + time(last.receivedAt()) + ")";
            }
            return fact instanceof Reading reading && !reading.fresh() && reading.receivedAt() != null
                    ? " (the reading expired at " + time(expiry(reading)) + ")"
                    : "";
        }

        Instant expiry(Reading reading) {
            Duration ttl = reading.head().ttl();
            return reading.receivedAt().plus(ttl == null ? request.ttl() : ttl);
        }

        private String node() {
            return Text.clean(Text.cut(request.node(), 80));
        }
    }

    private static String failure(ConstraintCheck check) {
        String text = check.text();
        if (text.endsWith(PRESENT)) {
            return text.substring(0, text.length() - PRESENT.length()) + " is missing";
        }
        return text + (check.describe().isEmpty() ? "" : ": " + check.describe());
    }
}
