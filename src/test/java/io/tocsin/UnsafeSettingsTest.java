package io.tocsin;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.membership.MembersSeen;
import io.tocsin.store.SqlStore;
import io.tocsin.store.TestStores;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which settings a start refuses. Nothing connects to the addresses in them: the store is always a file of the test. */
class UnsafeSettingsTest {
    private static final String TWO = "hazelcast: {members: ['127.0.0.1:5701', '127.0.0.1:5703']}";

    @TempDir
    Path folder;

    private SqlStore store;

    @BeforeEach
    void open() {
        store = TestStores.sqlite(folder.resolve("data"));
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void start(String yaml, String... membersSeen) throws Exception {
        Path file = Files.writeString(folder.resolve("tocsin.yaml"), yaml);
        new UnsafeSettings(ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE)
                        .settings())
                .refuseIfNew(store, Set.of(membersSeen));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            hazelcast: {host: 192.0.2.1}                                                             | hazelcast.key_file is missing
            hazelcast: {members: ['127.0.0.1:5701', '127.0.0.1:5703']}                               | hazelcast.key_file is missing
            hazelcast: {host: 192.0.2.1, kubernetes: {service_dns: tocsin.invalid}}                  | hazelcast.key_file is missing
            {accounts: {tokens_file: t}, hazelcast: {host: 192.0.2.1}, store: {url: 'postgresql://t@localhost/t'}} | hazelcast.key_file is missing
            store: {url: 'postgresql://t@db.invalid/t'}                                              | store.tls is missing
            """)
    void newInstallationRefusesThemAlsoAfterItHasRunWithoutThem(String yaml, String reason) throws Exception {
        assertThatThrownBy(() -> start(yaml)).isInstanceOf(StartException.class).hasMessageStartingWith(reason);
        start("{}");
        store.claim("default");
        assertThatThrownBy(() -> start(yaml)).hasMessageStartingWith(reason);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "hazelcast: {port: 5703}",
                "{accounts: {tokens_file: t}, hazelcast: {host: 192.0.2.1}}",
                "store: {url: 'postgresql://t@localhost/t'}",
                "store: {url: 'postgresql://t@db.invalid/t', tls: prefer}",
                "store: {url: 'postgresql://t@db.invalid/t?sslmode=verify-full'}"
            })
    void newInstallationStartsWithWhatIsSafeOrChosen(String yaml) {
        assertThatCode(() -> start(yaml)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {TWO, "hazelcast: {host: 192.0.2.1}", "store: {url: 'postgresql://t@db.invalid/t'}"})
    void installationOfAnEarlierReleaseStartsWithThem(String yaml) {
        store.claim("default");
        assertThatCode(() -> start(yaml)).doesNotThrowAnyException();
        assertThatCode(() -> start(yaml, MembersSeen.SET_UP, "*")).doesNotThrowAnyException();
    }

    @Test
    void loneMemberOfAnEarlierReleaseNeedsAKeyToBecomeACluster() {
        store.claim("default");
        assertThatThrownBy(() -> start(TWO, MembersSeen.SET_UP)).hasMessageContaining("on all members");
    }
}
