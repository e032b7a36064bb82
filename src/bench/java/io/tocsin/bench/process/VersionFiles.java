package io.tocsin.bench.process;

import io.tocsin.cli.output.Terminal;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads files that are packed with a version of Tocsin. */
final class VersionFiles {
    private VersionFiles() {}

    /**
     * The files below a folder, by their paths in it; none if the version has no such folder.
     *
     * @param jar the jar of another version; null for this one
     */
    static Map<String, byte[]> read(Path jar, String folder) throws IOException {
        Path program = jar == null ? own() : jar;
        if (Files.isDirectory(program)) {
            return read(program.resolve(folder));
        }
        try (FileSystem packed = FileSystems.newFileSystem(program)) {
            return read(packed.getPath(folder));
        }
    }

    private static Path own() {
        return Path.of(URI.create(Terminal.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString()));
    }

    private static Map<String, byte[]> read(Path folder) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        if (Files.isDirectory(folder)) {
            try (Stream<Path> all = Files.walk(folder)) {
                for (Path file : all.filter(Files::isRegularFile).toList()) {
                    files.put(folder.relativize(file).toString(), Files.readAllBytes(file));
                }
            }
        }
        return files;
    }
}
