package io.tocsin.evaluate.engine;

import io.tocsin.evaluate.engine.IncrementalCompilation.Candidate;
import java.io.DataInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32;

/**
 * A folder of compiled modules, which several processes may share. Each file has the length of its index, the index, the module
 * and a checksum. Whatever fails here costs a compilation and nothing else. Modules are code, so a folder or file is used only if it
 * belongs to this user and no other may write to it.
 */
final class ModuleFolder {
    /** Only the newest files are kept: once they have this size, older ones are deleted. All shipped rules take two megabytes. */
    private static final long MAX_BYTES = 10_000_000;

    private static final String SUFFIX = ".kjar";

    private final Path place;
    private final Path within;
    private final String build;
    private volatile String writeFailure;

    /**
     * @param within a folder above the place; those between them are created when needed, but not this one
     * @param build differs between builds of Tocsin, whose modules do not fit each other
     */
    ModuleFolder(Path place, Path within, String build) {
        this.place = place;
        this.within = within;
        this.build = build;
    }

    /** Begins the names of the files of this build. */
    private String prefix() {
        return RuleCompiler.digest(Map.of("", build)).substring(0, 16) + "-";
    }

    /** The modules of this build, of which only the indexes are read. */
    List<Candidate> candidates() {
        List<Candidate> found = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(place, prefix() + "*" + SUFFIX)) {
            if (isPrivate(place)) {
                files.forEach(file ->
                        index(file).ifPresent(index -> found.add(new Candidate(index, () -> read(index)))));
            }
            return found;
        } catch (IOException | RuntimeException unusable) {
            return List.of();
        }
    }

    private static Optional<ModuleIndex> index(Path file) {
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try (DataInputStream content = new DataInputStream(Files.newInputStream(file))) {
            byte[] text = content.readNBytes((int) Math.min(content.readInt(), MAX_BYTES));
            return Optional.of(ModuleIndex.parse(new String(text, StandardCharsets.UTF_8)));
        } catch (IOException | IllegalArgumentException damaged) {
            return Optional.empty();
        }
    }

    private Path file(ModuleIndex index) {
        return place.resolve(prefix() + index.digest() + SUFFIX);
    }

    private Optional<RuleModule> read(ModuleIndex index) {
        try {
            if (!isPrivate(file(index))) {
                return Optional.empty();
            }
            byte[] content = Files.readAllBytes(file(index));
            int start = Integer.BYTES + ByteBuffer.wrap(content).getInt();
            int end = content.length - Long.BYTES;
            return ByteBuffer.wrap(content).getLong(end) == checksum(content, end)
                    ? Optional.of(RuleModule.read(index, Arrays.copyOfRange(content, start, end)))
                    : Optional.empty();
        } catch (IOException | RuntimeException unusable) {
            return Optional.empty();
        }
    }

    /** Ends each file: the engine takes a damaged module without complaint, and fails when a session is opened. */
    private static long checksum(byte[] content, int length) {
        CRC32 checksum = new CRC32();
        checksum.update(content, 0, length);
        return checksum.getValue();
    }

    private static boolean isPrivate(Path path) throws IOException {
        Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(path);
        return isOwn(path)
                && !permissions.contains(PosixFilePermission.GROUP_WRITE)
                && !permissions.contains(PosixFilePermission.OTHERS_WRITE);
    }

    /** With sudo, the home folder may still be that of the caller. A user in a container may have no name, but owns its process. */
    static boolean isOwn(Path path) throws IOException {
        Path process = Path.of("/proc/self");
        UserPrincipal owner = Files.getOwner(path);
        return owner.getName().equals(System.getProperty("user.name"))
                || Files.exists(process) && owner.equals(Files.getOwner(process));
    }

    /** Keeps a module, if the folder can be used. */
    void write(RuleModule module) {
        try {
            if (!Files.isDirectory(place) && Files.isDirectory(within)) {
                Files.createDirectories(
                        place, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            }
            if (!isPrivate(place)) {
                writeFailure = place + " must belong to this user, and no other may write to it";
                return;
            }
            Path part = Files.createTempFile(place, "part", "");
            try {
                Files.write(part, content(module));
                Files.move(part, file(module.index()), StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(part);
            }
            deleteOldest();
        } catch (IOException | UnsupportedOperationException notKept) {
            // the next start compiles again
            writeFailure = place + " cannot be written: " + notKept.getMessage();
        }
    }

    /** The same folder, without the failures so far. */
    ModuleFolder anew() {
        return new ModuleFolder(place, within, build);
    }

    /** Why a module was not kept; null if all were. */
    String writeFailure() {
        return writeFailure;
    }

    /** Makes the modules of a rule set as new as the newest of them, so that many edits do not push the default rules out. */
    void markUsed(List<RuleModule> modules) {
        List<File> files =
                modules.stream().map(module -> file(module.index()).toFile()).toList();
        long newest = files.stream().mapToLong(File::lastModified).max().orElse(0);
        files.forEach(file -> file.setLastModified(newest));
    }

    private static byte[] content(RuleModule module) {
        byte[] index = module.index().text().getBytes(StandardCharsets.UTF_8);
        byte[] jar = module.bytes();
        ByteBuffer content = ByteBuffer.allocate(Integer.BYTES + index.length + jar.length + Long.BYTES);
        content.putInt(index.length).put(index).put(jar);
        return content.putLong(checksum(content.array(), content.position())).array();
    }

    private void deleteOldest() throws IOException {
        record Module(Path file, long time, long size) {}
        List<Module> modules = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(place, "*" + SUFFIX)) {
            for (Path file : files) {
                // these are 0 for a file that another process has deleted meanwhile
                modules.add(new Module(
                        file, file.toFile().lastModified(), file.toFile().length()));
            }
        }
        modules.sort(Comparator.comparing(Module::time).reversed());
        long bytes = 0;
        for (Module module : modules) {
            if (bytes >= MAX_BYTES) {
                Files.deleteIfExists(module.file());
            }
            bytes += module.size();
        }
    }
}
