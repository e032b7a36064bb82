package io.tocsin.cli.admin.backup;

import io.tocsin.model.Sha256;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.platform.files.FileOwner;
import io.tocsin.platform.files.NewFile;
import io.tocsin.store.StoreFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestOutputStream;

/** One file of a restore. */
final class RestoredFile {
    private final Manifest.Entry entry;
    private final Path place;

    /** The new file; null if the present one is equal. */
    private NewFile fresh;

    private boolean former;

    RestoredFile(Manifest.Entry entry, Path place) {
        this.entry = entry;
        this.place = place;
    }

    Path place() {
        return place;
    }

    /** The place without links, so that it is the same for all names of a file. */
    Path realPlace() throws IOException {
        return Files.exists(place) ? place.toRealPath() : place.toAbsolutePath().normalize();
    }

    boolean isRule() {
        return entry.name().startsWith(FileLocations.RULES);
    }

    private boolean isDatabase() {
        return entry.name().equals(FileLocations.DATABASE);
    }

    boolean isChanged() {
        return fresh != null;
    }

    /** Whether another file was in its place. */
    boolean hadFormer() {
        return former;
    }

    /**
     * Writes the new file beside its place, unless the present one is equal. A database is always replaced, as its journal
     * belongs to it.
     */
    void prepare(BackupFile backup) throws IOException {
        if (!isDatabase() && isEqual()) {
            return;
        }
        former = Files.exists(place);
        // a link stays, and the file that it names is replaced
        Path real = former ? place.toRealPath() : place.toAbsolutePath();
        Path folder = FileOwner.createFolders(real.getParent());
        fresh = NewFile.of(real);
        try (OutputStream out = fresh.write()) {
            backup.copy(entry, out);
        }
        if (isDatabase()) {
            StoreFiles.refuseNewer(fresh.unfinished(), backup.toString());
        }
        FileOwner.copy(former ? real : folder, fresh.unfinished());
        // a database stays its owner's alone, whoever could read it under an earlier release
        if (!isDatabase()) {
            Files.setPosixFilePermissions(
                    fresh.unfinished(),
                    former ? Files.getPosixFilePermissions(real) : PosixFilePermissions.fromString(entry.mode()));
        }
    }

    private boolean isEqual() throws IOException {
        if (!Files.isRegularFile(place) || Files.size(place) != entry.bytes()) {
            return false;
        }
        DigestOutputStream digest = new DigestOutputStream(OutputStream.nullOutputStream(), Sha256.digest());
        try (InputStream in = Files.newInputStream(place)) {
            in.transferTo(digest);
        }
        return BackupWriter.hex(digest.getMessageDigest()).equals(entry.sha256());
    }

    /** Moves the present file away and the new one to its place. */
    void replace(Path formerPlace) throws IOException {
        if (fresh == null) {
            return;
        }
        if (isDatabase()) {
            StoreFiles.moveDatabase(fresh.place(), formerPlace.toAbsolutePath());
        } else if (former) {
            Restore.move(fresh.place(), formerPlace);
        }
        fresh.complete();
    }

    /** Deletes the new file if it is not in its place. */
    void close() {
        try {
            if (fresh != null) {
                fresh.close();
            }
        } catch (IOException fault) {
            throw new BackupException(fresh.unfinished() + " cannot be deleted: " + FileErrors.reason(fault), fault);
        }
    }
}
