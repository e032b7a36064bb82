package io.tocsin.cli.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.cli.CliFixture;
import io.tocsin.cli.CliFixture.Result;
import io.tocsin.cli.FakeApi;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code ack}, {@code resolve} and {@code silence add} for several alerts. */
class AlertSelectionTest {
    private final FakeApi api = new FakeApi();
    private final CliFixture cli = new CliFixture();

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void confirmedCommandNamesTheAlertsThatWereCountedAndNoLaterOnes() {
        page(0, 12, null);
        page(0, 13, null);
        api.answer("/api/v1/bulk/ack", 200, "{\"results\":[" + done(0, 12) + "]}");
        answer("y\n");
        Result result = cli.ask(api, "ack", "--node", "web-1", "--type", "disk_usage", "-m", "on it");
        assertThat(result.code()).isZero();
        assertThat(result.err())
                .startsWith("12 firing alerts match:\n")
                .contains("web-1: disk 9 is full")
                .endsWith("and 2 more\nAcknowledge these 12 alerts? [y/N] ");
        assertThat(result.out()).contains("acknowledged", "12 alerts");
        assertThat(api.requests).hasSize(3);
        assertThat(api.requests.get(0)).contains("state=firing&", "node=web-1", "alert_type=disk_usage");
        // this member is of an earlier release, and does not know the call
        assertThat(api.requests.get(1)).contains("/api/v1/team-choices?name=");
        assertThat(api.requests.get(2)).contains("on it", "[" + each(0, 12, i -> "\"a" + i + "-1\"") + "]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "n\n", "yesterday\n"})
    void anyOtherAnswerChangesNothing(String typed) {
        page(0, 2, null);
        answer(typed);
        Result result = cli.ask(api, "resolve", "--node", "web-1");
        assertThat(result.code()).isOne();
        assertThat(result.err()).endsWith("nothing was resolved\n");
        assertThat(posts()).isEmpty();
    }

    @Test
    void scriptMustConfirmByAnOption() {
        page(0, 2, null);
        Result result = cli.ask(api, "ack", "--node", "web-1");
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).contains("2 firing alerts match", "add --yes");
        assertThat(cli.ask(api, "silence", "add", "--node", "web-1", "--dry-run", "-q"))
                .isEqualTo(new Result(0, "a0-1\na1-1\n", ""));
        assertThat(posts()).isEmpty();
    }

    @Test
    void alertThatResolvedMeanwhileIsNamedAndTheOthersAreDone() {
        page(0, 3, null);
        api.answer("/api/v1/bulk/silence", 200, """
                {"results":[%s,{"alert_id":"a2-1","status":409,"error":"alert a2-1 is resolved"}],
                 "silence":{"id":"6f1c","ends_at":"2026-01-02T05:04:05Z"}}""".formatted(done(0, 2)));
        Result result = cli.ask(api, "silence", "add", "--node", "web-1", "--for", "2h", "--yes");
        assertThat(result.code()).isOne();
        assertThat(result.err()).endsWith("alert a2-1 is resolved\n");
        assertThat(result.out()).contains("silenced 2 of 3 alerts until 2026-01-02 05:04 UTC", "6f1c");
        assertThat(posts()).singleElement().asString().contains("\"2h\"").doesNotContain("matchers");
    }

    @Test
    void manyAlertsAreSentInPartsAndAFailureSaysHowFarItGot() {
        page(0, 1000, "next");
        page(1000, 1001, null);
        api.answer("/api/v1/bulk/ack", 200, "{\"results\":[" + done(0, 1000) + "]}")
                .answer("/api/v1/bulk/ack", 503, "{\"error\":\"busy\"}");
        Result result = cli.ask(api, "ack", "--severity", "warning", "-y");
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.out()).contains("acknowledged 1000 of 1001 alerts");
        assertThat(result.err()).endsWith("tocsin: busy\n");
        assertThat(posts().get(1)).contains("\"alert_ids\":[\"a1000-1\"]");
    }

    @Test
    void alertsThatAreNamedNeedNoConfirmation() {
        api.answer("/api/v1/alerts/a0-1", 200, "{}")
                .answer("/api/v1/alerts/a1-1", 200, "{}")
                .answer("/api/v1/bulk/resolve", 200, "{\"results\":[" + done(0, 2) + "]}");
        assertThat(cli.ask(api, "resolve", "a0-1", "a1-1", "a0-1", "-q")).isEqualTo(new Result(0, "a0-1\na1-1\n", ""));
    }

    @Test
    void exitCodeIsOneIfNothingMatches() {
        page(0, 0, null);
        Result result = cli.ask(api, "ack", "--node", "web-9", "-y");
        assertThat(result.code()).isOne();
        assertThat(result.err()).contains("no firing alert matches");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ack -y",
                "ack --node= -y",
                "ack --severity= --node=n1 -y",
                "ack --state=resolved -y",
                "resolve a0-1 --node=web-1 -y",
                "silence add --for=1h -y",
                "silence add node=a --node=b --for=1h -y"
            })
    void unclearSelectionIsRefused(String command) {
        assertThat(cli.ask(api, command.split(" ")).code()).isEqualTo(2);
        assertThat(api.requests).isEmpty();
    }

    private void answer(String typed) {
        cli.onTerminal = true;
        cli.keyboard = new ByteArrayInputStream(typed.getBytes(StandardCharsets.UTF_8));
    }

    private void page(int from, int to, String cursor) {
        String alerts = each(from, to, i -> """
                {"id":"a%d-1","severity":"warning","state":"firing","node":"web-1","subject":"web-1",
                 "message":"disk %d is full","since":"2026-01-02T03:00:00Z"}""".formatted(i, i));
        String next = cursor == null ? "null" : "\"" + cursor + "\"";
        api.answer("/api/v1/alerts", 200, "{\"alerts\":[" + alerts + "],\"next_cursor\":" + next + "}");
    }

    private static String done(int from, int to) {
        return each(from, to, i -> "{\"alert_id\":\"a" + i + "-1\",\"status\":200}");
    }

    private static String each(int from, int to, IntFunction<String> text) {
        return IntStream.range(from, to).mapToObj(text).collect(Collectors.joining(","));
    }

    private List<String> posts() {
        return api.requests.stream().filter(one -> one.startsWith("POST")).toList();
    }
}
