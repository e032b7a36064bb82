package io.tocsin.api.mcp;

import io.tocsin.serve.HttpFault;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/**
 * One JSON-RPC message of a client.
 *
 * @param id a string or a whole number; null for a notification
 */
record McpRequest(Object id, String method, JsonObject params) {
    /** Has no handshake: each request states its version, and repeats its method in a header. */
    static final String CURRENT = "2026-07-28";

    /** Begin with {@code initialize}, and do not differ in what Tocsin uses. Earlier ones would need batches. */
    static final List<String> WITH_HANDSHAKE = List.of("2025-11-25", "2025-06-18");

    static final List<String> VERSIONS = List.of(CURRENT, WITH_HANDSHAKE.get(0), WITH_HANDSHAKE.get(1));

    private static final String VERSION_HEADER = "MCP-Protocol-Version";
    private static final String VERSION_KEY = "io.modelcontextprotocol/protocolVersion";
    private static final String CAPABILITIES_KEY = "io.modelcontextprotocol/clientCapabilities";
    private static final String BASE64_START = "=?base64?";
    private static final String BASE64_END = "?=";

    /** @throws McpError unless the body is one request or notification */
    static McpRequest parse(Buffer body) {
        Object json;
        try {
            json = Json.decodeValue(body);
        } catch (DecodeException e) {
            throw new McpError(400, McpError.PARSE_ERROR, "body: is not valid JSON; send one JSON-RPC request");
        }
        if (!(json instanceof JsonObject message)
                || !"2.0".equals(message.getValue("jsonrpc"))
                || !(message.getValue("method") instanceof String method)) {
            throw malformed("body: is not one JSON-RPC request; send an object with jsonrpc \"2.0\", id and method");
        }
        Object id = message.getValue("id");
        if (message.containsKey("id") && !(id instanceof String || id instanceof Integer || id instanceof Long)) {
            throw malformed("id: found " + found(id) + "; allowed: a string or a whole number");
        }
        if (!(message.getValue("params", new JsonObject()) instanceof JsonObject params)) {
            throw malformed("params: is not an object");
        }
        return new McpRequest(id, method, params);
    }

    private static McpError malformed(String message) {
        return new McpError(400, McpError.INVALID_REQUEST, message);
    }

    /**
     * Returns the version that the request is served in. For a handshake, that is the client's or else the newest that has one.
     *
     * @throws McpError if it is not supported, or the headers contradict the body
     */
    String version(MultiMap headers) {
        JsonObject meta = params.getValue("_meta") instanceof JsonObject given ? given : new JsonObject();
        if (method.equals("initialize") && !meta.containsKey(VERSION_KEY)) {
            return params.getValue("protocolVersion") instanceof String wanted && WITH_HANDSHAKE.contains(wanted)
                    ? wanted
                    : WITH_HANDSHAKE.get(0);
        }
        String version = headers.get(VERSION_HEADER);
        if (version == null) {
            throw new McpError(
                    400,
                    McpError.HEADER_MISMATCH,
                    VERSION_HEADER + ": is missing; allowed: " + String.join(", ", VERSIONS));
        }
        if (meta.containsKey(VERSION_KEY)) {
            requireEqual(VERSION_HEADER, version, meta.getValue(VERSION_KEY));
        }
        if (!VERSIONS.contains(version)) {
            throw new McpError(
                            400,
                            McpError.UNSUPPORTED_VERSION,
                            VERSION_HEADER + ": found " + found(version) + "; allowed: " + String.join(", ", VERSIONS))
                    .with(JsonObject.of("supported", VERSIONS, "requested", version));
        }
        if (version.equals(CURRENT)) {
            checkCurrent(headers, meta);
        }
        return version;
    }

    private void checkCurrent(MultiMap headers, JsonObject meta) {
        if (!meta.containsKey(VERSION_KEY) || !(meta.getValue(CAPABILITIES_KEY) instanceof JsonObject)) {
            throw new McpError(
                    400, McpError.INVALID_PARAMS, "params._meta: needs " + VERSION_KEY + " and " + CAPABILITIES_KEY);
        }
        requireEqual("Mcp-Method", headers.get("Mcp-Method"), method);
        if (method.equals("tools/call")) {
            requireEqual("Mcp-Name", decoded(headers.get("Mcp-Name")), params.getValue("name"));
        }
    }

    private static void requireEqual(String name, String header, Object inBody) {
        if (header == null || !header.equals(inBody)) {
            throw new McpError(
                    400,
                    McpError.HEADER_MISMATCH,
                    name + ": " + (header == null ? "is missing" : "found " + found(header)) + "; the body has "
                            + found(inBody));
        }
    }

    private static String decoded(String header) {
        if (header == null
                || !header.startsWith(BASE64_START)
                || !header.startsWith(BASE64_END, Math.max(BASE64_START.length(), header.length() - 2))) {
            return header;
        }
        try {
            String encoded = header.substring(BASE64_START.length(), header.length() - BASE64_END.length());
            return new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw new McpError(400, McpError.HEADER_MISMATCH, "Mcp-Name: " + found(header) + " is not valid Base64");
        }
    }

    static String found(Object value) {
        return HttpFault.quoted(String.valueOf(value));
    }
}
