package io.tocsin.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The file of the key, as it is written, copied and damaged. */
class MemberKeyTest {
    private final MemberKey key = MemberKey.generate().rotated();

    @TempDir
    Path folder;

    private MemberKey read(byte[] content) throws IOException {
        return MemberKey.read(Files.write(folder.resolve("members.pem"), content));
    }

    private MemberKey read(String text) throws IOException {
        return read(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void keySurvivesEditorsAndAnotherOrderOfItsBlocks() throws IOException {
        String text = key.fileText();
        String reversed = key.privatePem() + MemberKey.pem(key.trusted().get(1)) + MemberKey.pem(key.certificate());
        for (MemberKey copy : List.of(
                read(text),
                read("\ufeff" + text.replace("\n", "\r\n")),
                read(text.getBytes(StandardCharsets.UTF_16)),
                read(text.indent(4).stripTrailing()),
                read(reversed))) {
            assertThat(copy.fileText()).isEqualTo(text);
        }
    }

    @Test
    void fileThatIsCutOffAnywhereIsRefused() {
        String text = key.fileText().strip();
        for (int length = 0; length < text.length(); length++) {
            String part = text.substring(0, length);
            assertThatThrownBy(() -> read(part))
                    .as("%d characters", length)
                    .isInstanceOf(IOException.class)
                    .hasMessageContainingAll("members.pem", "is cut off; copy the whole file");
        }
    }

    @Test
    void otherMistakesAreNamedWithoutTheContent() {
        String certificate = MemberKey.pem(key.certificate());
        String secret = key.privatePem().lines().toList().get(1);
        assertThatThrownBy(() -> read(certificate + MemberKey.generate().privatePem()))
                .hasMessageContaining("lacks the certificate of its private key");
        assertThatThrownBy(() -> read(key.fileText() + MemberKey.generate().fileText()))
                .hasMessageContaining("has several private keys");
        assertThatThrownBy(() -> read(key.fileText().replace(secret, secret.substring(8))))
                .hasMessageContaining("is damaged")
                .hasMessageNotContaining(secret.substring(8))
                .hasNoCause();
        assertThatThrownBy(() -> read(new byte[] {(byte) 0xc3, 0x28})).hasMessageContaining("is damaged");
        assertThatThrownBy(() -> read(new byte[100_000])).hasMessageContaining("is too large");
        assertThatThrownBy(() -> MemberKey.read(folder)).hasMessageContaining("is not a file that this user can read");
    }

    @Test
    void clientDoesNotStartWithoutItsKey() {
        Path missing = folder.resolve("none.pem");
        assertThatThrownBy(() ->
                        TocsinClient.builder("127.0.0.1:1").keyFile(missing).join())
                .isInstanceOf(IllegalStateException.class)
                .hasMessageStartingWith("keyFile: " + missing + " does not exist");
    }
}
