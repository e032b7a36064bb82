package io.tocsin.fake;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.KeyAgreement;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * A push service and the browsers behind it. It checks requests as RFC 8030 and RFC 8292 say, and decrypts them as RFC 8291 says,
 * with no code of the product.
 */
public final class FakePushService {
    /** What X.509 puts before an uncompressed point on P-256. */
    private static final byte[] X509_HEAD =
            HexFormat.of().parseHex("3059301306072a8648ce3d020106082a8648ce3d030107034200");

    private static final Pattern VAPID = Pattern.compile("vapid t=(([\\w-]+)\\.([\\w-]+))\\.([\\w-]+), ?k=([\\w-]+)");
    private static final int LARGEST_BODY = 4096;
    private static final int HEAD_BYTES = 86;

    private final FakeServer server;
    private final Map<String, Device> devices = new ConcurrentHashMap<>();

    /**
     * An accepted message.
     *
     * @param json what the browser has decrypted
     * @param claims those of the sender's token
     */
    public record Push(JsonObject json, MultiMap headers, JsonObject claims) {}

    /** A browser with one subscription. */
    public final class Device {
        private final String path = "/push/SECRETMARK" + UUID.randomUUID();
        private final KeyPair keys;
        private final byte[] auth = new byte[16];
        private final String serverKey;
        private final List<Push> received = new CopyOnWriteArrayList<>();
        private final Queue<Fault> faults = new ConcurrentLinkedQueue<>();
        private final AtomicInteger requests = new AtomicInteger();
        private volatile boolean expired;
        private volatile boolean refusing;
        private volatile boolean down;
        private volatile Instant blockedUntil = Instant.MIN;

        private Device(String serverKey) throws GeneralSecurityException {
            this.serverKey = serverKey;
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            keys = generator.generateKeyPair();
            new SecureRandom().nextBytes(auth);
        }

        /** What {@code PushSubscription.toJSON()} returns. The endpoint contains {@code SECRETMARK}. */
        public JsonObject subscription() {
            Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
            return new JsonObject()
                    .put("endpoint", address() + path)
                    .putNull("expirationTime")
                    .put(
                            "keys",
                            JsonObject.of(
                                    "p256dh", base64.encodeToString(point()), "auth", base64.encodeToString(auth)));
        }

        /** Every accepted message, in order. */
        public List<Push> received() {
            return List.copyOf(received);
        }

        /** The last accepted message, decrypted. */
        public JsonObject last() {
            return received.get(received.size() - 1).json();
        }

        /** How many requests were for this subscription, accepted or not. */
        public int requests() {
            return requests.get();
        }

        /** Sets responses for the next requests for this subscription, one each. */
        public Device play(Fault... next) {
            faults.addAll(List.of(next));
            return this;
        }

        /** Has the service answer 403 to all messages, as it does if the sender's clock is wrong. */
        public void refuses(boolean all) {
            refusing = all;
        }

        /** Has the service answer 500 to all messages for this subscription. */
        public void down(boolean all) {
            down = all;
        }

        /** Ends the subscription: the service answers 410 from now on. */
        public void expire() {
            expired = true;
        }

        private byte[] point() {
            byte[] encoded = keys.getPublic().getEncoded();
            return Arrays.copyOfRange(encoded, X509_HEAD.length, encoded.length);
        }
    }

    private FakePushService(Vertx vertx, Supplier<Instant> now) {
        server = new FakeServer(vertx, now, this::take, "application/octet-stream");
        server.pausesAll = false;
    }

    /** Starts a server on a free port; blocks until it listens. */
    public static FakePushService start(Vertx vertx, Supplier<Instant> now) {
        return new FakePushService(vertx, now);
    }

    /** Its origin, for {@code push.services}. */
    public String address() {
        return server.address();
    }

    /** A new subscription that takes messages only from the sender with this public key, in base64url. */
    public Device subscribe(String applicationServerKey) {
        try {
            Device device = new Device(applicationServerKey);
            devices.put(device.path, device);
            return device;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Violations of the contract by the sender. */
    public List<String> violations() {
        return List.copyOf(server.violations);
    }

    private Fault take(HttpServerRequest request, Buffer body, Instant now) {
        Device device = devices.get(request.uri());
        if (device == null) {
            return Fault.answer(404, "no such subscription");
        }
        device.requests.incrementAndGet();
        if (now.isBefore(device.blockedUntil)) {
            server.violations.add("a request at " + now + ", asked to wait until " + device.blockedUntil);
        }
        Fault fault = device.faults.poll();
        if (fault != null) {
            fault.blocksUntil(now).ifPresent(until -> device.blockedUntil = until);
            return fault;
        }
        if (device.down) {
            return Fault.serverError();
        }
        if (device.refusing) {
            return Fault.answer(403, "the token has expired");
        }
        if (device.expired) {
            return Fault.answer(410, "push subscription has unsubscribed or expired");
        }
        int refusal = 403;
        try {
            JsonObject claims = claims(request.getHeader("Authorization"), device, now);
            refusal = 413;
            require(body.length() <= LARGEST_BODY, "the body has " + body.length() + " bytes");
            refusal = 400;
            checkHead(request);
            device.received.add(new Push(new JsonObject(decrypt(body, device)), request.headers(), claims));
            return Fault.answer(201, "");
        } catch (GeneralSecurityException | RuntimeException wrong) {
            server.violations.add(wrong.toString());
            return Fault.answer(refusal, wrong.toString());
        }
    }

    private static void checkHead(HttpServerRequest request) {
        require(request.method().name().equals("POST"), "the method is " + request.method());
        header(request, "TTL", "\\d+");
        header(request, "Content-Encoding", "aes128gcm");
        header(request, "Urgency", "|very-low|low|normal|high");
        header(request, "Topic", "[\\w-]{0,32}");
    }

    private static void header(HttpServerRequest request, String name, String allowed) {
        String value = String.join(",", request.headers().getAll(name));
        require(value.matches(allowed), name + " is \"" + value + "\"");
    }

    private JsonObject claims(String authorization, Device device, Instant now) throws GeneralSecurityException {
        Matcher vapid = VAPID.matcher(String.valueOf(authorization));
        require(vapid.matches(), "Authorization is " + authorization);
        require(vapid.group(5).equals(device.serverKey), "the key is not that of the subscription");
        require("ES256".equals(json(vapid.group(2)).getString("alg")), "alg is not ES256");
        Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
        signature.initVerify(key(Base64.getUrlDecoder().decode(vapid.group(5))));
        signature.update(vapid.group(1).getBytes(US_ASCII));
        require(signature.verify(Base64.getUrlDecoder().decode(vapid.group(4))), "the signature is wrong");

        JsonObject claims = json(vapid.group(3));
        Instant expires = Instant.ofEpochSecond(claims.getLong("exp"));
        require(address().equals(claims.getString("aud")), "aud is " + claims.getString("aud"));
        require(expires.isAfter(now) && !expires.isAfter(now.plus(Duration.ofHours(24))), "exp is " + expires);
        require(claims.getString("sub", "mailto:a").matches("(mailto:|https://).+"), "sub is no contact");
        return claims;
    }

    private static String decrypt(Buffer body, Device device) throws GeneralSecurityException {
        byte[] salt = body.getBytes(0, 16);
        require(body.getInt(16) >= body.length() - HEAD_BYTES, "there is more than one record");
        require(body.getByte(20) == 65, "the key id is no uncompressed point");
        byte[] sender = body.getBytes(21, HEAD_BYTES);
        KeyAgreement agreement = KeyAgreement.getInstance("ECDH");
        agreement.init(device.keys.getPrivate());
        agreement.doPhase(key(sender), true);
        Buffer info =
                Buffer.buffer("WebPush: info\0").appendBytes(device.point()).appendBytes(sender);
        byte[] secret = hkdf(device.auth, agreement.generateSecret(), info, 32);

        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                Cipher.DECRYPT_MODE,
                new SecretKeySpec(hkdf(salt, secret, Buffer.buffer("Content-Encoding: aes128gcm\0"), 16), "AES"),
                new GCMParameterSpec(128, hkdf(salt, secret, Buffer.buffer("Content-Encoding: nonce\0"), 12)));
        String padded = new String(cipher.doFinal(body.getBytes(HEAD_BYTES, body.length())), UTF_8);
        String delimited = padded.replaceFirst("\0+$", "");
        require(delimited.endsWith("\2"), "the record does not end as the last one");
        return delimited.substring(0, delimited.length() - 1);
    }

    private static byte[] hkdf(byte[] salt, byte[] input, Buffer info, int length) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(salt, "HmacSHA256"));
        mac.init(new SecretKeySpec(mac.doFinal(input), "HmacSHA256"));
        return Arrays.copyOf(mac.doFinal(info.appendByte((byte) 1).getBytes()), length);
    }

    private static PublicKey key(byte[] point) throws GeneralSecurityException {
        byte[] encoded = Buffer.buffer(X509_HEAD).appendBytes(point).getBytes();
        return KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(encoded));
    }

    private static JsonObject json(String base64) {
        return new JsonObject(Buffer.buffer(Base64.getUrlDecoder().decode(base64)));
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
