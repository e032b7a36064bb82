package io.tocsin.platform.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JarOverwriteDetectorTest {
    @TempDir
    Path folder;

    @Test
    void onlyAnOverwrittenFileEndsTheProcess() throws Exception {
        Path jar = Files.writeString(folder.resolve("tocsin.jar"), "classes of one build");
        JarOverwriteDetector program = new JarOverwriteDetector(jar);
        assertThat(program.overwritten()).isFalse();

        Files.setLastModifiedTime(jar, FileTime.fromMillis(1));
        assertThat(program.overwritten()).as("touched").isFalse();

        Path other = Files.writeString(folder.resolve("other.jar"), "classes of the next build");
        Files.copy(jar, folder.resolve("kept.jar"));
        Files.move(other, jar, StandardCopyOption.REPLACE_EXISTING);
        assertThat(program.overwritten()).as("replaced by another file").isFalse();
        Files.delete(jar);
        assertThat(program.overwritten()).as("deleted").isFalse();

        JarOverwriteDetector kept = new JarOverwriteDetector(folder.resolve("kept.jar"));
        Files.writeString(folder.resolve("kept.jar"), "half of", StandardOpenOption.TRUNCATE_EXISTING);
        Files.setLastModifiedTime(folder.resolve("kept.jar"), FileTime.fromMillis(2));
        assertThat(kept.overwritten()).as("written over").isTrue();
    }
}
