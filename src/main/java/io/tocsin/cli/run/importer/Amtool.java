package io.tocsin.cli.run.importer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.platform.execute.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Asks {@code amtool config routes test}, which reads a file and calls no server. Its errors can quote secrets, so they are never
 * passed on.
 */
final class Amtool implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final List<String> ROUTE_MAPS = List.of("match", "match_re");

    private final Path program;
    private Path file;
    private Path copy;

    Amtool(Path program, Path file) {
        this.program = program;
        this.file = file;
    }

    /**
     * Whether amtool reads the file. If it refuses the whole, as it does one with placeholders or with keys of a later version, it
     * is given a copy with only the routes and the names of the receivers.
     */
    boolean reads(SourceNode route, List<String> receivers) throws IOException, InterruptedException {
        if (receivers(Map.of("alertname", "Example")).isPresent()) {
            return true;
        }
        ObjectNode routesOnly = JsonNodeFactory.instance.objectNode();
        routesOnly.set("route", matching(route));
        ArrayNode names = routesOnly.putArray("receivers");
        receivers.forEach(name -> names.addObject().put("name", name));
        copy = Files.createTempFile("tocsin-routes-", ".yml");
        file = Files.writeString(copy, routesOnly.toString());
        return receivers(Map.of("alertname", "Example")).isPresent();
    }

    /** Whether it was given a copy with only the routes. */
    boolean readsCopy() {
        return copy != null;
    }

    private static JsonNode matching(SourceNode route) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("receiver", route.get("receiver").text())
                .put("continue", route.get("continue").flag(false));
        for (String key : ROUTE_MAPS) {
            ObjectNode values = json.putObject(key);
            route.get(key).entries().forEach((name, value) -> values.put(name, value.text()));
        }
        route.get("matchers").texts().forEach(json.putArray("matchers")::add);
        route.get("routes").items().stream().map(Amtool::matching).forEach(json.putArray("routes")::add);
        return json;
    }

    /** The receivers of these labels, in the order of their routes and separated by commas; empty if amtool fails. */
    Optional<String> receivers(Map<String, String> labels) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of(
                program.toString(), "config", "routes", "test", "--config.file=" + file.toAbsolutePath(), "--"));
        labels.forEach(
                (name, value) -> words.add(LabelMatcher.equal(name, value).toString()));
        CommandRun run = CommandRun.startWithErrorsApart(words);
        try {
            return run.waitFor(TIMEOUT, () -> false) && run.exitCode() == 0
                    ? Optional.of(run.output().replaceFirst("\\R\\z", ""))
                    : Optional.empty();
        } finally {
            run.kill();
        }
    }

    @Override
    public void close() throws IOException {
        if (copy != null) {
            Files.deleteIfExists(copy);
        }
    }
}
