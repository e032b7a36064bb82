package io.tocsin.cli.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.ApiOption;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.run.demo.DemoScene;
import io.tocsin.cli.run.demo.DemoStory;
import io.tocsin.model.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code demo}. */
@Command(
        name = "demo",
        description = {
            "Send simulated telemetry of a failing cluster to a member.",
            "In two minutes, a node of a five-node store fails, a second one follows, an engineer acknowledges, and"
                    + " both recover.",
            "The demo is a monitored cluster of its own, but its alerts go to the configured receivers. If accounts are"
                    + " configured, it needs an admin token.",
            "Exits with 1 if no alert fired or one stays open."
        },
        footer = {"", "Examples:", "  ./tocsin demo", "  ./tocsin demo --minutes 5"})
public final class DemoCommand extends RemoteCommand {
    private static final String DEFAULT_CLUSTER = "demo";
    private static final double MIN_MINUTES = 0.05;
    private static final double MAX_MINUTES = 600;

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            defaultValue = DEFAULT_CLUSTER,
            description = "Name of the simulated cluster. Default: demo.")
    private String cluster;

    @Option(
            names = "--minutes",
            paramLabel = "N",
            defaultValue = "2",
            description =
                    "Duration in minutes, such as 2 or 0.5. Below 2, most hold times of the shipped rules do not elapse."
                            + " Default: 2.")
    private double minutes;

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "Seed of the random noise; the same seed sends the same values. Default: 1.")
    private long seed;

    @Option(
            names = "--end",
            description = "Clean up after a stopped demo: send healthy telemetry until its alerts are resolved.")
    private boolean end;

    @Override
    protected int run() throws InterruptedException {
        if (!cluster.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,62}")) {
            throw Exit.failure("--cluster " + cluster + ": expected a name of letters, digits, . _ and -");
        }
        if (!(minutes >= MIN_MINUTES && minutes <= MAX_MINUTES)) {
            throw Exit.failure("--minutes " + Text.number(minutes) + ": expected " + Text.number(MIN_MINUTES) + " to "
                    + Text.number(MAX_MINUTES));
        }
        ApiClient api = api();
        Duration step = Duration.ofMillis(Math.round(minutes * 60_000 / DemoStory.STEPS));
        DemoNarrator narrator = new DemoNarrator(reply);
        DemoRun run = new DemoRun(api, new DemoStory(cluster, seed), cluster, narrator, step);
        run.checkNodes();
        if (end) {
            return run.end();
        }
        Thread last = new Thread(() -> narrator.stopped(cleanUp(api)), "tocsin-demo-stopped");
        Runtime.getRuntime().addShutdownHook(last);
        try {
            narrator.begin(cluster, api.url(), step.multipliedBy(DemoStory.STEPS));
            return run.play(cleanUp(api));
        } finally {
            Exit.removeHook(last);
        }
    }

    private String cleanUp(ApiClient api) {
        return "./tocsin demo --end" + (cluster.equals(DEFAULT_CLUSTER) ? "" : " --cluster " + cluster)
                + (api.url().equals(ApiOption.DEFAULT) ? "" : " --url " + Text.clean(api.url()));
    }

    /** Sends the steps of the story to a member, follows the alerts, and acknowledges one. */
    private static final class DemoRun {
        private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
        private static final Duration MAX_SETTLE_TIME = Duration.ofMinutes(5);
        private static final int MAX_FAILED_STEPS = 15;
        private static final int MAX_ALERTS = 500;
        private static final String ENGINEER = "dana";
        private static final String ACK_MESSAGE = "On it: pausing imports, restarting " + DemoStory.DEGRADED;

        private final ApiClient api;
        private final DemoStory story;
        private final String cluster;
        private final DemoNarrator narrator;
        private final Duration step;
        private final Map<String, JsonNode> known = new HashMap<>();
        private int fired;
        private boolean acknowledged;
        private int failed;

        DemoRun(ApiClient api, DemoStory story, String cluster, DemoNarrator narrator, Duration step) {
            this.api = api;
            this.story = story;
            this.cluster = cluster;
            this.narrator = narrator;
            this.step = step;
        }

        /**
         * Throws {@link Exit} if the cluster has nodes that do not belong to the story, so that other telemetry is not
         * mixed with it.
         */
        void checkNodes() {
            String path = "/api/v1/clusters/" + ApiClient.encode(cluster) + "/nodes";
            if (api.request(path).status() != 404) {
                List<String> others = new ArrayList<>();
                api.get(path).path("nodes").forEach(one -> others.add(Json.text(one, "node")));
                others.removeAll(DemoStory.nodes());
                if (!others.isEmpty() || cluster.equals("tocsin")) {
                    throw Exit.failure("--cluster " + cluster + ": has nodes that do not belong to the demo, such as "
                            + (others.isEmpty() ? "its members" : others.get(0))
                            + "; choose a name that no other source reports to");
                }
            }
            alerts().forEach(alert -> known.put(Json.text(alert, "id"), alert));
        }

        /** Plays the whole story; returns the exit code. */
        int play(String cleanUp) throws InterruptedException {
            long start = System.nanoTime();
            for (int i = 0; i < DemoStory.STEPS; i++) {
                start += pause(start + step.multipliedBy(i).toNanos());
                printScenes(i);
                step(i);
            }
            pause(start + step.multipliedBy(DemoStory.STEPS).toNanos());
            int open = settle();
            if (open > 0) {
                throw Exit.negative(stillOpen(open) + " after the demo; to try again, run " + cleanUp);
            }
            printScenes(DemoStory.STEPS);
            if (fired == 0) {
                throw Exit.negative(
                        "no alert fired: the member has other rules or longer hold times; increase --minutes");
            }
            narrator.summary(fired, cluster);
            return 0;
        }

        /** Sends only healthy telemetry; returns the exit code. */
        int end() throws InterruptedException {
            int before = open();
            int open = settle();
            if (open > 0) {
                throw Exit.negative(stillOpen(open) + " in cluster " + cluster + "; see ./tocsin alerts --cluster "
                        + cluster + ", and ./tocsin resolve ID");
            }
            narrator.cleanedUp(cluster, before);
            return 0;
        }

        private static String stillOpen(int alerts) {
            return alerts + (alerts == 1 ? " alert is" : " alerts are") + " still open";
        }

        /** Sends healthy telemetry until no alert is open or the time is up; returns the number of open alerts. */
        private int settle() throws InterruptedException {
            long last = System.nanoTime() + MAX_SETTLE_TIME.toNanos();
            step(DemoStory.STEPS);
            while (open() > 0 && System.nanoTime() < last) {
                pause(System.nanoTime() + POLL_INTERVAL.toNanos());
                step(DemoStory.STEPS);
            }
            return open();
        }

        private void printScenes(int at) {
            for (DemoScene scene : DemoStory.scenes()) {
                if (scene.step() == at) {
                    narrator.scene(scene);
                }
            }
        }

        /** Runs a step. If the member is briefly unavailable, for example during a restart, the step is skipped. */
        private void step(int number) {
            try {
                send(number);
                pollAlerts();
                if (DemoStory.acknowledges(number) && !acknowledged) {
                    acknowledge();
                }
                failed = 0;
            } catch (Exit unavailable) {
                if (number == 0 || ++failed == MAX_FAILED_STEPS) {
                    throw unavailable;
                }
                if (failed == 1) {
                    narrator.warn(unavailable.getMessage());
                }
            }
        }

        private void send(int number) {
            ArrayNode messages = Json.object().arrayNode();
            story.messages(number).forEach(messages::add);
            JsonNode response = api.post("/api/v1/telemetry", messages);
            if (!response.path("rejected").isEmpty()) {
                throw Exit.failure("the telemetry was rejected: "
                        + response.path("rejected").path(0).path("error").asText());
            }
        }

        /** Acknowledges the failure of the first node. */
        private void acknowledge() {
            for (JsonNode alert : known.values()) {
                if (Json.text(alert, "state").equals("firing")
                        && Json.text(alert, "alert_type").equals("node_failure")
                        && Json.text(alert, "subject").equals(DemoStory.DEGRADED)) {
                    api.post(
                            "/api/v1/alerts/" + ApiClient.encode(Json.text(alert, "id")) + "/ack",
                            Json.object().put("acknowledged_by", ENGINEER).put("ack_message", ACK_MESSAGE));
                    acknowledged = true;
                    return;
                }
            }
        }

        private void pollAlerts() {
            List<JsonNode> alerts = alerts();
            // a pending alert that lapsed is no longer listed
            known.keySet()
                    .retainAll(
                            alerts.stream().map(alert -> Json.text(alert, "id")).toList());
            for (int i = alerts.size() - 1; i >= 0; i--) {
                JsonNode alert = alerts.get(i);
                JsonNode before = known.put(Json.text(alert, "id"), alert);
                String change = change(before, alert);
                // an alert may fire and resolve between two polls
                fired += !hasFired(before) && hasFired(alert) ? 1 : 0;
                if (!change.isEmpty()) {
                    narrator.alert(change, alert);
                }
            }
        }

        /** False for null, an alert that is not known yet. */
        private static boolean hasFired(JsonNode alert) {
            return alert != null && !Json.text(alert, "state").equals("pending");
        }

        /** The change of an alert in one word; empty if it is not worth a line. */
        private static String change(JsonNode before, JsonNode now) {
            String was = before == null ? "pending" : Json.text(before, "state");
            String state = Json.text(now, "state");
            if (!state.equals(was)) {
                return state.equals("firing") ? "fired" : state.equals("pending") ? "" : state;
            }
            boolean becameCritical = state.equals("firing")
                    && Json.text(now, "severity").equals("critical")
                    && !Json.text(before, "severity").equals("critical");
            return becameCritical ? "raised" : "";
        }

        private List<JsonNode> alerts() {
            return ApiOption.alerts(api, "&cluster=" + ApiClient.encode(cluster), MAX_ALERTS);
        }

        private int open() {
            return (int) known.values().stream()
                    .filter(alert -> !Json.text(alert, "state").equals("resolved"))
                    .count();
        }

        /**
         * Waits until a time of {@link System#nanoTime}. Returns the delay in nanoseconds if it is longer than a step, else 0.
         * The remaining steps are postponed by it: without pauses, a failure would not last as long as its rule requires.
         */
        private long pause(long until) throws InterruptedException {
            long left = until - System.nanoTime();
            if (left > 0) {
                Thread.sleep(Duration.ofNanos(left).toMillis());
            }
            return left < -step.toNanos() ? -left : 0;
        }
    }
}
