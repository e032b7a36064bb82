package io.tocsin.api.access;

import io.tocsin.labels.LabelMatcher;
import java.util.List;

/**
 * A user who may log in: a line {@code NAME ROLE HASH [match:MATCHER…]} in the file of users.
 *
 * @param hash the bcrypt hash of the password, such as {@code $2a$12$…}
 */
record User(String name, Role role, String hash, List<LabelMatcher> matchers) implements Account {
    User {
        AccountNames.checked(name);
        matchers = AccountMatchers.checked(role, matchers);
    }

    static User of(String[] line) {
        String[] words = AccountMatchers.before(line);
        if (words.length != 3) {
            throw new IllegalArgumentException("has " + words.length
                    + " words; expected NAME ROLE HASH, and then any matchers, such as match:team=web");
        }
        if (!Passwords.isHash(words[2])) {
            throw new IllegalArgumentException(
                    "the third word is not a bcrypt hash such as $2a$12$…; write the line with ./tocsin user add");
        }
        return new User(words[0], Role.of(words[1]), words[2], AccountMatchers.in(line));
    }

    @Override
    public String line() {
        return name + " " + role.wire() + " " + hash + AccountMatchers.words(matchers);
    }

    @Override
    public String toString() {
        return "user " + name + " (" + role.wire() + ")";
    }
}
