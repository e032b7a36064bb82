package io.tocsin.it.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Release;
import io.tocsin.Slow;
import io.tocsin.fake.FakeCall;
import io.tocsin.fake.FakeTwilio;
import io.tocsin.fake.Fault;
import io.tocsin.it.ProcessAppliance;
import io.tocsin.it.SampleMessages;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The packaged program makes one call for a problem: also if it is killed on the way, and in a storm. */
@Slow
class CallsIT {
    private static final int STORM = 20_000;
    private static final String RULES = """
            package rules;

            import io.tocsin.model.*;
            import java.util.List;
            import static io.tocsin.model.Rules.*;

            rule "a component is unhealthy" when $c : ComponentHealth(status == HealthStatus.UNHEALTHY)
            then insertLogical(Finding.of($c.component(), $c).critical($c.component() + " is unhealthy")); end

            rule "databases concern ann" when $a : Alert(alertType == "db", state != AlertState.PENDING)
            then insertLogical(new Route($a.id(), "ann")); end

            rule "bob is next" when $a : Alert(alertType == "db", state == AlertState.FIRING, level == 0)
            then insertLogical(new Escalation($a.id(), 1, minutes(60), List.of("bob"), "No acknowledgment")); end

            rule "web servers concern bob" when $a : Alert(alertType == "web", state != AlertState.PENDING)
            then insertLogical(new Route($a.id(), "bob")); end

            rule "web servers concern cem" when $a : Alert(alertType == "web", state != AlertState.PENDING)
            then insertLogical(new Route($a.id(), "cem")); end
            """;

    private final Vertx vertx = Vertx.vertx();
    private final FakeTwilio twilio = new FakeTwilio(vertx, Instant::now);
    private ProcessAppliance tocsin;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        Files.writeString(
                Files.createDirectories(folder.resolve("rules/threshold")).resolve("component.drl"), RULES);
        tocsin = new ProcessAppliance(folder, folder.resolve("rules"));
        tocsin.config(twilio.config(tocsin.url()) + """
                        telemetry: {default_ttl: 1h}
                        oncall:
                          people:
                            ann: {phone: "+436600000001", ways: [sms, call after 15s]}
                            bob: {phone: "+436600000002", ways: [call]}
                            cem: {phone: "+436600000003", ways: [call]}
                        """).start();
    }

    @AfterEach
    void stop() {
        tocsin.close();
        vertx.close().await();
        assertThat(twilio.violations()).isEmpty();
    }

    private List<String> history(String alertId) {
        return tocsin.http().get("/api/v1/alerts/" + alertId + "/history").json().getJsonArray("notifications").stream()
                .map(JsonObject.class::cast)
                .map(one -> one.getString("receiver") + " " + one.getString("change") + " " + one.getString("state"))
                .toList();
    }

    @Test
    void killedBetweenSmsAndCallAndThenDuringTheRequestItCallsOnce() {
        tocsin.http().telemetry(SampleMessages.component("n1", "db", "unhealthy"));
        twilio.awaitSms(1).deliver();
        String id = tocsin.http().alerts("").get(0).getString("id");
        await().until(() -> history(id).contains("ann/sms fired sent"));
        tocsin.kill();
        assertThat(twilio.calls()).isEmpty();

        twilio.play(Fault.slowBody());
        tocsin.start();
        FakeCall call = twilio.awaitCall(1);
        tocsin.kill();
        tocsin.start();
        await().until(() -> twilio.listings() > 0);
        assertThat(call.pickUp()).contains("Critical: n1: db is unhealthy.");
        assertThat(call.press("2")).isEqualTo("Passed on to the next person. Goodbye.");

        FakeCall next = twilio.awaitCall(2);
        next.pickUp();
        assertThat(next.press("1")).isEqualTo("Acknowledged. Goodbye.");
        assertThat(twilio.awaitSms(2).body()).isEqualTo("Tocsin: Acknowledged by bob: n1: db is unhealthy");
        twilio.awaitSms(2).deliver();
        await().untilAsserted(() -> assertThat(history(id))
                .contains("ann/call fired sent", "bob/call escalated sent")
                .noneMatch(one -> one.endsWith("pending")));
        assertThat(twilio.calls()).extracting(FakeCall::to).containsExactly("+436600000001", "+436600000002");
        assertThat(twilio.messages()).hasSize(2);
    }

    @Test
    @Release
    void stormMakesOneCallAPerson() {
        for (int from = 0; from < STORM; from += 1000) {
            JsonArray batch = new JsonArray(IntStream.range(from, from + 1000)
                    .mapToObj(i -> SampleMessages.component("n" + i, "web", "unhealthy"))
                    .toList());
            assertThat(tocsin.http()
                            .post("/api/v1/telemetry", "application/json", batch.encode())
                            .status())
                    .isEqualTo(202);
        }
        FakeCall ringing = twilio.awaitCall(2);
        assertThat(twilio.awaitCall(1).pickUp()).contains("20,000 critical alerts.");
        assertThat(twilio.awaitCall(1).press("1")).isEqualTo("Acknowledged: 20,000 alerts. Goodbye.");
        await().until(() -> ringing.status().equals("canceled"));
        // a warning says that so many readings are not all stored
        assertThat(tocsin.http().alerts("&state=firing"))
                .extracting(alert -> alert.getString("alert_type"))
                .isSubsetOf("reading_limit");
        await().until(() -> tocsin.http().get("/api/v1/receivers").json().getJsonArray("receivers").stream()
                .allMatch(one -> ((JsonObject) one).getInteger("waiting") == 0));
        assertThat(twilio.calls()).hasSize(2);
        assertThat(tocsin.http().metric("tocsin_audit_lost_total")).isZero();
    }
}
