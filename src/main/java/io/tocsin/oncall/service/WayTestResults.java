package io.tocsin.oncall.service;

import io.tocsin.platform.json.OrEmpty;
import io.tocsin.platform.json.Required;
import java.time.Instant;
import java.util.List;

/**
 * A test of all ways of a person.
 *
 * @param at when it began
 * @param results in the order of the ways
 * @param paged the ways that get a test page, and so ask for a response
 */
record WayTestResults(
        Instant at,
        @Required List<SendResult> results,
        @OrEmpty List<String> paged) {
    /** The same with the result of one way. */
    WayTestResults with(SendResult result) {
        return new WayTestResults(
                at,
                results.stream()
                        .map(one -> one.receiver().equals(result.receiver()) ? result : one)
                        .toList(),
                paged);
    }
}
