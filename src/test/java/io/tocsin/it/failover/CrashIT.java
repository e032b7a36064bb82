package io.tocsin.it.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Slow;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.fake.FakeSlack;
import io.tocsin.fake.Fault;
import io.tocsin.it.EditedRules;
import io.tocsin.it.ProcessAppliance;
import io.tocsin.it.SampleMessages;
import io.tocsin.it.StoreLock;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code kill -9} at random moments while nodes run out of memory, alerts are acknowledged and nodes recover, and 200
 * other alerts fire at once before each kill, and once during an outage of the store. No stored alert is lost, and only a
 * crash repeats a notification. {@code -Dtocsin.kills=100} sets the number of kills.
 */
@Slow
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CrashIT {
    private static final int KILLS = Integer.getInteger("tocsin.kills", 2);
    private static final int NODES = KILLS;
    private static final int STORM = 200;
    private static final Pattern DIGEST = Pattern.compile("([\\d,]+) alerts[, ].*");

    @TempDir
    static Path folder;

    private final Vertx vertx = Vertx.vertx();
    private final FakeSlack slack = FakeSlack.start(vertx);
    private final FakePagerDuty pagerDuty = FakePagerDuty.start(vertx);
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService storms = Executors.newSingleThreadExecutor();
    private ProcessAppliance tocsin;

    @BeforeAll
    void start() {
        EditedRules editedRules = EditedRules.only(
                        folder.resolve("rules"),
                        "threshold/memory",
                        "threshold/component",
                        "threshold/external",
                        "escalation/ladder_critical",
                        "routing/log",
                        "routing/slack",
                        "routing/pagerduty")
                .withShortTimes()
                .withOnlyMemoryEscalated()
                // a digest does not name levels, so those of two levels would look like one that was sent twice
                .edit("escalation/ladder_critical.drl", "2, seconds(2)", "2, minutes(600)");
        tocsin = new ProcessAppliance(folder, editedRules.folder())
                .receivers(slack.url(), pagerDuty.url())
                .start();
    }

    /** Starts the process that a failed test left stopped. */
    @BeforeEach
    void startStoppedProcess() {
        if (!tocsin.alive()) {
            tocsin.start();
        }
    }

    @AfterAll
    void stop() {
        clock.shutdownNow();
        storms.shutdownNow();
        tocsin.close();
        vertx.close().await();
    }

    @Test
    void killsLoseNoAlertAndRepeatOnlyOpenNotifications() throws Exception {
        int events = pagerDuty.events().size();
        int messages = slack.messages().size();
        long fired = fired();
        long seed = System.nanoTime();
        Random random = new Random(seed);
        System.out.println("CrashIT seed " + seed);
        List<MemoryLeakStory> stories = IntStream.range(0, NODES)
                .mapToObj(i -> new MemoryLeakStory(tocsin.http(), "n" + i, Duration.ofMillis(4500L * i)))
                .toList();
        clock.scheduleWithFixedDelay(() -> stories.forEach(MemoryLeakStory::step), 0, 100, TimeUnit.MILLISECONDS);

        List<Integer> eventsAtKill = new ArrayList<>();
        List<Integer> messagesAtKill = new ArrayList<>();
        int others = 0;
        for (int kill = 0; kill < KILLS; kill++) {
            Future<?> storm = storms.submit(storm(kill));
            pause(200 + random.nextInt(3000));
            if (kill % 3 == 1) {
                awaitOpenRequest("open" + kill);
                others++;
            }
            kill();
            eventsAtKill.add(pagerDuty.events().size() - events);
            messagesAtKill.add(slack.messages().size() - messages);
            if (kill % 5 == 4) { // while it loads the stored alerts
                tocsin.launch();
                pause(500 + random.nextInt(2500));
                kill();
                eventsAtKill.add(pagerDuty.events().size() - events);
                messagesAtKill.add(slack.messages().size() - messages);
            }
            tocsin.start();
            storm.get();
        }

        await().untilAsserted(() -> assertThat(stories).allMatch(MemoryLeakStory::completed));
        await().untilAsserted(() ->
                assertThat(assertions().pendingNotifications(stories)).isEmpty());
        assertThat(stories)
                .allSatisfy(story ->
                        assertThat(story.problems()).as(story.toString()).isEmpty());
        assertThat(tocsin.http().alerts("&cluster=default"))
                .as("one alert each")
                .hasSize(NODES);
        assertThat(fired() - fired).isEqualTo(NODES + others + (long) KILLS * STORM);
        assertStormsAreReported();
        stories.forEach(assertions()::assertHappenedOnce);
        assertRepeatedOnlyByKills(
                pagerDuty.events().stream()
                        .skip(events)
                        .map(StoryAssertions::event)
                        .toList(),
                eventsAtKill);
        assertRepeatedOnlyByKills(
                slack.messages().stream()
                        .skip(messages)
                        .map(one -> one.getString("text"))
                        .toList(),
                messagesAtKill);
        assertThat(pagerDuty.violations()).isEmpty();
        assertThat(slack.violations()).isEmpty();
    }

    /** Kills the process; returns when all that it sent has arrived. */
    private void kill() {
        tocsin.kill();
        await().until(() -> !pagerDuty.connected() && !slack.connected());
    }

    /** PagerDuty takes an event, but its answer does not end: a kill comes between sending and recording that. */
    private void awaitOpenRequest(String node) {
        int before = pagerDuty.events().size();
        pagerDuty.play(Fault.slowBody());
        fail(node);
        await().until(() -> pagerDuty.events().size() > before);
    }

    /** Sends the alerts of another system, and again until they are accepted, as a person sees them lost otherwise. */
    private Runnable storm(int number) {
        JsonArray alerts = new JsonArray();
        for (int i = 0; i < STORM; i++) {
            alerts.add(new JsonObject()
                    .put("type", "system_alert")
                    .put("cluster", "storm")
                    .put("node", "s" + number + "-" + i)
                    .put("alert_type", "disk_lost")
                    .put("severity", "warning")
                    .put("message", "disk " + i + " is lost"));
        }
        return () -> await().ignoreExceptions()
                .until(() -> tocsin.http()
                                .post("/api/v1/telemetry", "application/json", alerts.encode())
                                .status()
                        == 202);
    }

    /** How many alerts have fired, except those about Tocsin itself, such as a receiver that answers late. */
    private long fired() {
        long own = tocsin.http()
                .alerts("&cluster=tocsin&state=firing,acknowledged,resolved")
                .size();
        return tocsin.http().get("/api/v1/stats").json().getLong("fired") - own;
    }

    private void assertStormsAreReported() {
        await().untilAsserted(() -> assertThat(slack.messages().stream()
                        .map(one -> DIGEST.matcher(one.getString("text")))
                        .filter(Matcher::matches)
                        .mapToInt(digest -> Integer.parseInt(digest.group(1).replace(",", "")))
                        .sum())
                .as("alerts in digests of Slack")
                .isGreaterThanOrEqualTo(KILLS * STORM));
    }

    private StoryAssertions assertions() {
        return new StoryAssertions(tocsin.http(), pagerDuty);
    }

    private static void pause(int millis) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(millis);
    }

    /** A repeated message was sent before a kill and again after it. */
    private static void assertRepeatedOnlyByKills(List<String> messages, List<Integer> kills) {
        int from = 0;
        List<Integer> ends = new ArrayList<>(kills);
        ends.add(messages.size());
        for (int end : ends) {
            List<String> inOneLife = messages.subList(from, end);
            assertThat(new HashSet<>(inOneLife))
                    .as("messages between two kills")
                    .hasSameSizeAs(inOneLife);
            from = end;
        }
        int repeated = messages.size() - new HashSet<>(messages).size();
        System.out.println("CrashIT " + messages.size() + " messages, " + repeated + " of them again after "
                + kills.size() + " kills");
        assertThat(repeated).isLessThanOrEqualTo(4 * kills.size());
    }

    @Test
    void killDuringAStoreOutageLosesOnlyWhatWasNotStored() throws Exception {
        Supplier<String> output = tocsin.laterOutput();
        fail("kept");
        String kept = firing("kept");
        await().until(() -> pagerDuty.incidents().containsKey(kept));
        // what was sent, but not recorded before the outage, would be sent again after the crash
        await().untilAsserted(() -> assertThat(notificationStates(kept)).containsOnly("sent"));

        String lost;
        try (StoreLock lock = StoreLock.on(tocsin.data().resolve("tocsin.db"))) {
            fail("lost");
            lost = firing("lost");
            await().until(() -> pagerDuty.incidents().containsKey(lost));
            // the log is written by a thread of its own
            await().untilAsserted(() -> assertThat(output.get())
                    .contains("alerts are sent before they are stored", "degraded: Tocsin's database is unavailable"));
            tocsin.kill();
            lock.release();
        }
        assertThat(output.get())
                .containsOnlyOnce("alerts are sent before they are stored")
                .doesNotContain("\tat ");

        tocsin.start();
        assertThat(firing("kept")).isEqualTo(kept);
        assertThat(tocsin.http().get("/api/v1/alerts/" + lost).status()).isEqualTo(404);
        fail("lost");
        assertThat(firing("lost")).as("the same alert with the same key").isEqualTo(lost);
        await().until(() -> pagerDuty.incidents().get(lost).triggers() == 2);
        assertThat(pagerDuty.incidents().get(lost).opened()).isEqualTo(1);
        assertThat(pagerDuty.incidents().get(kept).triggers()).isEqualTo(1);
    }

    private void fail(String node) {
        tocsin.http()
                .telemetry(SampleMessages.component(node, "disk", "unhealthy").put("cluster", "outage"));
    }

    private Set<String> notificationStates(String alert) {
        return tocsin.http().get("/api/v1/alerts/" + alert + "/history").json().getJsonArray("notifications").stream()
                .map(one -> ((JsonObject) one).getString("state"))
                .collect(Collectors.toSet());
    }

    /** Waits until the alert of a node fires; returns its id. */
    private String firing(String node) {
        return await().until(
                        () -> tocsin.http().alerts("&cluster=outage&state=firing&node=" + node), one -> !one.isEmpty())
                .get(0)
                .getString("id");
    }
}
