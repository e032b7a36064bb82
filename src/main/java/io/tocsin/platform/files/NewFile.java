package io.tocsin.platform.files;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

/** A file that only its owner can read, written under another name in the same folder until it is complete. */
public final class NewFile implements AutoCloseable {
    private final Path place;
    private final Path unfinished;
    private boolean complete;

    private NewFile(Path place, Path unfinished) {
        this.place = place;
        this.unfinished = unfinished;
    }

    /** An empty file for a place. */
    public static NewFile of(Path place) throws IOException {
        Path unfinished = Files.createTempFile(place.getParent(), place.getFileName() + ".", ".part");
        // closing does not happen when a signal ends the process
        unfinished.toFile().deleteOnExit();
        return new NewFile(place, unfinished);
    }

    /**
     * An empty file for a place that one process at a time may change; it is named {@code PLACE.new}.
     *
     * @throws java.nio.file.FileAlreadyExistsException if another process is changing it, or was killed while it did
     */
    public static NewFile exclusive(Path place) throws IOException {
        return new NewFile(
                place,
                Files.createFile(
                        place.resolveSibling(place.getFileName() + ".new"),
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))));
    }

    public Path place() {
        return place;
    }

    /** The file under its other name. */
    public Path unfinished() {
        return unfinished;
    }

    public OutputStream write() throws IOException {
        return Files.newOutputStream(unfinished);
    }

    /** Gives the file its name, durably; fails if there is a file of this name. */
    public void complete() throws IOException {
        sync(unfinished, StandardOpenOption.WRITE);
        Files.move(unfinished, place);
        complete = true;
        sync(place.getParent(), StandardOpenOption.READ);
    }

    /**
     * Puts the file in the place of the former one, with its permissions and owner; durably. The first one belongs to the
     * owner of its folder.
     */
    public void replace() throws IOException {
        boolean former = Files.exists(place);
        FileOwner.copy(former ? place : place.getParent(), unfinished);
        if (former) {
            Files.setPosixFilePermissions(unfinished, Files.getPosixFilePermissions(place));
        }
        sync(unfinished, StandardOpenOption.WRITE);
        Files.move(unfinished, place, StandardCopyOption.ATOMIC_MOVE);
        complete = true;
        sync(place.getParent(), StandardOpenOption.READ);
    }

    private static void sync(Path path, StandardOpenOption option) throws IOException {
        try (FileChannel channel = FileChannel.open(path, option)) {
            channel.force(true);
        }
    }

    /** Deletes the file unless it is complete. */
    @Override
    public void close() throws IOException {
        if (!complete) {
            Files.deleteIfExists(unfinished);
        }
    }
}
