package io.tocsin.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tocsin.collect.probe.ProbeSettings;
import io.tocsin.platform.settings.ConfigReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Any section can be appended to the shipped {@code config/tocsin.yaml}, which keeps the defaults of a new installation. */
class ShippedFileTest {
    private static final Path SHIPPED = Path.of("config/tocsin.yaml");

    @TempDir
    Path folder;

    @Test
    void isShortAndHasNoSection() throws Exception {
        assertThat(Files.readAllLines(SHIPPED))
                .hasSizeLessThanOrEqualTo(30)
                .allMatch(line -> line.length() <= 80)
                .filteredOn(line -> !line.isBlank() && !line.startsWith("#"))
                .containsExactly("defaults: 4");
    }

    @Test
    void meansTheSameAsTheReferenceOfAllKeys() throws Exception {
        assertThat(appended("").settings())
                .isEqualTo(load(ConfigReference.text(Kinds.KEYS), Map.of("TOCSIN__DEFAULTS", "4"))
                        .settings());
    }

    @Test
    void appendedKeysWinAndTheOtherDefaultsStay() throws Exception {
        assertThat(values(appended("""
                        oncall:
                          calls_for: warning
                          people:
                            ann: {receivers: [log]}
                        telemetry:
                        """)))
                .containsEntry("oncall.calls_for", "warning")
                .containsEntry("oncall.quiet_hours", "22:00-07:00")
                .containsEntry("oncall.shift_notices", "true")
                .containsEntry("telemetry.record", "true");
    }

    @Test
    void variablesSelectAndOverrideTheDefaults() throws Exception {
        assertThat(values(load("", Map.of("TOCSIN__DEFAULTS", "2", "TOCSIN__TELEMETRY__RECORD", "false"))))
                .containsEntry("oncall.calls_for", "critical")
                .containsEntry("telemetry.record", "false");
    }

    @ParameterizedTest
    @ValueSource(strings = {"time_zone: UTC", "defaults: 1"})
    void fileOfAnEarlierInstallationKeepsItsBehaviour(String yaml) throws Exception {
        assertThat(values(load(yaml, Map.of())))
                .containsEntry("oncall.calls_for", "info")
                .containsEntry("oncall.shift_notices", "false")
                .containsEntry("telemetry.record", "false");
    }

    @ParameterizedTest
    @CsvSource({
        "2, , false, 2",
        "2, follow_redirects: true, true, 2",
        "3, , true, 10",
        "3, follow_redirects: false, false, 10",
        "3, status: 301, false, 10",
        "3, every: 5s, true, 5"
    })
    void defaultsDecideHowAPageIsProbed(int defaults, String key, boolean follows, int seconds) throws Exception {
        String yaml = "defaults: %d\ncollect: {probes: {p: {node: n, component: c, http: 'http://shop/', %s}}}"
                .formatted(defaults, key == null ? "" : key);
        ProbeSettings probe = load(yaml, Map.of()).settings().probes().get(0);

        assertThat(((ProbeSettings.Http) probe.target()).followRedirects()).isEqualTo(follows);
        assertThat(probe.timeout()).hasSeconds(seconds);
    }

    @ParameterizedTest
    @ValueSource(strings = {"5", "0", "new", "[2]", "{a: 2}"})
    void otherDefaultsAreRefused(String value) {
        ConfigProblems found = catchThrowableOfType(ConfigProblems.class, () -> load("defaults: " + value, Map.of()));
        assertThat(found.problems()).singleElement().asString().contains("tocsin.yaml:1:", ": defaults: ");
    }

    @Test
    void replacingTheReferenceByTheShortFileNeedsNoRestart() throws Exception {
        ConfigOrigin running =
                load(ConfigReference.text(Kinds.KEYS), Map.of()).settings().origin();
        Files.writeString(running.file(), Files.readString(SHIPPED));
        assertThat(running.reload().differences())
                .extracting(ConfigDifference::key)
                .containsExactly("defaults");
    }

    @Test
    void replacedFileDoesNotChangeWhoIsCalledByARotaInVariables() throws Exception {
        String shipped = Files.readString(SHIPPED);
        Map<String, String> rota = Map.of("TOCSIN__ONCALL__ROTAS__ONCALL__PEOPLE", "log");
        LoadedConfig upgraded = load(shipped, rota);
        assertThat(upgraded.settings().onCall().rotas()).containsKey("oncall");
        assertThat(upgraded.settings().onCall().defaults()).isEqualTo(3);
        assertThat(upgraded.warnings()).singleElement().asString().contains("set TOCSIN__DEFAULTS=4");

        Map<String, String> asked = new HashMap<>(rota);
        asked.put("TOCSIN__DEFAULTS", "4");
        assertThat(List.of(load(shipped, asked), appended("oncall: {rotas: {oncall: {people: [log]}}}"), appended("")))
                .allMatch(one -> one.settings().onCall().pagesRotaAtOnce()
                        && one.warnings().isEmpty());
    }

    @Test
    void secondSectionOfTheSameNameSaysWhatToDo() {
        ConfigProblems found = catchThrowableOfType(
                ConfigProblems.class, () -> load("oncall:\n  zone: UTC\noncall:\n  calls_for: info\n", Map.of()));
        assertThat(found.problems())
                .singleElement()
                .asString()
                .endsWith("3:1: oncall: is written twice; the first one is on line 1, so move these keys there");
    }

    private LoadedConfig appended(String yaml) throws Exception {
        return load(Files.readString(SHIPPED) + yaml, Map.of());
    }

    private LoadedConfig load(String yaml, Map<String, String> variables) throws Exception {
        Path file = Files.writeString(folder.resolve("tocsin.yaml"), yaml);
        return ConfigLoader.load(file, Map.of(), variables, Overrides.NONE);
    }

    private static Map<String, String> values(LoadedConfig config) {
        return config.values().stream().collect(Collectors.toMap(LoadedConfig.Value::key, LoadedConfig.Value::shown));
    }
}
