package io.tocsin.evaluate.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.tocsin.evaluate.RuleReview;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files in a rules folder that cannot be read, are no rule files, or have unusual line ends and encodings. */
class UnusualFilesTest {
    private static final String GOOD = "x.drl";

    @TempDir
    Path folder;

    private String rule;

    @BeforeEach
    void goodRule() throws IOException {
        rule = Files.readString(Path.of("rules/threshold/network.drl"));
        Files.writeString(folder.resolve(GOOD), rule);
    }

    private List<String> check() {
        return RuleReview.of(folder, false).problems().stream()
                .map(RuleProblem::toString)
                .toList();
    }

    @Test
    void otherEncodingIsReportedAtTheFirstInvalidByte() throws IOException {
        Files.write(folder.resolve("a.drl"), "package rules;\n// gr\u00fcn".getBytes(StandardCharsets.ISO_8859_1));
        assertThat(check()).containsExactly("a.drl:2:6: the file is not UTF-8 text: byte 0xfc; save it as UTF-8");
    }

    @Test
    void fileOfTenMegabytesIsNotRead() throws IOException {
        Files.write(folder.resolve("a.drl"), new byte[10_000_000]);
        assertThat(check()).containsExactly("a.drl:1:1: the file has 10000000 bytes; at most 1048576 are allowed");
    }

    @Test
    void foldersBelowAreLeftOutOnRequest() throws IOException {
        Files.writeString(Files.createDirectory(folder.resolve("below")).resolve("a.drl"), "no rule");
        assertThat(check()).isNotEmpty();
        assertThat(RuleReview.of(folder, true).problems()).isEmpty();
        assertThat(RuleReview.of(folder, true).files()).containsExactly(GOOD);
    }

    @Test
    void filesInTheDeepestAllowedFolderAreRead() throws IOException {
        Path deepest = Files.createDirectories(folder.resolve("1/2/3/4/5/6/7/8"));
        Files.move(folder.resolve(GOOD), deepest.resolve(GOOD));
        Files.writeString(Files.createDirectory(deepest.resolve("9")).resolve("a.drl"), "no rule");
        RuleReview review = RuleReview.of(folder, false);
        assertThat(review.files()).containsExactly("1/2/3/4/5/6/7/8/" + GOOD);
        assertThat(review.problems()).isEmpty();
    }

    @Test
    void linksAreFollowedUnlessBrokenOrCircular() throws IOException {
        Path shared = Files.createDirectory(folder.resolve("shared"));
        Files.move(folder.resolve(GOOD), shared.resolve(GOOD));
        Files.createSymbolicLink(folder.resolve("threshold"), shared);
        Files.createSymbolicLink(shared.resolve("again"), folder);
        Files.createSymbolicLink(folder.resolve("gone.drl"), folder.resolve("nothing.drl"));
        assertThat(check())
                .contains("gone.drl:1:1: is a symbolic link to a missing file; remove it, or restore its target")
                .anyMatch(problem ->
                        problem.contains("again:1:1: is a symbolic link to a folder that contains it; remove the link"))
                .anyMatch(problem -> problem.contains("is defined twice; the first is at "));
    }

    @Test
    void folderNamedLikeARuleFileIsReported() throws IOException {
        Files.createDirectory(folder.resolve("a.drl"));
        assertThat(check()).containsExactly("a.drl:1:1: is a folder with the name of a rule file; rename it");
    }

    @Test
    void fileWithoutReadPermissionIsReported() throws IOException {
        Path secret = Files.writeString(folder.resolve("a.drl"), rule);
        assertThat(secret.toFile().setReadable(false)).isTrue();
        assumeThat(Files.isReadable(secret)).as("root reads everything").isFalse();
        assertThat(check())
                .containsExactly("a.drl:1:1: cannot be read; check that it exists and that this user may read it");
    }

    @Test
    void emptyFileIsAnErrorAndOneWithoutRulesAWarning() throws IOException {
        Files.writeString(folder.resolve("a.drl"), "");
        Files.writeString(folder.resolve("b.drl"), " \n\t\n");
        Files.writeString(folder.resolve("c.drl"), "/* rule \"x\" when then end */\n// nothing\n");
        assertThat(check())
                .hasSize(3)
                .satisfiesExactly(
                        one -> assertThat(one).startsWith("a.drl:1:1: the file is empty; "),
                        one -> assertThat(one).startsWith("b.drl:1:1: the file is empty; "),
                        one -> assertThat(one).startsWith("c.drl:1:1: warning: contains no rule; "));
    }

    @Test
    void temporaryFilesOfEditorsAreSkipped() throws IOException {
        Files.writeString(folder.resolve(".x.drl"), "half a");
        Files.writeString(folder.resolve("x.drl~"), "half a");
        Files.createSymbolicLink(folder.resolve(".#x.drl"), Path.of("me@host.1234"));
        assertThat(check()).isEmpty();
    }

    @Test
    void columnsCountCharactersWhateverTheLineEndsAndTabs() throws IOException {
        String written = "\ufeff"
                + rule.replace("\"network at \"", "\"🚨 network at \" + $y").replace("    ", "\t");
        for (String ends : List.of("\n", "\r\n", "\r")) {
            Files.writeString(folder.resolve(GOOD), written.replace("\n", ends));
            assertThat(check()).singleElement().asString().startsWith("x.drl:17:30: $y is not bound; ");
        }
    }

    @Test
    void missingFolderIsOneError() {
        assertThat(RuleReview.of(folder.resolve("none"), false).problems())
                .extracting(RuleProblem::toString)
                .containsExactly(".:1:1: no such folder; rules.path names a folder with rule files");
    }

    @Test
    void filesWhoseNamesDifferInPunctuationAreBothLoaded() throws Exception {
        Files.writeString(folder.resolve("a-b.drl"), rule.replace("rule \"", "rule \"first "));
        Files.writeString(folder.resolve("a_b.drl"), rule.replace("rule \"", "rule \"second "));
        try (RuleSet book = RuleSet.load(folder)) {
            assertThat(book.session(java.util.Set.of())
                            .getKieBase()
                            .getKiePackage("rules")
                            .getRules())
                    .hasSize(6);
        }
    }
}
