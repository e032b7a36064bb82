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

/** {@code docs/development/architecture.md} names files, packages and tests that exist, and every package of the product. */
class ArchitectureDocTest {
    private static final Path DOC = Path.of("docs/development/architecture.md");
    private static final Path SOURCES = Path.of("src/main/java/io/tocsin");
    private static final List<Path> ROOTS = List.of(Path.of(""), SOURCES, Path.of("src/main/resources/io/tocsin"));
    private static final Pattern PATH = Pattern.compile("`([\\w-]+(?:/[\\w.-]+)*(?:/|\\.(?:java|js|css|sql|md)))`");
    private static final Pattern PACKAGE = Pattern.compile("(?m)^\\| `([a-z]+)` \\|");
    private static final Pattern TEST = Pattern.compile("`(\\w+IT)`");

    private static Set<String> named(Pattern pattern) {
        return named(pattern, CodeBlocks.read(DOC));
    }

    private static Set<String> named(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(found -> found.group(1)).collect(Collectors.toSet());
    }

    @Test
    void everyPathExists() {
        assertThat(named(PATH))
                .hasSizeGreaterThan(60)
                .allSatisfy(path -> assertThat(ROOTS).as(path).anyMatch(root -> Files.exists(root.resolve(path))));
    }

    @Test
    void everyPackageIsListed() throws IOException {
        try (Stream<Path> folders = Files.list(SOURCES)) {
            assertThat(named(PACKAGE, CodeBlocks.section(DOC, "Packages")))
                    .isEqualTo(folders.filter(Files::isDirectory)
                            .map(folder -> folder.getFileName().toString())
                            .collect(Collectors.toSet()));
        }
    }

    @Test
    void everyFaultTestExists() {
        assertThat(named(TEST, CodeBlocks.read(DOC.resolveSibling("tests.md"))))
                .isNotEmpty()
                .allSatisfy(test -> assertThat(Path.of("src/test/java/io/tocsin/it", test + ".java"))
                        .exists());
    }
}
