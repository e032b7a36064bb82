package io.tocsin.notify.webpush;

import static io.tocsin.platform.secret.Tokens.decode;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.platform.secret.Tokens;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import org.junit.jupiter.api.Test;

/** The example of RFC 8291, and the encoding of keys. */
class MessageEncryptionTest {
    @Test
    void encryptsTheExampleOfTheRfc() {
        KeyPair sender = new KeyPair(
                P256.publicKey(decode(
                        "BP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A8")),
                P256.privateKey(decode("yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw")));

        byte[] body = MessageEncryption.encrypt(
                "When I grow up, I want to be a watermelon".getBytes(StandardCharsets.US_ASCII),
                P256.publicKey(decode(
                        "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4")),
                decode("BTBZMqHH6r4Tts7J_aSIgg"),
                sender,
                decode("DGv6ra1nlYgDCS1FRnbzlw"));

        assertThat(Tokens.encode(body))
                .isEqualTo("DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27ml"
                        + "mlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A_yl95bQpu6cVPT"
                        + "pK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_Qulcy4a-fN");
    }

    @Test
    void numberWithLeadingZerosKeepsItsLength() {
        byte[] small = new byte[32];
        small[31] = 7;

        assertThat(P256.bytes(P256.privateKey(small))).isEqualTo(small);
    }
}
