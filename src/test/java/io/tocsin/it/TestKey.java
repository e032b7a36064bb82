package io.tocsin.it;

import io.tocsin.client.MemberKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The key of the members that tests start, as a new cluster needs one. */
public final class TestKey {
    public static final Path FILE = create();

    private TestKey() {}

    private static Path create() {
        try {
            Path file = Files.createTempFile("members", ".pem");
            file.toFile().deleteOnExit();
            return Files.writeString(file, MemberKey.generate().fileText());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
