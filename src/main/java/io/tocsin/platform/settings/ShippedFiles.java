package io.tocsin.platform.settings;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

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
     * Whether a file has exactly the bytes of a shipped one. Blocks.
     *
     * @param name such as {@code rules/threshold/memory.drl}
     */
    public static boolean isCopy(Path file, String name) {
        try (InputStream shipped = ShippedFiles.class.getResourceAsStream(ROOT + "/" + name)) {
            byte[] bytes = shipped == null ? null : shipped.readAllBytes();
            return bytes != null
                    && Files.isRegularFile(file)
                    && Files.size(file) == bytes.length
                    && Arrays.equals(Files.readAllBytes(file), bytes);
        } catch (IOException unreadable) {
            return false;
        }
    }

    /**
     * The shipped files below a folder, by their path with slashes.
     *
     * @param below {@code rules}, or empty for all
     * @throws IOException if the program's own file cannot be read
     */
    public static Map<String, byte[]> read(String below) throws IOException {
        URL place = ShippedFiles.class.getResource(ROOT);
        if (place == null) {
            throw new IOException("this build of Tocsin contains no rules; build it with Maven");
        }
        try {
            URI root = place.toURI();
            if (!"jar".equals(root.getScheme())) {
                return read(Path.of(root), below);
            }
            return read(((JarURLConnection) place.openConnection()).getJarFileURL(), below);
        } catch (URISyntaxException impossible) {
            throw new IOException(impossible);
        }
    }

    /** A {@code ZipFile} shares the index that the class loader has read, whereas a file system would read it again. */
    private static Map<String, byte[]> read(URL code, String below) throws IOException, URISyntaxException {
        String root = ROOT.substring(1) + "/";
        String file = root + below;
        String folder = file.endsWith("/") ? file : file + "/";
        Map<String, byte[]> files = new TreeMap<>();
        try (ZipFile jar = new ZipFile(new File(code.toURI()))) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                String name = entry.getName();
                boolean wanted = name.startsWith(folder) || name.equals(file);
                if (wanted && !entry.isDirectory() && !name.startsWith(".", name.lastIndexOf('/') + 1)) {
                    try (InputStream content = jar.getInputStream(entry)) {
                        files.put(name.substring(root.length()), content.readAllBytes());
                    }
                }
            }
        }
        return files;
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
