package io.tocsin.collect.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.model.CheckResult;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
class CommandProbeTest {
    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    Path dir;

    private Vertx vertx;

    @BeforeEach
    void start(Vertx vertx) {
        this.vertx = vertx;
    }

    @Test
    void exitCodeZeroPasses() throws Exception {
        ProbeResult answer = sh("echo fine", LONG_TIMEOUT);

        assertThat(answer.result()).isEqualTo(CheckResult.PASS);
        assertThat(answer.details()).containsEntry("exit_code", 0).containsEntry("command", "sh");
    }

    @Test
    void otherExitCodeFailsWithTheFirstLine() throws Exception {
        ProbeResult answer = sh("echo no quorum >&2; echo more; exit 3", LONG_TIMEOUT);

        assertThat(answer.result()).isEqualTo(CheckResult.FAIL);
        assertThat(answer.error()).isEqualTo("sh ended with exit code 3, expected 0: no quorum");
    }

    @Test
    void missingProgramFails() throws Exception {
        ProbeResult answer = check(List.of("/no/such/program", "secret"), LONG_TIMEOUT);

        assertThat(answer.result()).isEqualTo(CheckResult.FAIL);
        assertThat(answer.error())
                .contains("/no/such/program cannot be started", "No such file")
                .doesNotContain("secret");
    }

    @Test
    void commandThatDoesNotEndIsKilledWithItsChildren() throws Exception {
        Path pids = dir.resolve("pids");
        List<String> started = killed("echo $$ > " + pids + "; sleep 300 & echo $! >> " + pids + "; wait", pids);
        await().until(() -> started.stream().noneMatch(CommandProbeTest::runs));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void commandThatDoesNotEndIsKilledWithWhatItDetached() throws Exception {
        Path pids = dir.resolve("pids");
        String detached = "(setsid sleep 300 & echo $! >> " + pids + ")";
        List<String> started = killed(detached + "; echo $$ >> " + pids + "; sleep 300", pids);
        await().until(() -> started.stream().noneMatch(CommandProbeTest::runs));
    }

    @Test
    void endlessOutputNeitherBlocksNorGrows() throws Exception {
        assertThat(sh("yes | head -c 3000000", LONG_TIMEOUT).result()).isEqualTo(CheckResult.PASS);
        assertThat(sh("yes", Duration.ofMillis(300)).result()).isEqualTo(CheckResult.TIMEOUT);
    }

    @Test
    void childLeftInTheBackgroundIsNotWaitedFor() throws Exception {
        Path pid = dir.resolve("pid");
        ProbeResult answer = sh("sleep 60 & echo $! > " + pid + "; echo started", LONG_TIMEOUT);
        ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).ifPresent(ProcessHandle::destroyForcibly);

        assertThat(answer.result()).isEqualTo(CheckResult.PASS);
    }

    @Test
    void inputIsClosed() throws Exception {
        assertThat(check(List.of("cat"), LONG_TIMEOUT).result()).isEqualTo(CheckResult.PASS);
    }

    @Test
    void probeThatIsStoppedKillsItsCommand() throws Exception {
        Path pid = dir.resolve("pid");
        var probe = new CommandProbe(
                vertx,
                new ProbeSettings.Command(List.of("sh", "-c", "echo $$ > " + pid + "; exec sleep 300")),
                LONG_TIMEOUT);
        var asked = probe.check();
        await().until(() -> Files.exists(pid) && !Files.readString(pid).isBlank());
        probe.close();

        await().until(() -> !runs(Files.readString(pid).strip()));
        await().until(asked::isComplete);
    }

    /**
     * Runs a script that does not end until it is killed; returns the ids of its two processes, which it writes to a file. On a
     * busy machine a shell may need more time for that.
     */
    private List<String> killed(String script, Path pids) throws Exception {
        List<String> started = List.of();
        for (int seconds = 2; started.size() < 2 && seconds <= 32; seconds *= 2) {
            Files.deleteIfExists(pids);
            ProbeResult answer = sh(script, Duration.ofSeconds(seconds));
            assertThat(answer.result()).isEqualTo(CheckResult.TIMEOUT);
            assertThat(answer.error()).isEqualTo("sh did not end within " + seconds + "s and was killed");
            started = Files.exists(pids) ? Files.readAllLines(pids) : List.of();
        }
        assertThat(started).hasSize(2);
        return started;
    }

    private static boolean runs(String pid) {
        return ProcessHandle.of(Long.parseLong(pid)).map(ProcessHandle::isAlive).orElse(false);
    }

    private ProbeResult sh(String script, Duration timeout) throws Exception {
        return check(List.of("sh", "-c", script), timeout);
    }

    private ProbeResult check(List<String> words, Duration timeout) throws Exception {
        Probe probe = new CommandProbe(vertx, new ProbeSettings.Command(words), timeout);
        try {
            return probe.check().toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
        } finally {
            probe.close();
        }
    }
}
