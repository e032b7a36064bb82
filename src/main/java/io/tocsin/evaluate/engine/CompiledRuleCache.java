package io.tocsin.evaluate.engine;

import io.tocsin.evaluate.parse.DrlParts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.drools.modelcompiler.CanonicalKieModule;

/**
 * Spares a start and an edit the seconds that compiling all rules takes: looks for each rule among the {@linkplain RuleModule
 * modules} that were compiled before, and gives the compiler only the others. After a changed number in one of the shipped rules,
 * for example, that rule is in a small new module, and all others are still in the shipped one.
 *
 * <p>There are three places: the modules in use, the jar with the {@linkplain ShippedRuleModule shipped rules}, and a folder, where
 * each new module is kept for the next start. A file there that cannot be read is ignored. Modules are code, so a folder that
 * other users may write to is not used.
 */
public final class CompiledRuleCache {
    /** Only the newest files are kept: once they have this size, older ones are deleted. All shipped rules take two megabytes. */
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

    /**
     * A module that may have some of the rules.
     *
     * @param keys those of its parts
     * @param module reads it; gives null if it is damaged
     */
    private record Candidate(Set<String> keys, Supplier<RuleModule> module) {
        long partsAmong(Set<String> wanted) {
            return keys.stream().filter(wanted::contains).count();
        }
    }

    static RuleCompiler.Result compile(Map<String, String> texts, List<RuleModule> inUse) {
        return compile(texts, inUse, BUILD == null ? null : folder, BUILD);
    }

    /**
     * Compiles what no module has, and puts the new module into a folder.
     *
     * @param inUse modules that are loaded, and so cost nothing
     * @param place the folder; null for none
     * @param build differs between builds of Tocsin, whose modules do not fit each other
     */
    static RuleCompiler.Result compile(Map<String, String> texts, List<RuleModule> inUse, Path place, String build) {
        DrlParts parts = new DrlParts(texts);
        String prefix = place == null ? "" : digest(Map.of("", build)) + "-";
        Set<String> missing = new HashSet<>(parts.keys());
        List<RuleModule> known = new ArrayList<>(choose(
                inUse.stream().map(module -> new Candidate(module.index().keySet(), () -> module)), missing));
        if (!missing.isEmpty()) {
            Candidate shipped = new Candidate(ShippedRuleModule.keys(), ShippedRuleModule::read);
            known.addAll(choose(Stream.concat(Stream.of(shipped), kept(place, prefix).stream()), missing));
        }
        RuleCompiler.Result result = RuleCompiler.compile(parts, known);
        for (RuleModule module : result.modules()) {
            if (place != null && !known.contains(module)) {
                write(place.resolve(prefix + digest(module.index()) + SUFFIX), module);
            }
        }
        return result;
    }

    private static String digest(Map<String, String> texts) {
        return RuleCompiler.digest(new TreeMap<>(texts)).substring(0, 32);
    }

    /**
     * Chooses modules, first the one with the most missing parts, and removes their keys from the missing ones. A module is loaded
     * as a whole, so it is chosen only if at least half of it is needed. This limits what replaced rules keep in memory.
     */
    private static List<RuleModule> choose(Stream<Candidate> candidates, Set<String> missing) {
        List<Candidate> useful = candidates
                .filter(one -> one.partsAmong(missing) > 0)
                .sorted(Comparator.comparingLong(one -> -one.partsAmong(missing)))
                .toList();
        List<RuleModule> chosen = new ArrayList<>();
        for (Candidate one : useful) {
            RuleModule module = 2 * one.partsAmong(missing) >= one.keys.size() ? one.module.get() : null;
            if (module != null) {
                chosen.add(module);
                missing.removeAll(module.index().keySet());
            }
        }
        return chosen;
    }

    /** The modules in a folder whose names begin with a prefix. */
    private static List<Candidate> kept(Path place, String prefix) {
        List<Candidate> kept = new ArrayList<>();
        try {
            if (place != null && Files.isDirectory(place) && onlyOwnerWrites(place)) {
                try (DirectoryStream<Path> files = Files.newDirectoryStream(place, prefix + "*" + SUFFIX)) {
                    files.forEach(file -> kept.add(new Candidate(keys(file), () -> read(file))));
                }
            }
            return kept;
        } catch (IOException | RuntimeException unusable) {
            return List.of();
        }
    }

    /** The keys of the parts in a file; none if it cannot be read. */
    private static Set<String> keys(Path file) {
        if (!Files.isRegularFile(file)) {
            return Set.of();
        }
        try (InputStream packed = Files.newInputStream(file)) {
            return RuleModule.indexOf(packed).keySet();
        } catch (IOException | RuntimeException unusable) {
            return Set.of();
        }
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

    /** Reads the module of a file; null if there is none, or not the whole. */
    private static RuleModule read(Path file) {
        try {
            if (!onlyOwnerWrites(file)) {
                return null;
            }
            byte[] content = Files.readAllBytes(file);
            int length = content.length - Long.BYTES;
            return length > 0 && ByteBuffer.wrap(content).getLong(length) == checksum(content, length)
                    ? RuleModule.unpack(new ByteArrayInputStream(content, 0, length))
                    : null;
        } catch (IOException | RuntimeException unusable) {
            return null;
        }
    }

    /** Ends each file: a jar that is cut off between two entries is read without complaint, and fails when a session is opened. */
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

    private static void write(Path file, RuleModule compiled) {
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
                byte[] module = compiled.pack();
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
