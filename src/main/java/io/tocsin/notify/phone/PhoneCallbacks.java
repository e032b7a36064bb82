package io.tocsin.notify.phone;

import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;

/** Takes the requests of the provider of calls and SMS: keys, replies and delivery reports. */
public interface PhoneCallbacks {
    /** Where the provider sends them. */
    String PATH = "/api/v1/phone/events";

    /** Checks a request and acts on it. */
    Future<Response> receive(Request request);

    /**
     * A request as it was received.
     *
     * @param query not decoded; null for none
     */
    record Request(String query, MultiMap headers, Buffer body) {}

    /** What the provider is to do next. */
    record Response(String contentType, String body) {}
}
