package io.tocsin.api.mcp;

import io.tocsin.model.DidYouMean;
import io.tocsin.serve.HttpFault;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * A question that an assistant can ask.
 *
 * @param description tells a model when to use it, and how to read the answer
 * @param call reads the API with the {@linkplain #checked checked} arguments
 * @param summary picks from the decoded JSON what a model needs, given the checked arguments; runs on a worker
 */
record Tool(
        String name,
        String title,
        String description,
        List<Argument> arguments,
        BiFunction<ApiReader, MultiMap, Future<Buffer>> call,
        BiFunction<Object, MultiMap, JsonObject> summary) {

    /** One whose summary does not depend on the arguments. */
    Tool(
            String name,
            String title,
            String description,
            List<Argument> arguments,
            BiFunction<ApiReader, MultiMap, Future<Buffer>> call,
            Function<Object, JsonObject> summary) {
        this(name, title, description, arguments, call, (json, given) -> summary.apply(json));
    }

    /** @param schema its JSON Schema, of a string, an integer or an array of strings */
    record Argument(String name, boolean required, JsonObject schema) {
        static Argument text(String name, String description) {
            return new Argument(name, false, JsonObject.of("type", "string", "description", description));
        }

        static Argument texts(String name, String description) {
            return new Argument(
                    name,
                    false,
                    JsonObject.of(
                            "type", "array", "items", JsonObject.of("type", "string"), "description", description));
        }

        static Argument count(String name, int byDefault, int most, String description) {
            JsonObject schema = JsonObject.of("type", "integer", "minimum", 1, "maximum", most);
            return new Argument(name, false, schema.put("default", byDefault).put("description", description));
        }

        Argument needed() {
            return new Argument(name, true, schema);
        }

        Argument byDefault(String value) {
            return new Argument(name, required, schema.copy().put("default", value));
        }

        /** Models often send null or an empty text for what they mean to leave out. */
        private List<String> values(Object given) {
            boolean missing = given == null
                    || given instanceof String text && text.isBlank()
                    || given instanceof JsonArray list && list.isEmpty();
            if (missing && required) {
                throw HttpFault.invalid(name + ": is missing. " + schema.getString("description"));
            }
            if (missing) {
                return schema.containsKey("default") ? List.of(schema.getString("default")) : List.of();
            }
            switch (schema.getString("type")) {
                case "integer" -> {
                    int most = schema.getInteger("maximum");
                    require(
                            given instanceof Number number
                                    && number.doubleValue() == number.intValue()
                                    && number.intValue() >= 1
                                    && number.intValue() <= most,
                            given,
                            "a whole number from 1 to " + most);
                    return List.of(Integer.toString(((Number) given).intValue()));
                }
                case "array" -> {
                    require(
                            given instanceof JsonArray list && list.stream().allMatch(String.class::isInstance),
                            given,
                            "an array of strings");
                    return ((JsonArray) given).stream().map(String.class::cast).toList();
                }
                default -> {
                    require(given instanceof String, given, "a string");
                    return List.of((String) given);
                }
            }
        }

        private void require(boolean valid, Object given, String allowed) {
            if (!valid) {
                throw HttpFault.invalid(name + ": found " + McpRequest.found(given) + "; allowed: " + allowed);
            }
        }
    }

    /** Its entry in {@code tools/list}. */
    JsonObject definition() {
        JsonObject properties = new JsonObject();
        arguments.forEach(argument -> properties.put(argument.name(), argument.schema()));
        List<String> required = arguments.stream()
                .filter(Argument::required)
                .map(Argument::name)
                .toList();
        return JsonObject.of("name", name, "title", title, "description", description)
                .put(
                        "inputSchema",
                        JsonObject.of("type", "object", "properties", properties, "required", required)
                                .put("additionalProperties", false))
                .put("annotations", JsonObject.of("readOnlyHint", true, "openWorldHint", false));
    }

    /**
     * Returns the arguments as query parameters, with their defaults. The API checks what the texts say.
     *
     * @throws HttpFault if one is unknown, missing or of the wrong type
     */
    MultiMap checked(JsonObject given) {
        List<String> names = arguments.stream().map(Argument::name).toList();
        for (String key : given.fieldNames()) {
            if (!names.contains(key)) {
                throw HttpFault.invalid("argument " + HttpFault.quoted(key) + " is unknown"
                        + (names.isEmpty() ? "; this tool takes none" : DidYouMean.hintWithAll(key, names)));
            }
        }
        MultiMap parameters = MultiMap.caseInsensitiveMultiMap();
        for (Argument argument : arguments) {
            argument.values(given.getValue(argument.name())).forEach(value -> parameters.add(argument.name(), value));
        }
        return parameters;
    }
}
