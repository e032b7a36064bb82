package io.tocsin.cli.admin.backup;

import com.fasterxml.jackson.core.JacksonException;
import io.tocsin.model.Sha256;
import io.tocsin.platform.files.FileErrors;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** A backup that was read whole and is sound. */
public final class BackupFile implements AutoCloseable {
    /** Words between slashes, none of which is {@code ..}; rule files may have any other name. */
    private static final Pattern NAME =
            Pattern.compile("(?!\\.\\.?(/|$))[^/\\\\\\p{Cntrl}]+(/(?!\\.\\.?(/|$))[^/\\\\\\p{Cntrl}]+)*+");

    private final Path file;
    private final ZipFile zip;
    private Manifest manifest;

    private BackupFile(Path file, ZipFile zip) {
        this.file = file;
        this.zip = zip;
    }

    /**
     * Opens a backup and compares every file in it with its checksum.
     *
     * @throws BackupException if it is not a backup, not complete, damaged, or of a newer version
     */
    public static BackupFile open(Path file) {
        if (!Files.isRegularFile(file)) {
            throw new BackupException(file + (Files.exists(file) ? " is not a file" : " does not exist"), null);
        }
        try {
            BackupFile backup = new BackupFile(file, new ZipFile(file.toFile(), StandardCharsets.UTF_8));
            try {
                backup.check();
                return backup;
            } catch (IOException | RuntimeException fault) {
                backup.close();
                throw fault;
            }
        } catch (ZipException | java.io.EOFException fault) {
            throw hasZipHeader(file) ? damaged(file, "it is cut off or was changed", fault) : foreign(file, fault);
        } catch (IOException fault) {
            throw new BackupException(file + " cannot be read: " + FileErrors.reason(fault), fault);
        }
    }

    private static boolean hasZipHeader(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(4), StandardCharsets.ISO_8859_1).equals("PK\3\4");
        } catch (IOException unreadable) {
            return false;
        }
    }

    private static BackupException damaged(Path file, String why, Exception fault) {
        return new BackupException(file + " is damaged, " + why + ": use another backup", fault);
    }

    private static BackupException foreign(Path file, Exception fault) {
        return new BackupException(file + " is not a backup of Tocsin", fault);
    }

    private void check() throws IOException {
        ZipEntry list = zip.getEntry(Manifest.NAME);
        if (list == null) {
            throw foreign(file, null);
        }
        try (InputStream in = zip.getInputStream(list)) {
            manifest = Manifest.read(in);
        } catch (JacksonException fault) {
            throw damaged(file, Manifest.NAME + " is not valid", fault);
        }
        if (manifest == null) {
            throw damaged(file, Manifest.NAME + " is not valid", null);
        }
        if (manifest.format() > Manifest.FORMAT) {
            throw new BackupException(
                    file + " is a backup of Tocsin " + manifest.version()
                            + ", which this version cannot read: restore it with that version",
                    null);
        }
        Set<String> names = new HashSet<>(Set.of(Manifest.NAME));
        for (Manifest.Entry entry : manifest.files()) {
            if (!NAME.matcher(entry.name()).matches()) {
                throw new BackupException(
                        file + " is not a backup that Tocsin wrote: " + entry.name() + " leaves its folder", null);
            }
            if (!names.add(entry.name()) || !isSound(entry)) {
                throw damaged(file, entry.name() + " differs from what was saved", null);
            }
        }
        if (names.size() != zip.size()) {
            throw damaged(file, "it contains files that " + Manifest.NAME + " does not list", null);
        }
    }

    private boolean isSound(Manifest.Entry entry) throws IOException {
        ZipEntry found = zip.getEntry(entry.name());
        if (found == null || found.getSize() != entry.bytes()) {
            return false;
        }
        DigestOutputStream digest = new DigestOutputStream(OutputStream.nullOutputStream(), Sha256.digest());
        copy(entry, digest);
        return BackupWriter.hex(digest.getMessageDigest()).equals(entry.sha256());
    }

    void copy(Manifest.Entry entry, OutputStream to) throws IOException {
        try (InputStream in = zip.getInputStream(zip.getEntry(entry.name()))) {
            in.transferTo(to);
        }
    }

    List<Manifest.Entry> files() {
        return manifest.files();
    }

    /** The version of Tocsin that made it. */
    public String version() {
        return manifest.version();
    }

    /** When it was made, such as {@code 2026-01-02T03:04:05Z}. */
    public String created() {
        return manifest.created();
    }

    boolean contains(String name) {
        return files().stream().anyMatch(each -> each.name().equals(name));
    }

    /** Writes a configuration file to a temporary file, which the caller deletes; empty if there is none of this name. */
    Optional<Path> config(String name) {
        Optional<Manifest.Entry> entry =
                files().stream().filter(each -> each.name().equals(name)).findFirst();
        return entry.map(config -> {
            try {
                return extract(config, Files.createTempFile("tocsin", ".yaml"));
            } catch (IOException fault) {
                return extractBeside(config, fault);
            }
        });
    }

    /** A backup must also succeed while the disk of the temporary files is full. */
    private Path extractBeside(Manifest.Entry entry, IOException fault) {
        try {
            return extract(entry, Files.createTempFile(file.toAbsolutePath().getParent(), "tocsin", ".yaml"));
        } catch (IOException too) {
            fault.addSuppressed(too);
            throw new BackupException(
                    "the folder for temporary files cannot be written: " + FileErrors.reason(fault), fault);
        }
    }

    private Path extract(Manifest.Entry entry, Path temporary) throws IOException {
        temporary.toFile().deleteOnExit();
        try (OutputStream out = Files.newOutputStream(temporary)) {
            copy(entry, out);
        }
        return temporary;
    }

    @Override
    public String toString() {
        return file.toString();
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}
