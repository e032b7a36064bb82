package io.tocsin.it.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Slow;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Notes and verdicts, by the command line and with accounts. */
@Slow
class NotesTest {
    @TempDir
    static Path home;

    private static LocalAppliance tocsin;
    private static Map<String, String> tokens;

    @BeforeAll
    static void start() {
        tocsin = new LocalAppliance(home, Path.of("rules"))
                .config("rehearse: false\n")
                .set("accounts.tokens_file=" + home.resolve("tokens"));
        tokens = Map.of(
                "root", token("root", "admin"),
                "ann", token("ann", "responder"),
                "bob", token("bob", "responder"),
                "eve", token("eve", "viewer"));
        tocsin.start();
    }

    private static String token(String name, String role) {
        String file = home.resolve("tokens").toString();
        PackagedJar.Result made =
                LocalAppliance.command(Map.of(), "token", "create", name, "--role", role, "--file", file, "-o", "json");
        assertThat(made.code()).as(made.err()).isZero();
        return new JsonObject(made.out()).getString("token");
    }

    @AfterAll
    static void stop() {
        tocsin.close();
    }

    private static PackagedJar.Result as(String name, String... words) {
        return tocsin.run(Map.of("TOCSIN_TOKEN", tokens.get(name)), words);
    }

    private static HttpCaller admin() {
        return new HttpCaller(tocsin.url(), tokens.get("root"));
    }

    /** Reports a component until its node has an alert in a state; returns the id of the newest. */
    private static String alert(String node, String status, String state) {
        HttpCaller http = admin();
        return await().until(
                        () -> {
                            http.telemetry(JsonObject.of(
                                    "type", "component_health", "node", node, "component", "db", "status", status));
                            return http.alerts("&alert_type=component_unhealthy&node=" + node + "&state=" + state);
                        },
                        found -> !found.isEmpty())
                .get(0)
                .getString("id");
    }

    @Test
    void noteOnAnEndedAlertIsShownWithTheNextOne() {
        String first = alert("n1", "unhealthy", "firing");
        alert("n1", "healthy", "resolved");
        assertThat(as("ann", "note", first, "-m", "the backup\r\nruns <b>at</b> 3\u001b[31m")
                        .out())
                .contains("noted", first);
        assertThat(as("bob", "note", first, "--noise").out()).contains("marked as noise");

        String next = alert("n1", "unhealthy", "firing");

        assertThat(next).isNotEqualTo(first);
        assertThat(as("eve", "note", next).out())
                .contains(
                        "ann  marked as noise  (on the earlier alert " + first, "    the backup\n    runs <b>at</b> 3")
                .doesNotContain("\u001b");
    }

    @Test
    void messageOfALateAcknowledgementBecomesANoteOnce() {
        String taken = alert("late", "unhealthy", "firing");
        String free = alert("free", "unhealthy", "firing");
        as("bob", "ack", taken, "-m", "mine");

        assertThat(as("ann", "ack", taken, "-m", "the cable").err()).contains("your note was added");
        as("ann", "ack", taken, "-m", "the cable");
        assertThat(as("ann", "ack", taken, free, "-m", "the switch").code()).isZero();

        assertThat(admin().get("/api/v1/alerts/" + taken + "/notes").json().getJsonArray("notes"))
                .extracting(note -> ((JsonObject) note).getString("message"))
                .containsExactly("the cable", "the switch");
        assertThat(admin().alert(taken).getString("ack_message")).isEqualTo("mine");
        assertThat(as("eve", "note", free).err()).contains("has no notes");
    }

    @Test
    void whoExtendsTheAcknowledgementOfAColleagueWritesANoteOfTheirOwn() {
        String id = alert("extended", "unhealthy", "firing");
        as("ann", "ack", id, "-m", "the cable");

        assertThat(as("bob", "ack", id, "--for", "2h", "-m", "a spare is ordered")
                        .code())
                .isZero();

        JsonObject alert = admin().alert(id);
        assertThat(alert.getString("acknowledged_by")).isEqualTo("ann");
        assertThat(alert.getString("ack_message")).isEqualTo("the cable");
        assertThat(alert.getString("ack_expires_at")).isNotNull();
        assertThat(as("eve", "note", id).out()).contains("bob", "a spare is ordered");

        as("ann", "ack", id, "--for", "3h", "-m", "the switch");
        assertThat(admin().alert(id).getString("ack_message")).isEqualTo("the switch");
    }

    @Test
    void viewerWritesNoNoteAndOnlyAuthorOrAdminDeletesOne() {
        String alert = alert("n2", "unhealthy", "firing");
        assertThat(as("eve", "note", alert, "--real").err()).contains("needs the role responder");
        String real =
                as("ann", "note", alert, "--real", "-m", "hunter2", "-q").out().strip();
        String noise = as("ann", "note", alert, "--noise", "-q").out().strip();

        assertThat(as("bob", "note", alert, "--delete", noise).err()).contains("only its author or an admin");
        assertThat(as("ann", "note", alert, "--delete", noise).code()).isZero();
        assertThat(new JsonObject(as("eve", "note", alert, "-o", "json").out()).getString("verdict"))
                .isEqualTo("real");
        assertThat(as("root", "note", alert, "--delete", real).code()).isZero();
        assertThat(as("eve", "note", alert).err()).contains("has no notes");
        await().untilAsserted(() -> assertThat(admin().get("/api/v1/audit").body())
                .contains("note " + real + ", real", "delete_note")
                .doesNotContain("hunter2"));
    }

    @Test
    void badNotesAreRefusedWithTheReason() {
        String alert = alert("n3", "unhealthy", "firing");
        String path = "/api/v1/alerts/" + alert + "/notes";

        assertThat(as("ann", "note", alert, "-m", "x".repeat(4097)).err()).contains("4097 characters", "at most 4096");
        assertThat(as("ann", "note", alert, "-m", " \n ").err()).contains("needs a message, a verdict or both");
        assertThat(as("ann", "note", alert, "--real", "--noise").err()).contains("contradict");
        assertThat(admin().post(path, JsonObject.of("verdict", "maybe")).body()).contains("allowed: real, noise");
        assertThat(admin().get(path).json().getJsonArray("notes")).isEmpty();
        assertThat(as("ann", "note", alert, "-m", "日".repeat(4096)).code()).isZero();
    }

    @Test
    void commandsWarnOfKeysThatTheyIgnore() {
        String notes = "/api/v1/alerts/" + alert("warned", "unhealthy", "firing") + "/notes";
        for (String path : List.of(notes, "/api/v1/receivers/log/test", "/-/reload")) {
            JsonObject answer = admin().post(path, JsonObject.of("verdict", "noise", "text", "the backup"))
                    .json();
            assertThat(answer.getJsonArray("warnings").encode()).as(path).contains("text: unknown key, ignored");
            if (path.equals(notes)) {
                admin().delete("/api/v1/notes/" + answer.getString("id"));
            }
        }
        assertThat(admin().post("/api/v1/receivers/log/test", "application/json", "[")
                        .body())
                .contains("body: ignored");
        assertThat(admin().post("/api/v1/receivers/log/test", new JsonObject()).body())
                .doesNotContain("warnings");
    }
}
