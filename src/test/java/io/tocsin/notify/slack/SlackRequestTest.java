package io.tocsin.notify.slack;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.platform.secret.Secret;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class SlackRequestTest {
    private static final Secret SECRET = Secret.of("8f742231b10e8888abcd99yyyzzz85a5");
    private static final Instant SENT = Instant.ofEpochSecond(1_531_420_618);

    /** The example of Slack's documentation. */
    private static final String BODY =
            "token=xyzz0WbapA4vBCDEFasx0q6G&team_id=T1DC2JH3J&team_domain=testteamnow&channel_id=G8PSS9T3V"
                    + "&channel_name=foobar&user_id=U2CERLKJA&user_name=roadrunner&command=%2Fwebhook-collect&text="
                    + "&response_url=https%3A%2F%2Fhooks.slack.com%2Fcommands%2FT1DC2JH3J%2F397700885554%2F96rGlfmibIGlgcZRskXaIFfN"
                    + "&trigger_id=398738663015.47445629121.803a0bc887a14d10d2c447fce8b6703c";

    private static final String SIGNATURE = "v0=a2114d57b48eac39b9ad189dd8316235a7b4a8d21a10bd27519666489c69b503";

    private static SlackRequest request(String timestamp, String signature, String body) {
        return new SlackRequest(timestamp, signature, Buffer.buffer(body));
    }

    @Test
    void signatureOfSlacksExampleIsRight() {
        assertThat(request("1531420618", SIGNATURE, BODY).signedWith(SECRET)).isTrue();
    }

    @Test
    void anotherBodyTimeSecretOrSignatureIsForged() {
        assertThat(request("1531420618", SIGNATURE, BODY + "&").signedWith(SECRET))
                .isFalse();
        assertThat(request("1531420619", SIGNATURE, BODY).signedWith(SECRET)).isFalse();
        assertThat(request("1531420618", SIGNATURE, BODY).signedWith(Secret.of("other")))
                .isFalse();
        for (String signature : new String[] {"", "v0=", SIGNATURE.substring(3), SIGNATURE.substring(0, 60), "v0=ä"}) {
            assertThat(request("1531420618", signature, BODY).signedWith(SECRET))
                    .as(signature)
                    .isFalse();
        }
    }

    @Test
    void requestIsValidForFiveMinutesBeforeAndAfter() {
        SlackRequest request = request("1531420618", SIGNATURE, BODY);
        assertThat(request.problem(SENT.plusSeconds(300))).isEmpty();
        assertThat(request.problem(SENT.minusSeconds(300))).isEmpty();
        assertThat(request.problem(SENT.plusSeconds(301)))
                .contains("X-Slack-Request-Timestamp: is 5m1s behind the clock of this host; allowed: 5m");
        assertThat(request.problem(SENT.minusSeconds(7200)))
                .contains("X-Slack-Request-Timestamp: is 2h ahead of the clock of this host; allowed: 5m");
    }

    @Test
    void missingAndUnreadableHeadersAreNamed() {
        assertThat(request(null, SIGNATURE, BODY).problem(SENT).orElseThrow()).contains("are needed");
        assertThat(request("1", null, BODY).problem(SENT).orElseThrow()).contains("are needed");
        for (String time : new String[] {"", "soon", "99999999999999999999", Long.toString(Long.MAX_VALUE)}) {
            assertThat(request(time, SIGNATURE, BODY).problem(SENT).orElseThrow())
                    .as(time)
                    .contains("is not a time in seconds");
        }
    }

    @Test
    void payloadIsTheJsonInTheForm() {
        assertThat(request("1", "", "a=b&payload=%7B%22type%22%3A%22block+actions%22%7D")
                        .payload())
                .contains(new JsonObject().put("type", "block actions"));
        for (String body : new String[] {"", "payload=", "payload=%", "payload=%7B%22typ", "payload=[1]", BODY}) {
            assertThat(request("1", "", body).payload()).as(body).isEmpty();
        }
    }
}
