/**
 * Saves what a member needs in one file, also while it runs, and restores it. This package moves the files of a
 * database and never reads them, so of {@code store} it may import only the types for files, settings and errors.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link FileLocations} decides which files a backup contains.
 *   <li>{@link BackupWriter} writes a backup, and {@link Restore} restores it.
 * </ul>
 */
package io.tocsin.cli.admin.backup;
