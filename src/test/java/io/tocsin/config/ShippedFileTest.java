package io.tocsin.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tocsin.collect.probe.ProbeSettings;
import io.tocsin.platform.settings.ConfigReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Any section can be appended to the shipped {@code config/tocsin.yaml}, and every site has the same defaults. */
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
                .isEmpty();
    }

    @Test
    void meansTheSameAsTheReferenceOfAllKeys() throws Exception {
        assertThat(appended("").settings())
                .isEqualTo(load(ConfigReference.text(Kinds.KEYS), Map.of()).settings());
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

    @ParameterizedTest
    @ValueSource(strings = {"1", "2", "3", "4"})
    void keyDefaultsHasNoEffectAndIsToldToGo(String number) throws Exception {
        String site = "oncall: {people: {ann: {receivers: [log]}}}\nwatchdog: {url: 'https://h/ping'}\n";
        LoadedConfig without = load(site, Map.of());
        assertThat(without.warnings()).isEmpty();
        assertThat(values(without))
                .containsEntry("oncall.calls_for", "critical")
                .containsEntry("oncall.quiet_hours", "22:00-07:00")
                .containsEntry("oncall.shift_notices", "true")
                .containsEntry("watchdog.needs_delivery", "true")
                .containsEntry("telemetry.record", "true");

        for (LoadedConfig with :
                List.of(load(site + "defaults: " + number, Map.of()), load(site, Map.of("TOCSIN__DEFAULTS", number)))) {
            assertThat(with.settings()).isEqualTo(without.settings());
            assertThat(with.warnings()).singleElement().asString().contains("defaults", "has no effect", "remove it");
            assertThat(with.warnings().toString().contains("changes who is paged"))
                    .isEqualTo(!number.equals("4"));
        }
    }

    @ParameterizedTest
    @CsvSource({", true, 10", "follow_redirects: false, false, 10", "status: 301, false, 10", "every: 5s, true, 5"})
    void pageIsProbedAsAVisitorSeesIt(String key, boolean follows, int seconds) throws Exception {
        String yaml = "collect: {probes: {p: {node: n, component: c, http: 'http://shop/', %s}}}"
                .formatted(key == null ? "" : key);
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
        assertThat(running.reload().differences()).isEmpty();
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
