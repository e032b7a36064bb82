package io.tocsin.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.bus.Address;
import io.vertx.core.json.Json;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** {@code docs/reference/event-bus.md} lists every public address. {@code TocsinClientTest} tries its examples on an appliance. */
public class EventBusDocTest {
    /** The heading of the addresses at which Tocsin listens. */
    public static final String TO_TOCSIN = "From your application to Tocsin";

    /** The heading of the addresses at which Tocsin publishes. */
    public static final String FROM_TOCSIN = "From Tocsin to your application";

    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(tocsin\\.[\\w.]+)` \\| `([^`]+)` \\|");

    /** The example of each address below a heading, as a JSON object or array. */
    public static Map<String, Object> examples(String heading) {
        Map<String, Object> examples = new LinkedHashMap<>();
        ROW.matcher(CodeBlocks.section(Path.of("docs/reference/event-bus.md"), heading))
                .results()
                .forEach(row -> examples.put(row.group(1), Json.decodeValue(row.group(2))));
        return examples;
    }

    @Test
    void everyPublicAddressIsListedInItsDirection() throws ReflectiveOperationException {
        String source = CodeBlocks.read(Path.of("src/main/java/io/tocsin/bus/Address.java"));
        List<String> requested = new ArrayList<>();
        List<String> published = new ArrayList<>();
        for (Field field : Address.class.getFields()) {
            if (field.get(null) instanceof String address && !address.matches("tocsin\\.(local|member)\\..*")) {
                int declared = source.indexOf(" String " + field.getName() + " =");
                String comment = source.substring(source.lastIndexOf("/**", declared), declared);
                (comment.contains("Anyone → ") ? requested : published)
                        .add(address.endsWith(".") ? address + "TYPE" : address);
            }
        }
        assertThat(examples(TO_TOCSIN).keySet()).isNotEmpty().containsExactlyInAnyOrderElementsOf(requested);
        assertThat(examples(FROM_TOCSIN).keySet()).isNotEmpty().containsExactlyInAnyOrderElementsOf(published);
    }
}
