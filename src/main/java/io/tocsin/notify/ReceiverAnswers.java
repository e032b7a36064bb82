package io.tocsin.notify;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/** Carries out what people answer at the services of receivers, if they may. */
public interface ReceiverAnswers {
    /** Returns the alert, the silence, or for several alerts a {@code notice}. The reason of a {@linkplain Refusals#isFinal final refusal} is for that person. */
    Future<JsonObject> carryOut(ReceiverAnswer answer);
}
