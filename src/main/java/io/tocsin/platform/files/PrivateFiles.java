package io.tocsin.platform.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Makes files and folders that only their owner can use. A umask would do that for the whole process, but also for the commands that it
 * runs, such as a recovery action that starts a server.
 */
public final class PrivateFiles {
    private static final Set<PosixFilePermission> OWNER = PosixFilePermissions.fromString("rwx------");

    private PrivateFiles() {}

    /** The attributes with which to create a file; none on a file system without permissions. */
    public static FileAttribute<?>[] ownerOnly(Path file) {
        return permissions(file, "rw-------");
    }

    /** Creates a folder unless it exists, and returns it. Missing parents get the usual permissions, as others may share them. */
    public static Path createFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder.toAbsolutePath().getParent());
            Files.createDirectories(folder, permissions(folder, "rwx------"));
        }
        return folder;
    }

    /** Writes a text. A file that exists keeps its permissions. */
    public static void write(Path file, String text) throws IOException {
        if (Files.notExists(file)) {
            Files.createFile(file, ownerOnly(file));
        }
        Files.writeString(file, text);
    }

    /**
     * Takes all permissions from the group and from others, as far as this user may. It leaves links alone, and never opens the file,
     * as closing it would end this process' locks on it.
     */
    public static void tighten(Path path) {
        try {
            Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(path, LinkOption.NOFOLLOW_LINKS);
            if (!Files.isSymbolicLink(path) && permissions.retainAll(OWNER)) {
                Files.setPosixFilePermissions(path, permissions);
            }
        } catch (IOException | UnsupportedOperationException notAllowed) {
            // it is missing, belongs to another user, or is on a disk that is read-only or has no permissions
            return;
        }
    }

    private static FileAttribute<?>[] permissions(Path path, String mode) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))}
                : new FileAttribute<?>[0];
    }
}
