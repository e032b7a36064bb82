package io.tocsin.notify.webhook;

import io.tocsin.model.Sha256;
import io.tocsin.notify.webhook.MessageWriter.Message;
import io.tocsin.platform.secret.Secret;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;

/**
 * Signs messages in two ways: as Standard Webhooks 1.0 says, with an id and the time, so that a receiver recognizes
 * repetitions; and by the body alone in {@code X-Hub-Signature-256}, as GitHub does.
 */
final class Signature {
    private static final String BASE64_KEY = "whsec_";

    private Signature() {}

    /** Whether messages can be signed with it. */
    static boolean isKey(Secret key) {
        try {
            return bytes(key).length > 0;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static byte[] bytes(Secret key) {
        String secret = key.reveal();
        return secret.startsWith(BASE64_KEY)
                ? Base64.getDecoder().decode(secret.substring(BASE64_KEY.length()))
                : secret.getBytes(StandardCharsets.UTF_8);
    }

    /** @param id the same for each attempt to send a message */
    static void add(Message message, Secret key, String id, Instant now) {
        byte[] bytes = bytes(key);
        byte[] body = message.body().getBytes();
        String time = Long.toString(now.getEpochSecond());
        byte[] head = (id + "." + time + ".").getBytes(StandardCharsets.UTF_8);
        message.headers().put("webhook-id", id);
        message.headers().put("webhook-timestamp", time);
        message.headers()
                .put("webhook-signature", "v1," + Base64.getEncoder().encodeToString(Sha256.hmac(bytes, head, body)));
        message.headers().put("X-Hub-Signature-256", "sha256=" + HexFormat.of().formatHex(Sha256.hmac(bytes, body)));
    }
}
