package io.tocsin.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the source files of the page: size, preloading, no code from text. */
class PageSourcesTest {
    private static final Path FOLDER = Path.of("src/main/resources/io/tocsin/page");
    private static final int MAX_BYTES = 145_000;
    private static final int MAX_BYTES_ON_DEMAND = 75_000;
    private static final Pattern TEXT_BECOMES_CODE = Pattern.compile(
            "innerHTML|outerHTML|insertAdjacentHTML|document\\.write|\\beval\\(|new Function|unsafeHTML|unsafeSVG"
                    + "|createContextualFragment|DOMParser|setHTML|srcdoc|javascript:|setTimeout\\(['\"`]");
    private static final Pattern INLINE = Pattern.compile("\\sstyle=|<style|\\son[a-z]+\\s*=\\s*[\"'$]");

    static Stream<Path> files() throws IOException {
        try (Stream<Path> files = Files.walk(FOLDER)) {
            return files.filter(Files::isRegularFile).toList().stream();
        }
    }

    @Test
    void pageStaysSmall() {
        PageFiles page = PageFiles.read();
        String index = page.index().plain().toString();
        Map<Boolean, Integer> bytes = page.files().entrySet().stream()
                .collect(Collectors.partitioningBy(
                        file -> !index.contains("/" + file.getKey() + '"'),
                        Collectors.summingInt(file -> file.getValue().gzip().length())));
        assertThat(page.index().gzip().length() + bytes.get(false))
                .as("all that a browser loads to open the page, compressed")
                .isBetween(30_000, MAX_BYTES);
        assertThat(bytes.get(true))
                .as("the views that it loads when they are opened")
                .isLessThan(MAX_BYTES_ON_DEMAND);
    }

    @Test
    void everyFileIsServed() throws IOException {
        Set<String> named = PageFiles.read().files().keySet();
        String imports = Files.readString(FOLDER.resolve("page.css"));
        Set<String> there = files().map(file -> file.getFileName().toString())
                .filter(name -> !name.equals("index.html") && !imports.contains('"' + name + '"'))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(named.stream().filter(name -> !name.startsWith("lib/"))).containsExactlyInAnyOrderElementsOf(there);
    }

    @Test
    void namesAreUniqueAsUrlsLeaveOutTheFolder() throws IOException {
        assertThat(files().map(Path::getFileName)).doesNotHaveDuplicates();
    }

    @Test
    void indexPreloadsWhatThePageNeedsAtOnce() {
        PageFiles page = PageFiles.read();
        String preload = "<link rel=\"modulepreload\" href=\"assets/" + page.version() + "/";
        assertThat(page.index().plain().toString())
                .contains(
                        preload + "alert-list-view.js\">", preload + "sparkline.js\">", preload + "lib/lit-html.js\">")
                .doesNotContain("ways-view.js", "push-devices.js", preload + "app.js");
    }

    @ParameterizedTest
    @MethodSource("files")
    void noFileTurnsTextIntoCode(Path file) throws IOException {
        String text = Files.readString(file);
        assertThat(text).doesNotContainPattern(TEXT_BECOMES_CODE).doesNotContainPattern(INLINE);
        assertThat(text).as("nothing from elsewhere").doesNotContainPattern("(src|href)=\"?(https?:)?//");
    }

    @ParameterizedTest
    @MethodSource("files")
    void everyModuleHasAHeader(Path file) throws IOException {
        if (file.toString().endsWith(".js")) {
            assertThat(Files.readString(file)).startsWith("/**\n * ").containsPattern("\n \\* @module\n");
        }
    }
}
