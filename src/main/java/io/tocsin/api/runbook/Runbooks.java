package io.tocsin.api.runbook;

import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Reads runbooks: Markdown files below the folder that holds the rules, or below the working directory. A shipped runbook that
 * is in neither comes from the jar. Each call reads the file anew and blocks.
 *
 * <p>Readers may have no account, so nothing else is read: no file of another kind, and none outside the folder of the runbook
 * that the rule names, whether by {@code ..} or by a symbolic link.
 */
public final class Runbooks {
    /** The shipped runbooks alone. */
    public static final Runbooks SHIPPED = new Runbooks(List.of());

    @Limit("bytes of a runbook")
    private static final int MAX_BYTES = 256 * 1024;

    private static final String IN_JAR = "/io/tocsin/shipped/";
    private static final String MANUAL = "/io/tocsin/manual/";

    private static final Pattern BEFORE_SECTION = Pattern.compile("(?i)(?<=\\.md)#");

    private final List<Path> roots;

    private Runbooks(List<Path> roots) {
        this.roots = roots;
    }

    /** The runbooks of the rules in a folder. */
    public static Runbooks beside(Path rules) {
        Path here = Path.of("").toAbsolutePath();
        Path project = rules.toAbsolutePath().normalize().getParent();
        return new Runbooks(project == null ? List.of(here) : List.of(project, here));
    }

    /** The folders to which the paths of runbooks are relative, the one with the rules first, and the working folder last. */
    public List<Path> roots() {
        return roots;
    }

    /** Whether the jar has a runbook with this path, which is shown where that file is missing. */
    public static boolean isShipped(String runbook) {
        return markdownBelow(runbook)
                .filter(path -> Runbooks.class.getResource(IN_JAR + path) != null)
                .isPresent();
    }

    /** Whether a file has the content of the shipped runbook, or of the other page of the manual, with this path. */
    public static boolean isAsShipped(String page, Path file) {
        try (InputStream shipped = Runbooks.class.getResourceAsStream((isShipped(page) ? IN_JAR : MANUAL) + page)) {
            return shipped != null && Arrays.equals(shipped.readAllBytes(), Files.readAllBytes(file));
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** A runbook cannot be shown; the message is a sentence for its reader, without its full stop. */
    public static final class UnavailableException extends Exception {
        private static final long serialVersionUID = 1;

        private UnavailableException(String name, String why) {
            super("the runbook " + Text.clean(Text.cut(name, 200)) + " " + why);
        }
    }

    /**
     * Reads a runbook. A path such as {@code redis.md#redis_down} gives that {@linkplain Runbook#section section}, or the whole
     * file if it has none of that name.
     *
     * @param named the path that a rule names, such as {@code docs/runbooks/disk.md}
     * @param file another runbook, by its path from the folder of that one; null for that one itself
     * @throws UnavailableException if it is missing, unreadable, too long, or not to be served
     */
    public Runbook read(String named, String file) throws UnavailableException {
        Runbook whole = readFile(fileOf(named), file == null ? null : fileOf(file));
        return sectionOf(file == null ? named : file).flatMap(whole::section).orElse(whole);
    }

    /**
     * Tests whether a path such as {@code redis.md#redis_down} leads to a readable runbook with that section. The result reads each file
     * once, and is for one thread.
     */
    public Predicate<String> sections() {
        Map<String, Predicate<String>> byFile = new HashMap<>();
        return path -> sectionOf(path)
                .filter(byFile.computeIfAbsent(fileOf(path), this::sectionsIn))
                .isPresent();
    }

    private Predicate<String> sectionsIn(String file) {
        try {
            return Sections.in(Markdown.parse(readFile(file, null).markdown()));
        } catch (UnavailableException unavailable) {
            return any -> false;
        }
    }

    /** The path of a runbook without the section that it may name. */
    private static String fileOf(String path) {
        return BEFORE_SECTION.split(path, 2)[0];
    }

    /** The section that the path of a runbook names after {@code #}; empty if it names none. */
    public static Optional<String> sectionOf(String path) {
        return Arrays.stream(BEFORE_SECTION.split(path, 2)).skip(1).findFirst();
    }

    private Runbook readFile(String named, String file) throws UnavailableException {
        String path = markdownBelow(named)
                .orElseThrow(() -> new UnavailableException(
                        named, "is refused; allowed: a file that ends in .md, by a relative path without .."));
        String folder = path.substring(0, path.lastIndexOf('/') + 1);
        String wanted = file == null
                ? path.substring(folder.length())
                : markdownBelow(file)
                        .orElseThrow(() -> new UnavailableException(
                                file,
                                "is refused; allowed: a file that ends in .md, in the folder of the alert's runbook"));
        try (InputStream in = open(rootsOf(path), folder, wanted)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new UnavailableException(wanted, "is too long; allowed: " + MAX_BYTES / 1024 + " KiB");
            }
            // a wrong character is better than no instructions
            return new Runbook(wanted, FileText.beginning(bytes));
        } catch (IOException | InvalidPathException unreadable) {
            throw new UnavailableException(wanted, "cannot be read on the server");
        }
    }

    /**
     * The roots below which the folder of a runbook is read: the first that has the runbook, or all for a shipped one. The same
     * path below another root is another folder; for a path without a folder, it is the whole working directory.
     */
    private List<Path> rootsOf(String runbook) {
        if (isShipped(runbook)) {
            return roots;
        }
        return roots.stream()
                .filter(root -> Files.isRegularFile(root.resolve(runbook)))
                .limit(1)
                .toList();
    }

    private static InputStream open(List<Path> roots, String folder, String file)
            throws IOException, UnavailableException {
        for (Path root : roots) {
            Path path = root.resolve(folder + file);
            if (Files.isRegularFile(path)) {
                Path real = path.toRealPath();
                if (!real.startsWith(root.resolve(folder).toRealPath()) || !isMarkdown(real.toString())) {
                    throw new UnavailableException(
                            file, "is a symbolic link that does not lead to a runbook in its folder");
                }
                return Files.newInputStream(real);
            }
        }
        InputStream shipped = Runbooks.class.getResourceAsStream(IN_JAR + folder + file);
        if (shipped == null) {
            throw new UnavailableException(file, "does not exist on the server");
        }
        return shipped;
    }

    /** The path without {@code ./}, if it leads to a Markdown file and cannot leave the folder where it begins. */
    public static Optional<String> markdownBelow(String path) {
        List<String> parts = Arrays.stream(path.split("/", -1))
                .filter(part -> !part.equals("."))
                .toList();
        boolean below = parts.stream().noneMatch(part -> part.isEmpty() || part.equals(".."))
                && Text.isClean(path)
                && path.chars().noneMatch(c -> c == '\\' || c == ':');
        return below && isMarkdown(path) ? Optional.of(String.join("/", parts)) : Optional.empty();
    }

    private static boolean isMarkdown(String path) {
        return path.toLowerCase(Locale.ROOT).endsWith(".md");
    }
}
