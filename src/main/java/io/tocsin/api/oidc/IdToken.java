package io.tocsin.api.oidc;

import io.tocsin.model.Text;
import io.tocsin.platform.secret.Tokens;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;

/** Reads ID tokens and checks whom and what they are for. The signature is verified elsewhere. */
final class IdToken {
    /** By how much the provider's clock may differ. */
    static final Duration LEEWAY = Duration.ofMinutes(1);

    private static final int SHOWN = 100;

    private IdToken() {}

    /** The claims of a token that may be forged; null if it cannot be read. */
    static JsonObject unverified(String token) {
        String[] parts = token == null ? new String[0] : token.split("\\.", -1);
        try {
            return parts.length < 2 ? null : new JsonObject(Tokens.decodeText(parts[1]));
        } catch (IllegalArgumentException | DecodeException unreadable) {
            return null;
        }
    }

    /** Why a log-in cannot use these claims; null if it can. */
    static String problem(JsonObject claims, String issuer, String clientId, String nonce, Instant now) {
        if (!withoutSlash(issuer).equals(withoutSlash(claims.getValue("iss")))) {
            return "is from " + shown(claims, "iss") + ", expected " + issuer;
        }
        Object audience = claims.getValue("aud");
        if (!clientId.equals(audience) && !(audience instanceof JsonArray several && several.contains(clientId))) {
            return "is for " + shown(claims, "aud") + ", expected " + clientId;
        }
        if (claims.containsKey("azp") && !clientId.equals(claims.getValue("azp"))) {
            return "was issued to " + shown(claims, "azp") + ", expected " + clientId;
        }
        if (!nonce.equals(claims.getValue("nonce"))) {
            return "belongs to another log-in";
        }
        if (!(claims.getValue("exp") instanceof Number expires)) {
            return "does not expire";
        }
        Instant until = Instant.ofEpochSecond(expires.longValue());
        if (!now.isBefore(until.plus(LEEWAY))) {
            return "expired at " + until + "; are the clocks right?";
        }
        return claims.getValue("sub") instanceof String ? null : "names no subject";
    }

    private static String withoutSlash(Object url) {
        return String.valueOf(url).replaceFirst("/$", "");
    }

    private static String shown(JsonObject claims, String name) {
        return Text.clean(Text.cut(String.valueOf(claims.getValue(name)), SHOWN));
    }
}
