package io.tocsin.monitor.query;

import io.tocsin.evaluate.rules.RuleInput;
import io.tocsin.platform.json.Required;
import io.vertx.core.json.JsonArray;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The inputs of the rules that the clusters of one lane have seen, as members send them to each other.
 *
 * @param since the start of the time that was searched
 * @param warnings see {@link LaneQueries#warnings}; null from an earlier release
 */
record LaneInputs(
        String ruleHash,
        @Required Instant since,
        @Required List<String> clusters,
        @Required Map<String, Rule> byRule,
        JsonArray warnings) {
    /** @param shipped whether it asks for the same as the shipped rule of its name */
    record Rule(boolean shipped, @Required List<Input> inputs) {}

    /** A {@link RuleInput} with the {@link InputSearch.Result} of the search for it. */
    record Input(
            @Required String input,
            boolean negated,
            @Required int pattern,
            boolean summed,
            @Required boolean seen,
            @Required int series,
            @Required boolean fresh,
            Instant lastSeen,
            @Required List<String> clusters,
            @Required int satisfied,
            String similar,
            String hint) {
        static Input of(RuleInput input, InputSearch.Result result, boolean seenEarlier) {
            SeriesIndex.Summary found = result.found();
            return new Input(
                    input.text(),
                    input.negated(),
                    input.pattern(),
                    input.summed(),
                    result.seen() || seenEarlier,
                    found.series(),
                    found.fresh(),
                    found.lastSeen(),
                    List.copyOf(found.clusters()),
                    result.satisfied(),
                    result.similar(),
                    result.hint());
        }
    }
}
