package io.tocsin.platform.settings;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The files that come with Tocsin and are meant to be edited: rules with their scenarios, runbooks, configuration. */
public final class ShippedFiles {
    private static final String ROOT = "/io/tocsin/shipped";
    private static final String RELEASED = "/io/tocsin/platform/settings/released-files.txt";

    private ShippedFiles() {}

    /**
     * Each version of a file that an earlier release has shipped, as {@code RELEASE HASH NAME}, the oldest release first. Blocks.
     *
     * @throws UncheckedIOException if the program's own file cannot be read
     */
    public static List<String> released() {
        try (InputStream list = ShippedFiles.class.getResourceAsStream(RELEASED)) {
            return new String(list.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /**
     * The shipped files below a folder, by their path with slashes.
     *
     * @param below {@code rules}, or empty for all
     * @throws IOException if the program's own file cannot be read
     */
    public static synchronized Map<String, byte[]> read(String below) throws IOException {
        URL place = ShippedFiles.class.getResource(ROOT);
        if (place == null) {
            throw new IOException("this build of Tocsin contains no rules; build it with Maven");
        }
        try {
            URI root = place.toURI();
            if (!"jar".equals(root.getScheme())) {
                return read(Path.of(root), below);
            }
            try (FileSystem jar = FileSystems.newFileSystem(root, Map.of())) {
                return read(jar.getPath(ROOT), below);
            }
        } catch (URISyntaxException impossible) {
            throw new IOException(impossible);
        }
    }

    private static Map<String, byte[]> read(Path root, String below) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        List<Path> found;
        try (Stream<Path> all = Files.walk(root.resolve(below))) {
            // a build from a folder in use finds hidden files there, such as the record of "rules update"
            found = all.filter(Files::isRegularFile)
                    .filter(file -> !file.getFileName().toString().startsWith("."))
                    .toList();
        }
        for (Path file : found) {
            files.put(root.relativize(file).toString().replace('\\', '/'), Files.readAllBytes(file));
        }
        return files;
    }
}
