package io.tocsin.api;

import static io.tocsin.api.ApiFixture.ID;
import static io.tocsin.api.ApiFixture.error;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.bus.Failure;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.PortFixtures;
import io.tocsin.notify.Answer;
import io.tocsin.notify.Callback;
import io.tocsin.notify.ReceiverAnswer;
import io.tocsin.notify.phone.PhoneKind;
import io.tocsin.platform.call.Refusals;
import io.tocsin.store.kept.AuditLog;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CallbackRoutesTest {
    private static final String SLACK = "/api/v1/slack/actions";
    private static final String PAGERDUTY = "/api/v1/pagerduty/events";

    private final ApiFixture api = new ApiFixture();

    @AfterEach
    void stop() throws Exception {
        api.close();
    }

    @Test
    void requestsReachTheReceiversAsTheyAreWithTheirSignature() throws Exception {
        api.start();
        Queue<Object> received = new ConcurrentLinkedQueue<>();
        api.ports.slack.serve(api.vertx.getOrCreateContext(), request -> {
            received.addAll(List.of(
                    request.body(), request.header("X-Slack-Signature"), request.header("X-Slack-Request-Timestamp")));
            return Future.succeededFuture(Callback.Response.EMPTY);
        });
        Buffer body = Buffer.buffer("payload=" + "%20".repeat(60_000));
        var response = api.call(
                HttpMethod.POST,
                SLACK,
                body,
                "Content-Type",
                "application/x-www-form-urlencoded",
                "X-Slack-Signature",
                "v0=1",
                "X-Slack-Request-Timestamp",
                "17");
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body()).isNull();
        assertThat(received).containsExactly(body, "v0=1", "17");
    }

    @Test
    void refusalsAreReturnedWithTheirReason() throws Exception {
        api.start();
        assertThat(error(api.post(SLACK, new JsonObject())))
                .isEqualTo("no receiver of type slack takes answers; set receivers.NAME.signing_secret_file");
        api.ports.pagerDuty.serve(
                api.vertx.getOrCreateContext(),
                request -> Refusals.failed(
                        request.body().length() > 2 ? Failure.BUSY : Failure.UNAUTHENTICATED, "is wrong"));
        var forged = api.post(PAGERDUTY, new JsonObject());
        assertThat(forged.statusCode()).isEqualTo(401);
        assertThat(error(forged)).isEqualTo("is wrong");
        assertThat(api.metrics
                        .counter("tocsin.http.refused", "reason", "callback")
                        .count())
                .isEqualTo(2);
        assertThat(api.post(PAGERDUTY, new JsonObject().put("a", 1)).statusCode())
                .as("PagerDuty sends it again")
                .isEqualTo(503);
        var large = api.call(HttpMethod.POST, PAGERDUTY, Buffer.buffer("x".repeat(300_000)));
        assertThat(large.statusCode()).isEqualTo(413);
        assertThat(error(large)).isEqualTo("body: is too large; allowed: 262144 bytes");
    }

    @Test
    void providerOfCallsGetsTheResponseOfTheReceiver() throws Exception {
        api.start();
        assertThat(error(api.post(PhoneKind.CALLBACK_PATH, new JsonObject())))
                .isEqualTo("calls and SMS take no answers; set phone.link");
        api.ports.phone.serve(
                api.vertx.getOrCreateContext(),
                request -> Future.succeededFuture(new Callback.Response(
                        "text/xml",
                        request.query() + " " + request.headers().get("x-twilio-signature") + " " + request.body())));
        var response = api.call(
                HttpMethod.POST,
                PhoneKind.CALLBACK_PATH + "?about=a.b.0",
                Buffer.buffer("Digits=1"),
                "Content-Type",
                "application/x-www-form-urlencoded",
                "X-Twilio-Signature",
                "s=");
        assertThat(response.getHeader("Content-Type")).isEqualTo("text/xml");
        assertThat(response.body()).hasToString("about=a.b.0 s= Digits=1");
    }

    @Test
    void onThePhoneAPersonNeedsNoAccountButOneThatExistsMustAllowIt(@TempDir Path folder) throws Exception {
        api.start(new TestAccounts(folder).http());
        api.answerCommands(0, null);
        assertThat(send(byCall(Answer.ACK, "viewer"))).startsWith("the account viewer has the role viewer");
        send(byCall(Answer.NEXT_PERSON, "bob"));
        assertThat(api.commands).containsExactly(new Command.NextPerson(ID, "bob", null, true));
    }

    private static ReceiverAnswer byCall(Answer what, String person) {
        return new ReceiverAnswer(
                person + "/call", new Answer.Way("call", true), what, ID, person, person, person, true, true);
    }

    private static ReceiverAnswer answer(Answer what, String account) {
        return new ReceiverAnswer(
                "slack", new Answer.Way("slack", false), what, ID, "U012ABC", "Ann", account, true, true);
    }

    private String send(ReceiverAnswer answer) throws Exception {
        try {
            return ApiFixture.result(api.ports.answers.caller().carryOut(answer))
                    .encode();
        } catch (ReplyException fault) {
            return fault.getMessage();
        }
    }

    @Test
    void withoutAccountsTheNameAtTheServiceCounts() throws Exception {
        api.start();
        api.answerCommands(0, null);
        send(answer(Answer.ACK, null));
        send(answer(Answer.RESOLVE, null));
        assertThat(api.commands)
                .containsExactly(
                        PortFixtures.acknowledge(ID, "Ann", "", null, "slack"),
                        new Command.Resolve(ID, "Ann", "slack"));
    }

    @Test
    void answerNamesTheReceiverThatItCameFromOnlyIfThatIsCertain() throws Exception {
        api.start();
        api.answerCommands(0, null);
        for (boolean certain : new boolean[] {true, false}) {
            send(new ReceiverAnswer(
                    "shop", new Answer.Way("slack", false), Answer.ACK, ID, "U1", "Ann", null, false, certain));
        }
        assertThat(api.commands).map(one -> ((Command.Acknowledge) one).via()).containsExactly("shop", null);
    }

    @Test
    void withAccountsThePersonNeedsOneThatMayAnswer(@TempDir Path folder) throws Exception {
        api.start(new TestAccounts(folder).http());
        api.answerCommands(0, null);
        assertThat(send(answer(Answer.ACK, null)))
                .isEqualTo("Tocsin does not know which account Ann has; add \"U012ABC: ACCOUNT\" to"
                        + " receivers.slack.accounts in its configuration");
        assertThat(send(answer(Answer.ACK, "bob")))
                .startsWith("receivers.slack.accounts gives U012ABC the account bob, and there is no such user");
        assertThat(send(answer(Answer.ACK, "viewer")))
                .isEqualTo("the account viewer has the role viewer; answering alerts needs the role responder");
        assertThat(api.commands).isEmpty();
        send(answer(Answer.ACK, "responder"));
        assertThat(api.commands)
                .extracting(one -> one.json().getString("acknowledged_by"))
                .containsExactly("responder");
        assertThat(api.audit
                        .entries(new AuditLog.Query(null, null, null, null, 10))
                        .entries())
                .extracting(one -> one.action() + " " + one.actor() + " " + one.verified() + " " + one.outcome())
                .contains("ack responder true ok", "denied Ann false refused");
    }
}
