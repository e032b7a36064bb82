package io.tocsin.notify.webpush;

import io.tocsin.platform.secret.Tokens;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/**
 * The key pair by which push services know this installation (RFC 8292). A subscription is bound to it, so it never changes.
 * Thread-safe.
 */
final class VapidKey {
    /** Half of the longest time that services allow, so that clocks may differ by hours. */
    private static final Duration VALID = Duration.ofHours(12);

    /** Apple asks for no more than one new token an hour. */
    private static final Duration RENEWED_AFTER = Duration.ofHours(2);

    private static final String HEADER = part(JsonObject.of("typ", "JWT", "alg", "ES256"));

    private final String publicKey;
    private final PrivateKey privateKey;
    private final Map<Claims, Token> tokens = new HashMap<>();

    private record Claims(String service, String contact) {}

    private record Token(String text, Instant made) {}

    /** The key in a document of {@link #generate}. */
    VapidKey(String document) {
        JsonObject json = new JsonObject(document);
        publicKey = json.getString("public");
        privateKey = P256.privateKey(Tokens.decode(json.getString("private")));
    }

    /** A new key as a document to store; a secret. */
    static String generate() {
        KeyPair pair = P256.generate();
        return JsonObject.of(
                        "public", Tokens.encode(P256.bytes(pair.getPublic())),
                        "private", Tokens.encode(P256.bytes(pair.getPrivate())))
                .encode();
    }

    /** The {@code applicationServerKey} with which browsers subscribe, in base64url. */
    String publicKey() {
        return publicKey;
    }

    /**
     * The header {@code Authorization} of a request.
     *
     * @param service the origin of the push service
     * @param contact a {@code mailto:} or {@code https:} address of the sender; null for none
     */
    synchronized String authorization(String service, String contact, Instant now) {
        tokens.values().removeIf(token -> now.isBefore(token.made) || now.isAfter(token.made.plus(RENEWED_AFTER)));
        Token token = tokens.computeIfAbsent(new Claims(service, contact), claims -> new Token(sign(claims, now), now));
        return "vapid t=" + token.text + ", k=" + publicKey;
    }

    private String sign(Claims claims, Instant now) {
        JsonObject json =
                JsonObject.of("aud", claims.service, "exp", now.plus(VALID).getEpochSecond());
        String signed = HEADER + "." + part(claims.contact == null ? json : json.put("sub", claims.contact));
        try {
            // a JWT has the two numbers side by side, not in DER
            Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
            signature.initSign(privateKey);
            signature.update(signed.getBytes(StandardCharsets.US_ASCII));
            return signed + "." + Tokens.encode(signature.sign());
        } catch (GeneralSecurityException missing) {
            throw P256.unsupported(missing);
        }
    }

    private static String part(JsonObject json) {
        return Tokens.encode(json.toBuffer().getBytes());
    }
}
