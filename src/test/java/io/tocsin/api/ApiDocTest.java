package io.tocsin.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.serve.Access;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** {@code docs/reference/http-calls.md} lists every call with its role. */
class ApiDocTest {
    private static final Pattern ROW =
            Pattern.compile("(?m)^\\| `((?:GET|POST|DELETE) [^`]+)` \\| (\\w+) \\| \\S.* \\|$");

    @Test
    void callsAndRolesMatchTheRoutes() throws Exception {
        Map<String, String> documented = new TreeMap<>();
        ROW.matcher(Files.readString(Path.of("docs/reference/http-calls.md")))
                .results()
                .forEach(row -> assertThat(documented.put(row.group(1), row.group(2)))
                        .as(row.group())
                        .isNull());
        Map<String, String> served = new TreeMap<>();
        try (ApiFixture api = new ApiFixture()) {
            api.withCollectors();
            api.start().calls().forEach((call, route) -> served.put(call, role(route.access())));
        }
        assertThat(documented).isEqualTo(served);
    }

    private static String role(Access access) {
        return access.anonymous() ? "none" : access == Access.ACCOUNT ? "any" : access.wire();
    }
}
