package io.tocsin.evaluate.engine;

import io.tocsin.evaluate.engine.IncrementalCompilation.Candidate;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import org.drools.modelcompiler.CanonicalKieModule;

/**
 * Keeps compiled modules, so that an edit, a start or a command compiles only the files that are new. There are three places: the
 * modules that this process uses, the jar with the {@linkplain ShippedRuleModule shipped rules}, and a {@link ModuleFolder}.
 */
public final class CompiledRuleCache {
    /** The name of the folder of compiled rules within a data folder. */
    public static final String IN_DATA = "compiled";

    /** Overrides the folder, so that the processes of a test run share one; empty for none. */
    private static final String FIXED = System.getProperty("tocsin.compiled", "");

    private static final String BUILD = build();

    /** A module leaves this set when no rule set has it any more. */
    private static final Set<RuleModule> LOADED =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    /** Null if there is none. */
    private static volatile ModuleFolder folder = FIXED.isEmpty() || BUILD == null
            ? null
            : new ModuleFolder(Path.of(FIXED), Path.of(FIXED).toAbsolutePath().getParent(), BUILD);

    private CompiledRuleCache() {}

    /** Keeps compiled rules in a folder from now on. It is created when needed, but not its parent. */
    public static void useFolder(Path place) {
        use(place, place.toAbsolutePath().getParent());
    }

    /**
     * Keeps compiled rules in the cache of the user from now on: {@code tocsin} in {@code $XDG_CACHE_HOME}, or else in
     * {@code $HOME/.cache}. Does nothing if neither variable is an absolute path, or if it leads into a folder of another user.
     */
    public static void useFolderOfUser(Map<String, String> environment) {
        String caches = environment.getOrDefault("XDG_CACHE_HOME", "");
        String home = environment.getOrDefault("HOME", "");
        try {
            if (caches.startsWith("/")) {
                useIfOwn(Path.of(caches, "tocsin"), Path.of(caches).resolveSibling("."));
            } else if (home.startsWith("/")) {
                useIfOwn(Path.of(home, ".cache", "tocsin"), Path.of(home));
            }
        } catch (IOException | InvalidPathException | UnsupportedOperationException unusable) {
            // the command compiles what it needs
            return;
        }
    }

    /** A folder that sudo made in the caller's cache would lock the caller out of it. */
    private static void useIfOwn(Path place, Path within) throws IOException {
        Path existing = place;
        while (!Files.exists(existing)) {
            existing = existing.getParent();
        }
        if (ModuleFolder.isOwn(existing)) {
            use(place, within);
        }
    }

    private static void use(Path place, Path within) {
        if (FIXED.isEmpty() && BUILD != null) {
            folder = new ModuleFolder(place, within, BUILD);
        }
    }

    /**
     * Keeps compiled rules in the data folder of a member from now on, for its next start.
     *
     * @throws IOException if the folder is missing, or belongs to another user, whose member would ignore the files
     */
    public static void useFolderOfMember(Path data) throws IOException {
        if (!Files.isDirectory(data)) {
            throw new IOException(data + ": no such data folder; name that of the running Tocsin with --data");
        }
        Path place = data.resolve(IN_DATA);
        Path existing = Files.exists(place) ? place : data;
        if (!ModuleFolder.isOwn(existing)) {
            String owner = Files.getOwner(existing).getName();
            throw new IOException(existing + " belongs to " + owner
                    + ", who would ignore what another user compiles; run the command with sudo -u " + owner);
        }
        useFolder(place);
        folder = folder == null ? null : folder.anew();
    }

    /** Why compiled rules could not be written to the present folder; empty if all were. */
    public static Optional<String> writeFailure() {
        return Optional.ofNullable(folder).map(ModuleFolder::writeFailure);
    }

    static RuleCompiler.Result compile(Map<String, String> texts) {
        RuleCompiler.Result result = compile(texts, new ArrayList<>(LOADED), folder);
        LOADED.addAll(result.modules());
        return result;
    }

    /**
     * Compiles as a new process would that has this folder.
     *
     * @param build differs between builds of Tocsin, whose modules do not fit each other
     */
    static RuleCompiler.Result compile(Map<String, String> texts, Path place, String build) {
        return compile(texts, List.of(), new ModuleFolder(place, place.getParent(), build));
    }

    /** Compiles as a process would that has loaded these modules, and has this folder or null. */
    static RuleCompiler.Result compile(Map<String, String> texts, List<RuleModule> loaded, ModuleFolder stored) {
        List<Candidate> candidates = new ArrayList<>();
        loaded.forEach(module -> candidates.add(new Candidate(module.index(), () -> Optional.of(module))));
        ShippedRuleModule.candidate().ifPresent(candidates::add);
        if (stored == null) {
            return IncrementalCompilation.of(new CompilerFiles(texts), candidates, module -> {});
        }
        candidates.addAll(stored.candidates());
        RuleCompiler.Result result = IncrementalCompilation.of(new CompilerFiles(texts), candidates, stored::write);
        stored.markUsed(result.modules());
        return result;
    }

    /** Identifies this build of Tocsin and the release of Java, whose patches change no class format; null if that is impossible. */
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
                    + " " + Runtime.version().feature();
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
}
