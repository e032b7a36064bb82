package io.tocsin.api.mcp;

import io.vertx.core.json.JsonObject;

/** An error of the protocol, with its JSON-RPC code. A tool that fails is a result instead, so that the model sees it. */
final class McpError extends RuntimeException {
    static final int PARSE_ERROR = -32700;
    static final int INVALID_REQUEST = -32600;
    static final int METHOD_NOT_FOUND = -32601;
    static final int INVALID_PARAMS = -32602;
    static final int HEADER_MISMATCH = -32020;
    static final int UNSUPPORTED_VERSION = -32022;

    private static final long serialVersionUID = 1;

    private final int status;
    private final transient JsonObject error;

    /** @param status of the HTTP response */
    McpError(int status, int code, String message) {
        super(message, null, false, false);
        this.status = status;
        this.error = JsonObject.of("code", code, "message", message);
    }

    McpError with(JsonObject data) {
        error.put("data", data);
        return this;
    }

    /** @param id of the request; null if it could not be read */
    McpServer.Response response(Object id) {
        JsonObject body = JsonObject.of("jsonrpc", "2.0");
        return new McpServer.Response(status, (id == null ? body : body.put("id", id)).put("error", error));
    }
}
