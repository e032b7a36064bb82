package io.tocsin.evaluate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.cache.CacheFolder;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.platform.binary.RecordCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is known of checked DRL is kept in a folder. A file there that cannot be used costs time, and never changes a result. */
class CheckedRulesCacheTest {
    private static final String RULE = """
            import io.tocsin.model.*;
            import static io.tocsin.model.Rules.*;
            rule "%s"
            when
                %s
            then
                insertLogical(%s);
            end
            """;

    @TempDir
    private Path data;

    private Path folder;
    private final Map<String, String> texts = new TreeMap<>();

    /** The rules have no comments and nothing matches Idle, so there are problems of single files and of all together. */
    @BeforeEach
    void write() {
        folder = data.resolve("compiled");
        texts.put("most.drl", "// so that it is worth keeping\n".repeat(700) + "function double most() { return 60; }");
        texts.put("hot.drl", "declare Hot node : String end\ndeclare Idle node : String end");
        texts.put("a.drl", RULE.formatted("a", "$m : Metric(name == \"a\", value > most())", "new Hot($m.node())"));
        texts.put("b.drl", RULE.formatted("b", "$h : Hot(node != \"x\")", "Finding.of(\"hot\", $h).holdFor(\"2m\")"));
        texts.put(
                "c.drl",
                RULE.formatted("c", "$w : Window(metric == \"c\", over == \"5m\", mean < 1)", "new Idle($w.node())"));
    }

    private DrlFiles load(String build) {
        return new DrlFiles(new TreeMap<>(texts), new CacheFolder(folder, data, build));
    }

    private DrlSummary uncached() {
        return new DrlFiles(new TreeMap<>(texts), null).summary();
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }

    private void assertIsCheckedAgain(String build) {
        DrlFiles loaded = load(build);
        assertThat(loaded.isParsed()).isTrue();
        assertThat(loaded.summary()).isEqualTo(uncached());
    }

    @Test
    void warmCacheGivesTheSameWithoutParsing() {
        DrlFiles cold = load("1");
        DrlFiles warm = load("1");

        assertThat(cold.isParsed()).isTrue();
        assertThat(warm.isParsed()).isFalse();
        assertThat(warm.summary()).isEqualTo(cold.summary());
        assertThat(warm.summary().reviewProblems()).isNotEmpty();
        assertThat(warm.summary().factProblems().toString()).contains("no rule matches the fact Idle");
        assertThat(warm.declared().factType("Hot"))
                .isNotNull()
                .isSameAs(cold.declared().factType("Hot"));
        assertThat(warm.parsed().outlines()).hasSize(3);
    }

    @Test
    void editOfOneFileReachesTheOthers() {
        load("1");
        texts.compute("most.drl", (name, text) -> text.replace("60", "70"));
        assertThat(load("1").summary().compilable().get("a.drl")).contains("value > 70");

        texts.compute("hot.drl", (name, text) -> text.replaceFirst("node", "host"));
        assertThat(load("1").summary().errors().toString()).contains("b.drl", "Hot has no field \"node\"");
        assertIsCheckedAgain("1");
    }

    @Test
    void hintSuggestsAFunctionThatAnotherFileHasGotSince() {
        texts.compute("a.drl", (name, text) -> text.replace("most()", "leastt()"));
        DrlFiles before = load("1");
        texts.put("d.drl", "function double laestt() { return 1; }");

        assertThat(load("1").summary().errors().toString()).contains("laestt");
        assertThat(before.summary().errors().toString()).doesNotContain("laestt");
    }

    @Test
    void anotherBuildChecksAgain() throws IOException {
        load("1");
        assertIsCheckedAgain("2");
        assertThat(files()).hasSize(2);
    }

    @Test
    void damagedFileIsReplaced() throws IOException {
        load("1");
        Path file = files().getFirst();
        byte[] whole = Files.readAllBytes(file);
        byte[] flipped = whole.clone();
        flipped[whole.length / 3] ^= 1;
        for (byte[] damaged :
                List.of(new byte[0], "text".getBytes(), Arrays.copyOf(whole, whole.length / 2), flipped)) {
            Files.write(file, damaged);
            assertIsCheckedAgain("1");
            assertThat(file).hasBinaryContent(whole);
        }
    }

    @Test
    void soundFileWithAnotherContentIsReplaced() {
        String key = load("1").key();
        new CacheFolder(folder, data, "1")
                .write(key, ".checked", RecordCodec.encode(uncached().files().get("a.drl")));
        assertIsCheckedAgain("1");
        assertThat(load("1").isParsed()).isFalse();
    }

    @Test
    void folderThatCannotBeWrittenCostsOnlyTime() throws IOException {
        Files.writeString(folder, "a file is in the way");
        load("1");
        assertIsCheckedAgain("1");
    }

    @Test
    void fileThatOthersMayWriteToIsNotRead() throws IOException {
        load("1");
        Files.setPosixFilePermissions(files().getFirst(), PosixFilePermissions.fromString("rw-rw-rw-"));
        assertIsCheckedAgain("1");
    }

    @Test
    void defaultRulesComeAsACheckWouldFindThem() {
        Map<String, String> defaults =
                new TreeMap<>(RuleFolder.read(Path.of("rules"), false).texts());
        defaults.keySet().removeIf(RuleFolder::isTable);
        DrlSummary checked = DrlSummary.of(ParsedDrl.of(defaults, any -> null));

        assertThat(new DrlFiles(defaults, null).summary().equals(checked)).isTrue();
        assertThat(RecordCodec.decode(RecordCodec.encode(checked), DrlSummary.class)
                        .equals(checked))
                .isTrue();
    }
}
