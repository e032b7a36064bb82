package io.tocsin.notify;

import io.tocsin.bus.Failure;
import io.tocsin.platform.call.Refusals;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import java.util.List;

/** Takes the requests at a {@link CallbackRoute}, in which a service reports a person's response or how a delivery went. */
public interface Callback {
    /**
     * Checks the signature of a request and acts on it. Fails with {@link Failure#UNAUTHENTICATED} for a wrong signature, and with
     * {@link Failure#BUSY} if the service is to send the request again; see {@link Refusals}.
     */
    Future<Response> receive(Request request);

    /**
     * A request as it was received.
     *
     * @param query not decoded; null for none
     * @param headers the case of their names does not matter
     * @param body the bytes that were signed
     */
    record Request(String query, MultiMap headers, Buffer body) {
        /** All values of a header, with commas; null if it is missing. */
        public String header(String name) {
            List<String> values = headers.getAll(name);
            return values.isEmpty() ? null : String.join(",", values);
        }
    }

    /**
     * What is sent back with the status 200.
     *
     * @param contentType that of the body; null without one
     * @param body null for none
     */
    record Response(String contentType, String body) {
        /** Without a body. */
        public static final Response EMPTY = new Response(null, null);
    }
}
