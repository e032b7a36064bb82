package io.tocsin.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The pages for developers and the comments of packages name only files, classes and packages that exist. */
class ArchitectureDocTest {
    private static final Path PAGES = Path.of("docs/development");
    private static final Path ARCHITECTURE = PAGES.resolve("architecture.md");
    private static final Path SOURCES = Path.of("src/main/java/io/tocsin");
    private static final List<Path> ROOTS = List.of(Path.of(""), SOURCES, Path.of("src/main/resources/io/tocsin"));

    private static final String PATH = "([\\w-]+(?:/[\\w.-]+)*(?:/|\\.(?:java|js|css|sql|md|drl|json|yaml)))";
    private static final Pattern PATH_ON_PAGE = Pattern.compile("`" + PATH + "`");
    private static final Pattern PATH_IN_COMMENT = Pattern.compile("\\{@code " + PATH + "}");
    private static final Pattern CLASS_IN_COMMENT =
            Pattern.compile("\\{@(?:code|link) (?:io\\.tocsin\\.(?:[a-z]+\\.)*)?([A-Z]\\w*[a-z]\\w*)[}#]");
    private static final Pattern PACKAGE_ON_PAGE = Pattern.compile("(?m)^\\*\\*`([a-z]+)`\\*\\* ");
    private static final Pattern PACKAGE_IN_COMMENT = Pattern.compile("\\{@code ([a-z]+(?:\\.[a-z]+)*)}");
    private static final Pattern ABOUT_IMPORTS = Pattern.compile("\\b[Ii]mports?\\b");
    private static final Pattern DIAGRAM = Pattern.compile("(?s)```text(.*?)```");
    private static final Pattern CLASS_IN_DIAGRAM = Pattern.compile("\\b([A-Z][a-z]\\w+)");
    private static final Pattern ADDRESS_IN_DIAGRAM = Pattern.compile("(tocsin\\.[a-z.]+)");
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
    void everyPathInTheCommentOfAPackageExists() throws IOException {
        assertThat(namedInComments(PATH_IN_COMMENT)).hasSizeGreaterThan(40);
        assertThat(packageComments().stream().flatMap(file -> missing(named(PATH_IN_COMMENT, comment(file)), file)))
                .isEmpty();
    }

    @Test
    void everyClassInTheCommentOfAPackageExists() throws IOException {
        List<String> named = namedInComments(CLASS_IN_COMMENT);
        assertThat(named).hasSizeGreaterThan(250);
        assertClassesExist(named);
    }

    @Test
    void everyClassAndAddressInTheDiagramExists() throws IOException {
        String diagram = named(DIAGRAM, CodeBlocks.read(ARCHITECTURE)).getFirst();
        assertClassesExist(named(CLASS_IN_DIAGRAM, diagram));
        assertThat(named(ADDRESS_IN_DIAGRAM, diagram))
                .isNotEmpty()
                .isSubsetOf(named(ADDRESS_IN_DIAGRAM, CodeBlocks.read(SOURCES.resolve("bus/Address.java"))));
    }

    private static void assertClassesExist(List<String> named) throws IOException {
        try (Stream<Path> files = Files.walk(SOURCES)) {
            Set<String> present =
                    files.map(file -> file.getFileName().toString()).collect(Collectors.toSet());
            assertThat(named)
                    .filteredOn(name -> !present.contains(name + ".java"))
                    .isEmpty();
        }
    }

    private static List<String> namedInComments(Pattern pattern) throws IOException {
        return packageComments().stream()
                .flatMap(file -> named(pattern, comment(file)).stream())
                .toList();
    }

    /** A package may call its neighbours by their last name. */
    @Test
    void everyPackageThatASentenceAboutImportsNamesExists() throws IOException {
        assertThat(importedFolders(SOURCES.resolve("monitor/alert/package-info.java")))
                .containsExactly("model", "tracking", "sources", "display");
        assertThat(packageComments())
                .allSatisfy(file -> assertThat(importedFolders(file))
                        .as("in %s", file)
                        .filteredOn(folder -> Stream.of(
                                        SOURCES,
                                        file.getParent(),
                                        file.getParent().getParent())
                                .noneMatch(root -> Files.isDirectory(root.resolve(folder))))
                        .isEmpty());
    }

    private static List<String> importedFolders(Path file) {
        return Stream.of(comment(file).split("\\. "))
                .filter(ABOUT_IMPORTS.asPredicate())
                .flatMap(sentence -> named(PACKAGE_IN_COMMENT, sentence).stream())
                .map(name -> name.replace('.', '/'))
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
    void everyFaultTestExists() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/test/java/io/tocsin/it"))) {
            assertThat(named(TEST, CodeBlocks.read(PAGES.resolve("tests.md"))))
                    .isNotEmpty()
                    .map(test -> test + ".java")
                    .isSubsetOf(files.map(file -> file.getFileName().toString()).toList());
        }
    }
}
