package io.tocsin.api.mcp;

import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;

/** Reads the HTTP API in the name of one caller. It is all that a tool can do. */
@FunctionalInterface
public interface ApiReader {
    /** Returns the JSON of a GET, or fails with the {@link io.tocsin.serve.HttpFault} that refuses it. */
    Future<Buffer> get(String path, MultiMap parameters);
}
