package io.tocsin.scenario;

import io.tocsin.evaluate.cache.TextDigest;
import io.tocsin.platform.files.FileText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Remembers the scenario files that have passed, so that a reload runs only those whose result can have changed. It has at most one entry
 * for each file of the folder. Thread-safe.
 */
public final class PassedScenarios {
    private final Map<String, Passed> byFile = new ConcurrentHashMap<>();

    /**
     * A file whose cases have all passed.
     *
     * @param content see {@link #content}
     * @param metrics those of the readings that its cases send
     * @param basis see {@link ScenarioBasis#of}
     */
    record Passed(String content, Set<String> metrics, String basis, List<ReloadScenarios.Case> cases) {}

    /** Identifies the text of a scenario; empty if that cannot be read. Blocks. */
    static Optional<String> content(Path file) {
        try {
            return Files.isRegularFile(file) && Files.size(file) <= ScenarioReader.MAX_FILE_BYTES
                    ? Optional.of(TextDigest.of(Map.of("", FileText.decode(Files.readAllBytes(file)))))
                    : Optional.empty();
        } catch (IOException reportedByItsReader) {
            return Optional.empty();
        }
    }

    /**
     * The cases of a file, if they have passed with this content and would pass again.
     *
     * @param basis gives the present one for some metrics
     */
    Optional<List<ReloadScenarios.Case>> cases(String file, String content, Function<Set<String>, String> basis) {
        return Optional.ofNullable(byFile.get(file))
                .filter(passed -> passed.content.equals(content) && passed.basis.equals(basis.apply(passed.metrics)))
                .map(Passed::cases);
    }

    void add(String file, Passed passed) {
        byFile.put(file, passed);
    }

    /** Forgets all other files. */
    void retain(Collection<String> files) {
        byFile.keySet().retainAll(Set.copyOf(files));
    }
}
