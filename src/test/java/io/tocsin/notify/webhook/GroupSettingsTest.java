package io.tocsin.notify.webhook;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupSettingsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '§', textBlock = """
            preset: alertmanager, groups: [alertname]            § allowed: labels such as
            preset: alertmanager, groups: ["{team=db}"]          § allowed: labels such as
            preset: alertmanager, groups: ["{}/{team}:{a}"]      § allowed: name=value
            preset: alertmanager, groups: ["{}/{team=~(}:{a}"]   § receivers.a.groups
            preset: alertmanager, groups: [{alertname}]          § receivers.a.groups
            preset: ntfy, groups: ["{}"]                         § needs preset: alertmanager
            preset: alertmanager, max_alerts: 3                  § needs groups
            """)
    void mistakeIsNamed(String keys, String error, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("tocsin.yaml"),
                "receivers: {a: {type: webhook, url: 'http://127.0.0.1:9/', " + keys + "}}");
        assertThatThrownBy(() -> ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE))
                .hasMessageContaining(error);
    }
}
