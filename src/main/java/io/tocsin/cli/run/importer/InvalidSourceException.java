package io.tocsin.cli.run.importer;

/** A file that Alertmanager or Prometheus would refuse too. The message names file and line, and repeats no secret. */
public final class InvalidSourceException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** @param line from 1; 0 for the file as a whole */
    InvalidSourceException(String file, int line, String what) {
        super(file + (line > 0 ? ":" + line : "") + ": " + what, null, false, false);
    }
}
