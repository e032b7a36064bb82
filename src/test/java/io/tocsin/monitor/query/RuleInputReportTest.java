package io.tocsin.monitor.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two members a and b, with the clusters c1 and c2. */
class RuleInputReportTest {
    private static final String EARLY = "2026-01-01T00:00:00Z";
    private static final String LATE = "2026-01-01T06:00:00Z";
    private static final JsonObject UNSEEN_AT_A = answer("a", "h1", "c1", EARLY, false);

    @Test
    void inputOfAnyMemberIsSeenAndTheLatestStartCounts() {
        JsonObject report = merge(UNSEEN_AT_A, answer("b", "h1", "c2", LATE, true));
        assertThat(state(report)).isEqualTo("seen");
        assertThat(report.getString("since")).isEqualTo(LATE);
        assertThat(state(merge(UNSEEN_AT_A, answer("b", "h1", "c2", LATE, false))))
                .isEqualTo("unseen");
    }

    @Test
    void memberThatIsSilentOrOfAnEarlierVersionLeavesItUnknown() {
        JsonObject former =
                JsonObject.of("member", "b", "result", JsonObject.of("rule_hash", "h1", "rules", new JsonArray()));
        for (JsonObject report : List.of(merge(UNSEEN_AT_A), merge(UNSEEN_AT_A, former))) {
            assertThat(state(report)).isEqualTo("unknown");
            assertThat(report.getJsonArray("unanswered_members")).containsExactly("b");
            assertThat(report.getJsonArray("unsearched_clusters")).containsExactly("c2");
        }
        assertThat(state(merge(answer("a", "h1", "c1", EARLY, true), former))).isEqualTo("seen");
    }

    @Test
    void clustersUnderOtherRulesAreNotSearched() {
        JsonObject report = merge(UNSEEN_AT_A, answer("b", "h2", "c2", LATE, true));
        assertThat(state(report)).isEqualTo("unknown");
        assertThat(report.getJsonArray("unsearched_clusters")).containsExactly("c2");
    }

    private static JsonObject merge(JsonObject... answers) {
        return RuleInputReport.merge(List.of(answers), List.of("a", "b"), List.of("c1", "c2"));
    }

    private static String state(JsonObject report) {
        return report.getJsonObject("by_rule").getJsonObject("r").getString("input_state");
    }

    private static JsonObject answer(String member, String hash, String cluster, String since, boolean seen) {
        return new JsonObject("""
                {"member": "%s", "result": {"rule_hash": "%s", "clusters": ["%s"], "since": "%s", "by_rule": {"r": {
                  "shipped": false, "inputs": [{"input": "x", "negated": false, "pattern": 0, "seen": %b, "series": 0,
                    "fresh": false, "clusters": [], "satisfied": 0}]}}}}""".formatted(member, hash, cluster, since, seen));
    }
}
