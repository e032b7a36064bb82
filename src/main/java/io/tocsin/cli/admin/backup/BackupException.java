package io.tocsin.cli.admin.backup;

/** A backup cannot be written, read or restored; the message says where, what was found and what to do. */
public final class BackupException extends RuntimeException {
    private static final long serialVersionUID = 1;

    BackupException(String message, Throwable cause) {
        super(message, cause);
    }
}
