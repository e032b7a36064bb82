package io.tocsin.evaluate.rules;

import io.tocsin.evaluate.cache.BuildId;
import io.tocsin.platform.binary.RecordCodec;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The {@link DrlSummary} of the default rules, which the build writes into the jar. For one thread. */
public final class ShippedSummary {
    private static final String RESOURCE = "io/tocsin/evaluate/rules/default-rules.checked";
    private static final boolean OUTDATED = BuildId.isOutdated(RESOURCE);

    /** Knows no file. */
    static final ShippedSummary NONE = new ShippedSummary(new Stored("", Set.of(), null));

    private final Stored stored;

    /** Null until one is asked for. */
    private Map<String, FileSummary> filesByKey;

    /** @param summary decoded only when it is needed */
    private record Stored(String key, Set<String> fileKeys, byte[] summary) {}

    private ShippedSummary(Stored stored) {
        this.stored = stored;
    }

    /** That of this build; {@link #NONE} if it has none, or one that former classes have written. */
    static ShippedSummary read() {
        try (InputStream resource = ShippedSummary.class.getResourceAsStream("/" + RESOURCE)) {
            return resource == null || OUTDATED
                    ? NONE
                    : new ShippedSummary(RecordCodec.decode(resource.readAllBytes(), Stored.class));
        } catch (IOException fault) {
            throw new UncheckedIOException("the jar cannot be read", fault);
        }
    }

    /** The summary, if it is that of the files with a {@linkplain DrlFiles#key key}. */
    Optional<DrlSummary> ofFiles(String key) {
        return stored.key.equals(key) ? Optional.of(decode()) : Optional.empty();
    }

    /** The default file with a {@linkplain FileKeys key}; null if there is none. */
    FileSummary file(String key) {
        if (!stored.fileKeys.contains(key)) {
            return null;
        }
        if (filesByKey == null) {
            filesByKey = decode().filesByKey();
        }
        return filesByKey.get(key);
    }

    private DrlSummary decode() {
        return RecordCodec.decode(stored.summary, DrlSummary.class);
    }

    /** Writes that of some files into a folder of classes, unless they have errors. */
    public static void write(RuleFiles files, Path classes) throws IOException {
        DrlSummary summary = files.drlFiles().summary();
        Path file = classes.resolve(RESOURCE);
        Files.deleteIfExists(file);
        if (summary.compilable() != null) {
            Stored stored =
                    new Stored(files.drlFiles().key(), summary.filesByKey().keySet(), RecordCodec.encode(summary));
            Files.createDirectories(file.getParent());
            Files.write(file, RecordCodec.encode(stored));
        }
    }
}
