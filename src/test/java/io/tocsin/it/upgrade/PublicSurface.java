package io.tocsin.it.upgrade;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;

/**
 * Lists what users of a version depend on: options, HTTP calls and metrics. Asks the program itself, and its
 * documentation where another test compares that with the program. Needs only the JDK and a jar of Tocsin, so that it
 * also runs on a released version: {@code java -cp target/tocsin.jar PublicSurface.java PROJECT} prints each line
 * after the name of its list.
 */
final class PublicSurface {
    private static final Pattern FUNCTION = Pattern.compile("function _picocli_(\\w+)\\(\\)");
    private static final Pattern OPTIONS = Pattern.compile("local (?:flag|arg)_opts=\"(.*)\"");
    private static final Pattern METRIC = Pattern.compile("(?m)^\\| `(tocsin_\\w+)` \\| (\\w+) \\| ([^|]*) \\|");

    private final Path project;

    /** Lists the version that was built in this folder. */
    PublicSurface(Path project) {
        this.project = project;
    }

    public static void main(String... words) throws IOException {
        new PublicSurface(Path.of(words[0]))
                .lists()
                .forEach((kind, lines) -> lines.forEach(line -> System.out.println(kind + " " + line)));
    }

    /** All lists, by kind. */
    Map<String, Set<String>> lists() throws IOException {
        Map<String, Set<String>> lists = new TreeMap<>();
        lists.put("options", options());
        lists.put("http", calls());
        lists.put("metrics", metrics());
        return lists;
    }

    /** {@code run --config}: the options of every command, from the shell completion. */
    private Set<String> options() throws IOException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-jar",
                        project.resolve("target/tocsin.jar").toString(),
                        "completion",
                        "bash")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        Set<String> options = new TreeSet<>();
        String command = "";
        for (String line :
                new String(process.getInputStream().readAllBytes()).lines().toList()) {
            Matcher function = FUNCTION.matcher(line);
            Matcher all = OPTIONS.matcher(line);
            if (function.find()) {
                command = function.group(1).replace('_', ' ');
                options.add(command);
            } else if (all.find() && !all.group(1).isEmpty()) {
                for (String option : all.group(1).split(" ")) {
                    options.add(command + " " + option.replace("'", ""));
                }
            }
        }
        return options;
    }

    /**
     * {@code GET /api/v1/alerts ?state} and {@code GET /api/v1/alerts 200 .alerts[].id}, from the OpenAPI description.
     */
    private Set<String> calls() throws IOException {
        Set<String> calls = new TreeSet<>();
        try (JarFile jar = new JarFile(project.resolve("target/tocsin.jar").toFile())) {
            ZipEntry entry = jar.stream()
                    .filter(one -> one.getName().endsWith("/openapi.json"))
                    .findFirst()
                    .orElseThrow();
            JsonObject api = new JsonObject(new String(jar.getInputStream(entry).readAllBytes()));
            for (Map.Entry<String, Object> path : api.getJsonObject("paths")) {
                for (Map.Entry<String, Object> call : (JsonObject) path.getValue()) {
                    if (call.getValue() instanceof JsonObject operation) {
                        call(api, operation, call.getKey().toUpperCase() + " " + path.getKey(), calls);
                    }
                }
            }
        }
        return calls;
    }

    private static void call(JsonObject api, JsonObject operation, String call, Set<String> calls) {
        calls.add(call);
        for (Object parameter : operation.getJsonArray("parameters", new JsonArray())) {
            calls.add(call + " ?" + resolve(api, parameter).getString("name"));
        }
        body(api, operation.getValue("requestBody"), call + " takes ", calls);
        for (Map.Entry<String, Object> answer : operation.getJsonObject("responses")) {
            body(api, answer.getValue(), call + " " + answer.getKey() + " ", calls);
        }
    }

    private static void body(JsonObject api, Object body, String call, Set<String> calls) {
        if (body == null) {
            return;
        }
        calls.add(call.strip());
        for (Map.Entry<String, Object> type : resolve(api, body).getJsonObject("content", new JsonObject())) {
            fields(api, ((JsonObject) type.getValue()).getValue("schema"), call, new ArrayList<>(), calls);
        }
    }

    /** The fields of a schema and of its parts; follows a recursive schema once. */
    private static void fields(JsonObject api, Object schema, String address, List<JsonObject> above, Set<String> all) {
        if (schema == null || schema instanceof Boolean) {
            return;
        }
        JsonObject here = resolve(api, schema);
        // each look-up wraps the same map anew
        if (above.stream().anyMatch(one -> one.getMap() == here.getMap())) {
            return;
        }
        above.add(here);
        for (Map.Entry<String, Object> field : here.getJsonObject("properties", new JsonObject())) {
            all.add(address + "." + field.getKey());
            fields(api, field.getValue(), address + "." + field.getKey(), above, all);
        }
        fields(api, here.getValue("items"), address + "[]", above, all);
        for (String choice : List.of("allOf", "anyOf", "oneOf")) {
            here.getJsonArray(choice, new JsonArray()).forEach(one -> fields(api, one, address, above, all));
        }
        above.remove(above.size() - 1);
    }

    /** Resolves a reference. */
    private static JsonObject resolve(JsonObject api, Object description) {
        JsonObject here = (JsonObject) description;
        if (!here.containsKey("$ref")) {
            return here;
        }
        JsonObject at = api;
        for (String name : here.getString("$ref").substring(2).split("/")) {
            at = at.getJsonObject(name);
        }
        return resolve(api, at);
    }

    /** Name, kind and each label. */
    private Set<String> metrics() throws IOException {
        Set<String> metrics = new TreeSet<>();
        METRIC.matcher(Files.readString(project.resolve("docs/metrics.md")))
                .results()
                .forEach(row -> {
                    metrics.add(row.group(1) + " " + row.group(2));
                    Pattern.compile("\\w+")
                            .matcher(row.group(3))
                            .results()
                            .forEach(label -> metrics.add(row.group(1) + "{" + label.group() + "}"));
                });
        return metrics;
    }
}
