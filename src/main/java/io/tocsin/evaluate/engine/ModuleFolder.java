package io.tocsin.evaluate.engine;

import io.tocsin.evaluate.cache.CacheFolder;
import io.tocsin.evaluate.engine.IncrementalCompilation.Candidate;
import java.io.DataInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The compiled modules in a cache folder. Each file has the length of its index, the index and the module. */
record ModuleFolder(CacheFolder folder) {
    private static final String SUFFIX = ".kjar";

    /** The modules of this build, of which only the indexes are read. */
    List<Candidate> candidates() {
        return folder.files(SUFFIX).stream()
                .flatMap(file -> index(file).stream())
                .map(index -> new Candidate(index, () -> read(index)))
                .toList();
    }

    private static Optional<ModuleIndex> index(Path file) {
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try (DataInputStream content = new DataInputStream(Files.newInputStream(file))) {
            byte[] text = content.readNBytes((int) Math.min(content.readInt(), CacheFolder.MAX_BYTES));
            return Optional.of(ModuleIndex.parse(new String(text, StandardCharsets.UTF_8)));
        } catch (IOException | IllegalArgumentException damaged) {
            return Optional.empty();
        }
    }

    private Optional<RuleModule> read(ModuleIndex index) {
        try {
            return folder.read(index.digest(), SUFFIX).map(content -> {
                int start = Integer.BYTES + ByteBuffer.wrap(content).getInt();
                return RuleModule.read(index, Arrays.copyOfRange(content, start, content.length));
            });
        } catch (RuntimeException unusable) {
            return Optional.empty();
        }
    }

    /** Keeps a module, if the folder can be used. */
    void write(RuleModule module) {
        byte[] index = module.index().text().getBytes(StandardCharsets.UTF_8);
        byte[] jar = module.bytes();
        ByteBuffer content = ByteBuffer.allocate(Integer.BYTES + index.length + jar.length);
        content.putInt(index.length).put(index).put(jar);
        folder.write(module.index().digest(), SUFFIX, content.array());
    }

    /** Makes the modules of a rule set as new as the newest of them, so that many edits do not push the default rules out. */
    void markUsed(List<RuleModule> modules) {
        List<File> files = modules.stream()
                .map(module -> folder.file(module.index().digest(), SUFFIX).toFile())
                .toList();
        long newest = files.stream().mapToLong(File::lastModified).max().orElse(0);
        files.forEach(file -> file.setLastModified(newest));
    }
}
