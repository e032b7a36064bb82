package io.tocsin.cli.rules.tune;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SensitiveValuesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            owner     | Ann <ann.b+ops@mail.example.org>          | true
            api_key   | x                                         | true
            url       | https://ann:pw@localhost/health           | true
            url       | http://localhost/health?token=abc         | true
            id        | 0123456789abcdef0123456789abcdef          | true
            contact   | +436601234567                             | true
            contact   | call +1 (415) 555-0100 at night           | true
            phone     | 0660 1234567                              | true
            at        | 2026-03-02T02:00:00+01:00                 | false
            version   | 1.4.2+20260302120000                      | false
            session   | 123e4567-e89b-12d3-a456-426614174000      | false
            unit      | getty@tty1.service                        | false
            node      | db-primary-01.eu-west-1.example.org       | false
            name      | node_filesystem_avail_bytes_per_second    | false
            mount     | /var/lib/postgresql/15/main               | false
            """)
    void secretsAndMailAddressesAreFoundAndReplaced(String label, String value, boolean sensitive) {
        SensitiveValues values = new SensitiveValues(true);
        assertThat(values.check(Map.of("labels", Map.of(label, value))))
                .isEqualTo(Map.of("labels", Map.of(label, sensitive ? "redacted-1" : value)));
        assertThat(values.found()).hasSize(sensitive ? 1 : 0);
    }
}
