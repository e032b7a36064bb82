package io.tocsin.platform.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * Gives a library a folder to unpack its native code to, and deletes that folder once the code is loaded. Libraries themselves choose
 * one that may be full, and a killed process would leave their files.
 */
public final class NativeLibraries {
    private static final String NAME = "tocsin-native";

    /** The free space that a folder needs, bytes; each library is smaller on every system. */
    private static final long SPACE = 4 << 20;

    private NativeLibraries() {}

    /**
     * Loads a library. Blocks.
     *
     * @param property the system property that tells the library its folder; one that the user has set stays
     * @param data the data folder, which is used if that for temporary files is unsuitable
     * @param loader unpacks and loads the code
     * @throws Exception what the loader throws, or an {@link IOException} if no folder can be made
     */
    public static synchronized void load(String property, Path data, Callable<?> loader) throws Exception {
        if (System.getProperty(property) != null) {
            loader.call();
            return;
        }
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        Path folder = folder(data, List.of(temporary, data, TemporaryFolders.MEMORY, TemporaryFolders.SERVICE));
        System.setProperty(property, folder.toString());
        try {
            loader.call();
        } finally {
            System.clearProperty(property);
            clear(folder);
        }
    }

    /**
     * A new folder for the library, in the first of some folders that has room for it and lets files be executed. Many hosts do
     * not allow that in {@code /tmp}, and the data folder can be full.
     *
     * @param data the folder to use if none of these is suitable
     */
    public static Path folder(Path data, List<Path> parents) throws IOException {
        for (Path parent : parents) {
            if (parent.toFile().getUsableSpace() >= SPACE && Files.isWritable(parent)) {
                Path folder = Files.createTempDirectory(parent, NAME);
                if (executes(folder)) {
                    return folder;
                }
                clear(folder);
            }
        }
        return Files.createTempDirectory(data, NAME);
    }

    private static boolean executes(Path folder) throws IOException {
        Path probe = Files.createFile(folder.resolve("probe"));
        return probe.toFile().setExecutable(true) && Files.isExecutable(probe);
    }

    /** Some systems cannot delete a loaded file; it is deleted at the exit there. */
    private static void clear(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                Files.deleteIfExists(file);
            }
            Files.deleteIfExists(folder);
        } catch (IOException inUse) {
            folder.toFile().deleteOnExit();
        }
    }
}
