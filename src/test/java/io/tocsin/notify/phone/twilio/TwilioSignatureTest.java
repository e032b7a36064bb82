package io.tocsin.notify.phone.twilio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.notify.Callback;
import io.tocsin.platform.secret.Secret;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With the example that Twilio publishes. */
class TwilioSignatureTest {
    private static final Callback.Request EXAMPLE = new Callback.Request(
            "foo=1&bar=2",
            MultiMap.caseInsensitiveMultiMap().add("x-twilio-signature", "RSOYDt4T1cUTdK1PDd93/VVr8B8="),
            Buffer.buffer(
                    "Digits=1234&To=%2B18005551212&From=%2B14158675309&Caller=%2B14158675309&CallSid=CA1234567890ABCDE"));

    @ParameterizedTest
    @ValueSource(strings = {"https://mycompany.com/myapp.php", "https://mycompany.com:8443/myapp.php"})
    void signatureIsRightWithAndWithoutThePort(String url) {
        assertThat(TwilioSignature.verified(EXAMPLE, url, Secret.of("12345"))).containsEntry("From", "+14158675309");
    }

    @Test
    void signatureOfAnotherAccountIsWrong() {
        assertThatThrownBy(
                        () -> TwilioSignature.verified(EXAMPLE, "https://mycompany.com/myapp.php", Secret.of("54321")))
                .hasMessageStartingWith("X-Twilio-Signature: is wrong");
    }
}
