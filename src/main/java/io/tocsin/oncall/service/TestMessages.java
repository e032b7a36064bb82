package io.tocsin.oncall.service;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/** Sends messages that are about no alert to receivers. */
public interface TestMessages {
    /** Returns {@code {receiver, type, accepted, answer, advice?, took_ms}}, also if the message was not accepted. */
    Future<JsonObject> send(String receiver);

    /** The same with a text of the caller. Takes as long as an attempt of the receiver, which for a call can be minutes. */
    Future<JsonObject> sendText(String receiver, PlainText text);
}
