package io.tocsin.store;

import io.tocsin.platform.files.PrivateFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Closes a data folder to other users, since the database has the secrets of webhooks, and recordings have all readings. */
final class DataFolder {
    /** The folders that Tocsin makes there, and the files that earlier releases left readable. */
    private static final Pattern OWN =
            Pattern.compile("compiled|recordings|verticle-copies|tocsin-native.*|tocsin\\.(db.*|lock)");

    private static final int STICKY = 01000;

    private DataFolder() {}

    /**
     * Tightens the folder and what is in it, as far as this user may. If others use it too, as with {@code --data /srv}, only Tocsin's
     * own entries change. Blocks, and never fails.
     */
    static void tighten(Path data) {
        List<Path> entries = entries(data).stream()
                .filter(entry -> !name(entry).startsWith(".") && !name(entry).equals("lost+found"))
                .toList();
        boolean shared = isSticky(data) || entries.stream().anyMatch(entry -> isFolder(entry) && !isOwn(entry));
        if (!shared) {
            // the dot leads through a link to the folder
            PrivateFiles.tighten(data.resolve("."));
        }
        entries.stream().filter(entry -> !shared || isOwn(entry)).forEach(DataFolder::tightenAll);
    }

    private static void tightenAll(Path path) {
        PrivateFiles.tighten(path);
        if (isFolder(path)) {
            entries(path).forEach(DataFolder::tightenAll);
        }
    }

    /** None if the folder cannot be read. */
    private static List<Path> entries(Path folder) {
        File[] found = folder.toFile().listFiles();
        return found == null ? List.of() : Stream.of(found).map(File::toPath).toList();
    }

    private static boolean isOwn(Path entry) {
        return OWN.matcher(name(entry)).matches();
    }

    private static boolean isFolder(Path path) {
        return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
    }

    private static String name(Path entry) {
        return entry.getFileName().toString();
    }

    /** Whether it is meant for all users, as {@code /tmp} is. */
    private static boolean isSticky(Path folder) {
        try {
            return ((int) Files.getAttribute(folder, "unix:mode") & STICKY) != 0;
        } catch (IOException | UnsupportedOperationException unknown) {
            return false;
        }
    }
}
