package io.tocsin.api.access;

import io.tocsin.model.Sha256;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.platform.files.FileText;
import io.tocsin.platform.secret.Tokens;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;

/** The key that signs sessions: the configured one, or a random one that is created once and kept in a file. */
public final class SessionKey {
    private static final int BYTES = 32;

    private final byte[] key;
    private final String problem;

    private SessionKey(byte[] key, String problem) {
        this.key = key;
        this.problem = problem;
    }

    /** Reads the key, or creates it. Blocks. */
    public static SessionKey of(AccountsSettings settings) {
        if (settings.sessionKey() != null) {
            return new SessionKey(settings.sessionKey().reveal().getBytes(StandardCharsets.UTF_8), null);
        }
        Path file = settings.keyFile();
        if (file == null) {
            return new SessionKey(Tokens.random(BYTES), null);
        }
        try {
            if (!Files.exists(file)) {
                create(file);
            }
            String key = FileText.value(Files.readAllBytes(file));
            if (key.length() >= AccountsSettings.MIN_KEY_LENGTH) {
                return new SessionKey(key.getBytes(StandardCharsets.UTF_8), null);
            }
            return temporary(file, "is too short; delete it, and the next start creates another");
        } catch (IOException fault) {
            return temporary(file, "cannot be read or created: " + Text.clean(FileErrors.reason(fault)));
        }
    }

    private static SessionKey temporary(Path file, String why) {
        return new SessionKey(
                Tokens.random(BYTES),
                "session key " + Text.clean(file.toString()) + " " + why
                        + "; until then a restart ends all sessions, and links to answer notifications");
    }

    private static void create(Path file) throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        Files.createDirectories(folder);
        Path fresh = Files.createTempFile(
                folder,
                "session",
                ".new",
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try {
            Files.writeString(fresh, HexFormat.of().formatHex(Tokens.random(BYTES)));
            // unlike a move, a link never replaces an existing file
            Files.createLink(file, fresh);
        } catch (FileAlreadyExistsException another) {
            // another process created the key at the same time: use that one
            return;
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    byte[] key() {
        return key;
    }

    /** Why a random key is not kept; null if it is. */
    public String problem() {
        return problem;
    }

    /** A key for another purpose; it tells nothing about this one. */
    public byte[] derive(String purpose) {
        return sign(key, "key for " + purpose);
    }

    /** Sixteen hex digits by which members compare their keys. It is no secret. */
    public String fingerprint() {
        return HexFormat.of().formatHex(derive("comparing members"), 0, 8);
    }

    /** The HMAC-SHA256 of a text. */
    public static byte[] sign(byte[] key, String text) {
        return Sha256.hmac(key, text.getBytes(StandardCharsets.UTF_8));
    }
}
