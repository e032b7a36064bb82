package io.tocsin.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The pages for developers and the comments of packages name only files, packages and tests that exist. */
class ArchitectureDocTest {
    private static final Path PAGES = Path.of("docs/development");
    private static final Path ARCHITECTURE = PAGES.resolve("architecture.md");
    private static final Path SOURCES = Path.of("src/main/java/io/tocsin");
    private static final List<Path> ROOTS = List.of(Path.of(""), SOURCES, Path.of("src/main/resources/io/tocsin"));

    private static final String PATH = "([\\w-]+(?:/[\\w.-]+)*(?:/|\\.(?:java|js|css|sql|md|drl|json|yaml)))";
    private static final Pattern PATH_ON_PAGE = Pattern.compile("`" + PATH + "`");
    private static final Pattern PATH_IN_COMMENT = Pattern.compile("\\{@code " + PATH + "}");
    private static final Pattern CLASS_IN_COMMENT = Pattern.compile("\\{@link ([A-Z]\\w+)[}#]");
    private static final Pattern PACKAGE_ON_PAGE = Pattern.compile("(?m)^\\*\\*`([a-z]+)`\\*\\* ");
    private static final Pattern TEST = Pattern.compile("`(\\w+IT)`");

    private static List<String> named(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(found -> found.group(1)).toList();
    }

    private static List<Path> packageComments() throws IOException {
        try (Stream<Path> files = Files.walk(SOURCES)) {
            return files.filter(file -> file.endsWith("package-info.java")).toList();
        }
    }

    /** The text of a comment in one line. */
    private static String comment(Path file) {
        return CodeBlocks.read(file).replaceAll("\\s*\\n\\s*\\*?\\s*", " ");
    }

    private static boolean exists(String path, Path from) {
        return Files.exists(from.resolveSibling(path))
                || ROOTS.stream().anyMatch(root -> Files.exists(root.resolve(path)));
    }

    private static Stream<String> missing(List<String> paths, Path from) {
        return paths.stream().filter(path -> !exists(path, from)).map(path -> path + " in " + from);
    }

    @Test
    void everyPathOnThePagesExists() {
        assertThat(named(PATH_ON_PAGE, CodeBlocks.read(ARCHITECTURE))).hasSizeGreaterThan(40);
        assertThat(Stream.of(ARCHITECTURE, PAGES.resolve("decisions.md"), PAGES.resolve("tests.md"))
                        .flatMap(page -> missing(named(PATH_ON_PAGE, CodeBlocks.read(page)), page)))
                .isEmpty();
    }

    @Test
    void everyFileInTheCommentOfAPackageExists() throws IOException {
        List<Path> comments = packageComments();
        assertThat(comments.stream().flatMap(file -> files(file).stream())).hasSizeGreaterThan(250);
        assertThat(comments.stream().flatMap(file -> missing(files(file), file)))
                .isEmpty();
    }

    /** The paths that a comment names, and the classes of its package that it links to. */
    private static List<String> files(Path file) {
        String text = comment(file);
        return Stream.concat(
                        named(PATH_IN_COMMENT, text).stream(),
                        named(CLASS_IN_COMMENT, text).stream().map(name -> name + ".java"))
                .toList();
    }

    @Test
    void everyPackageHasItsParagraph() throws IOException {
        try (Stream<Path> folders = Files.list(SOURCES)) {
            assertThat(named(PACKAGE_ON_PAGE, CodeBlocks.section(ARCHITECTURE, "Packages")))
                    .containsExactlyInAnyOrderElementsOf(folders.filter(Files::isDirectory)
                            .map(folder -> folder.getFileName().toString())
                            .toList());
        }
    }

    @Test
    void everyFaultTestExists() {
        assertThat(named(TEST, CodeBlocks.read(PAGES.resolve("tests.md"))))
                .isNotEmpty()
                .allSatisfy(test -> assertThat(Path.of("src/test/java/io/tocsin/it", test + ".java"))
                        .exists());
    }
}
