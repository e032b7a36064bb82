package io.tocsin.cli.rules.draft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Slow;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.store.PostgresServer;
import io.tocsin.store.PostgresSettings;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The command {@code try}, and the excerpt that it asks of running members. */
@Slow
@Timeout(600)
class TryLiveTest {
    private static final String LONG = "Metric(name == \"mail_queue\", value > 600)";
    private static final String EXCERPT = "/api/v1/clusters/default/excerpt?";

    @TempDir
    Path folder;

    private Path rules;
    private Path draft;

    @BeforeEach
    void writeSite() throws IOException {
        rules = Drafts.site(folder.resolve("rules"));
        draft = Files.writeString(folder.resolve("queue.drl"), Drafts.on(LONG));
    }

    private LocalAppliance member(String name, boolean records) {
        return new LocalAppliance(folder.resolve(name), rules)
                .set("rules.watch=false")
                .set("telemetry.record=" + records);
    }

    private static JsonObject queue(String node, int value) {
        return JsonObject.of("type", "metric", "node", node, "name", "mail_queue", "value", value, "ttl", "1h");
    }

    private static void send(LocalAppliance tocsin, String node, int value) {
        tocsin.http().telemetry(queue(node, value));
        await().until(() -> tocsin.http()
                .get("/api/v1/clusters/default/readings?node=" + node)
                .body()
                .contains("\"value\":" + value));
    }

    private String answer(LocalAppliance tocsin, Object tried) {
        PackagedJar.Result result = tocsin.run("try", tried.toString(), "--rules", rules.toString());
        assertThat(result.code()).as(result.all()).isZero();
        return result.out();
    }

    @Test
    void eachSaveSeesTheRecordingUpToNowAndRaisesNothing() throws IOException {
        try (LocalAppliance tocsin = member("one", true).start()) {
            send(tocsin, "mx-1", 700);
            send(tocsin, "mx-1", 5);
            try (Drafts.Watching watch = new Drafts.Watching(
                    "try", draft.toString(), "--watch", "--rules", rules.toString(), "--url", tocsin.url())) {
                assertThat(watch.answer()).contains("would have fired  critical  mx-1", "the nearest is mx-1 at 5");
                send(tocsin, "mx-2", 900);
                Files.writeString(draft, Drafts.on(LONG) + "\n");
                assertThat(watch.answer())
                        .containsOnlyOnce("would have fired  critical  mx-1")
                        .contains("would fire now    critical  mx-2");
            }
            assertThat(tocsin.http().alerts("&alert_type=queue")).isEmpty();
            assertThat(tocsin.http().get(EXCERPT + "since=32d").body()).contains("allowed: at most 31d");
            assertThat(tocsin.http().get(EXCERPT + "type=metrik").body()).contains("did you mean metric?");
            assertThat(tocsin.http().get(EXCERPT + "metric=a&".repeat(201)).body())
                    .contains("allowed: at most 200");
            assertThat(tocsin.http()
                            .get("/api/v1/clusters/none/excerpt?since=1h")
                            .status())
                    .isEqualTo(404);
        }
    }

    @Test
    void alertOfARemovedNodeEndsAlsoInTheRecordingOfAStoppedTocsin() throws IOException {
        String[] expected = {"would have fired  critical  mx-1", "would fire now    critical  mx-2"};
        try (LocalAppliance tocsin = member("one", true).start()) {
            send(tocsin, "mx-1", 700);
            tocsin.http().telemetry(JsonObject.of("type", "node_gone", "node", "mx-1"));
            send(tocsin, "mx-2", 900);

            assertThat(answer(tocsin, draft)).contains(expected);
        }
        try (Stream<Path> files = Files.walk(folder)) {
            String recordings = files.filter(one -> one.endsWith("recordings"))
                    .findFirst()
                    .orElseThrow()
                    .toString();

            assertThat(LocalAppliance.command(
                                    Map.of(), "try", draft.toString(), recordings, "--rules", rules.toString())
                            .all())
                    .contains(expected);
        }
    }

    @Test
    void siteWithoutARecordingHasItsNewestReadingsAndOpenAlerts() throws IOException {
        Files.copy(draft, rules.resolve("queue.drl"));
        try (LocalAppliance tocsin = member("one", false).start()) {
            send(tocsin, "mx-1", 700);
            await().until(() -> !tocsin.http().alerts("&alert_type=queue").isEmpty());

            assertThat(answer(tocsin, draft))
                    .contains(
                            "on the newest readings",
                            "would fire now    critical  mx-1",
                            "set telemetry.record to true");
            assertThat(answer(tocsin, "Metric(name == \"mail_qeue\")")).contains("did you mean mail_queue?");
            assertThat(answer(tocsin, "Alert(alertType == \"queue\")")).contains("1 matches", "severity=critical");
            assertThat(answer(
                            tocsin,
                            Files.writeString(folder.resolve("teams.csv"), "labels,receivers\nnode=mx-1,mail\n")))
                    .contains("queue of mx-1", "mail (not configured)");
        }
    }

    @Test
    void nodeKeepsTheLabelsOfItsOtherTargetsAndItsSilence() throws IOException {
        Files.writeString(rules.resolve("teams.csv"), "labels,receivers\nteam=mail,postmaster\n");
        Files.writeString(
                rules.resolve("silent.drl"),
                Drafts.HEADER
                        + Drafts.rule(
                                "silent",
                                "$s : Source(check == null, silent)",
                                "Finding.of(\"silent\", $s.node()).info(\"silent\")"));
        try (LocalAppliance tocsin = member("one", true).withSkips().start()) {
            tocsin.http()
                    .telemetry(JsonObject.of(
                                    "type",
                                    "health_check",
                                    "node",
                                    "mx-1",
                                    "check_name",
                                    "node",
                                    "result",
                                    "pass",
                                    "ttl",
                                    "1h")
                            .put("labels", JsonObject.of("job", "node", "team", "mail")));
            tocsin.http().telemetry(queue("gone", 1).put("name", "other").put("ttl", "1s"));
            tocsin.skipping(120).until(() -> {
                send(tocsin, "mx-1", 700);
                return !tocsin.http().alerts("&alert_type=silent&node=gone").isEmpty();
            });

            assertThat(answer(tocsin, draft)).contains("postmaster (not configured)");
            assertThat(answer(tocsin, "Source(node == \"gone\")")).contains("silent=true");
        }
    }

    @Test
    void plannedSilenceHasAReadableEnd() {
        try (LocalAppliance tocsin = member("one", false).start()) {
            send(tocsin, "mx-1", 700);
            String from = Instant.now().plus(Duration.ofHours(13)).toString();
            PackagedJar.Result silenced =
                    tocsin.run("silence", "add", "node=mx-1", "--for", "1h", "--from", from, "-m", "new kernel");
            assertThat(silenced.code()).as(silenced.all()).isZero();

            assertThat(answer(tocsin, draft)).contains("(silenced").doesNotContainPattern("\\dT\\d\\d:");
        }
    }

    @Test
    void patternOnAHundredThousandSeriesCountsAllAndListsFew() {
        try (LocalAppliance tocsin =
                member("one", false).set("telemetry.max_series=200000").start()) {
            for (int node = 0; node < 200; node++) {
                JsonArray batch = new JsonArray();
                for (int i = 0; i < 500; i++) {
                    batch.add(queue("mx-" + node, 700 + i)
                            .put("ttl", "5m")
                            .put("labels", JsonObject.of("queue", "q" + i)));
                }
                assertThat(tocsin.http()
                                .post(
                                        "/api/v1/telemetry",
                                        "application/json",
                                        batch.toBuffer().getBytes())
                                .status())
                        .isEqualTo(202);
            }
            send(tocsin, "last", 5);

            String answer = answer(tocsin, LONG);

            assertThat(answer).contains("100,000 match", "and 99,980 more");
            assertThat(answer.lines()).hasSizeLessThan(30);
        }
    }

    @Test
    void eitherMemberAnswersForTheOwner() throws Exception {
        PostgresSettings database = PostgresServer.database();
        try (LocalAppliance first = member("one", true);
                LocalAppliance second = member("two", true)) {
            List<LocalAppliance> both = List.of(first, second);
            for (int i = 0; i < 2; i++) {
                both.get(i)
                        .set("collect.host.node=m" + i)
                        .set("store.url=postgresql://" + PostgresServer.USER + ":any@127.0.0.1:" + database.port() + "/"
                                + database.database())
                        .clustered(both.get(1 - i).busPort())
                        .set("hazelcast.cluster_name=try-" + first.busPort())
                        .start();
            }
            await().until(() ->
                    both.stream().allMatch(one -> one.run("status").out().contains("2 ready")));
            send(first, "mx-1", 700);
            send(first, "mx-1", 5);
            send(first, "mx-2", 900);

            for (LocalAppliance member : both) {
                await().untilAsserted(() -> assertThat(answer(member, draft))
                        .contains("would have fired  critical  mx-1", "would fire now    critical  mx-2"));
                assertThat(answer(member, LONG)).contains("1 matches, and the next is mx-1 at 5");
            }
        }
    }
}
