package io.tocsin.evaluate;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.parse.FactTypes;
import io.tocsin.model.Alert;
import io.tocsin.model.Escalation;
import io.tocsin.model.Finding;
import io.tocsin.model.Reading;
import io.tocsin.model.Recovery;
import io.tocsin.model.Route;
import io.tocsin.model.Rules;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The pages in {@code docs/reference/rules} list every fact with its fields and their types, every conclusion and every helper. */
class RuleReferenceTest {
    private static final Path FOLDER = Path.of("docs/reference/rules");
    private static final List<String> PAGES =
            List.of("readings.md", "windows.md", "nodes-and-alerts.md", "conclusions.md");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(\\w+)` \\| ([^|]+) \\| ([^|]+) \\|$");
    private static final Pattern CALL = Pattern.compile("(?m)(?<=^\\| |` )`(\\w+)\\(([^)]*)\\)`(?=.*\\|)");
    private static final Map<String, String> SECTIONS = new LinkedHashMap<>();
    private static String reference;

    @BeforeAll
    static void read() throws Exception {
        reference = "";
        for (String page : PAGES) {
            reference += Files.readString(FOLDER.resolve(page));
        }
        Matcher heading = HEADING.matcher(reference.replaceAll("(?s)```.*?```", ""));
        String text = reference.replaceAll("(?s)```.*?```", "");
        String name = null;
        int from = 0;
        while (heading.find()) {
            SECTIONS.put(String.valueOf(name), text.substring(from, heading.start()));
            name = heading.group(1);
            from = heading.end();
        }
        SECTIONS.put(name, text.substring(from));
    }

    /** The tables of a section: field and type. */
    private static Map<String, String> rows(String section) {
        assertThat(SECTIONS).as("sections").containsKey(section);
        Map<String, String> rows = new TreeMap<>();
        Matcher row = ROW.matcher(SECTIONS.get(section));
        while (row.find()) {
            assertThat(rows.put(row.group(1), row.group(2).strip()))
                    .as("%s is listed twice under %s", row.group(1), section)
                    .isNull();
        }
        return rows;
    }

    /** The expected rows for a type, without {@code or null}, which the code does not tell. */
    private static Map<String, String> fields(Class<?> type, Set<String> without) throws Exception {
        Map<String, String> fields = new TreeMap<>();
        for (String name : FactTypes.fields(type)) {
            if (!without.contains(name)) {
                fields.put(name, typeName(type.getMethod(name).getGenericReturnType()));
            }
        }
        return fields;
    }

    private static String typeName(Type type) {
        if (type instanceof ParameterizedType many) {
            Type item = many.getActualTypeArguments()[0];
            if (item == Alert.class || item instanceof ParameterizedType) {
                return item == Alert.class ? "alerts" : "maps of strings";
            }
            boolean map = many.getRawType() == Map.class;
            return !map ? "strings" : many.getActualTypeArguments()[1] == String.class ? "map of strings" : "map";
        }
        if (type == String.class) {
            return "string";
        }
        if (type == boolean.class) {
            return "boolean";
        }
        if (type == int.class || type == long.class || type == Integer.class || type == Long.class) {
            return "integer";
        }
        if (type == double.class || type == Double.class) {
            return "number";
        }
        return type == Instant.class
                ? "instant"
                : type == Duration.class ? "duration" : "`" + ((Class<?>) type).getSimpleName() + "`";
    }

    private static Map<String, String> withoutNull(Map<String, String> rows) {
        rows.replaceAll((field, type) -> type.replace(" or null", ""));
        return rows;
    }

    @Test
    void everyFactHasItsSectionWithEveryFieldAndItsType() throws Exception {
        Set<String> common = FactTypes.fields(Reading.class);
        assertThat(withoutNull(rows("Every reading"))).isEqualTo(fields(Reading.class, Set.of()));
        for (String name : FactTypes.names()) {
            Class<?> type = FactTypes.type(name);
            boolean reading = Reading.class.isAssignableFrom(type);
            assertThat(withoutNull(rows(name))).as(name).isEqualTo(fields(type, reading ? common : Set.of()));
        }
    }

    @Test
    void entryPageNamesEveryFact() throws Exception {
        assertThat(Files.readString(Path.of("docs/rule-reference.md")))
                .contains(
                        FactTypes.names().stream().map(name -> "`" + name + "`").toList());
    }

    @Test
    void numbersThatMayBeNullAreMarked() throws Exception {
        for (String name : FactTypes.names()) {
            Class<?> type = FactTypes.type(name);
            for (Map.Entry<String, String> row : rows(name).entrySet()) {
                Class<?> actual = type.getMethod(row.getKey()).getReturnType();
                boolean number = Number.class.isAssignableFrom(actual) || actual.isPrimitive();
                if (number) {
                    assertThat(row.getValue().endsWith(" or null"))
                            .as("%s.%s", name, row.getKey())
                            .isEqualTo(!actual.isPrimitive());
                }
            }
        }
    }

    @Test
    void everyEnumConstantIsListed() throws Exception {
        for (String name : FactTypes.names()) {
            for (Method field : FactTypes.type(name).getMethods()) {
                if (field.getReturnType().isEnum()
                        && field.getReturnType().getName().startsWith("io.tocsin")) {
                    Object[] constants = field.getReturnType().getEnumConstants();
                    assertThat(reference)
                            .contains(Stream.of(constants)
                                    .filter(constant -> !"RESOLVED".equals(constant.toString()))
                                    .map(constant -> "`" + constant + "`")
                                    .toList());
                }
            }
        }
    }

    /** The calls in the tables of a text, as {@code name(parameters)}. */
    private static Set<String> calls(String text) {
        Set<String> calls = new TreeSet<>();
        text.lines().filter(line -> line.startsWith("|")).forEach(line -> {
            Matcher call = CALL.matcher(line.substring(0, line.indexOf('|', 1) + 1));
            while (call.find()) {
                calls.add(call.group(1) + "(" + call.group(2) + ")");
            }
        });
        return calls;
    }

    private static String call(Method method) {
        return method.getName() + "("
                + Stream.of(method.getParameters())
                        .map(parameter -> parameter.getName() + (parameter.isVarArgs() ? ", …" : ""))
                        .collect(Collectors.joining(", "))
                + ")";
    }

    private static Set<String> calls(Class<?> type, java.util.function.Predicate<Method> which) {
        return Stream.of(type.getDeclaredMethods())
                .filter(method -> Modifier.isPublic(method.getModifiers()) && which.test(method))
                .peek(method -> assertThat(method.getParameters())
                        .as("compiled with names of parameters")
                        .allMatch(Parameter::isNamePresent))
                .map(RuleReferenceTest::call)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void everyHelperIsListedWithItsParameters() throws Exception {
        assertThat(calls(Files.readString(FOLDER.resolve("helpers.md")))).isEqualTo(calls(Rules.class, method -> true));
    }

    @Test
    void everyMethodOfFindingIsListedWithItsParameters() {
        assertThat(calls(SECTIONS.get("Finding")))
                .isEqualTo(calls(
                        Finding.class, method -> method.getReturnType() == Finding.class && !method.isSynthetic()));
    }

    @Test
    void conclusionsAboutAlertsAreListedWithEveryField() {
        for (Class<?> type : List.of(Escalation.class, Route.class, Recovery.class)) {
            Map<String, String> attributes = new TreeMap<>();
            for (RecordComponent component : type.getRecordComponents()) {
                attributes.put(component.getName(), typeName(component.getGenericType()));
            }
            assertThat(rows(type.getSimpleName())).as(type.getSimpleName()).isEqualTo(attributes);
        }
    }
}
