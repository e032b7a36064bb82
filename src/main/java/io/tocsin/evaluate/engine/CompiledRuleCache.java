package io.tocsin.evaluate.engine;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.drools.compiler.compiler.io.memory.MemoryFileSystem;
import org.drools.modelcompiler.CanonicalKieModule;

/**
 * Spares a start the seconds that compiling takes: looks for the same texts, to the letter, among the modules that were compiled
 * before. There are two places: the jar, with the {@linkplain ShippedRuleModule shipped rules}, and a folder, where each new
 * module is kept for the next start. A file there that cannot be read is replaced. Modules are code, so a folder that other
 * users may write to is not used.
 */
public final class CompiledRuleCache {
    /** Only the newest files are kept: once they have this size, older ones are deleted. All shipped rules take half a megabyte. */
    private static final long MAX_BYTES = 10_000_000;

    private static final String SUFFIX = ".kjar";

    /** Overrides the folder, so that the processes of a test run share one; empty for none. */
    private static final String FIXED = System.getProperty("tocsin.compiled", "");

    private static volatile Path folder = FIXED.isEmpty() ? null : Path.of(FIXED);

    private static final String BUILD = build();

    private CompiledRuleCache() {}

    /** Keeps compiled rules in a folder from now on. It is created when needed, but not its parent. */
    public static void useFolder(Path place) {
        folder = FIXED.isEmpty() ? place : folder;
    }

    static RuleCompiler.Result compile(Map<String, String> texts) {
        if (ShippedRuleModule.contains(texts)) {
            return load(ShippedRuleModule.VERSION, ShippedRuleModule.read());
        }
        Path place = folder;
        return place == null || BUILD == null ? RuleCompiler.compileUncached(texts) : compile(texts, place, BUILD);
    }

    /**
     * Takes the module from a folder, or compiles it and puts it there.
     *
     * @param build differs between builds of Tocsin, whose modules do not fit each other
     */
    static RuleCompiler.Result compile(Map<String, String> texts, Path place, String build) {
        Map<String, String> key = new TreeMap<>(texts);
        key.put("", build);
        String name = RuleCompiler.digest(key).substring(0, 32);
        String version = "1.0-" + name;
        Path file = place.resolve(name + SUFFIX);
        RuleCompiler.Result result = read(file, version);
        if (result == null) {
            result = RuleCompiler.compile(texts, version);
            if (result.container() != null) {
                write(file, result.module());
            }
        }
        return result;
    }

    /** Identifies this build of Tocsin and the Java that runs it; null if that is impossible. */
    private static String build() {
        try {
            return build(code(CompiledRuleCache.class));
        } catch (URISyntaxException | RuntimeException unknown) {
            return null;
        }
    }

    /** The same for the build in a jar or in a folder of classes. */
    static String build(Path code) {
        try {
            return (Files.isRegularFile(code)
                            ? Files.getLastModifiedTime(code) + " " + Files.size(code)
                            : newest(code) + " " + code(CanonicalKieModule.class))
                    + " " + Runtime.version();
        } catch (IOException | URISyntaxException unknown) {
            return null;
        }
    }

    /** The jar or the folder that a class comes from. */
    private static Path code(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    /** When one of the classes that rules use, or that compile them, was last compiled; for a build without a jar. */
    private static FileTime newest(Path classes) throws IOException {
        FileTime newest = FileTime.fromMillis(0);
        for (String part : List.of("model", "evaluate/parse", "evaluate/tables", "evaluate/rules", "evaluate/engine")) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(classes.resolve("io/tocsin/" + part))) {
                for (Path file : files) {
                    FileTime time = Files.getLastModifiedTime(file);
                    newest = time.compareTo(newest) > 0 ? time : newest;
                }
            }
        }
        return newest;
    }

    /** Loads a module under the version that it was compiled under. */
    private static RuleCompiler.Result load(String version, byte[] module) {
        return RuleCompiler.Result.of(RuleCompiler.id(version), unpack(module));
    }

    /** Drools' own {@code readFromJar} inflates byte by byte, a million native calls for the shipped rules. */
    private static MemoryFileSystem unpack(byte[] module) {
        MemoryFileSystem files = new MemoryFileSystem();
        try (ZipInputStream jar = new ZipInputStream(new ByteArrayInputStream(module))) {
            for (ZipEntry entry = jar.getNextEntry(); entry != null; entry = jar.getNextEntry()) {
                if (!entry.isDirectory()) {
                    files.write(entry.getName(), jar.readAllBytes(), true);
                }
            }
        } catch (IOException damaged) {
            throw new UncheckedIOException("compiled rules cannot be read", damaged);
        }
        return files;
    }

    /** Loads the module of a file; null if there is none, or not the whole. */
    private static RuleCompiler.Result read(Path file, String version) {
        try {
            if (!Files.isRegularFile(file) || !onlyOwnerWrites(file) || !onlyOwnerWrites(file.getParent())) {
                return null;
            }
            byte[] content = Files.readAllBytes(file);
            int length = content.length - Long.BYTES;
            return length > 0 && ByteBuffer.wrap(content).getLong(length) == checksum(content, length)
                    ? load(version, Arrays.copyOf(content, length))
                    : null;
        } catch (IOException | RuntimeException unusable) {
            return null;
        }
    }

    /** Ends each file: the engine takes a damaged module without complaint, and fails when a session is opened. */
    private static long checksum(byte[] content, int length) {
        CRC32 checksum = new CRC32();
        checksum.update(content, 0, length);
        return checksum.getValue();
    }

    private static boolean onlyOwnerWrites(Path path) throws IOException {
        Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(path);
        return !permissions.contains(PosixFilePermission.GROUP_WRITE)
                && !permissions.contains(PosixFilePermission.OTHERS_WRITE);
    }

    private static void write(Path file, CanonicalKieModule compiled) {
        Path place = file.getParent();
        try {
            if (!Files.isDirectory(place)) {
                Files.createDirectory(place);
            }
            if (!onlyOwnerWrites(place)) {
                return;
            }
            Path part = Files.createTempFile(place, "part", "");
            try {
                byte[] module = compiled.getBytes();
                ByteBuffer content = ByteBuffer.allocate(module.length + Long.BYTES);
                Files.write(
                        part,
                        content.put(module)
                                .putLong(checksum(module, module.length))
                                .array());
                Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(part);
            }
            deleteOldest(place);
        } catch (IOException | UnsupportedOperationException notKept) {
            // the next start compiles again
            return;
        }
    }

    private static void deleteOldest(Path place) throws IOException {
        record Module(Path file, FileTime time, long size) {}
        List<Module> modules = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(place, "*" + SUFFIX)) {
            for (Path file : files) {
                modules.add(new Module(file, Files.getLastModifiedTime(file), Files.size(file)));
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
