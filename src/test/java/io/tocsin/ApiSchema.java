package io.tocsin;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.json.schema.Draft;
import io.vertx.json.schema.JsonSchema;
import io.vertx.json.schema.JsonSchemaOptions;
import io.vertx.json.schema.OutputFormat;
import io.vertx.json.schema.OutputUnit;
import io.vertx.json.schema.Validator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Checks responses against the OpenAPI description. Stricter than the schemas: a field that is not described is a
 * problem.
 */
final class ApiSchema {
    private static final Set<String> PARTS = Set.of("allOf", "oneOf", "anyOf");
    private static final JsonSchemaOptions OPTIONS = new JsonSchemaOptions()
            .setBaseUri("app://tocsin")
            .setDraft(Draft.DRAFT202012)
            .setOutputFormat(OutputFormat.Basic);

    private final JsonObject document;
    private final JsonObject open = new JsonObject();
    private final JsonObject strict = new JsonObject();

    /** By the text of the schema, for the values from the server and for it. */
    private final Map<String, Validator> strictValidators = new ConcurrentHashMap<>();

    private final Map<String, Validator> openValidators = new ConcurrentHashMap<>();

    ApiSchema(JsonObject document) {
        this.document = document;
        JsonObject schemas = document.getJsonObject("components").getJsonObject("schemas");
        for (String name : schemas.fieldNames()) {
            open.put(name, schemas.getJsonObject(name));
            strict.put(name, strict(schemas.getJsonObject(name), true));
        }
    }

    /** The operations by method and path, such as {@code GET /api/v1/alerts}. */
    Map<String, JsonObject> operations() {
        Map<String, JsonObject> operations = new TreeMap<>();
        JsonObject paths = document.getJsonObject("paths");
        for (String path : paths.fieldNames()) {
            JsonObject item = paths.getJsonObject(path);
            for (String method : item.fieldNames()) {
                if (!method.equals("parameters")) {
                    operations.put(method.toUpperCase(java.util.Locale.ROOT) + " " + path, item.getJsonObject(method));
                }
            }
        }
        return operations;
    }

    Set<String> paths() {
        return new TreeSet<>(document.getJsonObject("paths").fieldNames());
    }

    /** The problem of a response; empty if it matches. */
    String problem(String operation, int status, String type, String body) {
        JsonObject described = response(operation, status);
        if (described == null) {
            return operation + " may not answer " + status + ": " + body;
        }
        String media = type == null ? "" : type.replaceFirst(";.*", "");
        JsonObject content = described.getJsonObject("content").getJsonObject(media);
        if (content == null) {
            return operation + " " + status + " may not be " + type;
        }
        return media.equals("application/json")
                ? problem(content.getJsonObject("schema"), io.vertx.core.json.Json.decodeValue(body))
                : "";
    }

    private JsonObject response(String operation, int status) {
        JsonObject found =
                operations().get(operation).getJsonObject("responses").getJsonObject(Integer.toString(status));
        if (found == null || !found.containsKey("$ref")) {
            return found;
        }
        String name = found.getString("$ref").substring("#/components/responses/".length());
        return document.getJsonObject("components").getJsonObject("responses").getJsonObject(name);
    }

    /** The problem of a stream event's data; empty if it matches. */
    String eventProblem(String event, Object data) {
        JsonObject events = operations().get("GET /api/v1/stream").getJsonObject("x-events");
        return events.containsKey(event)
                ? problem(events.getJsonObject(event), data)
                : "there is no event " + event + " in the description";
    }

    /** The problem of a value from the server, which may have no additional fields. */
    String problem(JsonObject schema, Object value) {
        return problem(
                strictValidators.computeIfAbsent(schema.encode(), any -> validator(strict(schema, false), strict)),
                value);
    }

    /** The problem of a value for the server, which may have additional fields. */
    String givenProblem(JsonObject schema, Object value) {
        return problem(openValidators.computeIfAbsent(schema.encode(), any -> validator(schema, open)), value);
    }

    private static Validator validator(JsonObject schema, JsonObject schemas) {
        String root = schema.copy().put("$defs", schemas).encode().replace("#/components/schemas/", "#/$defs/");
        return Validator.create(JsonSchema.of(new JsonObject(root)), OPTIONS);
    }

    private static String problem(Validator validator, Object value) {
        OutputUnit result = validator.validate(value);
        return Boolean.TRUE.equals(result.getValid())
                ? ""
                : result.getErrors().stream()
                                .map(error -> error.getInstanceLocation() + " " + error.getError())
                                .collect(Collectors.joining("; "))
                        + " in " + value;
    }

    /** The same schema without additional fields. */
    private static JsonObject strict(JsonObject schema, boolean part) {
        JsonObject strict = new JsonObject();
        boolean fields = false;
        for (String name : schema.fieldNames()) {
            Object value = schema.getValue(name);
            fields |= name.equals("properties") || name.equals("$ref") || PARTS.contains(name);
            if (name.equals("properties")) {
                JsonObject properties = new JsonObject();
                ((JsonObject) value)
                        .forEach(field -> properties.put(field.getKey(), strict((JsonObject) field.getValue(), false)));
                value = properties;
            } else if (PARTS.contains(name)) {
                JsonArray all = new JsonArray();
                ((JsonArray) value).forEach(one -> all.add(strict((JsonObject) one, true)));
                value = all;
            } else if (value instanceof JsonObject inner
                    && (name.equals("items") || name.equals("additionalProperties"))) {
                value = strict(inner, false);
            }
            strict.put(name, value);
        }
        if (fields && !part && !schema.containsKey("additionalProperties")) {
            strict.put("unevaluatedProperties", false);
        }
        return strict;
    }
}
