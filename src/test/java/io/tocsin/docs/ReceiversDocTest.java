package io.tocsin.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.notify.ReceiverKinds;
import io.tocsin.notify.ReceiversReader;
import io.tocsin.notify.log.LogKind;
import io.tocsin.notify.sms.SmsKind;
import io.tocsin.notify.sms.SmsSettings;
import io.tocsin.notify.template.WordingSettings;
import io.tocsin.platform.secret.Secret;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.KindKeys;
import io.tocsin.platform.settings.ProblemCollector;
import io.tocsin.platform.settings.YamlNode;
import io.tocsin.platform.settings.YamlReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** {@code docs/development/write-a-receiver.md} shows wiring for a receiver that fits the present code. */
class ReceiversDocTest {
    private static final Path DOC = Path.of("docs/development/write-a-receiver.md");

    private static List<String> blocks(String language) {
        return CodeBlocks.of(DOC).stream()
                .filter(block -> block.language().equals(language))
                .map(CodeBlocks.Block::text)
                .toList();
    }

    @Test
    void blocksAreThoseOfTheExample() {
        assertThat(CodeBlocks.read(Path.of("src/test/java/io/tocsin/notify/sms/SmsKind.java")))
                .contains(blocks("java").get(0));
        assertThat(CodeBlocks.read(Path.of("src/test/resources/io/tocsin/notify/sms/keys.yaml")))
                .isEqualToIgnoringNewLines(blocks("yaml").get(0));
    }

    @Test
    void exampleIsReadOnceItIsListed() {
        SmsKind kind = new SmsKind();
        String yaml = "receivers: {ann: {type: sms, url: 'https://sms.example.org/send', to: '+43123456'}}";
        YamlNode.Mapping file = (YamlNode.Mapping) YamlReader.read(
                "test",
                yaml.getBytes(StandardCharsets.UTF_8),
                (place, path, what, hint) -> assertThat(what).isNull());
        ProblemCollector report = new ProblemCollector();
        try (ConfigSection root = new ConfigSection(KindKeys.root(List.of(kind.keys())), file, report)) {
            ReceiversReader reader =
                    new ReceiversReader(root, new ReceiverKinds(List.of(kind)), LogKind.DEFAULT, null, Duration.ZERO);
            assertThat(reader.read(ZoneOffset.UTC, Map.of(), null))
                    .containsExactly(
                            LogKind.DEFAULT,
                            new SmsSettings(
                                    "ann",
                                    Secret.of("https://sms.example.org/send"),
                                    "+43123456",
                                    WordingSettings.BUILT_IN));
        }
        assertThat(report.problems()).isEmpty();
    }
}
