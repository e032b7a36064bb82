package io.tocsin.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Releases;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Every page and heading of the documentation that pages, settings and messages refer to exists. */
class LinksTest {
    private static final Pattern CODE = Pattern.compile("(?ms)^```.*?^```$");
    private static final Pattern LINK = Pattern.compile("](?:\\(|: )([^)\\s]+)|(?:href|src)=\"([^\"]+)\"");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

    private static final Pattern MENTION = Pattern.compile("docs/(?!runbooks/x\\.md)[\\w/-]+\\.md(#[\\w-]+)?");

    private static final Map<Path, Set<String>> ANCHORS = new ConcurrentHashMap<>();

    static Set<Path> pages() throws IOException {
        try (Stream<Path> files =
                Stream.of("docs", "rules", "docker", ".github").flatMap(folder -> below(folder, ".md"))) {
            return Stream.concat(Stream.of(Path.of("README.md"), Path.of("CHANGELOG.md")), files)
                    .collect(Collectors.toSet());
        }
    }

    private static Stream<Path> below(String folder, String ending) {
        try (Stream<Path> files = Files.walk(Path.of(folder))) {
            return files.filter(file -> file.toString().endsWith(ending)).toList().stream();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private static String prose(Path page) {
        return CODE.matcher(CodeBlocks.read(page)).replaceAll("");
    }

    /** The anchors that GitHub gives to the headings of a page. */
    private static Set<String> anchors(Path page) {
        return HEADING.matcher(prose(page))
                .results()
                .map(heading -> heading.group(1)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\p{N} _-]", "")
                        .replace(' ', '-'))
                .collect(Collectors.toSet());
    }

    @Test
    void everyRelativeLinkLeadsToAFileAndItsHeading() throws IOException {
        assertThat(pages()).hasSizeGreaterThan(40).allSatisfy(LinksTest::assertLinksWork);
    }

    @Test
    void linksAlsoWorkInTheManualOfARelease(@TempDir Path release) throws IOException, InterruptedException {
        Process copy = new ProcessBuilder("sh", "src/package/copy-manual.sh", release.toString())
                .redirectErrorStream(true)
                .start();
        String said = new String(copy.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(copy.waitFor()).as(said).isZero();
        assertThat(below(release.toString(), ".md")).hasSizeGreaterThan(40).allSatisfy(LinksTest::assertLinksWork);
    }

    /** The relative links of a page, as they are written. */
    private static Stream<String> targets(Path page) {
        return LINK.matcher(prose(page))
                .results()
                .map(link -> link.group(1) == null ? link.group(2) : link.group(1))
                .filter(target -> !target.matches("\\w+:.*"));
    }

    private static void assertLinksWork(Path page) {
        targets(page)
                .forEach(target ->
                        assertLeadsSomewhere(target, page, file -> file.isEmpty() ? page : page.resolveSibling(file)));
    }

    private static void assertLeadsSomewhere(String target, Path from, Function<String, Path> resolve) {
        int hash = target.indexOf('#');
        Path to = resolve.apply(hash < 0 ? target : target.substring(0, hash)).normalize();
        assertThat(to).as("%s in %s", target, from).exists();
        if (hash >= 0) {
            assertThat(ANCHORS.computeIfAbsent(to, LinksTest::anchors))
                    .as("%s in %s", target, from)
                    .contains(target.substring(hash + 1));
        }
    }

    @Test
    void everyPageThatSettingsRulesAndMessagesNameExists() {
        assertThat(Stream.of(below("config", ".yaml"), below("rules", ".drl"), below("src/main", ".java"))
                        .flatMap(files -> files))
                .hasSizeGreaterThan(100)
                .allSatisfy(file -> MENTION.matcher(CodeBlocks.read(file))
                        .results()
                        .forEach(mention -> assertLeadsSomewhere(mention.group(), file, Path::of)));
    }

    /** Users keep their rule folders through an upgrade, and the alerts of those rules link to these runbooks. */
    @ParameterizedTest
    @FieldSource("io.tocsin.Releases#ALL")
    void runbooksThatReleasedRulesNameStay(String release) {
        assertThat(below(Releases.rules(release).toString(), "")
                        .filter(Files::isRegularFile)
                        .flatMap(file -> MENTION.matcher(CodeBlocks.read(file)).results())
                        .map(MatchResult::group)
                        .filter(place -> place.startsWith("docs/runbooks/"))
                        .distinct())
                .isNotEmpty()
                .allSatisfy(runbook -> assertLeadsSomewhere(runbook, Path.of(release), Path::of));
    }

    @Test
    void pagesAboutRestoringNameTheDataFolderOfTheService() throws IOException {
        String unit = Files.readString(Path.of("src/package/tocsin.service"));
        String data = unit.replaceFirst("(?s).*\\nExecStart=tocsin run (--data \\S+)\\n.*", "$1");
        assertThat(pages())
                .filteredOn(page -> CodeBlocks.read(page).contains("\n./tocsin restore "))
                .isNotEmpty()
                .allSatisfy(page -> assertThat(CodeBlocks.read(page))
                        .containsPattern("cd /etc/tocsin && sudo tocsin restore \\S+ " + data + "\\b"));
    }

    @Test
    void everyPageIsAtMostTwoLinksAwayFromTheIndex() {
        Path index = Path.of("docs/README.md");
        assertThat(linkedPages(Path.of("README.md"))).contains(index);
        Set<Path> reached = linkedPages(index)
                .flatMap(overview -> Stream.concat(Stream.of(overview), linkedPages(overview)))
                .collect(Collectors.toSet());
        assertThat(below("docs", ".md"))
                .filteredOn(page -> !page.equals(index) && !page.startsWith("docs/runbooks"))
                .hasSizeGreaterThan(20)
                .filteredOn(page -> !reached.contains(page))
                .as("pages that neither the index nor one of its overviews links to")
                .isEmpty();
    }

    private static Stream<Path> linkedPages(Path page) {
        return targets(page)
                .map(target -> target.replaceFirst("#.*", ""))
                .filter(file -> file.endsWith(".md"))
                .map(file -> page.resolveSibling(file).normalize());
    }
}
