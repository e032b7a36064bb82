package io.tocsin.platform.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;

/** Leaves files to the user that runs Tocsin when another one, such as root, writes them. */
public final class FileOwner {
    private FileOwner() {}

    /** Creates a folder and its missing parents, each with the owner and group of the folder that it is in; returns it. */
    public static Path createFolders(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            Path parent = createFolders(folder.toAbsolutePath().getParent());
            copy(parent, Files.createDirectory(folder));
        }
        return folder;
    }

    /** Gives a file the owner and group of another file or folder, as far as this user may. */
    public static void copy(Path like, Path to) throws IOException {
        PosixFileAttributes wanted = Files.readAttributes(like, PosixFileAttributes.class);
        PosixFileAttributeView view = Files.getFileAttributeView(to, PosixFileAttributeView.class);
        PosixFileAttributes found = view.readAttributes();
        try {
            if (!found.group().equals(wanted.group())) {
                view.setGroup(wanted.group());
            }
            if (!found.owner().equals(wanted.owner())) {
                view.setOwner(wanted.owner());
            }
        } catch (IOException notAllowed) {
            // only root may give files away; the user's own files are what other users expect then
            return;
        }
    }
}
