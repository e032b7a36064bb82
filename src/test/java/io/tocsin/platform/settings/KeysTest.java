package io.tocsin.platform.settings;

import static io.tocsin.platform.settings.Key.Attribute.ABOUT;
import static io.tocsin.platform.settings.Key.Attribute.DEFAULT;
import static io.tocsin.platform.settings.Key.Attribute.ENTRY;
import static io.tocsin.platform.settings.Key.Attribute.EXAMPLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tocsin.api.HttpSettings;
import io.tocsin.api.access.AccountsSettings;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.alertmanager.AlertmanagerSettings;
import io.tocsin.collect.metrics.ExportersReader;
import io.tocsin.collect.push.PushSettings;
import io.tocsin.collect.scrape.ScrapeProtocol;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.ConfigProblems;
import io.tocsin.config.Kinds;
import io.tocsin.config.Overrides;
import io.tocsin.config.Settings;
import io.tocsin.monitor.TelemetrySettings;
import io.tocsin.notify.webhook.WebhookSettings;
import io.tocsin.store.RetentionSettings;
import io.tocsin.store.StoreSettings;
import io.vertx.core.json.JsonObject;
import io.vertx.json.schema.Draft;
import io.vertx.json.schema.JsonSchema;
import io.vertx.json.schema.JsonSchemaOptions;
import io.vertx.json.schema.Validator;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The declaration of the keys agrees with the readers, and with the files that are written from it. */
class KeysTest {
    private static final Path SHIPPED = Path.of("config/tocsin.yaml");
    private static final Path REFERENCE = Path.of("docs/reference/configuration.md");
    private static final Path SCHEMA = Path.of("config/tocsin.schema.json");

    @TempDir
    Path folder;

    @Test
    void committedReferenceAndSchemaFollowFromTheDeclaration() {
        assertThat(REFERENCE)
                .as("edit keys.yaml, then: ./tocsin config reference --markdown > %s", REFERENCE)
                .content(StandardCharsets.UTF_8)
                .isEqualTo(ConfigPage.text(Kinds.KEYS));
        assertThat(SHIPPED)
                .content(StandardCharsets.UTF_8)
                .startsWith("# yaml-language-server: $schema=" + SCHEMA.getFileName() + "\n");
        assertThat(SCHEMA)
                .as("edit keys.yaml, then: ./tocsin config schema > new.json && mv new.json %s", SCHEMA)
                .content(StandardCharsets.UTF_8)
                .isEqualTo(ConfigSchema.document(Kinds.KEYS).toPrettyString() + "\n");
    }

    @Test
    void pageHasARowOrAHeadingForEveryKey() throws Exception {
        String page = Files.readString(REFERENCE);
        Kinds.KEYS
                .documented()
                .flatMap(section -> Stream.concat(Stream.of(section), below(section)))
                .filter(key -> !key.name().equals("log"))
                .forEach(key ->
                        assertThat(page).containsPattern("(?m)^(\\||#+) `(type: |[\\w.]+\\.)?" + key.name() + "`"));
    }

    @Test
    void manualNamesTheKeysThatNeedNoRestart() throws Exception {
        String row = Files.readAllLines(Path.of("docs/reference/reloading.md")).stream()
                .filter(line -> line.contains(" | at once; "))
                .findFirst()
                .orElseThrow();
        assertThat(row.substring(0, row.indexOf(" | at once; ")).split("[|`, ]+"))
                .filteredOn(key -> !key.isEmpty())
                .containsExactlyInAnyOrderElementsOf(Kinds.KEYS
                        .paths(Key.Attribute.RELOAD)
                        .filter(key -> !key.equals(ExportersReader.SECTION))
                        .toList());
    }

    @Test
    void everyDeclaredKeyIsRead() throws Exception {
        Map<String, Object> all = examples(Kinds.KEYS);
        Path file = Files.writeString(folder.resolve("all.yaml"), new JsonObject(all).encodePrettily());
        // examples that exclude one another are set together
        ConfigProblems found = catchThrowableOfType(
                ConfigProblems.class, () -> ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE));
        assertThat(found.problems()).noneMatch(problem -> problem.what().startsWith("unknown key"));
    }

    @Test
    void everyKeyHasAMeaningAndValidExamples() {
        assertThat(below(Kinds.KEYS).count()).isGreaterThan(200);
        below(Kinds.KEYS).forEach(key -> {
            assertThat(key.get(ABOUT)).as(key.name()).isNotBlank();
            if (key.keys().isEmpty() && key.type() != ValueType.PEM && key.type() != ValueType.HEADERS) {
                Stream.of(EXAMPLE, DEFAULT)
                        .filter(attribute -> key.has(attribute) && !"".equals(key.get(attribute)))
                        .forEach(
                                attribute -> assertAllowed(key, key.attributes().get(attribute)));
            }
        });
    }

    @Test
    void declaredChoicesAreThoseThatTheFeaturesHave() {
        Key job = Kinds.KEYS.keys().get("collect").keys().get("scrape");
        assertThat(job.keys().get("fallback_scrape_protocol").choices()).isEqualTo(ScrapeProtocol.names());
        Key webhook = Kinds.KEYS.keys().get("receivers").kinds().get("webhook");
        assertThat(webhook.keys().get("preset").choices()).isEqualTo(WebhookSettings.presets());
    }

    private static void assertAllowed(Key key, YamlNode value) {
        ProblemCollector report = new ProblemCollector();
        YamlNode.Mapping written =
                new YamlNode.Mapping(value.place(), Map.of(key.name(), new YamlNode.Entry(value.place(), value)));
        new ConfigSection("", "", new Key("", Map.of(), Map.of(key.name(), key), Map.of()), written, report).value(key);
        assertThat(report.problems()).isEmpty();
    }

    @Test
    void defaultsForSettingsThatCodeBuildsAreTheDeclaredOnes() throws ConfigProblems {
        Settings declared =
                ConfigLoader.load(null, Map.of(), Map.of(), Overrides.NONE).settings();
        assertThat(declared.http().answerLinks()).isEqualTo(HttpSettings.ANSWER_LINKS);
        assertThat(declared.http().accounts().session()).isEqualTo(AccountsSettings.SESSION);
        assertThat(declared.store().degradedAfter()).isEqualTo(StoreSettings.DEGRADED_AFTER);
        assertThat(declared.store().keep()).isEqualTo(RetentionSettings.DEFAULT);
        assertThat(declared.telemetry().timingWindow()).isEqualTo(TelemetrySettings.TIMING_WINDOW);
        assertThat(declared.sources().mapping()).isEqualTo(MappingSettings.DEFAULT);
        assertThat(declared.sources().push()).isEqualTo(PushSettings.DEFAULT);
        assertThat(declared.sources().alertmanager()).isEqualTo(AlertmanagerSettings.DEFAULT);
    }

    @Test
    void schemaAcceptsTheReferenceAndAllExamples() throws Exception {
        assertThat(isValid(Files.readString(SHIPPED) + "time_zone: UTC")).isTrue();
        assertThat(isValid(ConfigReference.text(Kinds.KEYS))).isTrue();
        assertThat(isValid(new JsonObject(examples(Kinds.KEYS)).encode())).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http: {prot: 1}",
                "http: {port: 86260}",
                "hazelcast: {enabled: maybe}",
                "watchdog: {every: soon}",
                "store: {tls: verify}",
                "receivers: {team: {type: slak}}",
                "receivers: {team: {type: slack, routing_key_file: key}}",
                "oncall: {rotas: {first: {layers: [{peple: [ann]}]}}}",
                "exporters: {}"
            })
    void schemaRefusesMistakes(String yaml) {
        assertThat(isValid(yaml)).isFalse();
    }

    private static boolean isValid(String yaml) {
        YamlNode.Mapping file = (YamlNode.Mapping) YamlReader.read(
                "test",
                yaml.getBytes(StandardCharsets.UTF_8),
                (place, path, what, hint) -> assertThat(what).isNull());
        JsonSchemaOptions options =
                new JsonSchemaOptions().setDraft(Draft.DRAFT7).setBaseUri("urn:tocsin");
        return Validator.create(
                        JsonSchema.of(
                                new JsonObject(ConfigSchema.document(Kinds.KEYS).toString())),
                        options)
                .validate(new JsonObject(new JsonObject(file.plain()).encode()))
                .getValid();
    }

    private static Stream<Key> below(Key section) {
        return Stream.concat(section.keys().values().stream(), section.kinds().values().stream())
                .flatMap(key -> Stream.concat(Stream.of(key), below(key)));
    }

    /** Each key of a section with its example or default; receivers and rotas in each of their forms. */
    private static Map<String, Object> examples(Key section) {
        Map<String, Object> all = new LinkedHashMap<>();
        section.documented().forEach(key -> {
            YamlNode shown = key.attributes().get(key.has(EXAMPLE) ? EXAMPLE : DEFAULT);
            all.put(
                    key.name(),
                    key.has(ENTRY)
                            ? entries(key)
                            : shown != null ? shown.plain() : key.keys().isEmpty() ? "x".repeat(32) : examples(key));
        });
        return all;
    }

    private static Map<String, Object> entries(Key section) {
        Map<String, Object> entries = new LinkedHashMap<>();
        Map<String, Object> first = examples(section);
        entries.put(section.get(ENTRY), first);
        first.remove("like");
        if (first.containsKey("layers")) {
            entries.put("layered", Map.of("layers", first.remove("layers")));
        }
        section.kinds().forEach((name, kind) -> entries.put(name, examples(kind)));
        return entries;
    }
}
