package io.tocsin.config.reload;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileWatcherTest {
    @TempDir
    Path home;

    private Path rules;
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private FileWatcher watcher;
    private long version;

    @BeforeEach
    void begin() throws IOException {
        rules = home.resolve("rules");
        write("threshold/memory.drl", "one");
        write("threshold/memory.scenario.yaml", "cases");
        watcher = FileWatcher.ofRules(rules, () -> now);
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(rules.resolve(name).getParent());
        Files.writeString(rules.resolve(name), text);
    }

    /** As often as it is looked at while nothing happens. */
    private void isReportedOnce() {
        assertThat(hasChanged()).isTrue();
        assertThat(hasChanged()).as("once").isFalse();
    }

    private void isNotReported() {
        assertThat(hasChanged()).isFalse();
        assertThat(hasChanged()).isFalse();
    }

    private boolean hasChanged() {
        long before = version;
        version = watcher.version();
        return version > before;
    }

    @Test
    void savedFileIsAChange() throws IOException {
        isNotReported();
        write("threshold/memory.drl", "two");
        isReportedOnce();
    }

    @Test
    void changeIsAcknowledgedAtOnceWithItsFiles() throws IOException {
        write("threshold/memory.drl", "two");
        write("trend/disk.drl", "new");
        isReportedOnce();
        assertThat(watcher.changedFiles()).containsExactly("threshold/memory.drl", "trend/disk.drl");
    }

    @Test
    void everyStateOfAFileThatIsStillWrittenIsAChange() throws IOException {
        for (int i = 0; i < 5; i++) {
            write("threshold/memory.drl", "more and more ".repeat(i + 1));
            assertThat(hasChanged()).isTrue();
        }
        isNotReported();
    }

    @Test
    void listingAnotherFileIsNoChangeAndHidesNone() throws IOException {
        SortedMap<String, Path> files = new TreeMap<>(Map.of("rule", rules.resolve("threshold/memory.drl")));
        watcher = new FileWatcher(() -> new FileWatcher.Listing(files, List.of()), () -> now);
        watcher.relist(() -> files.put("cases", rules.resolve("threshold/memory.scenario.yaml")));
        isNotReported();
        write("threshold/memory.drl", "two");
        watcher.relist(() -> files.remove("cases"));
        isReportedOnce();
    }

    @Test
    void changeWithoutAnotherSizeOrTimeIsDetected() throws IOException {
        Path file = rules.resolve("threshold/memory.drl");
        FileTime written = FileTime.from(now.minusSeconds(1));
        Files.setLastModifiedTime(file, written);
        isNotReported();
        Files.writeString(file, "two");
        Files.setLastModifiedTime(file, written);
        isReportedOnce();
    }

    @Test
    void changeWithoutAnotherSizeOrTimeIsDetectedAfterALongPause() throws IOException {
        Path file = rules.resolve("threshold/memory.drl");
        FileTime written = FileTime.from(now.minusSeconds(2));
        Files.setLastModifiedTime(file, written);
        isNotReported();
        Files.writeString(file, "two");
        Files.setLastModifiedTime(file, written);
        now = now.plus(ReloadSchedule.LOOK_SELDOM);
        isReportedOnce();
    }

    @Test
    void editorThatRenamesATemporaryFileIsReportedOnce() throws IOException {
        write("threshold/memory.drl~", "two");
        write("threshold/.memory.drl.swp", "x");
        Files.createSymbolicLink(rules.resolve("threshold/.#memory.drl"), Path.of("ann@host.77"));
        isNotReported();
        Files.move(
                rules.resolve("threshold/memory.drl~"),
                rules.resolve("threshold/memory.drl"),
                StandardCopyOption.REPLACE_EXISTING);
        isReportedOnce();
    }

    @Test
    void touchedFileIsNoChange() throws IOException {
        Files.setLastModifiedTime(rules.resolve("threshold/memory.drl"), FileTime.from(now.plusSeconds(9)));
        isNotReported();
        write("README.md", "no rule");
        isNotReported();
    }

    @Test
    void touchedFileIsAChangeForAWatcherOfSaves() throws IOException {
        Path file = rules.resolve("threshold/memory.drl");
        FileWatcher saves = FileWatcher.ofSaves(
                () -> new FileWatcher.Listing(new TreeMap<>(Map.of("memory", file)), List.of()), () -> now);
        assertThat(saves.hasChanged()).isFalse();

        Files.setLastModifiedTime(file, FileTime.from(now.plusSeconds(9)));

        assertThat(saves.hasChanged()).isTrue();
        assertThat(saves.changedFiles()).containsExactly("memory");
        assertThat(saves.hasChanged()).as("once").isFalse();
    }

    @Test
    void editThatIsRevertedHasNotTheFormerVersion() throws IOException {
        write("threshold/memory.drl", "two");
        isReportedOnce();
        write("threshold/memory.drl", "one");
        isReportedOnce();
    }

    @Test
    void newAndDeletedFilesAndScenariosAreChanges() throws IOException {
        write("threshold/cpu.drl", "new");
        isReportedOnce();
        Files.delete(rules.resolve("threshold/cpu.drl"));
        isReportedOnce();
        write("threshold/memory.scenario.yaml", "other cases");
        isReportedOnce();
    }

    @Test
    void folderThatVanishesAndComesBackIsTwoChanges() throws IOException {
        Files.move(rules, home.resolve("away"));
        isReportedOnce();
        Files.move(home.resolve("away"), rules);
        isReportedOnce();
    }

    @Test
    void linkToAnotherFolderIsAChange() throws IOException {
        Files.move(rules, home.resolve("v1"));
        Files.createDirectories(home.resolve("v2/threshold"));
        Files.writeString(home.resolve("v2/threshold/memory.drl"), "two");
        Files.createSymbolicLink(rules, Path.of("v1"));
        FileWatcher linked = FileWatcher.ofRules(rules, () -> now);
        watcher = linked;
        isNotReported();
        Files.createSymbolicLink(home.resolve("next"), Path.of("v2"));
        Files.move(home.resolve("next"), rules, StandardCopyOption.ATOMIC_MOVE);
        isReportedOnce();
    }

    @Test
    void loopOfLinksIsReportedOnce() throws IOException {
        Files.createSymbolicLink(rules.resolve("threshold/again"), rules);
        isReportedOnce();
        Files.createSymbolicLink(rules.resolve("self.drl"), Path.of("self.drl"));
        isReportedOnce();
        Files.delete(rules.resolve("threshold/again"));
        Files.delete(rules.resolve("self.drl"));
        isReportedOnce();
    }

    @Test
    void largeFileIsReportedOnce() throws IOException {
        write("threshold/large.drl", "x".repeat(3 << 20));
        isReportedOnce();
        isNotReported();
    }
}
