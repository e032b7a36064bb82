package io.tocsin.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.service.OnCallJson;
import io.tocsin.platform.json.JsonBinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which hours follow {@code time_zone}. */
class TimeZonesTest {
    private static final ZoneId TOKYO = ZoneId.of("Asia/Tokyo");
    private static final String HOURS = """
            receivers: {phone: {type: log, alerts: critical_and_daytime_warnings}}
            oncall: {rotas: {oncall: {people: [phone]}}}
            maintenance: {backup: {from: "02:00", until: "03:00", matchers: [node=n1]}}
            """;

    @TempDir
    Path folder;

    private LoadedConfig load(String keys) throws Exception {
        return ConfigLoader.load(
                Files.writeString(folder.resolve("tocsin.yaml"), HOURS + keys), Map.of(), Map.of(), Overrides.NONE);
    }

    private static List<ZoneId> zonesOfFiles(LoadedConfig loaded) {
        Settings settings = loaded.settings();
        return List.of(
                settings.rules().zone(),
                settings.maintenance().get(0).zone(),
                settings.onCall().rotas().get("oncall").zone());
    }

    @Test
    void allHoursFollowTheTimeZone() throws Exception {
        LoadedConfig loaded = load("time_zone: Asia/Tokyo");
        assertThat(zonesOfFiles(loaded)).containsOnly(TOKYO);
        assertThat(loaded.warnings()).isEmpty();
    }

    @Test
    void explicitZoneOfTheRulesWins() throws Exception {
        LoadedConfig loaded = load("time_zone: Asia/Tokyo\nrules: {zone: Europe/Vienna}");
        assertThat(zonesOfFiles(loaded)).containsOnly(ZoneId.of("Europe/Vienna"));
        assertThat(loaded.settings().report().zone()).isEqualTo(TOKYO);
        assertThat(loaded.warnings()).isEmpty();
    }

    @Test
    void nightWithoutAZoneIsWarnedOf() throws Exception {
        assertThat(load("").warnings()).singleElement().asString().contains("22:00-07:00 UTC; set time_zone");
    }

    @Test
    void recordingKeepsTheZonesAndTheNightOfAReceiver() throws Exception {
        OnCallSettings settings = load("time_zone: Asia/Tokyo").settings().onCall();
        OnCallSettings recorded =
                OnCallJson.settings(JsonBinder.decode(JsonBinder.encode(OnCallJson.of(settings)), OnCallJson.class));
        assertThat(recorded.zones().rules()).isEqualTo(TOKYO);
        assertThat(recorded.defaultRoutes()).containsKey("phone").isEqualTo(settings.defaultRoutes());
    }
}
