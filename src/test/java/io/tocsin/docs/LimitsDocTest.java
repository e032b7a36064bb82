package io.tocsin.docs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.config.ConfigLoader;
import io.tocsin.config.LoadedConfig;
import io.tocsin.config.Overrides;
import io.tocsin.model.Limit;
import java.io.File;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The table in {@code docs/reference/limits.md} has every constant with {@link Limit}, and the defaults of the keys that it names. */
class LimitsDocTest {
    private static final Path DOC = Path.of("docs/reference/limits.md");

    /** {@code | characters of a name | 256 | … |}. */
    private static final Pattern ROW = Pattern.compile("(?m)^\\| ([^|]+) \\| ([\\d,]+(?: [KM]iB)?) \\| ([^|]+) \\|$");

    private static final Pattern KEY = Pattern.compile("`([a-z_]+(?:\\.[a-z_]+)+)`");

    @Test
    void tableHasTheLimitsOfTheCode() throws Exception {
        Map<String, String> constants = constants();
        LoadedConfig defaults = ConfigLoader.load(null, Map.of(), Map.of(), Overrides.NONE);
        Map<String, String> documented = new TreeMap<>();
        for (MatchResult row : ROW.matcher(CodeBlocks.read(DOC)).results().toList()) {
            var key = KEY.matcher(row.group(3));
            if (constants.containsKey(row.group(1)) || !key.find()) {
                documented.put(row.group(1), row.group(2));
                continue;
            }
            assertThat(defaults.values()).as("%s in %s", key.group(1), DOC).anySatisfy(value -> {
                assertThat(value.key()).isEqualTo(key.group(1));
                assertThat(shown(row.group(1), Long.parseLong(value.shown()))).isEqualTo(row.group(2));
            });
        }
        assertThat(documented)
                .as("limits in %s, and the constants with @Limit", DOC)
                .isEqualTo(constants);
    }

    private static Map<String, String> constants() throws Exception {
        Map<String, String> constants = new TreeMap<>();
        for (Class<?> type : limitedTypes()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.isAnnotationPresent(Limit.class)) {
                    field.setAccessible(true);
                    String limit = field.getAnnotation(Limit.class).value();
                    assertThat(constants.put(limit, shown(limit, ((Number) field.get(null)).longValue())))
                            .as("two limits are called " + limit)
                            .isNull();
                }
            }
        }
        return constants;
    }

    /** The types of the product whose class files refer to {@link Limit}. */
    private static List<Class<?>> limitedTypes() throws Exception {
        Path classes = Path.of(
                Limit.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        List<Class<?>> types = new ArrayList<>();
        try (Stream<Path> files = Files.walk(classes.resolve("io/tocsin"))) {
            for (Path file :
                    files.filter(one -> one.toString().endsWith(".class")).toList()) {
                if (new String(Files.readAllBytes(file), ISO_8859_1).contains(Limit.class.descriptorString())) {
                    String name = classes.relativize(file).toString().replace(File.separatorChar, '.');
                    types.add(Class.forName(name.substring(0, name.length() - ".class".length())));
                }
            }
        }
        return types;
    }

    /** {@code 20,000}; bytes as {@code 4 MiB}. */
    private static String shown(String limit, long value) {
        if (limit.startsWith("bytes") && value % 1024 == 0) {
            return value % (1 << 20) == 0 ? (value >> 20) + " MiB" : (value >> 10) + " KiB";
        }
        return String.format(Locale.ROOT, "%,d", value);
    }
}
