package io.tocsin.collect.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.bus.Failure;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.sources.WebhookMessage;
import io.tocsin.sources.WebhookMessage.Kind;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What becomes of messages that their owner cannot take yet. */
class MessageQueueTest {
    private final ManualClock clock = new ManualClock(Instant.EPOCH);
    private final List<String> taken = new ArrayList<>();
    private final List<String> dropped = new ArrayList<>();
    private final MessageQueue queue = new MessageQueue(this::take, clock, (message, reason) -> dropped.add(reason));

    private String refusal = "cluster default is being restored";
    private int attempts;

    private Future<JsonObject> take(WebhookMessage message) {
        attempts++;
        if (refusal != null || message.key().equals("never")) {
            return Refusals.failed(Failure.BUSY, refusal);
        }
        taken.add(message.kind().wire() + " " + message.key());
        return Future.succeededFuture(new JsonObject());
    }

    private Future<JsonObject> send(Kind kind, String key) {
        return queue.send(new WebhookMessage("w", Map.of(), kind, key, null, null));
    }

    private void pass(long seconds) {
        for (long i = 0; i < seconds; i++) {
            clock.advance(Duration.ofSeconds(1));
        }
    }

    @Test
    void senderWaitsUntilItIsStoredAndAnEndDoesNotOvertakeItsStart() {
        send(Kind.START, "never");
        Future<JsonObject> start = send(Kind.START, "a");
        pass(20);
        assertThat(start.isComplete()).isFalse();

        refusal = null;
        send(Kind.END, "a");
        pass(2);
        assertThat(start.succeeded()).isTrue();
        assertThat(taken).containsExactly("start a", "end a");
    }

    @Test
    void fullQueueRefusesMoreAndDeliversAllAfterTheirSendersHaveLeft() {
        Future<JsonObject> first = send(Kind.START, "k0");
        for (int i = 1; i < MessageQueue.MOST_WAITING; i++) {
            send(Kind.START, "k" + i);
        }
        assertThat(send(Kind.START, "one more").cause()).hasMessage("2000 bodies wait already");
        pass(60);
        assertThat(first.failed()).isTrue();
        assertThat(attempts).isEqualTo(MessageQueue.MOST_WAITING + 60);

        refusal = null;
        pass(1);
        assertThat(taken).hasSize(MessageQueue.MOST_WAITING).doesNotHaveDuplicates();
        assertThat(send(Kind.START, "one more").succeeded()).isTrue();
    }

    @Test
    void messageThatWasCarriedOutWithoutTheStoreIsNotRepeated() {
        refusal = WebhookMessage.NOT_STORED;

        assertThat(send(Kind.START, "a").failed()).isTrue();
        pass(5);
        assertThat(attempts).isOne();
    }

    @Test
    void endWithoutATimeIsNotDeliveredLate() {
        send(Kind.END, "a");
        pass(31);
        refusal = null;
        pass(2);

        assertThat(taken).isEmpty();
        assertThat(dropped).containsExactly("no monitor has taken it within 30s");
    }

    @Test
    void messageThatWaitsInVainIsReported() {
        send(Kind.START, "a");
        pass(60);
        queue.send(new WebhookMessage("w", Map.of(), Kind.END, "a", Instant.EPOCH, null));
        pass(MessageQueue.KEEP_FOR.toSeconds() - 60);
        queue.close();

        assertThat(dropped).containsExactly("no monitor has taken it within 15m", "this member stops");
    }
}
