/**
 * Saves what a member needs in one file, also while it runs, and restores it. This package moves the files of a
 * database and never reads them, so of {@code store} it may import only the types for files, settings and errors.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link FileLocations} decides which files a backup contains.
 *   <li>{@link BackupWriter} writes a backup, and {@link Restore} restores it.
 *   <li>{@link RestorePlan} decides where its files belong, and has the checks that both commands make.
 * </ul>
 */
package io.tocsin.cli.admin.backup;
