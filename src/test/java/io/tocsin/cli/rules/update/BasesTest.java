package io.tocsin.cli.rules.update;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.cli.rules.update.UpdatePlan.Entry;
import io.tocsin.cli.rules.update.UpdatePlan.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The history of one table in a small product. The second release adds the row b and nothing else, so no text shows whether a file
 * without that row has lost it or never had it. The present build adds the row c.
 */
class BasesTest {
    private static final String TABLE = "rules/t.csv";
    private static final String HEADER = "alert,metric,limit\n";
    private static final String A = "a,first,1\n";
    private static final String EDITED_A = "a,first,5\n";
    private static final String B = "b,second,2\n";
    private static final String C = "c,third,3\n";
    private static final String KEPT = HEADER + "kept,any,0\n";

    private static final Map<String, String> FIRST = release(1, A);
    private static final Map<String, String> SECOND = release(2, A + B);
    private static final Map<String, String> THIRD = release(3, A + B + C);

    private final DefaultFiles second = product(List.of(FIRST), SECOND);
    private final DefaultFiles third = product(List.of(FIRST, SECOND), THIRD);

    @TempDir
    Path home;

    private int updates;

    private static Map<String, String> release(int number, String rows) {
        return Map.of(TABLE, KEPT + rows, "rules/x.md", "x" + number, "rules/y.md", "y" + number);
    }

    /** The defaults of a build after some releases, which are named r1, r2 and so on. */
    static DefaultFiles product(List<Map<String, String>> releases, Map<String, String> shipped) {
        List<String> lines = new ArrayList<>();
        for (int at = 0; at < releases.size(); at++) {
            for (Map.Entry<String, String> file : releases.get(at).entrySet()) {
                lines.add("r" + (at + 1) + " " + DefaultFiles.hash(file.getValue()) + " " + file.getKey());
            }
        }
        return new DefaultFiles(
                lines,
                name -> releases.stream()
                        .filter(files -> files.containsKey(name))
                        .map(files -> files.get(name))
                        .toList(),
                shipped);
    }

    /** Writes files as git or apt does, without a word to the record. */
    private void put(Map<String, String> release, String rows) throws IOException {
        Files.createDirectories(home.resolve("rules"));
        for (String name : release.keySet()) {
            Files.writeString(home.resolve(name), release.get(name));
        }
        edit(rows);
    }

    private void edit(String rows) throws IOException {
        Files.writeString(home.resolve(TABLE), KEPT + rows);
    }

    private String rows() throws IOException {
        return Files.readString(home.resolve(TABLE)).substring(KEPT.length());
    }

    private UpdatePlan update(DefaultFiles defaults, Map<String, String> named) throws IOException {
        Installation site = Installation.below(home);
        UpdatePlan plan = UpdatePlan.of(site, defaults, List.of(), named);
        new UpdateWriter(site, plan, home.resolve("copies" + updates++)).write();
        return plan;
    }

    private UpdatePlan update(DefaultFiles defaults) throws IOException {
        return update(defaults, Map.of());
    }

    private void assertInDoubt(String rows) throws IOException {
        for (int run = 1; run <= 2; run++) {
            assertThat(update(third).kept())
                    .singleElement()
                    .satisfies(kept -> assertThat(kept.merge().doubts()).containsExactly("the row b"));
            assertThat(rows()).isEqualTo(rows);
        }
    }

    @Test
    void fileInAFolderOfTheFirstReleaseNeedsNoRecord() throws IOException {
        put(FIRST, EDITED_A);
        update(third);
        assertThat(rows()).isEqualTo(EDITED_A + B + C);
    }

    @Test
    void fileThatHasTheNewerRowNeedsNoRecord() throws IOException {
        put(SECOND, B);
        update(third);
        assertThat(rows()).isEqualTo(B + C);
    }

    @Test
    void missingRowIsInDoubtWithoutARecordUntilTheUserNamesTheBase() throws IOException {
        for (String rows : List.of(A, EDITED_A)) {
            for (String base : List.of("r1", "r2")) {
                Files.deleteIfExists(home.resolve("rules/.bases"));
                put(SECOND, rows);
                assertInDoubt(rows);

                update(third, Map.of(TABLE, third.versionIn(TABLE, base)));
                assertThat(update(third).kept()).isEmpty();
                assertThat(rows()).isEqualTo(rows + (base.equals("r1") ? B : "") + C);
            }
        }
    }

    @Test
    void withARecordADeletedRowStaysAwayEvenIfTheFileIsThenAsAnEarlierReleaseHadIt() throws IOException {
        put(SECOND, A + B);
        update(second);
        edit(A);
        assertThat(update(second).changes()).isEmpty();
        update(third);
        assertThat(rows()).isEqualTo(A + C);
    }

    @Test
    void baseOfAKeptFileStaysWhileItsFolderMovesOn() throws IOException {
        String ownB = "b,second,9\n";
        put(FIRST, A + ownB);
        assertThat(update(second).kept()).extracting(Entry::name).containsExactly(TABLE);
        edit(EDITED_A);
        update(third);
        assertThat(rows()).isEqualTo(EDITED_A + B + C);
    }

    @Test
    void rowThatWasDeletedAfterGitBroughtItDoesNotReturnByAStaleRecord() throws IOException {
        put(FIRST, A);
        update(product(List.of(), FIRST));
        put(SECOND, EDITED_A);
        assertInDoubt(EDITED_A);
    }

    @Test
    void folderThatGitHasSetBackGetsTheRowsAgain() throws IOException {
        put(FIRST, EDITED_A);
        update(third);
        put(FIRST, EDITED_A);
        update(third);
        assertThat(rows()).isEqualTo(EDITED_A + B + C);
    }

    @Test
    void oneFileThatIsAgainAsBeforeTheUpdateIsInDoubt() throws IOException {
        put(FIRST, EDITED_A);
        update(second);
        edit(EDITED_A);
        assertInDoubt(EDITED_A);
    }

    @Test
    void rowCopiedFromANewerReleaseDoesNotMakeTheOthersDeleted() throws IOException {
        put(FIRST, A + C);
        assertInDoubt(A + C);
    }

    @Test
    void memberThatPullsWhatAnotherHasMergedHasNothingLeftToDo() throws IOException {
        put(FIRST, EDITED_A);
        update(product(List.of(), FIRST));
        put(THIRD, EDITED_A + B + C);
        UpdatePlan plan = update(third);
        assertThat(plan.changes()).isEmpty();
        assertThat(plan.kept()).isEmpty();
    }

    @Test
    void fileThatAptKeepsThroughTwoUpgradesStillHasItsBase() throws IOException {
        put(FIRST, EDITED_A);
        for (DefaultFiles build : List.of(second, third)) {
            Path before = home.resolve("before" + updates++);
            Files.createDirectories(before.resolve("rules"));
            for (String name : home.resolve("rules").toFile().list()) {
                Files.copy(home.resolve("rules/" + name), before.resolve("rules/" + name));
            }
            put(build == second ? SECOND : THIRD, rows());
            BaseRecorder.recordUpgrade(before, home, build);
            edit(rows().replace("5", "55"));
        }
        update(third);
        assertThat(rows()).isEqualTo("a,first,5555\n" + B + C);
    }

    @Test
    void recordThatIsDamagedOrOfALaterBuildCountsAsMissing() throws IOException {
        put(SECOND, EDITED_A + B);
        update(second);
        Path record = home.resolve("rules/.bases");
        Files.writeString(record, "<<<<<<< HEAD\n" + Files.readString(record));
        edit(EDITED_A);
        assertThat(UpdatePlan.of(Installation.below(home), third).ignoredRecords())
                .singleElement()
                .asString()
                .startsWith(record + ":1: is damaged");
        assertInDoubt(EDITED_A);

        put(SECOND, EDITED_A);
        Files.writeString(record, "0123456789abcdef " + DefaultFiles.hash(KEPT + EDITED_A) + " t.csv\n");
        assertInDoubt(EDITED_A);
    }

    @Test
    void deletedFileStaysAwayAlthoughNoOtherFileProvesItsRelease() throws IOException {
        Map<String, String> withFile = new TreeMap<>(FIRST);
        withFile.put("rules/new.csv", HEADER + B);
        DefaultFiles build = product(List.of(FIRST), withFile);
        put(FIRST, A);
        update(build);
        Files.delete(home.resolve("rules/new.csv"));
        for (int run = 1; run <= 2; run++) {
            assertThat(update(build).entries()).extracting(Entry::outcome).containsExactly(Outcome.DELETED);
        }
    }
}
