package io.tocsin.notify;

import io.tocsin.model.Sha256;
import io.tocsin.platform.secret.Secret;
import io.tocsin.platform.secret.Tokens;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;

/** Checks the signatures of requests from receivers, by a shared secret. */
public final class HmacSha256 {
    private HmacSha256() {}

    /** Whether a signature in hexadecimal digits is that of the parts. The time it takes does not depend on the signature. */
    public static boolean matches(String found, Secret key, byte[]... parts) {
        return matches(List.of(found), key, parts);
    }

    /** Whether one of some signatures is that of the parts, which are read once however many signatures there are. */
    public static boolean matches(List<String> found, Secret key, byte[]... parts) {
        String expected = HexFormat.of().formatHex(Sha256.hmac(key.reveal().getBytes(StandardCharsets.UTF_8), parts));
        return found.stream().anyMatch(one -> Tokens.equal(expected, one));
    }
}
