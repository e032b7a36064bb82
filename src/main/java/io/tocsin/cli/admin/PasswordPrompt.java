package io.tocsin.cli.admin;

import io.tocsin.cli.output.Exit;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.platform.files.FileText;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a new password from a file, or twice from the terminal without echo. */
final class PasswordPrompt {
    private PasswordPrompt() {}

    /** The first line of a file; without a file, what the user types. */
    static String password(Path file, String name) {
        return file != null ? read(file) : prompted(name);
    }

    private static String read(Path file) {
        try {
            String first = FileText.decode(Files.readAllBytes(file))
                    .lines()
                    .findFirst()
                    .map(FileText::value)
                    .orElse("");
            if (first.isEmpty()) {
                throw Exit.failure("--password-file " + file + ": its first line is empty");
            }
            return first;
        } catch (FileText.UnknownEncodingException e) {
            throw Exit.failure("--password-file " + file + ": is not UTF-8 text");
        } catch (IOException e) {
            throw Exit.failure("--password-file " + file + ": " + FileErrors.reason(e));
        }
    }

    private static String prompted(String name) {
        Console console = System.console();
        if (console == null) {
            throw Exit.failure("no terminal to ask for a password; use --password-file");
        }
        char[] first = console.readPassword("Password for %s: ", name);
        char[] second = first == null ? null : console.readPassword("Repeat password: ");
        if (second == null) {
            throw Exit.failure("no password given; nothing was changed");
        }
        if (!new String(first).equals(new String(second))) {
            throw Exit.failure("the passwords do not match; nothing was changed");
        }
        return new String(first);
    }
}
