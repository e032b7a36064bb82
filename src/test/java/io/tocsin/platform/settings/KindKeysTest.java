package io.tocsin.platform.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.tocsin.notify.TargetsByLabel;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A kind brings its keys in a file of its own. */
class KindKeysTest {
    @TempDir
    Path folder;

    @Test
    void keysStandBeforeTheNamedOneOrAtTheEnd() throws IOException {
        Key root = KindKeys.root(List.of(
                file("last", "{section: collect.host, keys: {gpu: {about: a}}}"),
                file("early", "{section: collect.host, before: every, keys: {fan: {about: b}, rpm: {about: c}}}")));
        assertThat(root.keys().get("collect").keys().get("host").keys().keySet())
                .containsExactly("enabled", "fan", "rpm", "every", "cluster", "node", "gpu");
        assertThat(Key.COMMON.keys().get("collect").keys().get("host").keys()).doesNotContainKey("gpu");
    }

    @Test
    void referenceListsTheKindsOfASection() throws IOException {
        Key root = KindKeys.root(List.of(
                file(
                        "irc",
                        "{section: receivers, kinds: {irc: {about: a chat, keys: {room: {example: ops, about: a}}}}}"),
                file("fax", "{section: receivers, kinds: {fax: {about: paper}}}")));
        assertThat(ConfigReference.text(root)).contains("# irc or fax", "room: ops");
    }

    @Test
    void commandsOfAKindAreKnownByTheirType() throws IOException {
        Key root = KindKeys.root(List.of(
                file("ssh", "{section: collect.probes, keys: {ssh: {type: command, about: a}, user: {about: b}}}"),
                file("fax", "{section: receivers, kinds: {fax: {keys: {dial: {type: command, about: a}}}}}")));
        assertThat(root.commands()).containsExactlyInAnyOrder("ssh", "dial", "command");
    }

    @Test
    void kindSaysWhichOfItsKeysCanHaveALabel() throws IOException {
        Key root = KindKeys.root(List.of(
                file("irc", "{section: receivers, kinds: {irc: {by_label: [room], keys: {room: {about: a}}}}}")));
        YamlNode.Mapping written = Key.read(
                file("tocsin", "{receivers: {irc: {room: 'on-{{label.team}}', allowed: [db], default: all}}}"));

        TargetsByLabel.apply(root.keys().get("receivers"), written);

        assertThat(written.get("receivers").plain())
                .isEqualTo(Map.of("irc", Map.of("room", "all"), "irc:team=db", Map.of("room", "on-db", "type", "irc")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {section: collect.hots, keys: {fan: {about: a}}}               | there is no section hots
            {section: collect.host, before: evry, keys: {fan: {about: a}}} | there is no key evry
            {section: collect.host, keys: {every: {about: a}}}             | every is declared already
            {section: collect.host}                                        | declares nothing
            """)
    void mistakeNamesTheFile(String yaml, String what) throws IOException {
        List<URL> files = List.of(file("wrong", yaml));
        assertThatIllegalStateException()
                .isThrownBy(() -> KindKeys.root(files))
                .withMessageContaining("wrong.yaml")
                .withMessageContaining(what);
    }

    private URL file(String name, String yaml) throws IOException {
        return Files.writeString(folder.resolve(name + ".yaml"), yaml).toUri().toURL();
    }
}
