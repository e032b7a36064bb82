package io.tocsin.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tocsin.plugin.PluginSettings;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The entries of {@code verticles}. */
class VerticlesConfigTest {
    private static final String CONFIG =
            "{port: 8080, dry: false, share: 0.5, pin: '007', out_file: x, teams: [a, {length: 1}], password: hunter2}";
    private static final JsonObject AS_JSON = new JsonObject("""
            {"port": 8080, "dry": false, "share": 0.5, "pin": "007", "out_file": "x", "teams": ["a", {"length": 1}],
             "password": "hunter2"}""");

    @TempDir
    Path folder;

    private Path jar() {
        return folder.resolve("tickets.jar");
    }

    private ConfigSource source(String keys, Map<String, String> variables) throws Exception {
        String yaml = "verticles:\n  tickets: {jar: " + jar() + ", class: com.example.Tickets, " + keys + "}\n";
        Path file = Files.writeString(folder.resolve("tocsin.yaml"), yaml);
        return new ConfigSource(file, false, Map.of(), variables, new Overrides(null, folder));
    }

    private LoadedConfig load(String keys) throws Exception {
        return ConfigLoader.load(source(keys, Map.of()));
    }

    private static JsonObject config(LoadedConfig loaded) {
        return new JsonObject(loaded.settings().verticles().get(0).config().reveal());
    }

    @Test
    void configIsPassedOnAsWrittenAndNeverShown() throws Exception {
        Path token = Files.writeString(folder.resolve("token"), "s3cret-token\n");
        LoadedConfig loaded = load("config: " + CONFIG + ", secrets: {token_file: " + token + "}");
        PluginSettings entry = loaded.settings().verticles().get(0);

        assertThat(config(loaded)).isEqualTo(AS_JSON);
        assertThat(entry.secrets().get("token").reveal()).isEqualTo("s3cret-token");
        assertThat(loaded.values() + " " + entry).doesNotContain("hunter2", "s3cret-token");
        assertThat(loaded.settings().origin().namedFiles()).containsExactlyInAnyOrder(jar(), token);
    }

    @Test
    void numbersStayNumbersInAVariableAndInTheCopyForARefusedFile() throws Exception {
        ConfigSource overridden = source("config: {port: 1}", Map.of("TOCSIN__VERTICLES__TICKETS__CONFIG__PORT", "80"));
        assertThat(config(ConfigLoader.load(overridden))).isEqualTo(JsonObject.of("port", 80));

        load("config: " + CONFIG).settings().origin().keepCopy(false);
        LoadedConfig copy = ConfigLoader.loadForStart(source("klass: mistake", Map.of()));
        assertThat(copy.settings().origin().isCopy()).isTrue();
        assertThat(config(copy)).isEqualTo(AS_JSON);
    }

    @Test
    void reloadNamesAReplacedJarAndAChangedPasswordWithoutItsValue() throws Exception {
        Files.writeString(jar(), "first");
        ConfigOrigin running = load("config: {password: hunter2}").settings().origin();
        Files.writeString(jar(), "the second");
        source("config: {password: hunter3}", Map.of());

        assertThat(running.reload().differences())
                .noneMatch(ConfigDifference::needsRestart)
                .map(ConfigDifference::toString)
                .containsExactly("verticles.tickets.jar: changed", "verticles.tickets.config.password: changed");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            config: OPS                               | verticles.tickets.config: expected keys below it
            conifg: {oidc: x}                         | verticles.tickets.conifg: unknown key; did you mean config?
            config: {token: a}, secrets: {token: b}   | verticles.tickets.secrets: has token, which config has too
            secrets: {token_file: /no/such/file}      | verticles.tickets.secrets.token_file: names a file that does not exist
            """)
    void mistakeIsNamedAndLeavesOutTheWholeEntry(String keys, String problem) throws Exception {
        ConfigProblems found = catchThrowableOfType(ConfigProblems.class, () -> load(keys));
        assertThat(found.problems()).singleElement().asString().contains("tocsin.yaml:2:", problem);

        Settings valid = ConfigLoader.loadValidParts(folder.resolve("tocsin.yaml"), Map.of(), Map.of(), Overrides.NONE)
                .settings();
        assertThat(valid.verticles()).isEmpty();
    }
}
