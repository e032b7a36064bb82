package io.tocsin.notify.webpush;

import io.tocsin.model.Sha256;
import io.tocsin.platform.secret.Tokens;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.KeyAgreement;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Encrypts a message for one browser as RFC 8291 says: one record of the content coding {@code aes128gcm} (RFC 8188). */
final class MessageEncryption {
    private static final int SALT_BYTES = 16;
    private static final int KEY_BYTES = 16;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final int RECORD_SIZE = 4096;
    private static final byte LAST_RECORD = 2;

    /** Ends the input of HKDF for its first block; no key here is longer. */
    private static final byte[] FIRST_BLOCK = {1};

    private MessageEncryption() {}

    /**
     * The body of a request to a push service; 103 bytes longer than the message.
     *
     * @param browser the subscription's key {@code p256dh}
     * @param auth its secret {@code auth}
     */
    static byte[] encrypt(byte[] message, PublicKey browser, byte[] auth) {
        return encrypt(message, browser, auth, P256.generate(), Tokens.random(SALT_BYTES));
    }

    /** The same with the keys and the salt of this message, which no other may have. */
    static byte[] encrypt(byte[] message, PublicKey browser, byte[] auth, KeyPair own, byte[] salt) {
        byte[] ownPoint = P256.bytes(own.getPublic());
        try {
            KeyAgreement agreement = KeyAgreement.getInstance("ECDH");
            agreement.init(own.getPrivate());
            agreement.doPhase(browser, true);
            byte[] material = Sha256.hmac(
                    Sha256.hmac(auth, agreement.generateSecret()),
                    label("WebPush: info"),
                    P256.bytes(browser),
                    ownPoint,
                    FIRST_BLOCK);
            byte[] extracted = Sha256.hmac(salt, material);
            byte[] key = Sha256.hmac(extracted, label("Content-Encoding: aes128gcm"), FIRST_BLOCK);
            byte[] nonce = Sha256.hmac(extracted, label("Content-Encoding: nonce"), FIRST_BLOCK);

            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(
                    Cipher.ENCRYPT_MODE,
                    new SecretKeySpec(key, 0, KEY_BYTES, "AES"),
                    new GCMParameterSpec(TAG_BITS, nonce, 0, NONCE_BYTES));
            byte[] padded = Arrays.copyOf(message, message.length + 1);
            padded[message.length] = LAST_RECORD;
            byte[] sealed = cipher.doFinal(padded);
            return ByteBuffer.allocate(salt.length + Integer.BYTES + 1 + ownPoint.length + sealed.length)
                    .put(salt)
                    .putInt(RECORD_SIZE)
                    .put((byte) ownPoint.length)
                    .put(ownPoint)
                    .put(sealed)
                    .array();
        } catch (GeneralSecurityException missing) {
            throw P256.unsupported(missing);
        }
    }

    private static byte[] label(String text) {
        return (text + '\0').getBytes(StandardCharsets.US_ASCII);
    }
}
