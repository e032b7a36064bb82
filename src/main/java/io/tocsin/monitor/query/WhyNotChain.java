package io.tocsin.monitor.query;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.exceptions.MarkedLimits;
import io.tocsin.evaluate.why.Explanation;
import io.tocsin.evaluate.why.MatchTrace;
import io.tocsin.evaluate.why.TraceStep;
import io.tocsin.evaluate.why.WhyNot;
import io.tocsin.model.Limit;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Explains a rule, and goes on into the rules that conclude the declared facts for which it does not hold. */
final class WhyNotChain {
    @Limit("rules behind a rule that why-not explains")
    private static final int MAX_RULES = 20;

    private static final Pattern PATTERN = Pattern.compile("(?<![\\w$.])([A-Z]\\w*+)\\s*+\\(");

    private final RuleSet rules;
    private final List<Object> facts;
    private final Set<String> explained = new HashSet<>();
    private final List<JsonObject> behind = new ArrayList<>();

    private WhyNotChain(RuleSet rules, List<Object> facts) {
        this.rules = rules;
        this.facts = facts;
    }

    /** The answer, with those for the rules behind it in {@code fact_rules}. Evaluates rules, so it may never return. */
    static JsonObject answer(WhyNotRequest request, WhyNot whyNot, RuleSet rules) {
        WhyNotChain chain = new WhyNotChain(rules, request.sortedFacts());
        JsonObject answer = chain.explain(request, whyNot);
        return chain.behind.isEmpty()
                ? answer
                : answer.put("fact_rules", new JsonArray(chain.behind))
                        .put("fact_rules_omitted", chain.explained.size() - chain.behind.size());
    }

    private JsonObject explain(WhyNotRequest request, WhyNot whyNot) {
        Explanation explanation = MarkedLimits.under(request.exceptions(), () -> whyNot.explain(facts, request.node()));
        if (request.fault() == null
                && !explanation.holds()
                && !explanation.attempts().isEmpty()) {
            MatchTrace nearest = explanation.attempts().get(0);
            String node = request.node() == null ? nearest.node() : request.node();
            // an aggregate may hold, and still have too few facts for a later pattern
            nearest.steps().stream()
                    .filter(step -> !step.holds() || step.kind() == TraceStep.Kind.ACCUMULATE)
                    .flatMap(step -> PATTERN.matcher(step.source().text()).results())
                    .forEach(type -> follow(type.group(1), request, node));
        }
        return new WhyNotAnswer(request, explanation).json();
    }

    private void follow(String fact, WhyNotRequest request, String node) {
        for (RuleInfo rule : rules.graph().concluding(fact)) {
            String name = rule.ref().name();
            if (explained.add(name) && behind.size() < MAX_RULES) {
                JsonObject answer = new JsonObject().put("fact", fact);
                behind.add(answer);
                answer.mergeIn(explain(request.about(rule, node), rules.whyNot(name)));
            }
        }
    }
}
