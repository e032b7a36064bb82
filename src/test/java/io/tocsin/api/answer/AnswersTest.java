package io.tocsin.api.answer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.api.FakeAuditLog;
import io.tocsin.api.access.AuditWriter;
import io.tocsin.bus.Failure;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertBuilder;
import io.tocsin.model.AlertKey;
import io.tocsin.model.Severity;
import io.tocsin.notify.Answer;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.call.TestPorts;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.store.kept.AuditLog;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class AnswersTest {
    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
    private static final Responder ANN =
            new Responder("ann", true, new Answer.Way("slack", false), "192.0.2.1", "r1", null, null);
    private static final Alert ALERT = AlertBuilder.of(new AlertKey("main", "memory_usage", "n3"), NOW)
            .id("a-1")
            .labels(Map.of("alertname", "MemoryIsShort"))
            .says(Severity.WARNING, "memory at 91 %")
            .alert();

    private final FakeAuditLog log = new FakeAuditLog();
    private final TestPorts ports = TestPorts.create();
    private Vertx vertx;
    private Answers answers;

    @BeforeEach
    void start(Vertx vertx) {
        this.vertx = vertx;
        AuditWriter auditor = new AuditWriter(vertx, log, new ManualClock(NOW), new SimpleMeterRegistry(), "m1");
        auditor.start();
        answers = new Answers(
                ports.commands.caller(),
                ports.silences.caller(),
                auditor,
                id -> Future.succeededFuture(id.equals(ALERT.id()) ? Optional.of(ALERT) : Optional.empty()),
                ports.all.onCall().responses().caller(),
                () -> NOW);
    }

    private static JsonObject result(Future<JsonObject> answer) throws Exception {
        return answer.await(20, TimeUnit.SECONDS);
    }

    @Test
    void answerIsTheSameCommandAsThatOfThePageAndIsAuditedWithItsWay() throws Exception {
        ports.commands.serve(vertx.getOrCreateContext(), command -> Future.succeededFuture(command.json()));
        TestPorts.answerSilences(vertx, ports, request -> request);

        assertThat(result(answers.give(Answer.ACK, "a-1", ANN)))
                .isEqualTo(
                        JsonObject.of("what", "ack", "alert_id", "a-1", "acknowledged_by", "ann", "ack_message", ""));
        assertThat(result(answers.give(Answer.RESOLVE, "a-1", ANN)))
                .isEqualTo(JsonObject.of("what", "resolve", "alert_id", "a-1", "resolved_by", "ann"));
        JsonObject silence = result(answers.give(Answer.SILENCE, "a-1", ANN));
        assertThat(silence.getJsonArray("matchers"))
                .containsExactly(
                        "alertname=\"MemoryIsShort\"",
                        "cluster=\"main\"",
                        "subject=\"n3\"",
                        "severity=~\"info|warning\"");
        assertThat(silence.getString("for")).isEqualTo("2h");
        assertThat(silence.getString("created_by")).isEqualTo("ann");

        assertThat(entries(3))
                .extracting(AuditLog.Entry::action, AuditLog.Entry::actor, AuditLog.Entry::detail)
                .containsExactlyInAnyOrder(
                        tuple("ack", "ann", "by slack"),
                        tuple("resolve", "ann", "by slack"),
                        tuple("silence", "ann", "by slack"));
    }

    @Test
    void refusedAnswerIsAuditedWithTheReason() {
        ports.commands.serve(
                vertx.getOrCreateContext(),
                command -> Refusals.failed(Failure.CONFLICT, "alert a-1 is resolved: memory is back"));

        assertThatThrownBy(() -> result(answers.give(Answer.ACK, "a-1", ANN))).hasMessageContaining("is resolved");
        assertThatThrownBy(() -> result(answers.give(Answer.SILENCE, "a-2", ANN)))
                .hasMessageContaining("there is no alert a-2");
        assertThat(entries(2))
                .allMatch(entry -> entry.outcome().equals("refused"))
                .extracting(AuditLog.Entry::detail)
                .containsExactlyInAnyOrder(
                        "by slack: alert a-1 is resolved: memory is back", "by slack: there is no alert a-2");
    }

    /** Waits until there are so many, as they are written beside the answers. */
    private List<AuditLog.Entry> entries(int count) {
        return await().until(
                        () -> log.entries(new AuditLog.Query(null, null, null, null, 10))
                                .entries(),
                        all -> all.size() >= count);
    }
}
