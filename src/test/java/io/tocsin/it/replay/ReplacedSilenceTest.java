package io.tocsin.it.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.it.PackagedJar.Result;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the commands say about a silence that an edit has given a new id. */
class ReplacedSilenceTest {
    @Test
    void formerIdDoesNotSeemToEndTheSilence(@TempDir Path home) {
        try (RecordedNights site = new RecordedNights(home, Path.of("rules"), Instant.parse("2026-03-02T02:00:00Z"))) {
            String former = site.run("silence", "add", "team=db", "--for", "1h", "--by", "ann", "-q")
                    .out()
                    .strip();
            assertThat(site.run("silence", "extend", former, "--for", "1h", "--by", "ann")
                            .all())
                    .doesNotContain("new id");
            assertThat(site.run("silence", "edit", former, "team=~db|web", "--by", "ann")
                            .err())
                    .contains("it has a new id, and " + former + " has ended");

            Result stale = site.run("silence", "expire", former, "--by", "bob");
            assertThat(stale.out()).isEmpty();
            assertThat(stale.err()).contains("nothing was expired", "ann has ended or replaced this silence");

            String successor = site.run("silence", "list", "-q").out().strip();
            assertThat(site.run("silence", "expire", successor, "--by", "bob").out())
                    .contains("expired " + successor);
        }
    }
}
