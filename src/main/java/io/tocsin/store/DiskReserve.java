package io.tocsin.store;

import java.io.File;

/** Leaves the last room on the disk of an SQLite file to alerts. */
final class DiskReserve {
    private static final long BYTES = 32 << 20;

    private final Database database;

    DiskReserve(Database database) {
        this.database = database;
    }

    /** @throws StoreException if only the reserve is left */
    void require() {
        long free = database.openFile()
                .map(file -> file.directory().toFile())
                // some file systems do not tell their size
                .filter(directory -> directory.getTotalSpace() > 0)
                .map(File::getUsableSpace)
                .orElse(Long.MAX_VALUE);
        if (free < BYTES) {
            throw new StoreException(
                    "the disk has " + (free >> 20) + " MB free, and the last " + (BYTES >> 20)
                            + " MB are kept for alerts",
                    null);
        }
    }
}
