package io.tocsin.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.client.MemberKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a start makes of {@code hazelcast.key_file}, and of its absence. */
class MemberKeyConfigTest {
    private static final String ACCOUNTS = "accounts: {tokens_file: tokens}\n";

    @TempDir
    Path folder;

    private Path key;

    @BeforeEach
    void write() throws IOException {
        key = Files.writeString(
                Files.createTempFile(folder, "members", ".pem"),
                MemberKey.generate().fileText());
        // in a data folder that was used before, a start goes on despite most mistakes
        Files.createFile(Files.createDirectory(folder.resolve("data")).resolve("tocsin.lock"));
    }

    private LoadedConfig start(String yaml, Map<String, String> environment) throws Exception {
        Path file = Files.writeString(folder.resolve("tocsin.yaml"), yaml);
        return ConfigLoader.loadForStart(
                new ConfigSource(file, false, Map.of(), environment, new Overrides(null, folder.resolve("data"))));
    }

    private LoadedConfig start(String yaml) throws Exception {
        return start(yaml, Map.of());
    }

    private List<String> warnings(String yaml) throws Exception {
        return start(yaml).warnings().stream().map(ConfigProblem::message).toList();
    }

    private String withKey() {
        return "hazelcast: {host: 10.0.0.1, key_file: '" + key + "'}\n";
    }

    @Test
    void portsWithoutAKeyWarnBeyondLoopbackAndAreClosedBesideAccounts() throws Exception {
        assertThat(warnings("hazelcast: {host: 10.0.0.1}"))
                .singleElement()
                .asString()
                .startsWith("hazelcast.host: the event bus has no key, so whoever reaches its ports can join")
                .endsWith("run \"tocsin key create\" and set hazelcast.key_file");
        assertThat(warnings(ACCOUNTS)).isEmpty();
        assertThat(start(ACCOUNTS).settings().hazelcast().enabled()).isFalse();
        assertThat(warnings(ACCOUNTS + "hazelcast: {host: 10.0.0.1}"))
                .singleElement()
                .asString()
                .contains("the event bus is closed");
        assertThat(warnings(ACCOUNTS + "hazelcast: {members: ['127.0.0.1:5701', '127.0.0.1:5703']}"))
                .singleElement()
                .asString()
                .contains("without an account");
        assertThat(warnings("hazelcast: {port: 5703}")).isEmpty();
        assertThat(warnings(ACCOUNTS + "hazelcast: {enabled: false}")).isEmpty();
        assertThat(warnings(ACCOUNTS + withKey())).isEmpty();
    }

    @Test
    void keyThatEverybodyCanReadOrThatIsHalfChangedOnlyWarns() throws Exception {
        Files.writeString(key, MemberKey.generate().rotated().fileText());
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(warnings(withKey()).toString())
                .contains("every user of this host can read " + key, "still accepts the former key");
        assertThat(start(withKey()).settings().hazelcast().keyFile()).isEqualTo(key);
    }

    @Test
    void keyThatIsCutOffMissingOrUnnamedStopsTheStart() throws IOException {
        Files.writeString(key, Files.readString(key).substring(0, 300));
        assertThatThrownBy(() -> start(withKey())).hasMessageContaining("hazelcast.key_file: " + key + " is cut off");
        Files.delete(key);
        assertThatThrownBy(() -> start(withKey())).hasMessageContaining(key + " does not exist");
        assertThatThrownBy(() -> start("hazelcast:\n  key_file:\n")).hasMessageContaining("key_file: has no value");
        assertThatThrownBy(() -> start(ACCOUNTS + "hazelcast:\n  key_file:\n"))
                .hasMessageContaining("key_file: has no value");
        assertThatThrownBy(() -> start("rehearse: false", Map.of("TOCSIN__HAZELCAST__KEY_FILE", "")))
                .hasMessageContaining("key_file: has no value");
    }

    @Test
    void configurationThatWasLastInForceDoesNotOpenThePortsAgain() throws Exception {
        Settings running = start("rehearse: false").settings();
        String refused = withKey() + "http: {port: many}\n";
        Files.writeString(folder.resolve("tocsin.yaml"), refused);
        running.origin().keepCopy(false);

        Settings restarted = start(refused).settings();
        assertThat(restarted.origin().isCopy()).isTrue();
        assertThat(restarted.hazelcast().keyFile()).isEqualTo(key);

        Files.delete(key);
        assertThatThrownBy(() -> start(withKey())).hasMessageContaining(key + " does not exist");
    }
}
