package io.tocsin.api.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The accounts at one moment.
 *
 * @param users the users, by name
 * @param tokens the tokens of programs, by name
 */
record Accounts(Map<String, User> users, Map<String, Token> tokens) {
    static final Accounts NONE = new Accounts(Map.of(), Map.of());

    Accounts {
        users = Map.copyOf(users);
        tokens = Map.copyOf(tokens);
    }

    boolean isEmpty() {
        return users.isEmpty() && tokens.isEmpty();
    }

    /** The differences to newer accounts, sorted by account. */
    List<Change> changes(Accounts next) {
        List<Change> changes = new ArrayList<>();
        changes("user", users, next.users, changes);
        changes("token", tokens, next.tokens, changes);
        return changes.stream().sorted().toList();
    }

    private static <A extends Account> void changes(
            String kind, Map<String, A> before, Map<String, A> after, List<Change> changes) {
        before.forEach((name, account) -> {
            A now = after.get(name);
            if (now == null) {
                changes.add(new Change(kind + " " + name, "removed"));
            } else if (account.role() != now.role()) {
                changes.add(new Change(
                        kind + " " + name,
                        "role " + account.role().wire() + " → " + now.role().wire()));
            } else if (!account.matchers().equals(now.matchers())) {
                changes.add(new Change(
                        kind + " " + name,
                        "matchers " + AccountMatchers.text(account.matchers()) + " → "
                                + AccountMatchers.text(now.matchers())));
            } else if (!account.equals(now)) {
                changes.add(new Change(kind + " " + name, kind.equals("user") ? "new password" : "replaced"));
            }
        });
        after.forEach((name, account) -> {
            if (!before.containsKey(name)) {
                String limits =
                        account.matchers().isEmpty() ? "" : ", matchers " + AccountMatchers.text(account.matchers());
                changes.add(new Change(
                        kind + " " + name, "added, role " + account.role().wire() + limits));
            }
        });
    }

    /**
     * The change of one account.
     *
     * @param account such as {@code user ann}
     * @param change such as {@code removed}
     */
    record Change(String account, String change) implements Comparable<Change> {
        @Override
        public int compareTo(Change other) {
            return account.compareTo(other.account);
        }
    }
}
