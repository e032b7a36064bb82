package io.tocsin.store;

import io.tocsin.platform.files.NativeLibraries;
import java.nio.file.Path;
import org.sqlite.SQLiteJDBCLoader;

/**
 * Loads SQLite's native library, which the driver unpacks to a file of a megabyte, and deletes that file: the driver
 * deletes it at an orderly exit only, and a killed process would leave it.
 */
final class NativeCode {
    private static boolean loaded;

    private NativeCode() {}

    /**
     * Loads the library, once.
     *
     * @param database the database file; the library is unpacked next to it if the folder for temporary files is unsuitable
     * @throws StoreException if it cannot be loaded
     */
    static synchronized void load(Path database) {
        if (loaded) {
            return;
        }
        try {
            NativeLibraries.load(
                    "org.sqlite.tmpdir", database.toAbsolutePath().getParent(), SQLiteJDBCLoader::initialize);
            loaded = true;
        } catch (Exception fault) {
            throw new StoreException(
                    "SQLite's native code cannot be loaded (" + SqlErrors.text(fault)
                            + "): add -Dorg.sqlite.tmpdir=DIR to TOCSIN_JAVA_OPTS, with a folder that allows writing"
                            + " and executing files",
                    fault);
        }
    }
}
