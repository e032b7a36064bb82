package io.tocsin;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** What the released versions wrote and promised. {@code src/test/resources/upgrade/README.md} describes the files. */
public final class Releases {
    /** The oldest first. Those between 0.1.0 and 0.2.0 have no number, and go by their commits. */
    public static final List<String> ALL =
            List.of("0.1.0", "9947d939", "ccae0988", "a869089e", "bcbc7798", "9ca00f9b", "0.2.0", "0.3.0", "0.4.0");

    /** The one from which users upgrade to this version. */
    public static final String PREVIOUS = ALL.get(ALL.size() - 1);

    private static final Path ARCHIVES = Path.of("src/test/resources/upgrade");
    private static final Path UNPACKED = Path.of("target/releases").toAbsolutePath();

    private Releases() {}

    /** The releases from one of them on, without the {@link #PREVIOUS} one, which belongs into an earlier tier of tests. */
    public static List<String> olderSince(String first) {
        return ALL.subList(ALL.indexOf(first), ALL.size() - 1);
    }

    /** The folder with the default rules of a release. Copy what you want to change, as all tests share it. */
    public static Path rules(String release) {
        return folder(release).resolve("rules");
    }

    /** The folder with all files of a release, which the first call unpacks. */
    public static synchronized Path folder(String release) {
        if (!ALL.contains(release)) {
            throw new IllegalArgumentException("there is no release " + release + ", only " + ALL);
        }
        Path archive = ARCHIVES.resolve(release + ".zip");
        try {
            CRC32 content = new CRC32();
            content.update(Files.readAllBytes(archive));
            Path folder = UNPACKED.resolve(release + "-" + Long.toHexString(content.getValue()));
            if (!Files.exists(folder)) {
                unpack(archive, folder);
            }
            return folder;
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    /** The folder appears whole, as the integration tests run in several processes. */
    private static void unpack(Path archive, Path folder) throws IOException {
        Path part = Files.createTempDirectory(Files.createDirectories(UNPACKED), "part");
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (!entry.isDirectory()) {
                    Path file = part.resolve(entry.getName());
                    Files.createDirectories(file.getParent());
                    Files.copy(zip.getInputStream(entry), file);
                }
            }
        }
        if (!part.toFile().renameTo(folder.toFile()) && !Files.exists(folder)) {
            throw new IOException("cannot move " + part + " to " + folder);
        }
    }

    /** The released names of one kind, which is {@code http}, {@code metrics} or {@code options}. */
    public static List<String> names(String kind) throws IOException {
        return Files.readAllLines(ARCHIVES.resolve("names.txt")).stream()
                .filter(line -> line.startsWith(kind + " "))
                .map(line -> line.substring(kind.length() + 1))
                .toList();
    }
}
