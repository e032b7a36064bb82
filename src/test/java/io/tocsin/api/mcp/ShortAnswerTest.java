package io.tocsin.api.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShortAnswerTest {
    private static JsonArray entries(int count, int length) {
        return new JsonArray(IntStream.range(0, count)
                .mapToObj(i -> JsonObject.of("id", "e" + i, "message", "x".repeat(length)))
                .toList());
    }

    private static JsonObject shortened(JsonObject answer) {
        String text = ShortAnswer.of(answer);
        assertThat(text).hasSizeLessThanOrEqualTo(16_000);
        return new JsonObject(text);
    }

    @Test
    void longTextsLeaveAPageWhole() {
        String cursor = "c".repeat(900);
        JsonObject page = shortened(JsonObject.of("alerts", entries(40, 4_000), "next_cursor", cursor));
        assertThat(page.getJsonArray("alerts")).hasSize(40);
        assertThat(page.getJsonArray("alerts").getJsonObject(0).getString("message"))
                .endsWith("…");
        assertThat(page.getString("next_cursor")).isEqualTo(cursor);
    }

    @Test
    void listThatIsCutSaysHowMuchIsMissingAndOffersNoNextPage() {
        JsonObject page = shortened(JsonObject.of("alerts", entries(10_000, 100), "next_cursor", "c"));
        JsonArray alerts = page.getJsonArray("alerts");
        assertThat(alerts.getString(alerts.size() - 1)).isEqualTo(10_001 - alerts.size() + " more left out");
        assertThat(page.fieldNames()).containsExactly("alerts", "incomplete");
    }

    @Test
    void timelineKeepsItsBeginningAndItsEnd() {
        assertThat(shortened(JsonObject.of("transitions", entries(1_000, 100))).encode())
                .containsSubsequence("\"e0\"", "more left out", "\"e999\"");
    }

    @Test
    void largestCountsAreKept() {
        JsonObject counts = new JsonObject();
        IntStream.range(0, 5_000).forEach(i -> counts.put("n" + i, i));
        assertThat(shortened(JsonObject.of("by_node", counts))
                        .getJsonObject("by_node")
                        .fieldNames())
                .contains("n4999", "…")
                .doesNotContain("n0");
    }
}
