package io.tocsin.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PasswordsTest {
    private static User withCost(String name, String cost) {
        return new User(name, Role.VIEWER, "$2y$" + cost + "$" + "a".repeat(53), List.of());
    }

    @Test
    void unknownUserCostsAsMuchAsTheMostExpensiveKnownOne() {
        assertThat(Passwords.ofUnknownUser(
                        List.of(withCost("ann", "05"), withCost("bob", "10"), withCost("eve", "04"))))
                .startsWith("$2a$10$")
                .matches(Passwords::isHash);
        assertThat(Passwords.ofUnknownUser(List.of(withCost("ann", "04")))).startsWith("$2a$04$");
        assertThat(Passwords.ofUnknownUser(List.of())).startsWith("$2a$12$").matches(Passwords::isHash);
    }
}
