package io.tocsin.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.parse.RuleFolderListing;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.model.AlertState;
import io.tocsin.model.LimitType;
import io.tocsin.model.Severity;
import io.tocsin.model.Wire;
import io.tocsin.platform.settings.YamlReader;
import io.tocsin.tracking.ChangeKind;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertx.json.schema.Draft;
import io.vertx.json.schema.JsonSchema;
import io.vertx.json.schema.JsonSchemaOptions;
import io.vertx.json.schema.SchemaRepository;
import io.vertx.json.schema.Validator;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Holds {@code config/scenario.schema.json} to {@link ScenarioReader}. */
class ScenarioSchemaTest {
    private static final Path SCHEMA = Path.of("config/scenario.schema.json");

    /** Every quoted word of the readers and of the schema, so that a key which only one of them knows is tried. */
    private static final Set<String> WORDS = new TreeSet<>();

    private static JsonObject schema;
    private static Validator validator;

    @BeforeAll
    static void load() throws IOException {
        schema = new JsonObject(Files.readString(SCHEMA));
        SchemaRepository schemas = SchemaRepository.create(
                new JsonSchemaOptions().setBaseUri("app://config/").setDraft(Draft.DRAFT7));
        for (Path file : List.of(SCHEMA.resolveSibling("tocsin.schema.json"), SCHEMA)) {
            schemas.dereference("app://" + file, JsonSchema.of(new JsonObject(Files.readString(file))));
        }
        validator = schemas.validator("app://" + SCHEMA);
        addWords(SCHEMA);
        for (Path source : files("src/main/java/io/tocsin/scenario", "reader.java")) {
            addWords(source);
        }
    }

    private static void addWords(Path file) throws IOException {
        Pattern.compile("\"([a-z_]+)\"")
                .matcher(Files.readString(file))
                .results()
                .forEach(word -> WORDS.add(word.group(1)));
    }

    private static Collection<Path> files(String folder, String ending) {
        return RuleFolderListing.of(Path.of(folder), ending).files().values();
    }

    private static boolean fitsSchema(String yaml) {
        Object plain = YamlReader.read("test", yaml.getBytes(StandardCharsets.UTF_8), (place, key, what, hint) -> {
                    throw new AssertionError(what);
                })
                .plain();
        return validator.validate(Json.decodeValue(Json.encode(plain))).getValid();
    }

    private static List<String> problems(String yaml) {
        try {
            ScenarioReader.read("test", yaml);
            return List.of();
        } catch (ScenarioFault fault) {
            return fault.problems().stream().map(RuleProblem::what).toList();
        }
    }

    private static String withEntry(String entry) {
        return "cases: [{name: a, timeline: [{" + entry + "}]}]";
    }

    @ParameterizedTest
    @ValueSource(strings = {"rules", "docs/cookbook"})
    void shippedScenariosFit(String folder) {
        assertThat(files(folder, ScenarioFile.ENDING))
                .isNotEmpty()
                .allSatisfy(file -> assertThat(fitsSchema(Files.readString(file)))
                        .as(file.toString())
                        .isTrue());
    }

    @Test
    void bothKnowTheSameKeysInEveryPlace() {
        assertThat(compareKeys(schema, "%s"))
                .as("places with a closed set of keys")
                .isGreaterThanOrEqualTo(17);
    }

    /**
     * Compares the keys of a part of the schema and of all below it, and returns the number of places.
     *
     * @param around a file with {@code %s} in the place of that part
     */
    private static int compareKeys(JsonObject part, String around) {
        String target = part.containsKey("allOf") && !part.containsKey("propertyNames")
                ? part.getJsonArray("allOf").getJsonObject(0).getString("$ref")
                : part.getString("$ref", "");
        if (target.startsWith("#")) {
            return compareKeys(definition(target.replace("#/definitions/", "")), around);
        }
        if (part.containsKey("items")) {
            return compareKeys(part.getJsonObject("items"), around.formatted("[%s]"));
        }
        if (part.getValue("additionalProperties") instanceof JsonObject named) {
            return compareKeys(named, around.formatted("{any: %s}"));
        }
        JsonObject properties = part.getJsonObject("properties", new JsonObject());
        Set<String> keys = new TreeSet<>(properties.fieldNames());
        if (part.containsKey("propertyNames")) {
            definition("alert_field_name").getJsonArray("enum").forEach(name -> keys.add((String) name));
        } else if (!part.containsKey("additionalProperties")) {
            return 0;
        }
        assertThat(WORDS.stream().filter(word -> readerKnows(word, around)))
                .as(around)
                .containsExactlyElementsOf(keys);
        return 1
                + properties.fieldNames().stream()
                        .mapToInt(key ->
                                compareKeys(properties.getJsonObject(key), around.formatted("{" + key + ": %s}")))
                        .sum();
    }

    private static JsonObject definition(String name) {
        return schema.getJsonObject("definitions").getJsonObject(name);
    }

    /** An item of {@code readings} is read only if it has a message. */
    private static boolean readerKnows(String key, String around) {
        String keys = key.equals("send") ? "{send: {}}" : "{send: {}, \"" + key + "\": 1}";
        String file = around.formatted(keys).replace("{readings:", "{timeline: [{at: 0s}], readings:");
        return !problems(file).contains("unknown key \"" + key + "\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"state", "severity", "limit_type", "change"})
    void bothAllowTheSameChoices(String field) {
        assertThat(Stream.<Wire[]>of(AlertState.values(), Severity.values(), LimitType.values(), ChangeKind.values())
                        .flatMap(Stream::of))
                .allSatisfy(choice -> {
                    String file =
                            withEntry("at: 0s, expect: {notifications: [{" + field + ": " + choice.wire() + "}]}");
                    assertThat(fitsSchema(file))
                            .as(file)
                            .isEqualTo(problems(file).isEmpty());
                });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | at: 1h30m, ack: {node: n1, by: ann, ack_for: 1.5h}, resolve: {node: n1, by: ann}
            true  | at: 1h, ack: {node: n1, for: forever}, unack: {node: n1, message: sorry}, escalate: {node: n1, to: bob}
            false | at: 1h, unack: {node: n1, for: 1h}
            true  | at: 0s, silence: {matchers: node=n1, until: 2h}, restart: true
            true  | at: 0s, expect: {recoveries: [{action: a, attempt: 1}], escalations: [{to: [a], reason: b}]}
            false | at: 5
            false | at: 5 min
            false | restart: true
            false | at: 0s, restart: false
            false | at: 0s, send: []
            false | at: 0s, send: {node: n1}
            false | at: 0s, silence: {matchers: [node=n1], for: 1h, until: 2h}
            false | at: 0s, expect: {}
            false | at: 0s, expect: {fires: []}
            false | at: 0s, expect: {alerts: [{receiver: log}]}
            false | at: 0s, expect: {alerts: [{value: high}]}
            false | at: 0s, expect: {escalations: [{to: oncall}]}
            """)
    void bothJudgeAnEntryAlike(boolean valid, String entry) {
        assertThat(problems(withEntry(entry)).isEmpty()).as("the reader").isEqualTo(valid);
        assertThat(fitsSchema(withEntry(entry))).as("the schema").isEqualTo(valid);
    }

    @Test
    void peopleAreCheckedByTheSchemaOfTheConfiguration() {
        String file = "cases: [{name: a, oncall: {people: {ann: {%s: [log]}}}, timeline: [{at: 0s}]}]";
        assertThat(fitsSchema(file.formatted("receivers"))).isTrue();
        assertThat(fitsSchema(file.formatted("recievers"))).isFalse();
    }
}
