package io.tocsin.platform.execute;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommandRunTest {
    @TempDir
    Path folder;

    /** As after a pause of this process that was longer than the time limit. */
    @Test
    void outputThatWaitsWhenTheTimeIsOverIsKept() throws Exception {
        Path written = folder.resolve("written");
        CommandRun run = CommandRun.start(List.of("sh", "-c", "echo waiting; touch " + written + "; sleep 300"));
        await().until(() -> Files.exists(written));
        assertThat(run.waitFor(Duration.ZERO, () -> false)).isFalse();
        assertThat(run.output()).isEqualTo("waiting\n");
        run.kill();
    }

    @Test
    void commandThatEndsBeforeItIsGivenUpHasEnded() throws Exception {
        CommandRun run = CommandRun.start(List.of("sh", "-c", "sleep 1; echo done"));
        boolean ended = run.waitFor(Duration.ofMinutes(1), () -> {
            await().until(() -> run.exitCode() == 0);
            return true;
        });
        assertThat(ended).isTrue();
        assertThat(run.output()).isEqualTo("done\n");
    }

    @Test
    void childrenThatStartWhileACommandIsKilledAreKilledToo() throws Exception {
        Path pids = folder.resolve("pids");
        String oneAfterAnother = "i=0; while [ $i -lt 300 ]; do i=$((i + 1)); sleep 300 & echo $! >> " + pids
                + "; sleep 0.01; done; wait";
        CommandRun run = CommandRun.start(List.of("sh", "-c", oneAfterAnother));
        await().until(() -> Files.size(pids) > 0);
        run.kill();
        List<Long> started =
                Files.readAllLines(pids).stream().map(Long::valueOf).toList();
        await().untilAsserted(() -> assertThat(started)
                .map(ProcessHandle::of)
                .filteredOn(Optional::isPresent)
                .filteredOn(one -> one.get().isAlive())
                .isEmpty());
    }
}
