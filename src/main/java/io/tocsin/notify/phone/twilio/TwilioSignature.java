package io.tocsin.notify.phone.twilio;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tocsin.bus.Failure;
import io.tocsin.notify.Callback;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.secret.Secret;
import java.net.URI;
import java.net.URLDecoder;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Checks {@code X-Twilio-Signature}: https://www.twilio.com/docs/usage/security#validating-requests. */
final class TwilioSignature {
    private static final String HEADER = "X-Twilio-Signature";

    private TwilioSignature() {}

    /**
     * The fields of a request whose signature is right.
     *
     * @param url the configured address without a query; headers that a proxy or a client sets do not count
     * @throws io.vertx.core.eventbus.ReplyException a refusal, otherwise
     */
    static Map<String, String> verified(Callback.Request request, String url, Secret token) {
        String found = request.headers().get(HEADER);
        if (found == null) {
            throw Refusals.of(Failure.UNAUTHENTICATED, HEADER + ": is missing; Twilio signs each request");
        }
        Map<String, SortedSet<String>> form = form(request.body().toString());
        StringBuilder rest = new StringBuilder(request.query() == null ? "" : "?" + request.query());
        form.forEach((name, values) -> values.forEach(value -> rest.append(name).append(value)));
        if (spellings(url).stream()
                .noneMatch(one -> MessageDigest.isEqual(sign(one + rest, token), found.getBytes(UTF_8)))) {
            throw Refusals.of(
                    Failure.UNAUTHENTICATED,
                    HEADER
                            + ": is wrong; is phone.auth_token the primary auth token, and phone.callback_url, or else phone.link, the address that Twilio calls?");
        }
        Map<String, String> fields = new HashMap<>();
        form.forEach((name, values) -> fields.put(name, values.first()));
        return fields;
    }

    /** Twilio signs some requests with the port and others without. */
    private static List<String> spellings(String url) {
        URI uri = URI.create(url);
        String host = uri.getScheme() + "://" + uri.getHost();
        int port = uri.getPort() >= 0 ? uri.getPort() : uri.getScheme().equals("https") ? 443 : 80;
        return List.of(host + uri.getRawPath(), host + ":" + port + uri.getRawPath());
    }

    private static Map<String, SortedSet<String>> form(String body) {
        Map<String, SortedSet<String>> form = new TreeMap<>();
        try {
            for (String pair : body.split("&")) {
                String[] parts = pair.split("=", 2);
                form.computeIfAbsent(URLDecoder.decode(parts[0], UTF_8), name -> new TreeSet<>())
                        .add(parts.length == 1 ? "" : URLDecoder.decode(parts[1], UTF_8));
            }
        } catch (IllegalArgumentException malformed) {
            throw Refusals.of(Failure.INVALID, "body: is not a form; expected application/x-www-form-urlencoded");
        }
        return form;
    }

    private static byte[] sign(String text, Secret token) {
        try {
            Mac mac = Mac.getInstance("HmacSHA1");
            mac.init(new SecretKeySpec(token.reveal().getBytes(UTF_8), "HmacSHA1"));
            return Base64.getEncoder().encode(mac.doFinal(text.getBytes(UTF_8)));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("every JDK has HmacSHA1", missing);
        }
    }
}
