package io.tocsin.platform.files;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.NoSuchFileException;

/** Words errors of files for people: Java's own messages often have the name of the file only. */
public final class FileErrors {
    private FileErrors() {}

    /** Why the system refused a file, in one line, for a message that names the file. */
    public static String reason(IOException fault) {
        if (fault instanceof NoSuchFileException) {
            return "no such file or folder";
        }
        if (fault instanceof AccessDeniedException) {
            return "permission denied";
        }
        if (fault instanceof FileSystemLoopException) {
            return "a link leads to a folder above it";
        }
        if (fault instanceof FileAlreadyExistsException exists) {
            return exists.getFile() + " is in the way";
        }
        String reason = fault instanceof FileSystemException system && system.getReason() != null
                ? system.getReason()
                : fault.getMessage();
        return reason == null ? fault.getClass().getSimpleName() : reason;
    }

    /** The same with the name of the file, if it is known. */
    public static String text(IOException fault) {
        String reason = reason(fault);
        String file = fault instanceof FileSystemException system ? system.getFile() : null;
        return file == null || reason.startsWith(file) ? reason : file + ": " + reason;
    }
}
