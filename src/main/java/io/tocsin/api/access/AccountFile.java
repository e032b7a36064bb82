package io.tocsin.api.access;

import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.platform.files.FileText;
import io.tocsin.platform.files.NewFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * A file with one account per line; lines that start with {@code #} are comments. A change writes a new file and moves
 * it into place, so that readers never see half a change.
 *
 * <p>The comment {@code # NAME created=TIME} directly above an account says when it was created. It is no word of the account's line,
 * because 0.3.0 refuses a line with a word that it does not know.
 *
 * @param <A> the kind of account
 */
final class AccountFile<A extends Account> {
    @Limit("bytes of a file of users or tokens")
    private static final long MAX_BYTES = 4 << 20;

    private final Path path;
    private final BiFunction<String[], Instant, A> reader;

    private AccountFile(Path path, BiFunction<String[], Instant, A> reader) {
        this.path = path;
        this.reader = reader;
    }

    static AccountFile<User> users(Path path) {
        return new AccountFile<>(path, (words, created) -> User.of(words));
    }

    static AccountFile<Token> tokens(Path path) {
        return new AccountFile<>(path, (words, created) -> Token.of(words).createdAt(created));
    }

    /**
     * What is in a file.
     *
     * @param accounts the accounts of the valid lines by name, in the order of the file
     * @param mistakes the other lines
     */
    record Content<A>(Map<String, A> accounts, List<Mistake> mistakes) {}

    /**
     * A line that defines no account.
     *
     * @param line its number, from 1
     * @param name its first word, which is the name of the account that it is about
     * @param what what was found and what is allowed
     */
    record Mistake(Path file, int line, String name, String what) {
        /** {@code secrets/users:2: "respnder" is not a role; …}. */
        @Override
        public String toString() {
            return Text.clean(file.toString()) + ":" + line + ": " + what;
        }
    }

    /**
     * The accounts by name, in the order of the file.
     *
     * @throws AccountException with the file and line, what was found and what is allowed
     */
    Map<String, A> read() {
        return valid(content());
    }

    /**
     * The valid lines, and the others as mistakes.
     *
     * @throws AccountException if the file cannot be read
     */
    Content<A> content() {
        return parsed(lines());
    }

    private static <A> Map<String, A> valid(Content<A> content) {
        if (!content.mistakes().isEmpty()) {
            throw new AccountException(content.mistakes().get(0).toString());
        }
        return content.accounts();
    }

    private Content<A> parsed(List<String> lines) {
        Content<A> content = new Content<>(new LinkedHashMap<>(), new ArrayList<>());
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            String[] words = line.split("\\s+");
            try {
                A account = reader.apply(words, i == 0 ? null : created(lines.get(i - 1), words[0]));
                if (content.accounts().putIfAbsent(account.name(), account) != null) {
                    throw new IllegalArgumentException(account.name() + " is defined twice; keep one of the lines");
                }
            } catch (IllegalArgumentException fault) {
                content.mistakes().add(new Mistake(path, i + 1, words[0], fault.getMessage()));
            }
        }
        return content;
    }

    private List<String> lines() {
        try {
            if (Files.size(path) > MAX_BYTES) {
                throw new AccountException(
                        Text.clean(path.toString()) + " has more than " + MAX_BYTES + " bytes; is it the right file?");
            }
            return FileText.decode(Files.readAllBytes(path)).lines().toList();
        } catch (NoSuchFileException none) {
            throw new AccountException.Missing(Text.clean(path.toString())
                    + " does not exist; create it with ./tocsin user add or ./tocsin token create");
        } catch (FileText.UnknownEncodingException binary) {
            throw new AccountException(Text.clean(path.toString()) + ":" + binary.line() + ": is " + binary.what()
                    + "; is it the right file?");
        } catch (IOException fault) {
            throw new AccountException(
                    Text.clean(path.toString()) + " cannot be read: " + Text.clean(FileErrors.reason(fault)));
        }
    }

    /** Appends an account; fails if its name is taken. */
    void add(A account, String kind) {
        change(lines -> {
            if (valid(parsed(lines)).containsKey(account.name())) {
                throw new AccountException("there is a " + kind + " " + account.name() + " already in "
                        + Text.clean(path.toString()) + "; remove it first");
            }
            List<String> more = new ArrayList<>(lines);
            if (lines.isEmpty()) {
                more.add("# Tocsin's " + kind + "s, one per line; ./tocsin " + kind
                        + " --help shows how to change them");
            }
            if (account instanceof Token token && token.created() != null) {
                more.add(createdPrefix(token.name()) + token.created());
            }
            more.add(account.line());
            return more;
        });
    }

    /** Removes an account, also if other lines have mistakes; false if there is none of this name. */
    boolean remove(String name) {
        if (lines().stream().noneMatch(line -> isAbout(line, name))) {
            return false;
        }
        change(lines -> lines.stream()
                .filter(line -> !isAbout(line, name) && created(line, name) == null)
                .toList());
        return true;
    }

    /** Replaces an account in its line, also if other lines have mistakes; fails if there is no valid one of this name. */
    void replace(String name, UnaryOperator<A> other) {
        change(lines -> {
            A account = parsed(lines).accounts().get(name);
            if (account == null) {
                throw new AccountException(
                        "there is no valid line for " + Text.clean(name) + " in " + Text.clean(path.toString()));
            }
            return lines.stream()
                    .map(line -> isAbout(line, name) ? other.apply(account).line() : line)
                    .toList();
        });
    }

    private static String createdPrefix(String name) {
        return "# " + name + " created=";
    }

    /** The time in the comment on the creation of an account; null for any other line. */
    private static Instant created(String line, String name) {
        String prefix = createdPrefix(name);
        try {
            return line.startsWith(prefix)
                    ? Instant.parse(line.substring(prefix.length()).strip())
                    : null;
        } catch (DateTimeParseException ordinaryComment) {
            return null;
        }
    }

    private static boolean isAbout(String line, String name) {
        return line.strip().split("\\s+")[0].equals(name);
    }

    private void change(UnaryOperator<List<String>> edit) {
        try {
            Path real = Files.exists(path) ? path.toRealPath() : path.toAbsolutePath();
            Files.createDirectories(real.getParent());
            try (NewFile replacement = NewFile.exclusive(real)) {
                List<String> lines = edit.apply(Files.exists(real) ? lines() : List.of());
                Files.writeString(replacement.unfinished(), String.join("\n", lines) + "\n");
                replacement.replace();
            }
        } catch (FileAlreadyExistsException taken) {
            throw new AccountException(Text.clean(String.valueOf(taken.getFile()))
                    + " exists: another process is changing the accounts; try again, or delete it if there is none");
        } catch (IOException fault) {
            throw new AccountException(Text.clean(path.toString()) + " cannot be written: "
                    + Text.clean(new UncheckedIOException(fault).getMessage()));
        }
    }
}
