package io.tocsin.platform.process;

import com.sun.jna.Native;
import io.tocsin.platform.files.NativeLibraries;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/** Loads the native code of JNA, through which Tocsin notifies systemd and reads the figures of its host. */
public final class JnaLibrary {
    private JnaLibrary() {}

    /**
     * Loads it from a folder that has room; JNA alone would take the user's home, which is the data folder of the service. Call it before
     * the first use of JNA, as Java never repeats a failed attempt. Blocks; a failure is logged.
     *
     * @param data the data folder, which need not exist
     */
    public static void load(Path data) {
        try {
            NativeLibraries.load("jna.tmpdir", data, () -> Native.POINTER_SIZE);
        } catch (Exception | LinkageError fault) {
            LoggerFactory.getLogger(JnaLibrary.class)
                    .warn(
                            "⚠️ JNA's native code cannot be loaded ({}): add -Djna.tmpdir=DIR to TOCSIN_JAVA_OPTS, with a folder that allows"
                                    + " writing and executing files",
                            fault.toString());
        }
    }
}
