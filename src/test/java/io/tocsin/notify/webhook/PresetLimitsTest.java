package io.tocsin.notify.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.ReceiverSettings.DailyLimit;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The limits in the files of the presets, in the manual and in a configuration. */
class PresetLimitsTest {
    @Test
    void eachLimitHasASourceAndIsInTheManual() throws Exception {
        String manual = Files.readString(Path.of("docs/reference/receivers.md"));
        for (String name : Preset.NAMES) {
            Preset.Limits limits = Preset.of(name).limits();
            assertThat(limits.source()).as(name).isNotBlank();
            assertThat(manual).contains("| `" + name + "` | " + limits.messages() + " | " + limits.seconds() + " |");
        }
    }

    @Test
    void onlyNtfyShHasADailyLimitUnlessOneIsSet(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("tocsin.yaml"), """
                receivers:
                  a: {type: webhook, preset: ntfy, url: "https://ntfy.sh/a"}
                  b: {type: webhook, preset: ntfy, url: "https://ntfy.example.org/b", messages_per_minute: 5}
                  c: {type: webhook, preset: ntfy, url: "https://ntfy.sh/c", messages_per_day: 2500}
                  d: {type: webhook, preset: ntfy, url: "https://ntfy.sh/d", messages_per_day: 0}
                """);
        List<ReceiverSettings> receivers = ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE)
                .settings()
                .receivers()
                .subList(1, 5);
        assertThat(receivers.stream().map(ReceiverSettings::dailyLimit))
                .containsExactly(
                        Optional.of(new DailyLimit("ntfy.sh", 250)),
                        Optional.empty(),
                        Optional.of(new DailyLimit("ntfy.sh", 2500)),
                        Optional.empty());
        assertThat(receivers.get(1).rate()).isEqualTo(new ReceiverSettings.Rate(5, Duration.ofMinutes(1)));
    }
}
