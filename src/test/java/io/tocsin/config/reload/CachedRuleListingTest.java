package io.tocsin.config.reload;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.parse.RuleFolderListing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CachedRuleListingTest {
    private static final FileTime OLD = FileTime.fromMillis(1_000_000);

    @TempDir
    Path home;

    private int walks;
    private final CachedRuleListing listing = new CachedRuleListing(() -> {
        walks++;
        return RuleFolderListing.of(home.resolve("rules"), ".drl");
    });

    @BeforeEach
    void settle() throws IOException {
        Files.createSymbolicLink(home.resolve("rules"), version("first", "a.drl"));
        look(CachedRuleListing.LOOKS_TO_SETTLE + 1);
        walks = 0;
    }

    @Test
    void unchangedFolderIsSeldomWalked() {
        look(CachedRuleListing.WALK_EVERY);
        assertThat(walks).isOne();
    }

    @Test
    void newFileIsListedAtOnce() throws IOException {
        Files.createFile(home.resolve("rules/threshold/b.drl"));
        assertThat(listing.get().files()).containsOnlyKeys("threshold/a.drl", "threshold/b.drl");
    }

    @Test
    void swappedLinkIsFollowedAtOnceAlthoughTheTimesAreTheSame() throws IOException {
        Files.delete(home.resolve("rules"));
        Files.createSymbolicLink(home.resolve("rules"), version("second", "b.drl"));
        assertThat(listing.get().files()).containsOnlyKeys("threshold/b.drl");
    }

    @Test
    void newFileIsListedLaterWhereFoldersKeepNoTime() throws IOException {
        Files.createFile(home.resolve("rules/threshold/b.drl"));
        Files.setLastModifiedTime(home.resolve("rules/threshold"), OLD);
        look(CachedRuleListing.WALK_EVERY);
        assertThat(listing.get().files()).containsKey("threshold/b.drl");
    }

    private Path version(String name, String file) throws IOException {
        Path below = Files.createDirectories(home.resolve(name).resolve("threshold"));
        Files.createFile(below.resolve(file));
        Files.setLastModifiedTime(below, OLD);
        return Files.setLastModifiedTime(below.getParent(), OLD);
    }

    private void look(int times) {
        for (int i = 0; i < times; i++) {
            listing.get();
        }
    }
}
