package io.tocsin.api.access;

import io.tocsin.labels.LabelMatcher;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists and changes accounts in their files, for the command line. Errors are {@link IllegalArgumentException}s. */
public final class AccountChanges {
    private AccountChanges() {}

    /**
     * An account without its password or token.
     *
     * @param expires when it expires; null for never
     * @param matchers what limits it, such as {@code team="web"}; empty if nothing does
     */
    public record Summary(String name, String role, Instant expires, List<String> matchers) {}

    /**
     * A mistake in a file of accounts.
     *
     * @param line the line, from 1; 0 for the whole file
     * @param what what was found and what is allowed
     */
    public record Problem(Path file, int line, String what) {}

    /** Every mistake in a file of users and one of tokens; either may be null or missing. */
    public static List<Problem> problems(Path users, Path tokens) {
        return Stream.concat(
                        users == null ? Stream.empty() : problems(users, AccountFile.users(users)),
                        tokens == null ? Stream.empty() : problems(tokens, AccountFile.tokens(tokens)))
                .toList();
    }

    private static Stream<Problem> problems(Path path, AccountFile<?> file) {
        try {
            return file.content().mistakes().stream().map(mistake -> new Problem(path, mistake.line(), mistake.what()));
        } catch (AccountException.Missing none) {
            return Stream.empty();
        } catch (AccountException unreadable) {
            return Stream.of(new Problem(path, 0, unreadable.getMessage()));
        }
    }

    /** The users in a file; none if the file does not exist. */
    public static List<Summary> users(Path file) {
        return summaries(AccountFile.users(file));
    }

    /** The tokens in a file; none if the file does not exist. */
    public static List<Summary> tokens(Path file) {
        return summaries(AccountFile.tokens(file));
    }

    private static List<Summary> summaries(AccountFile<?> file) {
        Collection<? extends Account> accounts;
        try {
            accounts = file.read().values();
        } catch (AccountException.Missing none) {
            return List.of();
        }
        return accounts.stream()
                .map(account -> new Summary(
                        account.name(),
                        account.role().wire(),
                        account instanceof Token token ? token.expires() : null,
                        texts(account.matchers())))
                .toList();
    }

    private static List<String> texts(List<LabelMatcher> matchers) {
        return matchers.stream().map(LabelMatcher::toString).toList();
    }

    /**
     * Checks a name, a role and matchers, and returns the matchers as they are stored.
     *
     * @throws IllegalArgumentException naming what was found and what is allowed
     */
    public static List<String> check(String name, String role, List<String> matchers) {
        AccountNames.checked(name);
        return texts(AccountMatchers.checked(Role.of(role), AccountMatchers.parse(matchers)));
    }

    /** Adds a user, with matchers such as {@code team=web} or none. */
    public static void addUser(Path file, String name, String role, String password, String... matchers) {
        User user = new User(name, Role.of(role), Passwords.hash(password), AccountMatchers.parse(List.of(matchers)));
        AccountFile.users(file).add(user, "user");
    }

    /** Gives a user other matchers, or none. The user's sessions go on with them. */
    public static void changeMatchers(Path file, String name, List<String> matchers) {
        List<LabelMatcher> parsed = AccountMatchers.parse(matchers);
        AccountFile.users(file).replace(name, user -> new User(name, user.role(), user.hash(), parsed));
    }

    /** Whether a file has a valid line for a user, whatever mistakes its other lines have. */
    public static boolean hasUser(Path file, String name) {
        return AccountFile.users(file).content().accounts().containsKey(name);
    }

    /** Gives a user another password, which ends the user's sessions. */
    public static void changePassword(Path file, String name, String password) {
        String hash = Passwords.hash(password);
        AccountFile.users(file).replace(name, user -> new User(name, user.role(), hash, user.matchers()));
    }

    /** Removes a user; false if there is none of this name. */
    public static boolean removeUser(Path file, String name) {
        return AccountFile.users(file).remove(name);
    }

    /** Adds a token, with matchers or none, and returns its secret, which is stored nowhere. */
    public static String createToken(Path file, String name, String role, Instant expires, String... matchers) {
        return createToken(file, name, role, null, expires, List.of(matchers));
    }

    /**
     * Creates a token whose lifetime is known, so that the warning of its end comes in proportion. Returns its secret.
     *
     * @param created the present time, which is kept only if the token expires; null if unknown
     * @param expires null for never
     * @throws AccountException if the name is taken, or the file cannot be changed
     */
    public static String createToken(
            Path file, String name, String role, Instant created, Instant expires, List<String> matchers) {
        String secret = Token.newSecret(AccountNames.checked(name));
        AccountFile.tokens(file)
                .add(
                        Token.of(secret, name, Role.of(role), expires, AccountMatchers.parse(matchers))
                                .createdAt(expires == null ? null : created),
                        "token");
        return secret;
    }

    /** The token that has this secret; empty if there is none. It may have expired. */
    public static Optional<Summary> tokenOf(Path file, String secret) {
        return tokens(file).stream()
                .filter(one -> one.name().equals(Token.nameOf(secret))
                        && AccountFile.tokens(file).read().get(one.name()).matches(secret))
                .findFirst();
    }

    /** Revokes a token; false if there is none of this name. */
    public static boolean revokeToken(Path file, String name) {
        return AccountFile.tokens(file).remove(name);
    }
}
