package io.tocsin.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member whose list names no other follows its own rule files. */
class NamesOthersTest {
    @ParameterizedTest(name = "{0}:{1} with the list {2}")
    @CsvSource(textBlock = """
            127.0.0.1, 5701, 127.0.0.1:5701, false
            127.0.0.1, 5702, 127.0.0.1:5701, true
            192.0.2.1, 5701, 192.0.2.1:5701, false
            192.0.2.1, 5701, 192.0.2.2:5701, true
            192.0.2.1, 5701, 127.0.0.1:5701, false
            """)
    void defaultListNamesNobodyOnceTheHostIsSet(String host, int port, String member, boolean others) {
        HazelcastSettings settings = MembershipFixtures.hazelcastSettings(true, "tocsin", host, port, List.of(member));
        assertThat(Membership.namesOthers(settings, host, "m1")).isEqualTo(others);
    }
}
