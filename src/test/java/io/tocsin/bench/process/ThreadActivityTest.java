package io.tocsin.bench.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ThreadActivityTest {
    @TempDir
    Path tasks;

    @Test
    void wakeUpsAreThoseOfThreadsThatRemainOrAreNew() throws IOException {
        thread("1", 100);
        thread("2", 5000);
        ThreadActivity before = ThreadActivity.in(tasks);
        thread("1", 130);
        Files.delete(tasks.resolve("2/status"));
        thread("3", 4);
        ThreadActivity after = ThreadActivity.in(tasks);
        assertThat(after.threads()).isEqualTo(2);
        assertThat(after.wakeUpsSince(before)).isEqualTo(34);
    }

    @Test
    void otherSystemsHaveNoFigures() throws IOException {
        ThreadActivity none = ThreadActivity.in(tasks.resolve("missing"));
        assertThat(none.threads()).isNaN();
        assertThat(none.wakeUpsSince(none)).isNaN();
    }

    private void thread(String id, int sleeps) throws IOException {
        Files.writeString(
                Files.createDirectories(tasks.resolve(id)).resolve("status"),
                "Name:\tjava\nvoluntary_ctxt_switches:\t" + sleeps + "\nnonvoluntary_ctxt_switches:\t9\n");
    }
}
