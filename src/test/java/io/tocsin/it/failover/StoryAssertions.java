package io.tocsin.it.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.fake.FakePagerDuty;
import io.tocsin.it.HttpCaller;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What holds for every completed {@link MemoryLeakStory}, whatever was killed. */
final class StoryAssertions {
    private final HttpCaller http;
    private final FakePagerDuty pagerDuty;

    StoryAssertions(HttpCaller http, FakePagerDuty pagerDuty) {
        this.http = http;
        this.pagerDuty = pagerDuty;
    }

    /** Waits until the stories are completed and all notifications are sent, and checks the results. */
    void assertCompleted(List<MemoryLeakStory> stories) {
        await().untilAsserted(() -> assertThat(stories).allMatch(MemoryLeakStory::completed));
        await().untilAsserted(() -> assertThat(pendingNotifications(stories)).isEmpty());
        assertThat(stories)
                .allSatisfy(story ->
                        assertThat(story.problems()).as(story.toString()).isEmpty());
        assertThat(http.alerts("&cluster=default")).as("one alert each").hasSize(stories.size());
        stories.forEach(this::assertHappenedOnce);
        assertThat(pagerDuty.violations()).isEmpty();
    }

    /** Prints the repeated messages and limits their number by the kills. */
    static void assertFewRepeated(String who, List<String> messages, int kills) {
        int repeated = messages.size() - new HashSet<>(messages).size();
        System.out.println(
                who + " received " + messages.size() + ", " + repeated + " of them again, after " + kills + " kills");
        assertThat(repeated).as(who).isLessThanOrEqualTo(4 * kills);
    }

    /** Notifications that are still pending. */
    List<JsonObject> pendingNotifications(List<MemoryLeakStory> stories) {
        return stories.stream()
                .flatMap(story -> history(story, "notifications").stream())
                .filter(one -> !Set.of("sent", "skipped").contains(one.getString("state")))
                .toList();
    }

    private List<JsonObject> history(MemoryLeakStory story, String what) {
        return http.get("/api/v1/alerts/" + story.alert() + "/history").json().getJsonArray(what).stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    void assertHappenedOnce(MemoryLeakStory story) {
        List<JsonObject> transitions = history(story, "transitions");
        List<String> kinds =
                transitions.stream().map(one -> one.getString("kind")).toList();
        for (String once : List.of("pending", "fired", "acknowledged", "resolved")) {
            assertThat(kinds).as(story + " " + kinds).containsOnlyOnce(once);
        }
        assertThat(kinds).as(story.toString()).contains("escalated").doesNotContain("raised", "fell", "lapsed");
        List<JsonObject> notifications = history(story, "notifications");
        boolean hasIncident = pagerDuty.incidents().containsKey(story.alert());
        for (String receiver : hasIncident ? List.of("log", "slack", "pagerduty") : List.of("log", "slack")) {
            assertResolutionSent(story, receiver, notifications);
        }
        if (hasIncident) {
            FakePagerDuty.Incident incident = pagerDuty.incidents().get(story.alert());
            assertThat(incident.opened()).as("opened once: " + story).isEqualTo(1);
            assertThat(incident.state()).as("closed: " + story).isEqualTo(FakePagerDuty.State.RESOLVED);
        } else {
            assertReplacedByAcknowledgement(story, notifications);
        }
    }

    /** Slack takes one message a second: an alert may be resolved before its first message is sent. */
    private static void assertResolutionSent(MemoryLeakStory story, String receiver, List<JsonObject> notifications) {
        boolean sent = notifications.stream()
                .anyMatch(one -> one.getString("receiver").equals(receiver)
                        && !one.getString("change").equals("resolved")
                        && one.getString("state").equals("sent"));
        assertThat(notifications)
                .as(receiver + " is notified of the end of " + story)
                .anyMatch(one -> one.getString("receiver").equals(receiver)
                        && one.getString("change").equals("resolved")
                        && (one.getString("state").equals("sent")
                                || !sent
                                        && "Slack was not notified of the alert"
                                                .equals(one.getString("state_detail"))));
    }

    /** If a kill delays the call until the acknowledgement, the acknowledgement replaces it. */
    private static void assertReplacedByAcknowledgement(MemoryLeakStory story, List<JsonObject> notifications) {
        assertThat(notifications)
                .as("calls of " + story)
                .filteredOn(one -> one.getString("receiver").equals("pagerduty")
                        && Set.of("fired", "escalated").contains(one.getString("change")))
                .isNotEmpty()
                .allSatisfy(one -> {
                    assertThat(one.getString("state")).isEqualTo("skipped");
                    assertThat(one.getString("state_detail")).startsWith("superseded by revision");
                })
                .anySatisfy(one -> assertThat(one.getString("state_detail")).endsWith("(acknowledged)"));
    }

    /** Identifies an event by its content, so that repeated events are equal. */
    static String event(JsonObject event) {
        return event.getString("dedup_key") + " " + event.getString("event_action") + " "
                + event.getJsonObject("payload", new JsonObject())
                        .getJsonObject("custom_details", new JsonObject())
                        .getString("change")
                + " "
                + event.getJsonObject("payload", new JsonObject())
                        .getJsonObject("custom_details", new JsonObject())
                        .getInteger("escalation_level");
    }
}
