package io.tocsin.it.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.fake.FakePagerDuty;
import io.tocsin.it.ProcessAppliance;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/**
 * Jobs that check in, and targets that are scraped, while members are killed. All targets answer, and one job checks in on
 * time; they must raise no alert. Another job checks in once and never again; it must raise one.
 */
final class WatchedSources {
    private static final List<String> TARGETS =
            IntStream.range(0, 6).mapToObj(i -> "web-" + i + ":9100").toList();
    private static final Duration EVERY = Duration.ofSeconds(5);

    /** Ten times as long as it takes with a takeover: only a target that no member scrapes any more exceeds it. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(75);

    private final ThreeMemberScenario scenario;
    private final int proxy;

    /** The pauses between the scrapes of each target, in milliseconds. */
    private final Map<String, List<Long>> pauses = new ConcurrentHashMap<>();

    private final Map<String, Long> lastScrapes = new ConcurrentHashMap<>();
    private volatile boolean punctual;

    /** Starts a proxy that answers for all targets, as their names are on no name server. */
    WatchedSources(ThreeMemberScenario scenario) {
        this.scenario = scenario;
        this.proxy = scenario.vertx
                .createHttpServer()
                .requestHandler(this::answer)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        scenario.everySecond(() -> {
            if (punctual) {
                checkIn("punctual?every=10s&grace=20s&node=punctual");
            }
        });
    }

    private void answer(HttpServerRequest request) {
        String target = request.getHeader("Host");
        long now = System.nanoTime() / 1_000_000;
        Long before = lastScrapes.put(target, now);
        if (before != null) {
            pauses.computeIfAbsent(target, any -> new CopyOnWriteArrayList<>()).add(now - before);
        }
        request.response()
                .putHeader("Content-Type", "text/plain; version=0.0.4")
                .end("queue_depth 7\n");
    }

    void configure(ProcessAppliance member) {
        member.set("proxy.http=http://127.0.0.1:" + proxy);
        member.set("proxy.no_proxy=127.0.0.1");
        member.set("collect.scrape.web.targets=" + String.join(",", TARGETS));
        member.set("collect.scrape.web.every=" + EVERY.toSeconds() + "s");
    }

    /** Returns whether a member has taken it. */
    private boolean checkIn(String call) {
        try {
            return scenario.processes.client().get("/api/v1/checkin/" + call).status() == 200;
        } catch (UncheckedIOException killed) {
            return false;
        }
    }

    /** Begins to watch, before members are killed. */
    void begin() {
        punctual = true;
        await().until(() -> checkIn("missed?every=10s&grace=1s&node=missed&severity=critical"));
        await().until(() -> lastScrapes.keySet().containsAll(TARGETS));
        pauses.clear();
    }

    /** Checks what was raised since then, at any member; then ends it. */
    void assertWatched() {
        await().until(() -> scenario.state("missed").equals("firing") && scenario.hasIncident("missed"));
        assertThat(scenario.state("punctual")).isEmpty();
        for (String target : TARGETS) {
            assertThat(scenario.state(target.replaceFirst(":.*", "")))
                    .as(target)
                    .isEmpty();
        }
        long longest = pauses.values().stream()
                .flatMap(List::stream)
                .mapToLong(pause -> pause)
                .max()
                .orElseThrow();
        System.out.println(
                "ThreeMembersIT targets are scraped every " + EVERY.toMillis() + " ms, longest pause " + longest);
        assertThat(longest).isLessThan(LONGEST_PAUSE.toMillis());
        await().untilAsserted(this::assertMembersAnswerAlike);

        await().until(() -> checkIn("missed"));
        await().until(() -> scenario.state("missed").equals("resolved"));
        await().until(() -> scenario.incident("missed").state() == FakePagerDuty.State.RESOLVED);
        punctual = false;
        for (String job : List.of("missed", "punctual")) {
            await().until(() -> scenario.processes
                            .client()
                            .delete("/api/v1/checkins/" + job)
                            .status()
                    != 503);
        }
    }

    private void assertMembersAnswerAlike() {
        for (String path : List.of("alerts", "alerts/groups", "silences", "receivers", "status")) {
            assertThat(scenario.processes.members().stream()
                            .map(member -> withoutTimes(
                                    member.http().get("/api/v2/" + path).body())))
                    .as(path)
                    .containsOnly(withoutTimes(
                            scenario.processes.client().get("/api/v2/" + path).body()));
        }
        assertThat(scenario.processes.members().stream().map(WatchedSources::scraped))
                .containsOnly(new TreeSet<>(TARGETS));
    }

    /** Of the answer and of the process. */
    private static String withoutTimes(String answer) {
        return answer.replaceAll("\"(endsAt|uptime)\":\"[^\"]*\"", "");
    }

    /** The targets of all members, as one of them lists them. */
    private static TreeSet<String> scraped(ProcessAppliance member) {
        JsonArray all = member.http().get("/api/v1/targets").json().getJsonArray("targets");
        TreeSet<String> targets = new TreeSet<>();
        for (Object one : all) {
            JsonObject target = (JsonObject) one;
            assertThat(targets.add(target.getString("target")))
                    .as("scraped once")
                    .isTrue();
            assertThat(target.getBoolean("up")).as(target.encode()).isTrue();
        }
        return targets;
    }
}
