package io.tocsin.evaluate.cache;

import io.tocsin.model.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;

/** Identifies texts by their content. */
public final class TextDigest {
    private TextDigest() {}

    /** SHA-256 over names and texts, in hex. */
    public static String of(Map<String, String> texts) {
        MessageDigest digest = Sha256.digest();
        texts.forEach((name, text) -> {
            digest.update(name.getBytes(StandardCharsets.UTF_8));
            digest.update((byte) 0);
            digest.update(text.getBytes(StandardCharsets.UTF_8));
            digest.update((byte) 0);
        });
        return HexFormat.of().formatHex(digest.digest());
    }
}
