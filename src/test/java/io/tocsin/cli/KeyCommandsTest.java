package io.tocsin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.cli.CliFixture.Result;
import io.tocsin.client.MemberKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that write the key of members and applications. */
class KeyCommandsTest {
    private final CliFixture cli = new CliFixture();
    private Path file;

    @BeforeEach
    void name(@TempDir Path folder) {
        file = folder.resolve("secrets/members.pem");
    }

    private Result key(String command) {
        return cli.run("key", command, file.toString());
    }

    @Test
    void keyIsCreatedForItsOwnerAloneAndNeverOverwritten() throws IOException {
        Result created = key("create");
        String id = MemberKey.read(file).id();
        assertThat(created.out()).isEqualTo("created key " + id + " in " + file + "\n");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");

        Result again = key("create");
        assertThat(again.code()).isEqualTo(1);
        assertThat(again.err()).contains("exists already", "tocsin key rotate");
        assertThat(MemberKey.read(file).id()).isEqualTo(id);
    }

    @Test
    void changeHasTwoStepsInTheirOrderAndKeepsThePermissions() throws IOException {
        assertThat(key("rotate").err()).contains("does not exist");
        key("create");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        String former = MemberKey.read(file).id();
        assertThat(key("finish").err()).contains("accepts no former key");

        Result rotated = key("rotate");
        String next = MemberKey.read(file).id();
        assertThat(next).isNotEqualTo(former);
        assertThat(rotated.out()).contains("now has key " + next + ", and still accepts " + former);
        assertThat(key("rotate").err()).contains("is in the middle of a change");

        assertThat(key("finish").out()).contains("now accepts only key " + next);
        assertThat(MemberKey.read(file).acceptsFormer()).isFalse();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-r-----");
    }
}
