package io.tocsin.cli.admin.backup;

import io.tocsin.model.Sha256;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.platform.files.NewFile;
import io.tocsin.store.StoreException;
import io.tocsin.store.StoreFiles;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes a backup. */
public final class BackupWriter {
    private final ZipOutputStream zip;
    private final List<Manifest.Entry> written = new ArrayList<>();

    private BackupWriter(OutputStream out) {
        this.zip = new ZipOutputStream(new BufferedOutputStream(out, 1 << 16));
        // a member runs beside it
        zip.setLevel(Deflater.BEST_SPEED);
    }

    /**
     * What is to be saved.
     *
     * @param locations where the files are
     * @param isSure whether these are known to be the locations of the store and of every file; if not, there may be no database
     * @param configInForce the content of the configuration file that is in force in place of a refused one; null if there is none
     */
    public record Contents(FileLocations locations, boolean isSure, String configInForce) {}

    /**
     * A backup.
     *
     * @param file where it is; its name says so if it is not complete
     * @param bytes its size
     * @param saved what it contains: the place of each file, and the rules folder with its number of files
     * @param foreign files that the configuration names and that are not in it, as they are outside of Tocsin's folders
     * @param refusal why a restore would refuse it; null if it would not
     * @param neededOptions see {@link RestorePlan#neededOptions}
     */
    public record Written(
            Path file, long bytes, List<String> saved, List<Path> foreign, String refusal, String neededOptions) {}

    /**
     * Saves the database, if it is an SQLite file, and all other files of a member, which may run. The backup gets its name only after
     * it has passed the checks with which a restore begins.
     *
     * @param file the backup; nothing is overwritten
     * @param reader see {@link RestorePlan#of}
     * @param version the version of Tocsin
     * @param now the time of the backup
     * @throws BackupException if anything cannot be read or written; there is no file then
     */
    public static Written write(
            Path file,
            Contents contents,
            Function<Path, RestorePlan.Configuration> reader,
            String version,
            Instant now) {
        FileLocations locations = contents.locations();
        Path incomplete = Path.of(file.toString().replaceFirst("(\\.zip)?$", "-incomplete$1"));
        Path named = contents.isSure() ? file : incomplete;
        Path place = refuseExisting(named);
        boolean withDatabase = contents.isSure()
                ? !locations.onServer()
                : locations.of(FileLocations.DATABASE).filter(Files::exists).isPresent();
        SortedMap<String, Path> files = locations.files();
        try (NewFile backup = NewFile.of(place)) {
            List<String> saved = new ArrayList<>();
            try (OutputStream out = backup.write()) {
                BackupWriter writer = new BackupWriter(out);
                if (withDatabase) {
                    saved.add(writer.database(locations, place));
                }
                for (Map.Entry<String, Path> each : files.entrySet()) {
                    writer.add(each.getKey(), each.getValue(), each.getValue());
                }
                saved.addAll(saved(locations, files));
                if (contents.configInForce() != null) {
                    writer.addConfigInForce(contents.configInForce(), files.get(FileLocations.CONFIG));
                    saved.add("the active configuration");
                }
                writer.finish(version, now);
            }
            String refusal = null;
            String options = "";
            try (BackupFile written = BackupFile.open(backup.unfinished())) {
                options = RestorePlan.of(written, false, reader).neededOptions();
            } catch (BackupException refused) {
                refusal = refused.getMessage().replace(backup.unfinished().toString(), "it");
            }
            if (refusal != null && contents.isSure()) {
                named = incomplete;
                Files.move(backup.unfinished(), refuseExisting(incomplete));
            } else {
                backup.complete();
            }
            return new Written(named, Files.size(named), saved, locations.foreign(), refusal, options);
        } catch (IOException fault) {
            throw new BackupException(named + " cannot be written: " + FileErrors.reason(fault), fault);
        } catch (StoreException fault) {
            throw new BackupException(fault.getMessage(), fault);
        }
    }

    private static Path refuseExisting(Path file) {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new BackupException(file + " exists and is not overwritten: name another file", null);
        }
        return file.toAbsolutePath();
    }

    /** Returns what was saved, for people. */
    private String database(FileLocations locations, Path backup) throws IOException {
        Path database = StoreFiles.database(locations.store());
        try (NewFile copy = NewFile.of(backup.resolveSibling(backup.getFileName() + ".db"))) {
            Path inForce = StoreFiles.copyDatabase(locations.store(), copy.unfinished());
            add(FileLocations.DATABASE, copy.unfinished(), inForce);
            return inForce.equals(database)
                    ? database.toString()
                    : database + " (from " + inForce + ", as Tocsin could not write to its folder)";
        }
    }

    /**
     * Adds a file.
     *
     * @param origin the file with the permissions to save
     */
    private void add(String name, Path file, Path origin) throws IOException {
        try (InputStream in = read(file)) {
            add(name, in, modeOf(origin));
        }
    }

    /** @param refused the configuration file, whose permissions it gets; null if that is missing */
    private void addConfigInForce(String text, Path refused) throws IOException {
        InputStream in = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
        add(FileLocations.CONFIG_IN_FORCE, in, refused == null ? "rw-r-----" : modeOf(refused));
    }

    private void add(String name, InputStream in, String mode) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        DigestOutputStream out = new DigestOutputStream(zip, Sha256.digest());
        long bytes = in.transferTo(out);
        zip.closeEntry();
        written.add(new Manifest.Entry(name, bytes, hex(out.getMessageDigest()), mode));
    }

    private static String modeOf(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    private static InputStream read(Path file) {
        try {
            return Files.newInputStream(file);
        } catch (IOException fault) {
            throw new BackupException(file + " cannot be read: " + FileErrors.reason(fault), fault);
        }
    }

    private void finish(String version, Instant now) throws IOException {
        zip.putNextEntry(new ZipEntry(Manifest.NAME));
        zip.write(new Manifest(
                        Manifest.FORMAT,
                        version,
                        now.truncatedTo(ChronoUnit.SECONDS).toString(),
                        written)
                .json());
        zip.closeEntry();
        zip.finish();
        zip.flush();
    }

    private static List<String> saved(FileLocations locations, SortedMap<String, Path> files) {
        List<String> saved = new ArrayList<>();
        files.entrySet().stream()
                .filter(each -> !each.getKey().startsWith(FileLocations.RULES))
                .map(each -> each.getValue().toString())
                .distinct()
                .forEach(saved::add);
        int rules = (int) files.keySet().stream()
                .filter(name -> name.startsWith(FileLocations.RULES))
                .count();
        if (rules > 0) {
            saved.add(FileLocations.counted(locations.rules(), rules));
        }
        return saved;
    }

    static String hex(MessageDigest digest) {
        return HexFormat.of().formatHex(digest.digest());
    }
}
