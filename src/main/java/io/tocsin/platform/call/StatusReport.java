package io.tocsin.platform.call;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/** Tells the present state of a part, on all members that answer. */
public interface StatusReport {
    /** The document of the API; the record that holds the port names its fields. */
    Future<JsonObject> get();
}
