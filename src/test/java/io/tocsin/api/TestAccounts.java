package io.tocsin.api;

import io.tocsin.api.access.AccountsSettings;
import io.tocsin.api.access.Role;
import io.tocsin.platform.secret.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;

/** Account files for tests, with a user and a token for every role, named after the role. */
final class TestAccounts {
    static final String PASSWORD = "correct horse SECRETMARK";

    /** A hash of the password with a low cost, as many tests log in. */
    static final String HASH = at.favre.lib.crypto.bcrypt.BCrypt.withDefaults().hashToString(4, PASSWORD.toCharArray());

    final Path users;
    final Path tokens;

    TestAccounts(Path folder) throws Exception {
        users = folder.resolve("users");
        tokens = folder.resolve("tokens");
        StringBuilder people = new StringBuilder("# people\n");
        StringBuilder programs = new StringBuilder("# programs\n\n");
        for (String role : Role.NAMES) {
            people.append(role)
                    .append(' ')
                    .append(role)
                    .append(' ')
                    .append(HASH)
                    .append('\n');
            programs.append(tokenLine(role, role)).append('\n');
        }
        Files.writeString(users, people);
        Files.writeString(tokens, programs);
    }

    static String token(String name) {
        return "tocsin_" + name + ".SECRETMARK" + "x".repeat(33);
    }

    static String tokenLine(String name, String role) throws Exception {
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(token(name).getBytes());
        return name + " " + role + " sha256:" + HexFormat.of().formatHex(hash);
    }

    /** Changes a file in one step, as the API may read it at any time. */
    static void replace(Path file, String content) throws IOException {
        Path next = Files.writeString(file.resolveSibling(file.getFileName() + ".next"), content);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    void addToken(String line) throws IOException {
        Files.writeString(tokens, line + "\n", StandardOpenOption.APPEND);
    }

    AccountsSettings settings() {
        return new AccountsSettings(users, tokens, Secret.of("SECRETMARK".repeat(4)), null, Duration.ofHours(12), null);
    }

    HttpSettings http() {
        return HttpFixtures.httpSettings("127.0.0.1", 0, false, 0, null, settings());
    }
}
