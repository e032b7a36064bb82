package io.tocsin.collect.probe;

import io.tocsin.platform.secret.Secret;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What an HTTP probe sends.
 *
 * @param method in capitals, such as {@code POST}
 * @param body is sent as UTF-8, and only to the configured server; null for none
 */
public record ProbeRequest(String method, Secret body) {
    /** A GET without a body. */
    public static final ProbeRequest GET = new ProbeRequest("GET", null);

    public ProbeRequest {
        Objects.requireNonNull(method, "method");
    }

    /** Whether it only asks for a page, so that a redirect may take it to another server. */
    boolean onlyReads() {
        return body == null && (method.equals("GET") || isHead());
    }

    boolean isHead() {
        return method.equals("HEAD");
    }

    /** The request that follows a redirect, by <a href="https://fetch.spec.whatwg.org/#http-redirect-fetch">the rules of browsers</a>. */
    ProbeRequest after(int status) {
        boolean becomesGet = status == 303 ? !isHead() : status <= 302 && method.equals("POST");
        return becomesGet ? GET : this;
    }

    /** The type of the body unless a header names one: JSON if it begins like JSON, and otherwise that of a form. */
    String usualType() {
        boolean json = body.reveal().startsWith("{") || body.reveal().startsWith("[");
        return json ? "application/json" : "application/x-www-form-urlencoded";
    }

    /** The names and values in the body, as a server may quote one of them: {@code pin=1234} has {@code pin} and {@code 1234}. */
    List<String> words() {
        return body == null
                ? List.of()
                : Stream.of(body.reveal(), decoded(body.reveal()))
                        .flatMap(text -> Stream.of(text.split("[\\s\"'&=:,{}\\[\\]<>\\\\]")))
                        .toList();
    }

    private static String decoded(String form) {
        try {
            return URLDecoder.decode(form, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException noForm) {
            return form;
        }
    }
}
