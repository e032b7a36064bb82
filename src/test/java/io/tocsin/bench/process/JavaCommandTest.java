package io.tocsin.bench.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.LauncherFlags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JavaCommandTest {
    @TempDir
    Path folder;

    @Test
    void thisVersionRunsWithTheFlagsOfTheLauncher() throws IOException {
        assertThat(command(null))
                .containsAll(LauncherFlags.common())
                .containsAll(LauncherFlags.ofRun("serial"))
                .doesNotContain("-XX:+UseG1GC");
    }

    @Test
    void largeSiteRunsWithG1UnlessTheOptionsNameACollector() throws IOException {
        List<String> large = List.of(MemberSetup.CONCURRENT_GC, MemberSetup.LARGE_SITE);
        assertThat(new BenchContext.JavaCommand("").run(null, large, folder, folder))
                .containsAll(LauncherFlags.ofRun("g1"))
                .doesNotContain("-XX:+UseSerialGC");
        assertThat(new BenchContext.JavaCommand("-XX:+UseZGC").run(null, large, folder, folder))
                .contains("-XX:+UseZGC")
                .doesNotContain("-XX:+UseG1GC", "-XX:+UseSerialGC");
    }

    @Test
    void earlierVersionRunsWithoutTheFlagsThatItsLauncherLacks() throws IOException {
        assertThat(command(folder.resolve("tocsin.jar")))
                .contains("-XX:+UseG1GC")
                .doesNotContain("-XX:-UsePerfData");
    }

    @Test
    void versionWhoseFlagsCannotBeReadIsNotComparedWithout() throws IOException {
        Files.createFile(folder.resolve("tocsin-bench.jar"));
        assertThatThrownBy(() -> command(folder.resolve("tocsin.jar")))
                .isInstanceOf(BenchFault.class)
                .hasMessageContaining("tocsin-bench.jar: zip file is empty; copy it again");
    }

    private List<String> command(Path jar) throws IOException {
        return new BenchContext.JavaCommand("").run(jar, List.of(MemberSetup.CONCURRENT_GC), folder, folder);
    }
}
