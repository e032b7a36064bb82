package io.tocsin.platform.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;

/**
 * Makes, writes and compares secrets, signatures and cursors for addresses, cookies and headers.
 */
public final class Tokens {
    private static final SecureRandom RANDOM = new SecureRandom();

    private Tokens() {}

    /** Bytes that nobody can guess. */
    public static byte[] random(int count) {
        byte[] bytes = new byte[count];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    /** The bytes in base64url without padding. */
    public static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** The UTF-8 of a text in base64url without padding. */
    public static String encode(String text) {
        return encode(text.getBytes(UTF_8));
    }

    /**
     * The bytes behind base64url.
     *
     * @throws IllegalArgumentException if it is not base64url
     */
    public static byte[] decode(String encoded) {
        return Base64.getUrlDecoder().decode(encoded);
    }

    /** Like {@link #decode}, read as UTF-8. */
    public static String decodeText(String encoded) {
        return new String(decode(encoded), UTF_8);
    }

    /** The credentials of HTTP's scheme Basic for {@code user:password}. */
    public static String basic(String login) {
        return Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
    }

    /** Whether the texts are equal, in a time that does not tell where they differ. */
    public static boolean equal(String one, String other) {
        return MessageDigest.isEqual(one.getBytes(UTF_8), other.getBytes(UTF_8));
    }
}
