package io.tocsin.it.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.it.PackagedJar;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A short run of a bench; checks the common part of its output and that it leaves nothing behind. */
final class BenchRun {
    private final JsonObject report;

    /** Runs the bench to its end, with temporary files in an empty folder. */
    BenchRun(Path folder, String... words) {
        List<String> command = new ArrayList<>(List.of("bench"));
        command.addAll(List.of(words));
        command.addAll(List.of("-o", "json"));
        PackagedJar.Result done = PackagedJar.finish(
                folder, Map.of(), PackagedJar.command(List.of("-Djava.io.tmpdir=" + folder), List.copyOf(command)));

        assertThat(done.code()).as(done.all()).isZero();
        assertThat(done.err()).as("no progress without a terminal").isEmpty();
        report = new JsonObject(done.out());
        assertThat(report.getString("bench")).isEqualTo(words[0]);
        assertThat(machine().getInteger("cores")).isPositive();
        assertThat(ProcessHandle.allProcesses()
                        .filter(one -> one.info().commandLine().orElse("").contains(folder.toString())))
                .isEmpty();
        assertThat(folder).isEmptyDirectory();
    }

    JsonObject machine() {
        return report.getJsonObject("machine");
    }

    /** The measurements by name. */
    Map<String, JsonObject> results() {
        return report.getJsonArray("results").stream()
                .map(JsonObject.class::cast)
                .collect(Collectors.toMap(one -> one.getString("name"), Function.identity()));
    }
}
