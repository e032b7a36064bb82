package io.tocsin.cli.admin.expose;

import io.tocsin.api.access.AccountChanges;
import io.tocsin.api.access.AccountChanges.Summary;
import io.tocsin.cli.output.Exit;
import io.tocsin.platform.files.FileText;
import io.tocsin.platform.secret.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The administrator with the token of the local commands, and the token of jobs. What exists and works is kept, and no password or
 * token is ever replaced. Mistakes in the files of accounts are {@link IllegalArgumentException}s.
 */
final class FirstAccounts {
    private static final String ADMIN = "admin";
    private static final String JOBS = "jobs";

    private final Path users;
    private final Path tokens;
    private final Instant now;
    private final List<Summary> known;
    private final String admin;

    /** That of the local commands, if it is the administrator's and still works; else null. */
    private final Secret keptToken;

    /**
     * Plans.
     *
     * @param wished the value of {@code --admin}; null without it
     * @param login the name of the user who has typed the command
     * @param localToken the one that the local commands have; null for none
     * @throws Exit if the name is taken by an account that does not fit
     */
    FirstAccounts(Path users, Path tokens, String wished, String login, Secret localToken, Instant now) {
        this.users = users;
        this.tokens = tokens;
        this.now = now;
        this.known = AccountChanges.users(users);
        Optional<String> holder = Optional.ofNullable(localToken).flatMap(token -> holder(token.reveal(), ADMIN));
        this.admin = wished != null ? wished : holder.filter(this::hasUser).orElseGet(() -> usual(login));
        this.keptToken = holder.filter(admin::equals).isPresent() ? localToken : null;
        AccountChanges.check(admin, ADMIN, List.of());
        if (known.stream()
                .anyMatch(user -> user.name().equals(admin) && !user.role().equals(ADMIN))) {
            throw Exit.failure("the user " + admin + " is no administrator; name another one with --admin");
        }
        if (keptToken == null && hasToken(admin)) {
            throw Exit.failure("there is a token " + admin + " already, and the commands of this user do not have it;"
                    + " end it with ./tocsin token revoke " + admin + " --file " + tokens
                    + ", or name another administrator with --admin");
        }
    }

    /** Nobody becomes a further administrator by a default, or acts under the name of another. */
    private String usual(String login) {
        List<String> admins = known.stream()
                .filter(user -> user.role().equals(ADMIN))
                .map(Summary::name)
                .toList();
        if (!admins.isEmpty() && !admins.contains(login)) {
            throw Exit.failure("say with --admin who you are; " + users + " has these administrators: "
                    + String.join(", ", admins));
        }
        return login;
    }

    /** The name of a token that works and has this role. */
    private Optional<String> holder(String secret, String role) {
        return AccountChanges.tokenOf(tokens, secret)
                .filter(token -> token.role().equals(role)
                        && (token.expires() == null || token.expires().isAfter(now)))
                .map(Summary::name);
    }

    private boolean hasToken(String name) {
        return AccountChanges.tokens(tokens).stream()
                .anyMatch(token -> token.name().equals(name));
    }

    String admin() {
        return admin;
    }

    /** Whether there was such a user before the command. */
    boolean hasUser(String name) {
        return known.stream().anyMatch(user -> user.name().equals(name));
    }

    /** Adds the administrator, who must be new. */
    void addAdmin(UndoableFiles disk, String password) throws IOException {
        disk.prepare(users);
        AccountChanges.addUser(users, admin, ADMIN, password);
    }

    /** The token for the local commands. It has the administrator's name, under which their actions are therefore recorded. */
    Secret adminToken(UndoableFiles disk) throws IOException {
        if (keptToken != null) {
            return keptToken;
        }
        disk.prepare(tokens);
        return Secret.of(AccountChanges.createToken(tokens, admin, ADMIN, null));
    }

    /** Puts a token that may only send into a file, unless that has one. */
    void writeJobToken(UndoableFiles disk, Path file) throws IOException {
        if (Files.exists(file)
                && holder(FileText.value(Files.readAllBytes(file)), "ingest").isPresent()) {
            return;
        }
        String name = Stream.iterate(1, number -> number + 1)
                .map(number -> number == 1 ? JOBS : JOBS + "-" + number)
                .filter(one -> !hasToken(one))
                .findFirst()
                .orElseThrow();
        disk.prepare(tokens);
        disk.write(file, AccountChanges.createToken(tokens, name, "ingest", null) + "\n", UndoableFiles.PRIVATE);
    }
}
