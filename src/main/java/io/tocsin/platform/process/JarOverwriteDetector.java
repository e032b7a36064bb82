package io.tocsin.platform.process;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.Objects;

/**
 * Ends this process with a message if its jar is overwritten, so that a supervisor starts it anew: classes that it needs
 * later would be unreadable. A jar that is deleted, or replaced by another file, does no harm.
 */
public final class JarOverwriteDetector {
    /** Exit code after the file was overwritten. */
    static final int OVERWRITTEN = 3;

    private static final long CHECK_MS = 1000;
    /** The directory of a jar is at its end and names the position of every class. */
    private static final int END = 64 * 1024;

    private final Path jar;
    private final Object file;
    private final byte[] end;
    private FileTime modified;

    JarOverwriteDetector(Path jar) throws IOException {
        this.jar = jar;
        BasicFileAttributes now = Files.readAttributes(jar, BasicFileAttributes.class);
        this.file = now.fileKey();
        this.modified = now.lastModifiedTime();
        this.end = end(jar);
    }

    /** Checks the jar of this process from now on; does nothing if it runs from classes. */
    public static void watch() {
        try {
            Path jar = Path.of(JarOverwriteDetector.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            if (Files.isRegularFile(jar)) {
                JarOverwriteDetector program = new JarOverwriteDetector(jar);
                // loads the classes that are needed once the jar is unreadable
                program.overwritten();
                Thread thread = new Thread(() -> program.watch(System.err), "tocsin-program-file");
                thread.setDaemon(true);
                thread.start();
            }
        } catch (Exception unknownPlace) {
            // without its place there is nothing to compare
        }
    }

    private void watch(PrintStream err) {
        String message = "tocsin: " + jar + " was overwritten while it was running; start Tocsin again";
        try {
            while (!overwritten()) {
                Thread.sleep(CHECK_MS);
            }
            err.println(message);
            err.flush();
            Runtime.getRuntime().halt(OVERWRITTEN);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** Whether the same file has another content. */
    boolean overwritten() {
        try {
            BasicFileAttributes now = Files.readAttributes(jar, BasicFileAttributes.class);
            if (now.lastModifiedTime().equals(modified) || !Objects.equals(now.fileKey(), file)) {
                return false;
            }
            modified = now.lastModifiedTime();
            return !Arrays.equals(end, end(jar));
        } catch (IOException deleted) {
            return false;
        }
    }

    private static byte[] end(Path jar) throws IOException {
        try (FileChannel channel = FileChannel.open(jar)) {
            long size = channel.size();
            ByteBuffer end = ByteBuffer.allocate((int) Math.min(END, size));
            channel.position(size - end.capacity());
            while (end.hasRemaining() && channel.read(end) >= 0) {
                // until the end
            }
            return end.array();
        }
    }
}
