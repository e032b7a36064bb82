package io.tocsin.evaluate.cache;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.kie.api.KieBase;

/** Tells builds of Tocsin apart, and releases of Java, whose patches change no class format. What one has cached does not fit another. */
public final class BuildId {
    /** The packages that read or compile rules, or that rules use. */
    private static final List<String> PACKAGES = List.of("evaluate", "model", "display", "labels", "platform/binary");

    /** The jar or the folder of this class; null if it is unknown. */
    private static final Path CODE = code(BuildId.class);

    /** That of this process; null if it cannot be told. */
    static final String CURRENT = CODE == null ? null : of(CODE);

    private BuildId() {}

    /** That of the build in a jar or in a folder of classes; null if it cannot be told. */
    public static String of(Path code) {
        try {
            return (Files.isRegularFile(code)
                            ? Files.getLastModifiedTime(code) + " " + Files.size(code)
                            : newestClass(code) + " " + code(KieBase.class))
                    + " " + Runtime.version().feature();
        } catch (IOException unknown) {
            return null;
        }
    }

    /** Whether classes were compiled after the build wrote a resource, as with {@code mvn -Pedit}. Never so in a jar. */
    public static boolean isOutdated(String resource) {
        try {
            return CODE == null
                    || Files.isDirectory(CODE)
                            && CODE.resolve(resource).toFile().lastModified() < newestClass(CODE);
        } catch (IOException unknown) {
            return true;
        }
    }

    private static Path code(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException | RuntimeException unknown) {
            return null;
        }
    }

    private static long newestClass(Path classes) throws IOException {
        long newest = 0;
        for (String part : PACKAGES) {
            try (Stream<Path> files = Files.walk(classes.resolve("io/tocsin/" + part))) {
                newest = files.map(Path::toFile)
                        .filter(file -> file.getName().endsWith(".class"))
                        .mapToLong(File::lastModified)
                        .reduce(newest, Math::max);
            }
        }
        return newest;
    }
}
