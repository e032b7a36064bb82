package io.tocsin.notify;

import io.tocsin.bus.Failure;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;

/** Takes the requests in which a service reports what a person answered there. */
public interface Callback {
    /**
     * Checks a request and acts on it. Fails with {@link Failure#BUSY} if the service is to send it again.
     *
     * @param body as received
     * @param signature as in its header; null if that is missing
     * @param timestamp the same of the time that is signed with the body; null if there is none
     */
    Future<Void> receive(Buffer body, String signature, String timestamp);
}
