package io.tocsin.api.access;

import io.tocsin.model.Text;
import java.util.regex.Pattern;

/** The names that users and tokens may have. */
final class AccountNames {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.@+-]{0,63}");

    private AccountNames() {}

    /**
     * The name, if it is valid.
     *
     * @throws IllegalArgumentException naming what was found and what is allowed
     */
    static String checked(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    Text.quoted(name, 40)
                            + " is not a valid name; allowed: 1 to 64 letters, digits, _, -, ., + and @, a letter or digit first");
        }
        return name;
    }
}
